/** The shell lines that run for one cluster. None of their processes outlives it. */
import { once } from 'node:events';
import { closeSync, openSync } from 'node:fs';
import { markedProcesses } from '../../processes/detached-processes.ts';
import { startGroup } from '../../processes/process-group.ts';
import { shellCommand } from '../../processes/shell.ts';
import { stopProcesses } from '../../processes/stop.ts';

/** A command that was started. */
export interface Started {
  /** It leads a process group. */
  readonly pid: number | undefined;
  /** Its exit code, or the signal that ended it. */
  readonly ended: Promise<number | string>;
  /** Stops it with all that it has started in its group. */
  readonly stop: () => Promise<unknown>;
}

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
    // Python holds back what it prints to a file.
    const env = { PYTHONUNBUFFERED: '1', ...process.env, ...this.#marked.variables };
    const group = startGroup(shellCommand(line), env, undefined, { output, errors, folder: this.#folder });
    for (const descriptor of [output, errors]) closeSync(descriptor);
    const { leader } = group;
    let stopping: Promise<unknown> | undefined;
    const started = {
      pid: leader.pid,
      ended: once(leader, 'exit').then(() => leader.exitCode ?? String(leader.signalCode), String),
      // After the first time, another process may have the group's ID.
      stop: () => (stopping ??= stopProcesses(group)),
    };
    this.#started.push(started);
    return started;
  }

  async stop(): Promise<void> {
    await Promise.all(this.#started.map(({ stop }) => stop()));
    await stopProcesses(this.#marked);
  }
}
