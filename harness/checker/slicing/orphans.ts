import { candidatesOfEvent, type LabelledEvent, type Values } from '../matching/matcher.ts';
import { ALTERNATIVES_MAX, firstMissing, nearestKnown, type About, type Family } from './key-propagation.ts';

/** Events that follow from one that is not in the trace, by their places; and whether that was lost. */
interface Orphans {
  readonly places: number[];
  isLost: boolean;
}

export interface Adopted {
  /** Of each event, what it is about. */
  readonly about: readonly About[];
  /** Events that follow from a lost one, where none of them shows an instance: of each lost one its own, by their places. */
  readonly orphans: readonly (readonly number[])[];
}

/**
 * Events that follow from one which is not in the trace. It was lost if other events of the same arrow have a drawn one; else such parents are perhaps
 * never recorded. What follows from a lost one belongs together: what one of these events shows of the key holds for all.
 */
export function adoptOrphans(
  key: readonly string[],
  events: readonly LabelledEvent[],
  { about, family }: { readonly about: readonly About[]; readonly family: Family },
): Adopted {
  const byId = new Map<string, LabelledEvent>();
  for (const event of events) if (event.sourced.event.id !== undefined) byId.set(event.sourced.event.id, event);
  const isWhole = ({ values }: LabelledEvent): boolean => key.every((name) => values.has(name));
  const hasDrawnParent = ({ sourced: { event } }: LabelledEvent): boolean =>
    nearestKnown(event.parent, byId, family) !== undefined;
  const lost = events.map(({ sourced: { event } }) => {
    const call = byId.get(event.replyTo ?? '')?.sourced.event;
    return firstMissing((call ?? event).parent, family);
  });
  if (lost.every((parent) => parent === undefined)) return { about, orphans: [] };
  const served = new Set(
    events.flatMap((event) => (!isWhole(event) && hasDrawnParent(event) ? candidatesOfEvent(event) : [])),
  );
  const groups = new Map<string, Orphans>();
  for (const [place, event] of events.entries()) {
    const parent = lost[place];
    if (parent === undefined) continue;
    const group = groups.get(parent) ?? { places: [], isLost: false };
    groups.set(parent, group);
    group.places.push(place);
    const isFirst = event.sourced.event.parent !== undefined && !isWhole(event) && !hasDrawnParent(event);
    group.isLost ||= isFirst && candidatesOfEvent(event).some((message) => served.has(message));
  }
  if (![...groups.values()].some(({ isLost }) => isLost)) return { about, orphans: [] };
  const changed = [...about];
  const orphans: (readonly number[])[] = [];
  for (const { places, isLost } of groups.values()) {
    if (!isLost) continue;
    const shown = new Map<string, Values>();
    for (const place of places)
      for (const one of about[place] ?? []) if (one.size > 0) shown.set(JSON.stringify([...one].sort()), one);
    if (shown.size === 0) orphans.push(places);
    if (shown.size > ALTERNATIVES_MAX) continue;
    for (const place of places)
      if (about[place]?.every(({ size }) => size === 0) === true) changed[place] = [...shown.values()];
  }
  return { about: changed, orphans };
}
