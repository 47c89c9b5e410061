/** The side of a `JobPool` that runs in each of its processes. */
import { on } from 'node:events';
import { FuzzError } from '../../../core/base/diagnostics/index.ts';
import { interruptible } from '../../../cli/lifecycle/interrupt.ts';
import { EXIT_AUTHOR_ERROR, type Io } from '../../../cli/io.ts';

export type JobReply<Result> =
  | { readonly result: Result }
  | { readonly message: string; readonly hint: string; readonly scenario: unknown };

/** What a process has set up for its tasks. */
interface Job<Task, Result> {
  readonly run: (task: Task) => Promise<Result>;
  readonly stop?: () => Promise<void>;
}

type Open<Task, Result> = (first: Task, signal: AbortSignal) => Promise<Job<Task, Result>>;

/** Runs the tasks that the parent process sends. Stops the job when the parent disconnects or dies. */
export async function serveTasks<Task, Result>(io: Io, open: Open<Task, Result>): Promise<number> {
  if (process.send === undefined) {
    io.err('asdrawn: this is an internal command\nhint: use `asdrawn fuzz --jobs N`\n');
    return EXIT_AUTHOR_ERROR;
  }
  if (!process.connected) return 0;
  const disconnected = new AbortController();
  process.once('disconnect', () => {
    disconnected.abort();
  });
  // Ctrl-C reaches the workers too. They wait for the parent to disconnect, so it never mistakes that for a crash.
  return interruptible(() => serve(open, disconnected.signal)).catch((error: unknown) => {
    if (!(error instanceof FuzzError)) throw error;
    io.err(`asdrawn: ${error.message}\nhint: ${error.hint}\n`);
    return EXIT_AUTHOR_ERROR;
  });
}

async function serve<Task, Result>(open: Open<Task, Result>, signal: AbortSignal): Promise<number> {
  // Only the pool writes to this channel.
  // oxlint-disable-next-line typescript/no-unsafe-class-instance-assignment -- only the types deny that it is an emitter
  const tasks = on(process, 'message', { close: ['disconnect'] }) as AsyncIterable<[Task]>;
  let job: Job<Task, Result> | undefined;
  try {
    for await (const [task] of tasks) {
      job ??= await open(task, signal);
      const reply = await replyOf(job.run(task));
      // The callback absorbs the error of a channel that has closed meanwhile.
      process.send?.(reply, () => undefined);
    }
    return 0;
  } finally {
    await job?.stop?.();
  }
}

async function replyOf<Result>(running: Promise<Result>): Promise<JobReply<Result>> {
  try {
    return { result: await running };
  } catch (error) {
    if (!(error instanceof FuzzError)) throw error;
    return { message: error.message, hint: error.hint, scenario: error.scenario };
  }
}
