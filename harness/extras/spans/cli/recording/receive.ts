/** Records the spans of `-- COMMAND` or `--listen` as OTLP JSON lines, which are then read like any span file. */
import { once } from 'node:events';
import { readdir } from 'node:fs/promises';
import { setTimeout as delay } from 'node:timers/promises';
import type { CallsSession, RunResults } from '../../../calls/recorders/index.ts';
import type { Capture } from '../../capture/index.ts';
import { hasErrors, type Diagnostic } from '../../../../core/base/diagnostics/index.ts';
import { RECEIVER_SOURCE, type Receiver } from '../../receiver/index.ts';
import { callsDocument, decodeOtlpJson, isOtlpJson, lossDocument } from '../../../../sources/span-files/index.ts';
import { fileError, outputProblem, problem, type Problem } from '../../../../cli/files/files.ts';
import { interruptible, killable, type Interruption } from '../../../../cli/lifecycle/interrupt.ts';
import { EXIT_AUTHOR_ERROR } from '../../../../cli/io.ts';
import { printDiagnostics } from '../../../../cli/output/print-diagnostics.ts';
import { keepRecording } from '../../../calls/cli/kept-recording.ts';
import { withProgress } from '../../../../cli/streaming/progress-line.ts';
import { callsDiagnostics, isEmptyPart, openCalls } from '../../../calls/cli/command-calls.ts';
import { captureEnvironment, captureProblems, joinedDocuments, openCapture } from './command-capture.ts';
import { commandEnvironment } from './command-environment.ts';
import { compareWithoutRecording, type CommandFailure } from './failed-command.ts';
import { hasPassedTests, lossError, reportFailedTests } from '../../../calls/cli/failed-tests.ts';
import { openReceiver } from './open-receiver.ts';
import { runCommand, type CommandResult } from './run-command.ts';
import { environmentToRunOnce, watchProblem } from './run-once.ts';
import { noSpansHint } from './sdk-hints.ts';
import { Spool } from '../../../../cli/trace-sources/spool.ts';
import { survivorWarning } from '../../../../cli/trace-sources/survivors.ts';
import {
  COMMAND_SOURCE,
  rawTraceOf,
  type OpenContext,
  type RawTrace,
  type TraceOptions,
} from '../../../../cli/trace-sources/types.ts';
import { saveSpans } from './save-spans.ts';

const QUIET_MS = 1000;
const MAX_WAIT_MS = 30_000;
const PROMPT_QUIET_MS = 100;
/** Services started elsewhere do not get our variables, and SDKs export every 5 seconds by default. */
const EXTERNAL_QUIET_MS = 6000;

/** The requests received so far. Losses are written among them, so a saved trace gives the same verdict later. */
class Recording {
  spanCount = 0;
  firstRejection: string | undefined;
  refusedOrigin: string | undefined;
  capture: Capture | undefined;
  calls: CallsSession | undefined;
  results: RunResults = { failed: [], skipped: [], passedCount: 0, losses: [] };
  /** Set if the command failed, and the tests that passed are used: the IDs of the others. */
  failedTests: ReadonlySet<string> | undefined;
  /** The recorded run is over. A second run still exports to the receiver, so that it reaches no real backend. */
  isClosed = false;
  /** The tests that ran are a part of the suite which reaches no participant. */
  isEmptyPart = false;
  /** Calls of the tests that are used may be missing. */
  isIncomplete = false;
  spool: Spool;

  constructor(spool: Spool) {
    this.spool = spool;
  }

  async write(document: unknown): Promise<void> {
    if (isOtlpJson(document)) await this.spool.write(Buffer.from(`${JSON.stringify(document)}\n`));
  }

  async writeLoss(reason: string): Promise<void> {
    this.isIncomplete = true;
    await this.write(lossDocument(reason));
  }
}

