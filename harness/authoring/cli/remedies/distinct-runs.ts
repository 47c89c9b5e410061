/** Reduces a log to a few runs of each kind, so that the search for a remedy does not check equal runs again and again. */
import type { Failure } from '../../remedies/index.ts';
import { checkWithoutHints } from '../../../checking/driver/index.ts';
import { groupsOf } from '../../../core/base/collections/index.ts';
import { ALIGNMENT_BOUNDS, parameterValues, TRACE_KEY } from '../../../core/checker/index.ts';
import type { Contract } from '../../../core/contract/index.ts';
import type { SourcedEvent, TraceEvent } from '../../../core/trace/index.ts';
import type { InstanceVerdict, Outcome, SpecVerdict } from '../../../core/verdict/index.ts';

/** A shorter log is quick to search as it is. */
const EVENTS_MIN = 200;
/** A second run shows which parts of a label vary. */
const RUNS_PER_KIND = 2;

/**
 * The failure with a sample of its runs, or undefined if a sample would save little or fails differently. A proposal
 * for the sample must still be checked against the whole log.
 */
export function withDistinctRuns(failure: Failure): Failure | undefined {
  const { draft, trace, verdict, options } = failure;
  const name = keyNameOf(failure);
  if (name === undefined) return undefined;
  const ids = runIdsOf(draft.contract, trace.events, name);
  const faults = faultsByRun(verdict, name);
  const runs = groupsOf([...ids], ([, id]) => id).map((entries) => ({
    id: entries[0][1],
    events: entries.map(([event]) => event),
  }));
  const kinds = groupsOf(runs, ({ id, events }) =>
    JSON.stringify([faults.get(id), events.map((one) => shapeOf(one, id))]),
  );
  const weights = new Map<string | undefined, number>(kinds.flatMap(weightsOf));
  const events = trace.events.filter(({ event }) => !ids.has(event) || weights.has(ids.get(event)));
  if (2 * events.length > trace.events.length) return undefined;
  const weightOf = (key: InstanceVerdict['key']): number => weights.get(key[name]) ?? 1;
  const sample = { ...failure, trace: { ...trace, events }, options: { ...options, weightOf } };
  return hasSameOutcomes(sample, weightOf) ? sample : undefined;
}

/** The outermost name of the runs' key. Spans and calls are not sampled, because their times and tests matter too. */
function keyNameOf({ trace: { events, calls }, verdict }: Failure): string | undefined {
  if (events.length < EVENTS_MIN || calls !== undefined || events.some(({ event }) => event.span !== undefined))
    return undefined;
  return verdict.instances.flatMap(({ key }) => Object.keys(key))[0];
}

/** An event without the key belongs to the run of its call. One that has no call either is absent from the result. */
function runIdsOf(contract: Contract, events: readonly SourcedEvent[], name: string): Map<TraceEvent, string> {
  const ids = new Map<TraceEvent, string>();
  const idsOfCalls = new Map<string | undefined, string>();
  for (const { event } of events) {
    const id = keyValueOf(contract, event, name) ?? idsOfCalls.get(event.replyTo ?? event.parent);
    if (id === undefined) continue;
    ids.set(event, id);
    if (event.id !== undefined) idsOfCalls.set(event.id, id);
  }
  return ids;
}

function keyValueOf(contract: Contract, event: TraceEvent, name: string): string | undefined {
  if (name === TRACE_KEY) return event.traceId;
  return new Map(parameterValues(contract, event)).get(name) ?? event.attributes?.[name]?.toString();
}

const shapeOf = ({ from, to, kind, label, status }: TraceEvent, id: string): string =>
  [from, to, kind, label.replaceAll(id, ''), status].join(' ');

/** Runs with the same messages can still fail differently, because of their values. */
function faultsByRun({ instances }: SpecVerdict, name: string): Map<string | undefined, unknown> {
  const failed = instances.filter(({ outcome }) => outcome !== 'conforms');
  const faultOf = ({ outcome, violations }: InstanceVerdict): unknown => [
    outcome,
    violations.map(({ kind, arrow }) => [kind, arrow]),
  ];
  return new Map([...Map.groupBy(failed, ({ key }) => key[name])].map(([id, runs]) => [id, runs.map(faultOf)]));
}

/** The first run of a kind also stands for those that are left out. */
function weightsOf(runs: readonly { readonly id: string }[]): [id: string, weight: number][] {
  const kept = runs.slice(0, RUNS_PER_KIND);
  const leftOut = runs.length - kept.length;
  return kept.map(({ id }, at) => [id, at === 0 ? 1 + leftOut : 1]);
}

/** Runs can depend on each other, as when an event without an ID stays in the sample and its run does not. */
function hasSameOutcomes(
  { draft, trace, verdict, options }: Failure,
  weightOf: (key: InstanceVerdict['key']) => number,
): boolean {
  const alignment = { ...ALIGNMENT_BOUNDS, instancesMax: 0 };
  const { instances } = checkWithoutHints(draft.contract, trace, { ...options.check, alignment });
  const missing: Partial<Record<Outcome, number>> = { conforms: verdict.unlisted ?? 0, ...verdict.omitted };
  for (const { outcome } of verdict.instances) missing[outcome] = (missing[outcome] ?? 0) + 1;
  for (const { outcome, key } of instances) missing[outcome] = (missing[outcome] ?? 0) - weightOf(key);
  return Object.values(missing).every((count) => count === 0);
}
