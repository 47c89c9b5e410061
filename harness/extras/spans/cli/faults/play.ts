/** Runs the user's command once, with faults, and returns what it recorded. */
import { closeSync, openSync } from 'node:fs';
import { hasErrors, type Diagnostic } from '../../../../core/base/diagnostics/index.ts';
import type { FaultRun } from '../../faults/index.ts';
import { startInjector, type RequestPlan } from '../../inject/index.ts';
import type { Span } from '../../../../sources/span-files/index.ts';
import { Interrupted, overdueText } from '../../../../cli/lifecycle/interrupt.ts';
import type { Io } from '../../../../cli/io.ts';
import { printDiagnostics } from '../../../../cli/output/print-diagnostics.ts';
import { withTrace } from '../../../../cli/trace-sources/trace-input.ts';
import type { Trial } from '../../../../cli/trace-sources/types.ts';
import type { FaultOptions } from './options.ts';
import { rememberOutput } from '../../../../cli/gate/unchanged-outputs.ts';

export interface Played extends FaultRun {
  /** False if the run gave no spans that could be read. Its trace is then empty. */
  readonly hasTrace: boolean;
  /** Null if the command succeeded, or else a sentence on how it ended. */
  readonly failure: string | null;
  /** No process outlived the command, and no span arrived after it. */
  readonly isPrompt: boolean;
  /** The warnings and errors about the run, as they would be printed. */
  readonly messages: string;
  readonly diagnostics: readonly Diagnostic[];
  readonly durationMs: number;
}

/** `log` is the file for the command's output. */
export async function play(
  io: Io,
  options: FaultOptions & Pick<Trial, 'expectsPrompt'>,
  plans: readonly RequestPlan[],
  log: string,
): Promise<Played> {
  const startMs = performance.now();
  const output = openSync(log, 'w');
  const injector = startInjector({ plans, hosts: options.faultHost, temporaryFolder: io.temporaryFolder });
  const batches: (readonly Span[])[] = [];
  const run: { -readonly [Key in Exclude<keyof Played, 'injection' | 'durationMs' | 'timedOutAtMs'>]: Played[Key] } = {
    trace: { events: [], begun: true, ended: true },
    hasTrace: false,
    failure: null,
    isPrompt: false,
    messages: '',
    diagnostics: [],
  };
  const trial: Trial = {
    environment: options.calls === true ? (env) => env : injector.environment,
    startProxy: injector.startProxy,
    output,
    onSpans: (spans) => batches.push(spans),
    expectsPrompt: options.expectsPrompt,
    onEnd: (end) => Object.assign(run, end),
  };
  // Messages are collected for later, except the notice after Ctrl-C, which is printed at once.
  const err = (text: string): void => {
    if (text.startsWith(overdueText('the command'))) io.err(text);
    else run.messages += text;
  };
  try {
    await withTrace({ ...io, err }, { ...options, trial }, async ({ load, sources }) => {
      const { value, diagnostics } = await load();
      printDiagnostics({ ...io, err }, diagnostics, sources);
      if (!hasErrors(diagnostics)) Object.assign(run, { trace: value, hasTrace: true, diagnostics });
      return 0;
    }).catch((error: unknown) => {
      // The search has got the signal too, and reports what it has found.
      if (!(error instanceof Interrupted)) throw error;
    });
    return { ...run, injection: injector.result(batches.flat()), durationMs: performance.now() - startMs };
  } finally {
    injector.close();
    closeSync(output);
    await rememberOutput(log);
  }
}