export async function receiveSpans(context: OpenContext): Promise<RawTrace> {
  const { io, options, own } = context;
  const { saveTrace } = options;
  const blocked = watchProblem(options) ?? (await outputProblem([saveTrace], [], { replaces: 'trace' }));
  if (blocked !== null) return rawTraceOf(blocked);
  const recording = new Recording(own(new Spool(io.temporaryFolder)));
  const receiver = await openReceiver(options, {
    onSpans: (spans, document) => {
      if (recording.isClosed || recording.calls?.claim(spans) === true) return undefined;
      recording.spanCount += spans.length;
      if (recording.capture !== undefined) return recording.write(recording.capture.addSpans(spans, document));
      options.trial?.onSpans(spans);
      return recording.write(document);
    },
    onRefusedOrigin: (origin) => {
      if (recording.refusedOrigin === undefined)
        io.err(`spans from a web page at ${origin} were refused; to accept them, add --cors-origin\n`);
      recording.refusedOrigin = origin;
    },
    onRejected: (reason, spans) => {
      recording.firstRejection ??= reason;
      // Record only unreadable requests as a loss. An invalid span is saved with its request, and is reported when the
      // recording is read.
      if (spans === null) void recording.write(lossDocument(reason));
    },
  });
  if ('problem' in receiver) return rawTraceOf(receiver);
  const recorded = await interruptible((interruption) => record(receiver, recording, interruption, context)).finally(
    receiver.close,
  );
  if ('problem' in recorded) return rawTraceOf(recorded);
  const { failure } = recorded;
  const diagnostics = [...recorded.diagnostics, ...(await addRecorded(recording, context))];
  if (hasErrors(diagnostics)) return { inputs: [], files: [], isOver: true, diagnostics, failure };
  if (recording.spanCount === 0 && !recording.isEmptyPart)
    return { ...rawTraceOf(await noSpans(receiver, recording, { ...options, failure }), diagnostics), failure };
  const name = saveTrace ?? ((recording.capture ?? recording.calls) === undefined ? RECEIVER_SOURCE : COMMAND_SOURCE);
  const input = await recording.spool.finish(name);
  if (options.keepsRecording === true && options.command !== undefined && !('problem' in input))
    await keepRecording(input, options, { bytes: recording.spool.bytes, hasFailed: recording.isIncomplete });
  if (saveTrace === undefined || 'problem' in input) return { ...rawTraceOf(input, diagnostics), failure };
  return {
    ...rawTraceOf((await saveSpans(input, saveTrace, context)) ?? input, diagnostics),
    files: [saveTrace],
    failure,
  };
}

/** Runs the command, or waits for a signal or the timeout if there is none, and then waits for late spans. */
async function record(
  receiver: Receiver,
  recording: Recording,
  interruption: Interruption,
  context: OpenContext,
): Promise<Pick<RawTrace, 'failure' | 'diagnostics'> | Problem> {
  const { io, options } = context;
  const { command, listen, timeout: timeoutMs, trial, commandFolder: folder, maxWait = MAX_WAIT_MS } = options;
  let isPrompt = listen === undefined;
  const afterExit = async (hasSurvivors = false): Promise<void> => {
    const { spanCount } = recording;
    isPrompt &&= !hasSurvivors;
    // Recorded calls are in files, so a command that sent no spans leaves nothing to wait for.
    const expectsPrompt = trial?.expectsPrompt ?? (options.calls === true && spanCount === 0);
    const shorter = isPrompt && expectsPrompt && { quietPeriod: options.quietPeriod ?? PROMPT_QUIET_MS };
    await awaitLateSpans(receiver, recording, { ...options, ...shorter });
    isPrompt &&= recording.spanCount === spanCount;
  };
  if (listen !== undefined) io.err(`listening for OTLP on ${receiver.urls.join(', ')}\n`);
  if (command === undefined) {
    io.err('press Ctrl-C to stop recording and continue\n');
    const { signal } = interruption;
    await (timeoutMs === undefined ? once(signal, 'abort') : delay(timeoutMs, null, { signal }).catch(() => null));
    await afterExit();
    return { diagnostics: [] };
  }
  const capture = await openCapture(context, receiver.urls);
  if (capture !== undefined && 'problem' in capture) return capture;
  recording.capture = capture;
  const calls = await killable(() => openCalls(context));
  if (calls !== undefined && 'problem' in calls) return calls;
  recording.calls = calls;
  const { env: exporting, warnings } = await commandEnvironment(command, receiver.env);
  const capturing = capture === undefined ? exporting : captureEnvironment(capture, exporting, options);
  const env = calls?.environment(capturing) ?? capturing;
  printDiagnostics(io, warnings, new Map());
  const ended = await runCommand(command, {
    env: environmentToRunOnce(trial?.environment(env) ?? env, options),
    folder,
    interruption,
    timeoutMs,
    err: io.err,
    afterExit,
    onFailedOutput: options.onFailedOutput,
    ...(trial ? { output: trial.output, stopsSurvivors: true } : { survivorsWaitMs: maxWait }),
  });
  if ('problem' in ended) return ended;
  const diagnostics = ended.survivors.length === 0 ? [] : [survivorWarning(ended.survivors)];
  const explain = async (message: string): Promise<CommandFailure> => {
    // Under an injected delay, a failure says nothing about the recorder.
    if (calls === undefined || (calls.plan.delay?.sites.length ?? 0) > 0)
      return { message, hint: "see the command's output; the run fails even if the spans conform" };
    recording.isClosed = true;
    const direct = Object.fromEntries((options.proxy ?? []).map(({ variable, url }) => [variable, url]));
    const alone = {
      env: environmentToRunOnce({ ...exporting, ...direct }, options),
      folder,
      interruption,
      timeoutMs,
      err: io.err,
    };
    return compareWithoutRecording(command, message, alone);
  };
  if (calls !== undefined) recording.results = await calls.stop();
  if (trial === undefined) {
    const settled = await settleFailure(ended, recording, options, explain);
    return { ...settled, diagnostics: [...diagnostics, ...settled.diagnostics] };
  }
  const failure = ended.failure === null ? null : (await explain(ended.failure)).message;
  trial.onEnd({ failure, hasExited: ended.hasExited, timedOutAtMs: ended.timedOutAtMs, isPrompt });
  return { diagnostics };
}

