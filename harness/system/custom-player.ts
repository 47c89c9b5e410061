import type { Read } from '../diagnostics/index.ts';
import { fetchTrace, type Trace } from '../trace/index.ts';
import { asError, TIMEOUTS, within } from './timeouts.ts';
import { captureSpans, type SpanCapture } from './span-capture.ts';
import { watchUncaughtErrors } from './uncaught-errors.ts';
import { fieldAt } from './user-client.ts';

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
  /** A scenario's spans are complete when none arrives for this long. Default: 300. */
  readonly quietMs?: number;
  /** The most spans that one scenario may send. Default: 100,000. */
  readonly spansMax?: number;
  /** A fixed port for the receiver, for services that are started elsewhere. */
  readonly otlpPort?: number;
  /** Called once in each job, before its first scenario. */
  start?(context: PlayContext): unknown;
  /**
   * Plays one scenario. Its events are the spans that reach the receiver, unless it returns `{ endpoint }` with the URL of a
   * trace endpoint, or `{ trace }`. A failed assertion is a finding; any other error ends the search.
   */
  play(scenario: Scenario, context: PlayContext): unknown;
  /** Called once at the end, also if `start` failed or was interrupted. */
  stop?(): unknown;
}

/** The events of one scenario, and the message of a failed assertion. */
export type CustomPlayed = Read<Trace> & { readonly assertion?: string };

/** Runs a `PlayableSystem` with time limits. It starts the system on the first `play`. */
export class CustomPlayer<Scenario> {
  readonly #system: PlayableSystem<Scenario>;
  readonly #timeoutMs: number;
  readonly #uncaught = watchUncaughtErrors(process);
  readonly #cancelled = new AbortController();
  readonly #signal: AbortSignal;
  #capture: SpanCapture | undefined;
  /** The latest call into the system. */
  #pending: unknown;

  constructor(system: PlayableSystem<Scenario>, timeoutMs = TIMEOUTS.stepMs, signal?: AbortSignal) {
    this.#system = system;
    this.#timeoutMs = timeoutMs;
    this.#signal = AbortSignal.any([this.#uncaught.signal, this.#cancelled.signal, ...(signal ? [signal] : [])]);
  }

  async play(scenario: Scenario): Promise<CustomPlayed> {
    const capture = this.#capture ?? (await this.#start());
    let assertion: string | undefined;
    const result = await this.#call('play()', this.#timeoutMs, async () => {
      try {
        return await this.#system.play(scenario, { otlpUrl: capture.url, signal: this.#signal });
      } catch (error) {
        if (!isAssertion(error)) throw error;
        assertion = String(fieldAt(error, 'message'));
        return undefined;
      }
    });
    const read = await this.#call('reading the trace', TIMEOUTS.finishMs, () => this.#readEvents(result, capture));
    return { ...read, ...(assertion !== undefined && { assertion }) };
  }

  async stop(): Promise<void> {
    try {
      // An interrupted start() must finish first, or stop() would miss what it starts.
      await within(TIMEOUTS.stopMs, 'the last call', () => this.#pending).catch(() => undefined);
      if (this.#capture !== undefined) await within(TIMEOUTS.stopMs, 'stop()', () => this.#system.stop?.());
    } finally {
      await this.#capture?.close();
      this.#uncaught.end();
    }
  }

  async #start(): Promise<SpanCapture> {
    const { quietMs = 300, spansMax = 100_000, otlpPort: port } = this.#system;
    const capture = (this.#capture = await captureSpans({ quietMs, spansMax, port }));
    await this.#call('start()', Math.max(TIMEOUTS.startMs, this.#timeoutMs), () =>
      this.#system.start?.({ otlpUrl: capture.url, signal: this.#signal }),
    );
    return capture;
  }

  async #readEvents(result: unknown, capture: SpanCapture): Promise<Read<Trace>> {
    const [endpoint, trace] = [fieldAt(result, 'endpoint'), fieldAt(result, 'trace')];
    if (typeof endpoint === 'string') return fetchTrace(endpoint, { signal: this.#signal });
    if (isTrace(trace)) return { value: trace, diagnostics: [] };
    if ((endpoint ?? trace) !== undefined)
      throw new Error('`endpoint` must be a string, and `trace` an object with `events`');
    return { value: await capture.collect(), diagnostics: [] };
  }

  async #call<T>(what: string, timeoutMs: number, work: () => T | Promise<T>): Promise<T> {
    try {
      return await within(timeoutMs, 'it', () => (this.#pending = work()), this.#signal);
    } catch (error) {
      this.#cancelled.abort();
      throw new Error(`${what} failed: ${(this.#uncaught.first() ?? asError(error)).message}`, { cause: error });
    }
  }
}

const isTrace = (value: unknown): value is Trace => Array.isArray(fieldAt(value, 'events'));

/** Recognizes the errors of node:assert, Chai, Vitest and Jest. */
const isAssertion = (error: unknown): boolean =>
  fieldAt(error, 'name') === 'AssertionError' || fieldAt(error, 'matcherResult') !== undefined;
