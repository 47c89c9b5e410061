import type { InstanceVerdict } from '../../verdict/index.ts';
import { candidatesOfEvent, type MatchedEvent } from '../matching/matcher.ts';
import { hasFullKey, withEvents, type Slice } from '../slicing/slices.ts';
import type { Attempt } from './trial.ts';

export interface SlicesToCover {
  readonly slices: readonly Slice[];
  /** Of an instance that no event shows. */
  readonly nobody: Slice;
  readonly complete: boolean;
  readonly attempt: (part: Slice, how: HowToTry) => Attempt;
}

export interface HowToTry {
  readonly isOfNobody: boolean;
  /** Only whether it goes as drawn is asked. */
  readonly isTried: boolean;
  /** As if nothing more came. */
  readonly complete: boolean;
}

/** Events of all instances together, and those of them that do not show theirs: with more, not every way is tried. */
const EVENTS_MAX = 40;
const UNKEYED_MAX = 7;
/** Trials that may meet a bound before no further one is made: each takes long. */
const CUTS_MAX = 3;

/** An event that does not show its instance, and the places of those that may have it. */
interface Unkeyed {
  readonly event: MatchedEvent;
  readonly places: ReadonlySet<number>;
}

/**
 * Each instance with some of the events that do not show whose they are, and last what is of none that an event shows, so that all go as drawn, and each
 * event is somebody's. Tries every way, so only for a few such events. Null: there is no such way, or there are too many.
 * `bound`: none was found, and of some nobody knows.
 */
export function coverSlices({ slices, nobody, complete, attempt }: SlicesToCover): readonly Attempt[] | 'bound' | null {
  const unkeyed = unkeyedEvents(slices);
  const sizes = { places: slices.length + 1, events: unkeyed.length };
  const events = slices.reduce((sum, slice) => sum + slice.events.length, unkeyed.length);
  if (unkeyed.length === 0 || unkeyed.length > UNKEYED_MAX || events > EVENTS_MAX) return null;
  const rest = { ...nobody, events: surplusRepliesTo(slices) };
  const judge = (place: number, set: number, how: Omit<HowToTry, 'isOfNobody'>): Attempt => {
    const slice = slices[place];
    const events = unkeyed.flatMap(({ event }, bit) => (isIn(set, bit) ? [event] : []));
    const part = withEvents(slice === undefined ? rest : ownOf(slice), events);
    return attempt(part, { ...how, isOfNobody: slice === undefined });
  };
  let cuts = 0;
  const known = new Map<string, boolean>();
  const goesAsDrawn = (place: number, set: number, asComplete: boolean): boolean => {
    const name = `${place} ${set} ${asComplete}`;
    if (!known.has(name) && cuts < CUTS_MAX) {
      const { verdicts, accounted } = judge(place, set, { isTried: true, complete: asComplete });
      if (verdicts.some(isCut)) cuts++;
      const tookAll = unkeyed.every(({ event }, bit) => !isIn(set, bit) || accounted.has(event.index));
      known.set(name, tookAll && verdicts.every(asComplete ? isWhole : isRight));
    }
    return known.get(name) === true;
  };
  /** Each run that nothing names may be of another instance: it follows one that is whole, whatever could still come of that. */
  const runsOfNobody = (set: number, asComplete: boolean): readonly number[] | null => {
    if (set === 0) return [];
    if (goesAsDrawn(slices.length, set, asComplete)) return [set];
    for (const early of beginningsOf(set, unkeyed)) {
      const later = goesAsDrawn(slices.length, early, true) ? runsOfNobody(set - early, asComplete) : null;
      if (later !== null) return [early, ...later];
    }
    return null;
  };
  const wayIn = (asComplete: boolean): readonly Attempt[] | null => {
    const suits: Suits = (place, set) =>
      place === slices.length
        ? runsOfNobody(set, asComplete) !== null
        : unkeyed.every(({ places }, bit) => !isIn(set, bit) || places.has(place)) &&
          goesAsDrawn(place, set, asComplete);
    const sets = cover({ ...sizes, suits })?.flatMap((set, place) =>
      place < slices.length ? [set] : (runsOfNobody(set, asComplete) ?? []),
    );
    return sets?.map((set, place) => judge(place, set, { isTried: false, complete: asComplete })) ?? null;
  };
  // What is whole as it stands needs nothing that is still to come, and there are fewer ways to read it.
  return wayIn(true) ?? (complete ? null : wayIn(false)) ?? (cuts > 0 ? 'bound' : null);
}

