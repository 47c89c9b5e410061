/** Cuts a few conforming runs out of a sample, so that a fault can be tried without checking the whole sample again. */
import { checkWithoutHints, prepareTrace } from '../../checking/driver/index.ts';
import type { Contract } from '../../core/contract/index.ts';
import type { SourcedEvent, Trace } from '../../core/trace/index.ts';
import type { InstanceVerdict, SpecVerdict } from '../../core/verdict/index.ts';
import { subtreeOf } from './edits.ts';

/** A call that an arrow consumed. */
export interface CheckedCall {
  readonly arrow: number;
  readonly sourced: SourcedEvent;
}

/** A part of the sample, and the calls of one conforming run in it, in their order. */
export interface SampleRun {
  readonly trace: Trace;
  readonly calls: readonly CheckedCall[];
}

/** No fault is planted in a run that needs more events than this. */
const RUN_EVENTS_MAX = 5_000;
/** How many runs are tried for one contract. */
const RUNS_MAX = 30;

const NO_ALIGNMENT = { instancesMax: 0, lettersMax: 0, statesMax: 0, stepsMax: 0 };

/** Checks a trace without the search for each failed run's smallest fix. */
export const checkRuns = (contract: Contract, trace: Trace, timelines = true): SpecVerdict =>
  checkWithoutHints(contract, trace, { timelines, alignment: NO_ALIGNMENT });

/** Conforming runs that together take as many arrows as possible. Those that take most come first. */
export function coveringRuns(contract: Contract, given: Trace, { instances }: SpecVerdict): SampleRun[] {
  // The verdict quotes the prepared events, and a part of a trace cannot be prepared as the whole is.
  const trace = prepareTrace(contract, given).translated;
  const pending = instances.filter(({ outcome }) => outcome === 'conforms');
  const covered = new Set<string>();
  const gainOf = ({ taken }: InstanceVerdict): number => Object.keys(taken).filter((one) => !covered.has(one)).length;
  const runs: SampleRun[] = [];
  for (let tries = 0; tries < RUNS_MAX; tries++) {
    const best = pending.sort((one, other) => gainOf(other) - gainOf(one) || one.events - other.events).shift();
    if (best === undefined || gainOf(best) === 0) break;
    const run = cutOut(contract, trace, best);
    if (run === undefined) continue;
    runs.push(run);
    for (const arrow of Object.keys(best.taken)) covered.add(arrow);
  }
  return runs;
}

/** The run with only its own traces if it still conforms then, or else with the events around it. */
function cutOut(contract: Contract, trace: Trace, instance: InstanceVerdict): SampleRun | undefined {
  const { events } = trace;
  const own = callsOf(instance, events).map(({ sourced }) => sourced);
  // An instance beyond the limit on timelines is found by its key.
  const key = new Set<unknown>(Object.values(instance.key));
  const named = events.filter(({ event }) => key.has(event.traceId) || key.has(event.attributes?.['test.case.name']));
  const traceIds = new Set((own.length > 0 ? own : named).map(({ event }) => event.traceId));
  const caused = new Set(traceIds.has(undefined) ? own.flatMap((call) => [...subtreeOf(events, call)]) : []);
  const isOwn = (one: SourcedEvent): boolean =>
    caused.has(one) || (one.event.traceId !== undefined && traceIds.has(one.event.traceId));
  const around = events.slice(events.findIndex(isOwn), events.findLastIndex(isOwn) + 1);
  for (const part of [events.filter(isOwn), around, events]) {
    if (part.length > RUN_EVENTS_MAX) break;
    const cut = { ...trace, events: part };
    const same = checkRuns(contract, cut).instances.find(
      ({ outcome, taken }) => outcome === 'conforms' && Object.keys(instance.taken).every((arrow) => arrow in taken),
    );
    if (same !== undefined) return { trace: cut, calls: callsOf(same, part) };
  }
  return undefined;
}

/** The length of a trace ID, a hyphen and a span ID. The checker extends that ID for the events that it derives. */
const SPAN_KEY_LENGTH = 49;

/** The recorded events behind the calls in the timeline of an instance. */
export function callsOf({ timeline = [] }: InstanceVerdict, events: readonly SourcedEvent[]): CheckedCall[] {
  const keyOf = ({ id, seq, label }: { id?: string; seq: number; label: string }): string => id ?? `${seq} ${label}`;
  const rows = timeline.filter(({ event }) => event.kind !== 'reply');
  const wanted = new Set(rows.map(({ event }) => event.id?.slice(0, SPAN_KEY_LENGTH) ?? event.seq));
  const byKey = new Map<string | undefined, SourcedEvent>();
  for (const one of events) {
    const { id, seq, label } = one.event;
    if (wanted.has(seq) || wanted.has(id?.slice(0, SPAN_KEY_LENGTH) ?? seq))
      byKey.set(keyOf(one.event), one).set(keyOf({ seq, label }), one);
  }
  return rows.flatMap(({ arrow, event }) => {
    const sourced = byKey.get(keyOf(event)) ?? byKey.get(event.id?.slice(0, SPAN_KEY_LENGTH));
    return arrow === null || sourced === undefined ? [] : [{ arrow, sourced }];
  });
}
