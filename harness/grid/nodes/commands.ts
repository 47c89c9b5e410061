/** The shell lines that run for one cluster. None of their processes outlives it. */
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { closeSync, openSync } from 'node:fs';
import { markedProcesses } from '../../processes/detached-processes.ts';
import { startGroup } from '../../processes/process-group.ts';
import { shellCommand } from '../../processes/shell.ts';
import { stopProcesses } from '../../processes/stop.ts';
import { freezeTree, type Frozen } from '../../processes/tree.ts';

/** A command that was started. */
export interface Started {
  /** It leads a process group. */
  readonly pid: number | undefined;
  /** Its exit code, or the signal that ended it. */
  readonly ended: Promise<number | string>;
  /** Stops it with all that it has started in its group. */
  readonly stop: () => Promise<unknown>;
  /** Sends SIGSTOP to it and all its descendants. Resolves to whether all have stopped. */
  readonly freeze: () => Promise<boolean>;
  /** Sends a signal to those processes, if it is frozen. */
  readonly release: Frozen['release'];
}

/** Its value differs for each command. */
const COMMAND_MARK = 'ASDRAWN_COMMAND';

export class Commands {
  readonly #folder: string;
  readonly #marked = markedProcesses();
  readonly #started: Started[] = [];

  constructor(folder: string) {
    this.#folder = folder;
  }

  /** Its standard output and its standard error are appended to these files. */
  start(line: string, files: readonly [output: string, errors: string]): Started {
    const [output, errors] = [openSync(files[0], 'a'), openSync(files[1], 'a')];
    const id = randomUUID();
    // Python holds back what it prints to a file.
    const env = { PYTHONUNBUFFERED: '1', ...process.env, ...this.#marked.variables, [COMMAND_MARK]: id };
    const group = startGroup(shellCommand(line), env, undefined, { output, errors, folder: this.#folder });
    for (const descriptor of [output, errors]) closeSync(descriptor);
    const { leader } = group;
    let stopping: Promise<unknown> | undefined;
    let frozen: Frozen | undefined;
    const started: Started = {
      pid: leader.pid,
      ended: once(leader, 'exit').then(() => leader.exitCode ?? String(leader.signalCode), String),
      // After the first time, another process may have the group's ID.
      stop: () => (stopping ??= stopProcesses(group)),
      freeze: () => (frozen = freezeTree(Number(leader.pid), `${COMMAND_MARK}=${id}`)).hasStopped,
      release(signal) {
        frozen?.release(signal);
        frozen = undefined;
      },
    };
    this.#started.push(started);
    return started;
  }

  async stop(): Promise<void> {
    // A process that is paused would not see that it is asked to end.
    for (const { release } of this.#started) release('SIGCONT');
    await Promise.all(this.#started.map(({ stop }) => stop()));
    await stopProcesses(this.#marked);
  }
}
