import { fork, type ChildProcess } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { FuzzError } from '../../../core/base/diagnostics/index.ts';
import type { JobReply } from './serve.ts';

/** Scenarios queued for each worker, so that one slow scenario does not leave the others idle. */
const QUEUED_PER_WORKER = 4;
/** By the internal command that a process runs. */
const HINTS = {
  'fuzz-worker': 'see its output above, or run again with --jobs 1',
  'grid-worker': 'see its output above',
};

interface Queued<Task, Result> {
  readonly task: Task;
  readonly resolve: (result: Result) => void;
  readonly reject: (error: FuzzError) => void;
}

/** Runs scenarios in child processes. Threads would not do: a system module may use signals, `process.env` and native code. */
export class JobPool<Task extends object, Result> {
  readonly lookahead: number;
  readonly #command: keyof typeof HINTS;
  /** Each worker, with the job that it is running. */
  readonly #workers = new Map<ChildProcess, Queued<Task, Result> | undefined>();
  readonly #exits: Promise<unknown>[] = [];
  readonly #queue: Queued<Task, Result>[] = [];
  #error: FuzzError | undefined;

  constructor(command: keyof typeof HINTS, jobs: number, signal: AbortSignal | undefined) {
    this.#command = command;
    this.lookahead = jobs * QUEUED_PER_WORKER;
    signal?.addEventListener('abort', () => {
      this.#fail('the search was interrupted');
    });
    for (let number = 1; number <= jobs; number++) this.#spawn(number);
  }

  run(task: Task): Promise<Result> {
    if (this.#error !== undefined) return Promise.reject(this.#error);
    return new Promise((resolve, reject) => {
      this.#queue.push({ task, resolve, reject });
      this.#assignJobs();
    });
  }

  /** The results in the order of the tasks. Later ones run while the earlier ones are used. */
  *runAll(tasks: readonly Task[]): Iterable<Promise<Result>> {
    const started: Promise<Result>[] = [];
    for (const task of tasks) {
      const running = this.run(task);
      // A rejection is reported when its turn comes.
      running.catch(() => undefined);
      started.push(running);
      yield* started.splice(0, started.length - this.lookahead);
    }
    yield* started;
  }

  clear(): number {
    return this.#queue.splice(0).length;
  }

  /** Resolves when every worker has stopped its system and exited. Rejects if one of them failed. */
  async stop(): Promise<void> {
    this.clear();
    for (const worker of this.#workers.keys()) if (worker.connected) worker.disconnect();
    await Promise.all(this.#exits);
    // Ctrl-C kills a worker that is still loading. It has no exit code then, and no system to stop.
    if ([...this.#workers.keys()].some(({ exitCode }) => (exitCode ?? 0) !== 0))
      throw new FuzzError('a job ended with an error', HINTS[this.#command]);
  }

  #spawn(number: number): void {
    const isSource = import.meta.url.endsWith('.ts');
    const entry = isSource ? fileURLToPath(new URL('../../../main.ts', import.meta.url)) : (process.argv[1] ?? '');
    const worker = fork(entry, [this.#command], {
      env: { ...process.env, ASDRAWN_JOB: String(number) },
      // What a system prints must not mix with --json.
      stdio: ['ignore', 2, 2, 'ipc'],
    });
    this.#workers.set(worker, undefined);
    worker.on('message', (reply: JobReply<Result>) => {
      const job = this.#workers.get(worker);
      if ('result' in reply) job?.resolve(reply.result);
      else job?.reject(new FuzzError(reply.message, reply.hint, reply.scenario));
      this.#workers.set(worker, undefined);
      this.#assignJobs();
    });
    const ended = new Promise<unknown>((resolve) =>
      worker.on('error', resolve).on('exit', (code, signal) => {
        resolve(signal ?? `exit code ${String(code)}`);
      }),
    );
    this.#exits.push(
      ended.then((cause) => {
        this.#fail(`job ${number} ended unexpectedly (${String(cause)})`);
      }),
    );
  }

  #assignJobs(): void {
    for (const [worker, running] of this.#workers) {
      const job = running === undefined ? this.#queue.shift() : undefined;
      if (job === undefined) continue;
      this.#workers.set(worker, job);
      worker.send(job.task);
    }
  }

  #fail(message: string): void {
    this.#error ??= new FuzzError(message, HINTS[this.#command]);
    for (const job of [...this.#workers.values(), ...this.#queue.splice(0)]) job?.reject(this.#error);
  }
}
