import { holdsConcurrent } from '../../contract/index.ts';
import type { Letter, Machine } from '../automaton/step.ts';
import { candidatesOfEvent, type MatchedEvent } from '../matching/matcher.ts';
import { lettersOf } from '../monitor/instance.ts';
import type { TraceOrder } from '../partial-order/decide.ts';
import { hasFullKey, type Slice } from '../slicing/slices.ts';
import { Allotter, type AllotterOptions, type Allotment, type Turn } from './backjumping.ts';
import { ExchangesAhead } from './call-intervals.ts';
import { bundlesOf } from './event-groups.ts';
import { doubtfulPlaces } from './feasibility.ts';
import { Swaps } from './local-search.ts';
import { Prospects } from './lookahead.ts';
import type { SharedEvent, SharedEvents } from './ranking.ts';

export type { Allotment, LeftOver } from './backjumping.ts';

/** Instances, the events that all of them may have beside their own, and the order of the trace, where several clocks leave it open. */
export interface Allotted {
  readonly slices: readonly Slice[];
  readonly common: readonly MatchedEvent[];
  readonly order: TraceOrder | null;
  /** Do events go as drawn that are of no instance? */
  readonly areNobodys: (events: readonly MatchedEvent[]) => boolean;
}

/** Turns that are taken again, in all, to give events out otherwise. */
const RETRIES_MAX = 100_000;
/** Instances that are told apart, whatever it costs. */
const MANY = 200;
/** The same, where some may be for nobody. */
const NOBODYS_RETRIES_MAX = 1_000;
/** Instances that nothing names, and that are told apart while they go on beside each other. */
const UNNAMED_MAX = 100;

/**
 * Whose the events are that several instances may have: a proposal, in which each event has one taker. Whether an instance goes as drawn with it,
 * its judge tells. To find one is hard where calls that are answered by name go on beside each other (the k-track assignment problem): the search
 * has a bound, and is always the same for the same trace. null: there are no such events.
 */
export function allot(machine: Machine, all: Allotted): Allotment | null {
  const found = allotTo(machine, all, { unnamed: 0, retriesMax: RETRIES_MAX });
  if (found?.isRight === true || all.order !== null) return found;
  // An instance may be one that no event shows.
  const other = allotTo(machine, all, { unnamed: countUnnamed(machine, all), retriesMax: NOBODYS_RETRIES_MAX });
  if (other === null || other.nobodys.length === 0 || !other.nobodys.every(all.areNobodys)) return found;
  return found?.doubtful === undefined || other.isRight ? other : { ...other, doubtful: found.doubtful };
}

/** As many as there are beginnings that no instance needs, and one at least. Loops that go round for ever serve all others in one run. */
function countUnnamed(machine: Machine, { slices, common }: Allotted): number {
  if (holdsConcurrent(machine.contract.term)) return 1;
  const prospects = new Prospects(machine);
  const begins = (event: MatchedEvent | undefined): boolean =>
    event !== undefined &&
    lettersOf([event], null, machine.contract).some((letter) => prospects.couldBeginWith(letter));
  const beginnings = [...sharedEvents(slices, common, 1).values()].filter(({ event }) => begins(event));
  const needing = slices.filter((slice) => !begins(slice.events.find((event) => hasFullKey(slice, event))));
  return Math.min(UNNAMED_MAX, Math.max(1, beginnings.length - needing.length));
}

function allotTo(
  machine: Machine,
  { slices, common, order }: Allotted,
  { unnamed, retriesMax }: Pick<AllotterOptions, 'unnamed' | 'retriesMax'>,
): Allotment | null {
  const shared = sharedEvents(slices, common, unnamed);
  if (shared.size === 0) return null;
  const lettersFor = (events: readonly MatchedEvent[]): readonly Letter[] => lettersOf(events, order, machine.contract);
  const ofAll = lettersFor([...shared.values()].map(({ event }) => event));
  const own = slices.map(({ events }) =>
    lettersFor(events.filter((event) => !shared.has(event.index) && candidatesOfEvent(event).length > 0)),
  );
  const turns: Turn[] = own.flatMap((letters, place) => letters.map((letter) => ({ letter, place })));
  turns.push(...ofAll.map((letter) => ({ letter, place: null })));
  turns.sort((a, b) => a.letter.position - b.letter.position);
  const exchanges = new ExchangesAhead(ofAll);
  const options = { shared, own, unnamed, turns, exchanges, retriesMax };
  const found = new Allotter(machine, options).allot();
  if (unnamed > 0 || !found.isGuessed) return found;
  const sides = { prospects: new Prospects(machine), own, bundles: bundlesOf(ofAll, shared) };
  const proposed = new Swaps({ ...sides, takers: found.takers }).settle();
  const other = proposed === null ? found : new Allotter(machine, { ...options, proposed, retriesMax: 0 }).allot();
  return other.isRight ? other : { ...other, doubtful: doubtfulPlaces(sides) };
}

/** `unnamed`: how many places there are for what is of no instance. */
function sharedEvents(slices: readonly Slice[], common: readonly MatchedEvent[], unnamed: number): SharedEvents {
  const holders = new Map<number, { readonly event: MatchedEvent; readonly places: number[] }>();
  slices.forEach((slice, place) => {
    for (const event of slice.events) {
      // What a rule says of an event is said to all that it is about.
      if (hasFullKey(slice, event) || event.rules !== undefined) continue;
      const known = holders.get(event.index);
      if (known === undefined) holders.set(event.index, { event, places: [place] });
      else known.places.push(place);
    }
  });
  const nobodies = Array.from({ length: unnamed }, (_, nth) => slices.length + nth);
  for (const { places } of holders.values()) places.push(...nobodies);
  const shared = new Map<number, SharedEvent>([...holders].filter(([, { places }]) => places.length > 1));
  if (slices.length > 1) for (const event of common) shared.set(event.index, { event, places: null });
  // Of many instances those that stand alike are looked at together: then an event must be of any.
  if (slices.length > MANY)
    for (const [index, { event, places }] of shared)
      if ((places?.length ?? 0) >= slices.length + unnamed) shared.set(index, { event, places: null });
  return shared;
}
