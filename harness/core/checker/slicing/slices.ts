import { isTraceOfWriter } from '../../trace/index.ts';
import type { Contract } from '../../contract/index.ts';
import { append } from '../../base/collections/index.ts';
import { candidatesOfEvent, type MatchedEvent, type Values } from '../matching/matcher.ts';
import { join, NO_PARENTS, propagateKeys, type EventKeys, type ParentIndex } from './key-propagation.ts';
import { maximalKeys, valueKey } from './maximal-keys.ts';
import { adoptOrphans } from './orphans.ts';
import { SharedCandidates } from './shared-candidates.ts';

/** An instance: the known values of its key, and its events in trace order. */
export interface Slice {
  readonly key: Values;
  readonly events: readonly MatchedEvent[];
  /** Events of other instances that this instance may share, for messages that it has no event for. */
  readonly borrowable?: readonly MatchedEvent[];
}

/** The placeholder key of an anonymous instance: every parameter is the empty string. */
export const anonymousKey = ({ key }: Pick<Contract, 'key'>): Values => new Map(key.map((name) => [name, '']));

/** Whether the event carries every parameter of the instance's key. */
export const hasFullKey = ({ key }: Pick<Slice, 'key'>, { values }: Pick<MatchedEvent, 'values'>): boolean => {
  for (const name of key.keys()) if (!values.has(name)) return false;
  return true;
};

/** Whether the key names one run. A key that values have given may be used again, and so may the name of a log. */
export function namesOneRun({ key, events: [first] }: Pick<Slice, 'key' | 'events'>, { values }: Contract): boolean {
  const isOfWriter = key.has(TRACE_KEY) && first !== undefined && isTraceOfWriter(first.sourced);
  return key.size > 0 && values?.findsRuns !== true && !isOfWriter;
}

/** Whether neither the binding nor these events say what a run is, so that overlapping runs look like one. */
export function runsMayOverlap(contract: Contract, events: readonly MatchedEvent[]): boolean {
  const hasDeclaredKey =
    contract.instance === 'key' ||
    (contract.binding !== null && contract.key.length > 0 && contract.values?.findsRuns !== true);
  const hasKeyValue = ({ values }: MatchedEvent): boolean => contract.key.some((name) => values.has(name));
  return (
    !(hasDeclaredKey && events.some(hasKeyValue)) &&
    contract.runs !== 'once' &&
    events.some(({ sourced: { event } }) => (event.traceId ?? event.span) === undefined)
  );
}

/** Whether the event carries any parameter of the instance's key. */
export const hasAnyKeyValue = ({ key }: Pick<Slice, 'key'>, { values }: Pick<MatchedEvent, 'values'>): boolean => {
  for (const name of key.keys()) if (values.has(name)) return true;
  return false;
};

/** Adds events to a slice, keeping trace order. */
export function withEvents(slice: Slice, events: readonly MatchedEvent[]): Slice {
  const known = new Set(slice.events.map(({ index }) => index));
  const more = events.filter(({ index }) => known.size < known.add(index).size);
  return more.length === 0 ? slice : { ...slice, events: [...slice.events, ...more].sort((a, b) => a.index - b.index) };
}

export interface Slicing {
  readonly slices: readonly Slice[];
  /** Broadcast events in trace order, if there are too many to copy into every slice. */
  readonly broadcast: readonly MatchedEvent[];
  /** Anonymous instances whose first event was lost. */
  readonly orphaned: readonly Slice[];
  /** Some events may descend from a lost event. */
  readonly hasOrphans: boolean;
  /** Some event has no key value, not even through its links, so it may belong to any instance. */
  readonly isUncorrelated: boolean;
  /** The messages of calls that got their key only from their children. Any instance that lacks such a call may share it. */
  readonly shareable: readonly number[];
  /** The limit that was exceeded, if some instances were dropped. */
  readonly bound: string | null;
}

const INSTANCES_MAX = 100_000;

/** Above this many pairs of an instance and a broadcast event, broadcast events are stored once. */
export const BROADCAST_PAIRS_MAX = 100_000;

