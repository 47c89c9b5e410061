import { fork, type ChildProcess } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { FuzzError, type Executor, type FuzzRun } from '../../scenario-search/index.ts';
import type { Invocation } from './setup.ts';
import type { WorkerReply, WorkerRequest } from './worker.ts';

/** Scenarios queued for each worker, so that one slow scenario does not leave the others idle. */
const QUEUED_PER_WORKER = 4;
const HINT = 'see its output above, or run again with --jobs 1';

interface Job {
  readonly scenario: unknown;
  readonly resolve: (run: FuzzRun) => void;
  readonly reject: (error: FuzzError) => void;
}

/** Runs scenarios in child processes. Threads would not do: a system module may use signals, `process.env` and native code. */
export class WorkerPool implements Executor {
  readonly lookahead: number;
  readonly #invocation: WorkerRequest['invocation'];
  /** Each worker, with the job that it is running. */
  readonly #workers = new Map<ChildProcess, Job | undefined>();
  readonly #exits: Promise<unknown>[] = [];
  readonly #queue: Job[] = [];
  #error: FuzzError | undefined;

  constructor(invocation: Invocation, signal: AbortSignal) {
    this.#invocation = { ...invocation, hasFilters: invocation.options.includesFile !== undefined };
    this.lookahead = invocation.options.jobs * QUEUED_PER_WORKER;
    signal.addEventListener('abort', () => {
      this.#fail('the search was interrupted');
    });
    for (let number = 1; number <= invocation.options.jobs; number++) this.#spawn(number);
  }

  run(scenario: unknown): Promise<FuzzRun> {
    if (this.#error !== undefined) return Promise.reject(this.#error);
    return new Promise((resolve, reject) => {
      this.#queue.push({ scenario, resolve, reject });
      this.#assignJobs();
    });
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
      throw new FuzzError('a job ended with an error', HINT);
  }

  #spawn(number: number): void {
    const isSource = import.meta.url.endsWith('.ts');
    const entry = isSource ? fileURLToPath(new URL('../../../main.ts', import.meta.url)) : (process.argv[1] ?? '');
    const worker = fork(entry, ['fuzz-worker'], {
      env: { ...process.env, ASDRAWN_JOB: String(number) },
      // What a system prints must not mix with --json.
      stdio: ['ignore', 2, 2, 'ipc'],
    });
    this.#workers.set(worker, undefined);
    worker.on('message', (reply: WorkerReply) => {
      const job = this.#workers.get(worker);
      if ('run' in reply) job?.resolve(reply.run);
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
      worker.send({ invocation: this.#invocation, scenario: job.scenario } satisfies WorkerRequest);
    }
  }

  #fail(message: string): void {
    this.#error ??= new FuzzError(message, HINT);
    for (const job of [...this.#workers.values(), ...this.#queue.splice(0)]) job?.reject(this.#error);
  }
}
