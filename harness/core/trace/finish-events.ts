/** The last steps of every reader that holds its events in memory. */
import type { Findings } from './findings.ts';
import { linearise } from './linearise.ts';
import { arrangedEvent, inferKinds, noSuchEvent, ONLY_EXCHANGES, type Arrangement } from './plain/index.ts';
import type { SourcedEvent, Trace } from './types.ts';

/** The events in their final form and in causal order, with their kinds. */
export function finishEvents(
  read: readonly SourcedEvent[],
  arrangement: Arrangement | undefined,
  findings: Findings,
): Pick<Trace, 'events' | 'merge'> {
  const { events, ...merged } = arranged(read, arrangement);
  return { events: withKinds(linearise(events, findings), findings), ...merged };
}

/** The events in their final form and order. */
export function arranged(
  events: readonly SourcedEvent[],
  arrangement: Arrangement | undefined,
): Pick<Trace, 'events' | 'merge'> {
  if (arrangement === undefined) return { events };
  const eventAt = (number: number): SourcedEvent => events[number] ?? noSuchEvent();
  // An event that is invalid, or beyond the limit, was not kept.
  const kept = [...arrangement.order].filter((number) => number < events.length);
  const merge = arrangement.factsOf?.(eventAt);
  return { events: kept.map((number) => arrangedEvent(arrangement, number, eventAt)), ...(merge && { merge }) };
}

/** The kinds that can be inferred without a diagram, as `record` needs them. */
function withKinds(events: readonly SourcedEvent[], findings: Findings): readonly SourcedEvent[] {
  if (!events.some(({ event }) => event.isKindInferred)) return events;
  const inferred = inferKinds(events);
  if (inferred.every(({ event }) => event.status !== undefined && event.kind !== 'reply')) findings.add(ONLY_EXCHANGES);
  return inferred;
}