/** Leaves out the tests that failed, or else marks the whole recording as incomplete. */
async function settleFailure(
  { failure, hasExited }: CommandResult,
  recording: Recording,
  options: TraceOptions,
  explain: (failure: string) => Promise<CommandFailure>,
): Promise<Pick<RawTrace, 'failure' | 'diagnostics'>> {
  if (failure === null) return { diagnostics: [] };
  const { results, calls, capture, spanCount } = recording;
  // Spans and captured requests do not say which test they belong to.
  if (spanCount === 0 && capture === undefined && hasPassedTests(hasExited, results)) {
    recording.failedTests = new Set(results.failed);
    return reportFailedTests(failure, results, options);
  }
  const { message, hint } = await explain(failure);
  await recording.writeLoss(`${failure}, so ${calls === undefined ? 'spans' : 'calls'} may be missing`);
  const error = fileError('CLI415', COMMAND_SOURCE, message, hint);
  return { diagnostics: [], failure: { error, exitCode: EXIT_AUTHOR_ERROR } };
}

/** Adds the captured exchanges and the recorded calls. A recorder that found nothing is an error only if all did. */
async function addRecorded(recording: Recording, context: OpenContext): Promise<readonly Diagnostic[]> {
  const captured = await addExchanges(recording, context);
  if (recording.calls === undefined) return captured;
  const { finish } = recording.calls;
  const summary = await withProgress(context.io, (show) =>
    finish((document) => recording.write(document), show, recording.failedTests),
  );
  const { losses } = recording.results;
  if (losses.length > 0 && (context.options.isSample === true || summary.callCount === 0)) return losses.map(lossError);
  for (const loss of losses) await recording.writeLoss(loss);
  const hasSpans = recording.spanCount > 0;
  recording.spanCount += summary.callCount;
  recording.isEmptyPart = recording.spanCount === 0 && isEmptyPart(summary, context.options);
  if (recording.isEmptyPart) {
    await recording.write(callsDocument(summary.facts));
    return captured.map((one) => ({ ...one, severity: 'warning' }));
  }
  const isIdle = ({ code }: Diagnostic): boolean => code === 'CLI440' && summary.callCount > 0;
  return [
    ...captured.map((one): Diagnostic => (isIdle(one) ? { ...one, severity: 'warning' } : one)),
    ...(await callsDiagnostics(recording.calls, summary, { ...context.options, hasSpans })),
  ];
}

/** Replaces the received spans by those spans joined with the captured exchanges. */
async function addExchanges(recording: Recording, { io, options, own }: OpenContext): Promise<readonly Diagnostic[]> {
  if (recording.capture === undefined) return [];
  const result = await recording.capture.finish();
  const received = await recording.spool.finish(RECEIVER_SOURCE);
  if ('problem' in received) return [received.problem];
  recording.spool = own(new Spool(io.temporaryFolder));
  recording.spanCount += result.spans.length;
  for await (const document of joinedDocuments(received, result)) {
    options.trial?.onSpans(decodeOtlpJson(document, { source: RECEIVER_SOURCE, line: 1 }).spans);
    await recording.write(document);
  }
  return captureProblems(result, options, recording.spanCount > 0);
}

async function awaitLateSpans(
  receiver: Receiver,
  recording: Recording,
  { listen, quietPeriod, maxWait }: TraceOptions,
): Promise<void> {
  const quietMs = quietPeriod ?? (listen === undefined ? QUIET_MS : EXTERNAL_QUIET_MS);
  if (!(await receiver.settle({ quietMs, timeoutMs: maxWait === undefined ? undefined : quietMs + maxWait })))
    await recording.write(
      lossDocument('spans were still arriving when the wait ended (stop the services, or raise --max-wait)'),
    );
  if (receiver.counts.unauthorized > 0)
    await recording.write(lossDocument('requests without a valid token were rejected'));
}

async function noSpans(
  { counts }: Receiver,
  { firstRejection }: Recording,
  { command, failure }: Pick<TraceOptions, 'command'> & { readonly failure: RawTrace['failure'] },
): Promise<Problem> {
  const clues = [
    firstRejection,
    counts.unknownPaths > 0 && 'requests went to a path other than /v1/traces',
    counts.unauthorized > 0 && 'requests had no valid token',
    counts.otherSignals > 0 && 'metrics or logs did arrive',
  ].filter((clue) => typeof clue === 'string');
  const steps = noSpansHint(command ?? [], command === undefined ? [] : await readdir('.').catch(() => []));
  return problem(
    'CLI414',
    RECEIVER_SOURCE,
    ['no spans were received', ...clues].join('; '),
    failure === undefined ? steps : `the command may have ended before it sent any; otherwise, ${steps}`,
  );
}
