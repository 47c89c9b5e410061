import { on } from 'node:events';
import { createTarget, FuzzError, runScenario } from '../../scenario-search/index.ts';
import type { FuzzOptions, FuzzRun, Target } from '../../scenario-search/index.ts';
import { interruptible } from '../../../cli/lifecycle/interrupt.ts';
import { EXIT_AUTHOR_ERROR, type Io } from '../../../cli/io.ts';
import { loadWorkerSpecs, toFuzzOptions, type Invocation, type WorkerInvocation } from './setup.ts';

export interface WorkerRequest {
  readonly invocation: WorkerInvocation;
  readonly scenario: unknown;
}

export type WorkerReply =
  | { readonly run: FuzzRun }
  | { readonly message: string; readonly hint: string; readonly scenario: unknown };

/** Runs the scenarios that the parent process sends. Stops its system when the parent disconnects or dies. */
export async function workerCommand(io: Io): Promise<number> {
  if (process.send === undefined) {
    io.err('asdrawn: fuzz-worker is an internal command\nhint: use `asdrawn fuzz --jobs N`\n');
    return EXIT_AUTHOR_ERROR;
  }
  if (!process.connected) return 0;
  const disconnected = new AbortController();
  process.once('disconnect', () => {
    disconnected.abort();
  });
  // Ctrl-C reaches the workers too. They wait for the parent to disconnect, so it never mistakes that for a crash.
  return interruptible(() => serve(io, disconnected.signal)).catch((error: unknown) => {
    if (!(error instanceof FuzzError)) throw error;
    io.err(`asdrawn: ${error.message}\nhint: ${error.hint}\n`);
    return EXIT_AUTHOR_ERROR;
  });
}

async function serve(io: Io, signal: AbortSignal): Promise<number> {
  // Only the pool writes to this channel.
  // oxlint-disable-next-line typescript/no-unsafe-class-instance-assignment -- only the types deny that it is an emitter
  const requests = on(process, 'message', { close: ['disconnect'] }) as AsyncIterable<[WorkerRequest]>;
  let options: FuzzOptions | undefined;
  let target: Target | undefined;
  try {
    for await (const [{ invocation, scenario }] of requests) {
      options ??= await toFuzzOptions(io, await loadWorkerSpecs(io, invocation), invocation.options);
      target ??= createTarget({ ...options, signal });
      const reply = await replyOf(runScenario(target, options.contracts, scenario), invocation);
      // The callback absorbs the error of a channel that has closed meanwhile.
      process.send?.(reply, () => undefined);
    }
    return 0;
  } finally {
    await target?.stop();
  }
}

async function replyOf(running: Promise<FuzzRun>, { options }: Invocation): Promise<WorkerReply> {
  try {
    const run = await running;
    const needsTrace = run.findings.length > 0 || options.keepTraces === true;
    // How a log was read is no JSON data. Its events are.
    const trace = { ...run.trace };
    delete trace.lines;
    return { run: { ...run, trace: needsTrace ? trace : { ...trace, events: [] } } };
  } catch (error) {
    if (!(error instanceof FuzzError)) throw error;
    return { message: error.message, hint: error.hint, scenario: error.scenario };
  }
}