export interface SlicingOptions {
  readonly instancesMax?: number | undefined;
  /** By default, broadcast events are copied into every slice. */
  readonly commonMax?: number | undefined;
  readonly parentIndex?: ParentIndex;
  /** The events are totally ordered, so a reply can be paired with the call that is open. Default: true. */
  readonly isOrdered?: boolean;
  /** The trace has a begin marker, so an ID without an event means that the event was lost. Default: false. */
  readonly isBegun?: boolean;
  /** Keep the descendants of a lost event out of other instances. Default: false. */
  readonly separatesOrphans?: boolean;
}

/**
 * Parametric trace slicing (Chen & Roşu, TACAS 2009). An instance's slice has the events whose key values are
 * all part of its key, including events without any. Values propagate along links first. The instances are the
 * maximal keys: values belong together if one event has them, or events that share a value do. A partial key is
 * an instance only if no other key extends it.
 */
export function slice(
  key: readonly string[],
  events: readonly MatchedEvent[],
  {
    instancesMax = INSTANCES_MAX,
    parentIndex = NO_PARENTS,
    isOrdered = true,
    isBegun = false,
    separatesOrphans = false,
    commonMax = Infinity,
  }: SlicingOptions = {},
): Slicing {
  if (key.length === 0)
    return {
      slices: [{ key: new Map(), events }],
      broadcast: [],
      orphaned: [],
      hasOrphans: false,
      isUncorrelated: false,
      shareable: [],
      bound: null,
    };
  const carried = shareInExchanges(events, isOrdered);
  const propagated = propagateKeys(key, carried, parentIndex);
  const adopted = isBegun ? adoptOrphans(key, carried, { eventKeys: propagated.eventKeys, parentIndex }) : null;
  const { eventKeys, orphans } =
    separatesOrphans && adopted !== null ? adopted : { eventKeys: propagated.eventKeys, orphans: [] };
  const known = carried.map((event, position) => withValues(event, eventKeys[position] ?? []));
  const { maximal, bound } = maximalKeys(eventKeys.flat(), key, instancesMax);
  const full = maximal.length > 0 ? maximal : events.length > 0 ? [new Map<string, string>()] : [];
  const valuations = isOrdered ? withAnswered(known, eventKeys) : eventKeys;
  const uncorrelated = known.filter((_, position) => isBroadcast(valuations[position]));
  const broadcast = uncorrelated.length * maximal.length > commonMax ? uncorrelated : [];
  const slices = sliceAll(
    full,
    known,
    broadcast.length === 0 ? valuations : valuations.map((one) => (isBroadcast(one) ? [] : one)),
  );
  const shared = new SharedCandidates(key, carried, { ...propagated, broadcast }, parentIndex);
  const orphaned = orphans.map((positions) => ({
    key: anonymousKey({ key }),
    events: positions.flatMap((position) => known[position] ?? []),
  }));
  return {
    slices: slices.map((one) => ({ ...one, borrowable: shared.candidatesFor(one.key, one.events) })),
    broadcast,
    orphaned,
    hasOrphans: adopted !== null && adopted.eventKeys !== propagated.eventKeys,
    isUncorrelated: uncorrelated.length > 0,
    shareable: carried
      .filter(({ values }, at) => propagated.adopted.has(at) && !key.some((name) => values.has(name)))
      .flatMap(candidatesOfEvent),
    bound,
  };
}

const isBroadcast = (eventKeys: EventKeys | undefined): boolean => eventKeys?.some(({ size }) => size === 0) === true;

/** Gives an event the values that all of its keys share. */
function withValues(event: MatchedEvent, eventKeys: EventKeys): MatchedEvent {
  const [first, ...others] = eventKeys;
  if (first === undefined) return event;
  const more = [...first].filter(
    ([name, value]) => !event.values.has(name) && others.every((other) => other.get(name) === value),
  );
  return more.length === 0 ? event : { ...event, values: new Map([...event.values, ...more]) };
}

