/** Gives each kind of fault to each client of `inject/testdata/requests.cjs`, and describes what happened. */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { startInjector, type FaultResult, type InjectorOptions, type RequestPlan } from '../inject/index.ts';
import { startReceiver } from '../receiver/index.ts';
import type { Span } from '../../../sources/span-files/index.ts';

const DELAY_MS = 400;
const ACTIONS = [
  { kind: 'delay', delayMs: DELAY_MS },
  { kind: 'refuse' },
  { kind: 'unavailable' },
  { kind: 'lose-reply' },
] as const;

interface Outcome {
  readonly entry: string;
  readonly traceId: string;
  readonly error?: string;
  readonly ms: number;
  readonly effects: number;
  readonly earlyEffects?: number;
}

/** Runs a Node script with faults. */
export async function runWithFaults(args: readonly string[], options: InjectorOptions, variables = {}) {
  const spans: Span[] = [];
  const receiver = await startReceiver({ onSpans: (received) => void spans.push(...received) });
  const injector = startInjector(options);
  try {
    const quiet = { OTEL_METRICS_EXPORTER: 'none', OTEL_LOGS_EXPORTER: 'none' };
    const env = injector.environment({
      ...process.env,
      ...receiver.env,
      ...quiet,
      OTEL_SERVICE_NAME: 'app',
      ...variables,
    });
    const { stdout } = await promisify(execFile)(process.execPath, args, { env, timeout: 120_000 });
    return { ...injector.result(spans), spans, stdout };
  } finally {
    injector.close();
    await receiver.close();
  }
}

/**
 * Returns a line for each client and fault, such as `http refuse: ECONNREFUSED, 0 effects`, and a line for each request
 * that went wrong without being reported as faulted or touched.
 */
export async function tryEveryFault(args: readonly string[], variables = {}) {
  const { calls } = await runWithFaults(args, { plans: [] }, variables);
  const plans = calls.flatMap(({ request, call }): RequestPlan[] => {
    // Of three requests that run together, the second has the fault.
    const action = ACTIONS[request.entry.endsWith('alone') ? request.ordinal - 1 : (request.ordinal - 2) / 3];
    return action === undefined || !/ (?:alone|together)$/u.test(request.entry)
      ? []
      : [{ request, faults: [{ ...action, call }] }];
  });
  const run = await runWithFaults(args, { plans }, variables);
  const outcomes = run.stdout
    .split('\n')
    .flatMap((line) => (line.startsWith('{') ? (JSON.parse(line) as Outcome) : []));
  const results = run.plans.flat();
  const lines = (suffix: string): string[] =>
    plans
      .flatMap(({ request }, index) => {
        const [name, result] = [request.entry.split(' ')[1] ?? '', results[index]];
        const isWanted = result !== undefined && request.entry.endsWith(suffix);
        return isWanted ? `${name} ${result.fault.kind}: ${describe(result, outcomes, run.spans)}` : [];
      })
      .sort();
  const listed = results.flatMap((one) => (one.status === 'injected' ? [one.at.traceId, ...one.touchedTraceIds] : []));
  const unlisted = outcomes.filter(({ traceId }) => !listed.includes(traceId));
  const slow = unlisted.filter(({ ms }) => ms >= DELAY_MS).map(({ entry, ms }) => `${entry}: ${Math.round(ms)} ms`);
  const unreported = unlisted
    .filter(({ error, effects }) => error !== undefined || effects !== 1)
    .map(({ entry, error, effects }) => `${entry}: ${error ?? 'ok'}, ${effects} effects`);
  return { alone: lines('alone'), together: lines('together'), unreported, slow, calls };
}

function describe(result: FaultResult, outcomes: readonly Outcome[], spans: readonly Span[]): string {
  if (result.status !== 'injected') return result.status;
  const { at, fault, isAbsorbed, touchedTraceIds } = result;
  const outcome = outcomes.find(({ traceId }) => traceId === at.traceId);
  const span = spans.find(({ spanId }) => spanId === at.spanIds[0]);
  const isShort = span === undefined || span.endMs - span.startMs < DELAY_MS - 5;
  return [
    outcome?.error ?? 'ok',
    `${outcome?.effects ?? 'unknown'} effects`,
    fault.kind === 'delay' && isShort && 'not in the span',
    (outcome?.earlyEffects ?? 0) > 0 && 'effect not delayed',
    isAbsorbed && 'absorbed',
    touchedTraceIds.length > 0 && 'touched others',
  ]
    .filter((part) => part !== false)
    .join(', ');
}
