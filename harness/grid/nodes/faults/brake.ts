/** Stops a node within a millisecond of its next line, until the grid has read that. It runs in the thread of the proxies. */
import { signalGroup } from '../../../processes/signal-group.ts';
import { sizeOf } from '../log-bytes.ts';

/** A process group, and the size up to which its log has been read. */
export interface Watched {
  readonly pid: number;
  readonly file: string;
  readonly size: number;
}

const POLL_MS = 1;

export class Brake {
  #watched: readonly Watched[] = [];
  readonly #stopped = new Set<number>();
  #timer: NodeJS.Timeout | undefined;

  /** Lets those nodes go on whose lines are all read. */
  watch(watched: readonly Watched[]): void {
    this.#watched = watched;
    clearInterval(this.#timer);
    this.#look();
    if (watched.length > 0) this.#timer = setInterval(this.#look, POLL_MS);
  }

  /** A fault has stopped this group, so it must not go on. */
  leave(pid: number | undefined): void {
    this.#watched = this.#watched.filter((one) => one.pid !== pid);
    this.#stopped.delete(Number(pid));
  }

  readonly #look = (): void => {
    const ahead = new Set(this.#watched.filter(({ file, size }) => sizeOf(file) > size).map(({ pid }) => pid));
    for (const pid of this.#stopped.symmetricDifference(ahead))
      signalGroup(pid, ahead.has(pid) ? 'SIGSTOP' : 'SIGCONT');
    this.#stopped.clear();
    for (const pid of ahead) this.#stopped.add(pid);
  };
}