/** The proper parts of a set of events that are over before the others begin, and of which none is answered by those. */
function beginningsOf(set: number, unkeyed: readonly Unkeyed[]): readonly number[] {
  const events = unkeyed.flatMap(({ event }, bit) => (isIn(set, bit) ? [{ ...event.sourced.event, bit }] : []));
  return events.flatMap(({ seq: begin }) => {
    const [early, late] = [events.filter(({ seq }) => seq < begin), events.filter(({ seq }) => seq >= begin)];
    const isOver = early.every(
      ({ id, seq, receivedSeq = seq }) =>
        receivedSeq < begin && (id === undefined || late.every(({ replyTo }) => replyTo !== id)),
    );
    return early.length > 0 && isOver ? [early.reduce((sum, { bit }) => sum + 2 ** bit, 0)] : [];
  });
}

const isIn = (set: number, bit: number): boolean => ((set >> bit) & 1) === 1;
const isCut = ({ reason }: InstanceVerdict): boolean => reason?.startsWith('limit exceeded') === true;
const isWhole = ({ outcome }: InstanceVerdict): boolean => outcome === 'conforms';
const isRight = ({ outcome }: InstanceVerdict): boolean => outcome === 'conforms' || outcome === 'incomplete';

const ownOf = (slice: Slice): Slice => ({
  ...slice,
  events: slice.events.filter((event) => !isUnkeyed(slice, event)),
});

const isUnkeyed = (slice: Slice, event: MatchedEvent): boolean =>
  !hasFullKey(slice, event) && candidatesOfEvent(event).length > 0;

/** Second answers that show no instance are of whoever has the call. */
function surplusRepliesTo(slices: readonly Slice[]): readonly MatchedEvent[] {
  const found = slices.flatMap((slice) =>
    slice.events.filter((event) => typeof event.rules?.second === 'number' && !hasFullKey(slice, event)),
  );
  return [...new Map(found.map((event) => [event.index, event])).values()];
}

function unkeyedEvents(slices: readonly Slice[]): readonly Unkeyed[] {
  const found = new Map<number, { readonly event: MatchedEvent; readonly places: Set<number> }>();
  for (const [place, slice] of slices.entries())
    for (const event of slice.events) {
      if (!isUnkeyed(slice, event)) continue;
      const known = found.get(event.index);
      if (known === undefined) found.set(event.index, { event, places: new Set([place]) });
      else known.places.add(place);
    }
  return [...found.values()];
}

/** Of each place, which sets of events it can have, as bits. */
export type Suits = (place: number, events: number) => boolean;

export interface Covering {
  readonly places: number;
  /** How many events there are to give out. */
  readonly events: number;
  readonly suits: Suits;
}

/**
 * Gives each event to one place or more, so that each place has a set that suits it; those that are had twice are as few as can be. Looks at every
 * set, so only for a few events. Null: there is no such way.
 */
export function cover({ places, events, suits }: Covering): readonly number[] | null {
  const all = 2 ** events;
  let covered = new Map<number, Way>([[0, { sets: [], size: 0 }]]);
  for (let place = 0; place < places; place++) {
    const own = Array.from({ length: all }, (_, set) => set).filter((set) => suits(place, set));
    if (own.length === 0) return null;
    const next = new Map<number, Way>();
    for (const [known, { sets, size }] of covered)
      for (const set of own) {
        const way = { sets: [...sets, set], size: size + sizeOf(set) };
        const other = next.get(known | set);
        if (other === undefined || way.size < other.size) next.set(known | set, way);
      }
    covered = next;
  }
  return covered.get(all - 1)?.sets ?? null;
}

interface Way {
  /** By place. */
  readonly sets: readonly number[];
  /** How many events all of them have. */
  readonly size: number;
}

function sizeOf(set: number): number {
  let size = 0;
  for (let left = set; left !== 0; left &= left - 1) size++;
  return size;
}