/**
 * Copies key values between each call and its reply. For example, the request that creates a pod has no pod name yet,
 * but its reply does.
 */
function shareInExchanges(events: readonly MatchedEvent[], isOrdered: boolean): MatchedEvent[] {
  const calls = new Map<string, number>();
  const positions = new Map<number, number>();
  const named: [reply: number, call: number][] = [];
  const guessed: [reply: number, call: number][] = [];
  events.forEach((matchedEvent, index) => {
    const { id, replyTo, kind } = matchedEvent.sourced.event;
    if (kind === 'call') {
      if (id !== undefined) calls.set(id, index);
      positions.set(matchedEvent.index, index);
    }
    const answers = isOrdered ? (matchedEvent.answers ?? []) : [];
    const known = answers.length === 1 ? answers[0] : undefined;
    const call = replyTo === undefined ? positions.get(known ?? -1) : calls.get(replyTo);
    if (call !== undefined) (replyTo === undefined ? guessed : named).push([index, call]);
  });
  const shared = [...events];
  // A link by `replyTo` takes precedence over one inferred from open calls.
  for (const [reply, call] of [...named, ...guessed]) {
    const [answer, asked] = [shared[reply], shared[call]];
    if (answer === undefined || asked === undefined) continue;
    shared[call] = { ...asked, values: new Map([...answer.values, ...asked.values]) };
    shared[reply] = { ...answer, values: new Map([...asked.values, ...answer.values]) };
  }
  return shared;
}

/** A reply that may answer several calls gets the keys of all of them. */
function withAnswered(events: readonly MatchedEvent[], eventKeys: readonly EventKeys[]): readonly EventKeys[] {
  const byIndex = new Map(events.map(({ index }, position) => [index, eventKeys[position] ?? []]));
  return events.map(({ answers = [] }, position) => {
    const own = eventKeys[position] ?? [];
    if (answers.length < 2) return own;
    const found = answers.flatMap((call) =>
      (byIndex.get(call) ?? own).flatMap((one) => own.flatMap((mine) => join(one, mine) ?? [])),
    );
    return found.length === 0 ? own : found;
  });
}

function sliceAll(
  keys: readonly Values[],
  events: readonly MatchedEvent[],
  valuations: readonly (readonly Values[])[],
): Slice[] {
  const slices = keys.map((key) => ({ key, events: [] as MatchedEvent[] }));
  const byValue = new Map<string, { readonly key: Values; readonly events: MatchedEvent[] }[]>();
  for (const slice of slices) for (const entry of slice.key) append(byValue, valueKey(entry), slice);
  events.forEach((event, index) => {
    for (const valuation of valuations[index] ?? [])
      for (const slice of candidates(valuation, slices, byValue))
        if ([...valuation].every(([name, value]) => slice.key.get(name) === value) && slice.events.at(-1) !== event)
          slice.events.push(event);
  });
  return slices;
}

/** The slices that have the key's rarest value, or all slices for an empty key. */
function candidates<T>(valuation: Values, all: readonly T[], byValue: ReadonlyMap<string, readonly T[]>): readonly T[] {
  let fewest = all;
  for (const entry of valuation) {
    const holding = byValue.get(valueKey(entry)) ?? [];
    if (holding.length < fewest.length) fewest = holding;
  }
  return fewest;
}

/** The name of the key parameter when trace IDs are the instances. */
export const TRACE_KEY = 'trace';

/** Uses the trace ID as the key, if the contract has no key and every event has a trace ID. */
export function keyedByTrace(
  contract: Contract,
  events: readonly MatchedEvent[],
): readonly [readonly string[], readonly MatchedEvent[]] {
  if (contract.key.length > 0 || events.some(({ sourced }) => sourced.event.traceId === undefined))
    return [contract.key, events];
  const keyed = events.map((matchedEvent) => ({
    ...matchedEvent,
    values: new Map([...matchedEvent.values, [TRACE_KEY, matchedEvent.sourced.event.traceId ?? '']]),
  }));
  return [[TRACE_KEY], keyed];
}
