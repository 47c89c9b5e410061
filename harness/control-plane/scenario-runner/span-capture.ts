import { setTimeout as sleep } from 'node:timers/promises';
import type { Environment } from '../../extras/spans/receiver/index.ts';
import type { Span } from '../../sources/span-files/index.ts';
import type { Trace } from '../../core/trace/index.ts';

/** An OTLP receiver whose spans are divided into one trace for each scenario. */
export interface SpanCapture {
  readonly url: string;
  /** Waits for late spans, then returns those that arrived since the previous call. */
  collect(): Promise<Trace>;
  /** Describes spans that were late or rejected since the last `collect`, if there were any. */
  unreportedLoss(): string | undefined;
  close(): Promise<void>;
}

/** The maximum number of quiet periods to wait while some spans are known to be missing. */
const QUIET_PERIODS_MAX = 10;
/** How many trace IDs of earlier scenarios are kept to recognize late spans. */
const CHECKED_TRACES_MAX = 100_000;

/** Starts a receiver on loopback, and points the `OTEL_*` variables of this process at it until `close`. */
export async function captureSpans(quietMs: number, spansMax: number, port: number): Promise<SpanCapture> {
  const [{ LOOPBACK, startReceiver }, { traceOfSpans }] = await Promise.all([
    import('../../extras/spans/receiver/index.ts'),
    import('../../sources/span-files/index.ts'),
  ]);
  const spans: Span[] = [];
  const losses = new Set<string>();
  const checkedTraces = new Set<string>();
  const add = (span: Span): void => {
    if (checkedTraces.has(span.traceId))
      losses.add('spans arrived after their scenario was checked; raise `quietMs` in the system module');
    else if (spans.length >= spansMax)
      losses.add(`a scenario sent more than ${spansMax} spans; raise \`spansMax\` in the system module`);
    else spans.push(span);
  };
  const receiver = await startReceiver({
    addresses: [{ host: LOOPBACK, port }],
    onSpans: (batch) => {
      batch.forEach(add);
    },
    onRejected: (reason) => losses.add(reason),
  });
  const previousEnvironment = setEnvironment(receiver.env);
  return {
    url: receiver.url,
    collect: async () => {
      for (let period = 0; period < QUIET_PERIODS_MAX && !hasAllParents(spans); period++) await sleep(quietMs);
      if (!(await receiver.settle({ quietMs }))) losses.add('spans were still arriving when the scenario was checked');
      for (const { traceId } of spans) checkedTraces.add(traceId);
      for (const oldest of checkedTraces) {
        if (checkedTraces.size <= CHECKED_TRACES_MAX) break;
        checkedTraces.delete(oldest);
      }
      const trace = traceOfSpans(spans.splice(0), [...losses]);
      losses.clear();
      return trace;
    },
    unreportedLoss: () => [...losses][0],
    close: () => {
      setEnvironment(previousEnvironment);
      return receiver.close();
    },
  };
}

function hasAllParents(spans: readonly Span[]): boolean {
  const ids = new Set(spans.map(({ spanId }) => spanId));
  return spans.length > 0 && spans.every(({ parentSpanId }) => !parentSpanId || ids.has(parentSpanId));
}

/** Sets environment variables, and returns their previous values. */
function setEnvironment(variables: Environment): Environment {
  const previous = Object.fromEntries(Object.keys(variables).map((name) => [name, process.env[name]]));
  for (const [name, value] of Object.entries(variables)) {
    if (value === undefined) delete process.env[name];
    else process.env[name] = value;
  }
  return previous;
}
