import type { Read } from '../../core/base/diagnostics/index.ts';
import type { Contract } from '../../core/contract/index.ts';
import type { Trace } from '../../core/trace/index.ts';
import { describeError } from './describe-error.ts';
import { readReturnedGroups, readReturnedText, readReturnedTrace } from './returned-trace.ts';
import { asError, TIMEOUTS, within } from './timeouts.ts';
import { captureSpans, type SpanCapture } from './span-capture.ts';
import { watchUncaughtErrors } from './uncaught-errors.ts';
import type { StatedGroups } from './types.ts';
import { fieldAt } from './field-at.ts';

const QUIET_MS = 300;
/** How long an aborted play() may take to clean up before stop() is called. */
const ABORTED_PLAY_MS = 2000;
const NO_TRACE: Read<Trace> = { value: { events: [], begun: true, ended: false }, diagnostics: [] };

/** Passed to `start` and `play`. */
export interface PlayContext {
  /** The OTLP receiver. The `OTEL_*` variables in `process.env` already point to it. */
  readonly otlpUrl: string;
  /** Aborted on interruption or timeout. */
  readonly signal: AbortSignal;
}

/** A system that plays its own scenarios. */
export interface PlayableSystem<Scenario> {
  readonly name: string;
  /** A scenario's events are complete when none arrives for this long. Default: 300. */
  readonly quietMs?: number;
  /** The most spans that one scenario may send. Default: 100,000. */
  readonly spansMax?: number;
  /** A fixed port for the receiver, for services that are started elsewhere. */
  readonly otlpPort?: number;
  /** Called once in each job, before its first scenario. */
  start?(context: PlayContext): unknown;
  /**
   * Plays one scenario. Its events are the spans that reach the receiver, unless it returns `{ endpoint }` with the URL of a
   * trace endpoint, `{ trace }`, or a log as text. The result may also have `groups`; see `StatedGroups`.
   * A failed assertion or a result of `false` is a finding; any other error ends the search.
   */
  play(scenario: Scenario, context: PlayContext): unknown;
  /** Called once at the end, also if `start` failed or was interrupted. */
  stop?(): unknown;
}

/** The events of one scenario, and the message of a failed assertion. */
export type CustomPlayed = Read<Trace> & { readonly assertion?: string; readonly groups?: StatedGroups };

/** Runs a `PlayableSystem` with time limits. */
export class CustomPlayer<Scenario> {
  readonly #system: PlayableSystem<Scenario>;
  /** A log of plain lines is read by the labels of these diagrams. */
  readonly #contracts: readonly Contract[];
  readonly #timeoutMs: number;
  readonly #uncaught = watchUncaughtErrors(process);
  readonly #cancelled = new AbortController();
  readonly #signal: AbortSignal;
  #capture: SpanCapture | undefined;
  /** The latest call into the system. */
  #pending: unknown;
  #isStarted = false;
  /** Whether play() has returned its events, so that no spans are expected. */
  #returnsTrace = false;

  constructor(
    system: PlayableSystem<Scenario>,
    timeoutMs = TIMEOUTS.stepMs,
    signal?: AbortSignal,
    contracts: readonly Contract[] = [],
  ) {
    this.#contracts = contracts;
    this.#system = system;
    this.#timeoutMs = timeoutMs;
    this.#signal = AbortSignal.any([this.#uncaught.signal, this.#cancelled.signal, ...(signal ? [signal] : [])]);
  }

  /** Starts the receiver and the system, unless they are running. */
  async start(): Promise<SpanCapture> {
    if (this.#capture !== undefined) return this.#capture;
    const { quietMs = QUIET_MS, spansMax = 100_000, otlpPort = 0 } = this.#system;
    const capture = (this.#capture = await captureSpans(quietMs, spansMax, otlpPort));
    await this.#call('start()', Math.max(TIMEOUTS.startMs, this.#timeoutMs), () =>
      withErrorDetails(() => this.#system.start?.({ otlpUrl: capture.url, signal: this.#signal })),
    );
    this.#isStarted = true;
    return capture;
  }

  async play(scenario: Scenario): Promise<CustomPlayed> {
    const capture = await this.start();
    const { result, assertion } = await this.#call('play()', this.#timeoutMs, () =>
      withErrorDetails(() => this.#playAndCatchAssertion(scenario, capture)),
    );
    if (assertion !== undefined && this.#returnsTrace) return { ...NO_TRACE, assertion };
    const read = await this.#call('reading the trace', TIMEOUTS.finishMs, () => this.#readEvents(result, capture));
    return { ...read, ...readReturnedGroups(result), ...(assertion !== undefined && { assertion }) };
  }

  /** Rejects if the system cannot be stopped, or if it sent spans too late for them to be checked. */
  async stop(): Promise<void> {
    try {
      // An interrupted start() must finish first, or stop() would miss what it starts.
      const graceMs = this.#isStarted ? ABORTED_PLAY_MS : TIMEOUTS.stopMs;
      await within(graceMs, 'the last call', () => this.#pending).catch(() => undefined);
      if (this.#capture === undefined) return;
      await within(TIMEOUTS.stopMs, 'it', () => withErrorDetails(() => this.#system.stop?.())).catch(
        (error: unknown) => {
          throw new Error(`stop() failed: ${asError(error).message}`, { cause: error });
        },
      );
      const loss = this.#capture.unreportedLoss();
      if (loss !== undefined && !this.#returnsTrace) throw new Error(loss);
    } finally {
      await this.#capture?.close();
      this.#uncaught.end();
    }
  }

  async #playAndCatchAssertion(
    scenario: Scenario,
    { url }: SpanCapture,
  ): Promise<{ result?: unknown; assertion?: string }> {
    try {
      const result = await this.#system.play(scenario, { otlpUrl: url, signal: this.#signal });
      // A fast-check property also fails by returning false.
      return result === false ? { assertion: 'play() returned false' } : { result };
    } catch (error) {
      if (!isAssertion(error)) throw error;
      return { assertion: String(fieldAt(error, 'message')) };
    }
  }

  async #readEvents(result: unknown, capture: SpanCapture): Promise<Read<Trace>> {
    const { quietMs = QUIET_MS } = this.#system;
    const polling = { quietMs, intervalMs: quietMs / 3, signal: this.#signal };
    const isLog = this.#returnsTrace && typeof result === 'string';
    const returned = await readReturnedTrace(isLog ? { trace: result } : result, polling, this.#contracts);
    const spans = returned ?? { value: await capture.collect(), diagnostics: [] };
    // A play() that sends spans may return any text, such as the body of a response.
    const log = spans.value.events.length === 0 ? readReturnedText(result, this.#contracts) : undefined;
    this.#returnsTrace ||= (returned ?? log) !== undefined;
    return log ?? spans;
  }

  async #call<T>(what: string, timeoutMs: number, work: () => T | Promise<T>): Promise<T> {
    try {
      return await within(timeoutMs, 'it', () => (this.#pending = work()), this.#signal);
    } catch (error) {
      this.#cancelled.abort();
      const uncaught = this.#uncaught.first();
      const message = uncaught
        ? `uncaught error: ${describeError(uncaught)}`
        : `${what} failed: ${asError(error).message}`;
      throw new Error(message, { cause: error });
    }
  }
}

async function withErrorDetails<T>(work: () => T | Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    throw new Error(describeError(error), { cause: error });
  }
}

/** Recognizes the errors of node:assert, Chai, Vitest and Jest. */
const isAssertion = (error: unknown): boolean =>
  fieldAt(error, 'name') === 'AssertionError' || fieldAt(error, 'matcherResult') !== undefined;
