/** Applies the rules for visits to every fan-out of a run. */
import { groupBy, groupsOf } from '../../base/collections/index.ts';
import type { TraceOrder } from '../partial-order/decide.ts';
import { checkEmptyFanOut } from './empty-fan-outs.ts';
import type { Finding } from './findings.ts';
import { earliestSteps, followersOf, type Step } from './followers.ts';
import { fanOutsOf, isCounted, type PlacedFanOut } from './layout.ts';
import { answersFitRounds } from './lost-requests.ts';
import { answersFitReceipts } from './overtaken-messages.ts';
import { addressOf } from './place-events.ts';
import { roundsOf } from './rounds.ts';
import { castWithin, type RunGroup } from './run-group.ts';
import { checkVisit } from './visit-rules.ts';
import { byPosition, visitsOf, type Consumed, type Visit } from './visits.ts';

/** The events of a run, and its visits. */
interface Visited {
  readonly events: readonly Consumed[];
  /** Outer before inner. */
  readonly visits: readonly Visit[];
  readonly order: TraceOrder | null;
}

/** The cost grows with the events, however the members interleave. */
export function checkCopies(group: RunGroup, events: readonly Consumed[], order: TraceOrder | null): Finding[] {
  const { contract } = group;
  const byFanOut = fanOutsOf(contract).map((fanOut) => ({ fanOut, series: visitsOf(group, fanOut, events, order) }));
  const visited = { events, order, visits: byFanOut.flatMap(({ series }) => series.flat()) };
  return byFanOut.flatMap(({ fanOut, series }) => {
    if (series.length === 0) return checkEmptyFanOut(group, fanOut, events, order);
    const steps = stepsOutside(fanOut, visited);
    // What is below an enclosing fan-out waits for this one only if it waits for every copy.
    const common =
      fanOut.outer.length === 0 || fanOut.outer.some(isCounted)
        ? []
        : (steps.get(addressOf(castWithin(new Map(), fanOut.outer))) ?? []);
    return series.flatMap((visits) => {
      const own = steps.get(addressOf(visits[0]?.outer ?? new Map())) ?? [];
      const followers = followersOf(contract, visits, [...own, ...common].sort(byPosition), order);
      const findings = visits.flatMap((visit, at) =>
        checkVisit({ contract, visit, order }, followers[at]?.sort(byPosition) ?? []),
      );
      const overRounds = roundsOf(fanOut, visits).flatMap((rounds) => [
        ...answersFitRounds(contract, rounds),
        ...answersFitReceipts({ contract, order }, rounds),
      ]);
      return [...findings, ...overRounds];
    });
  });
}

/** By the copy of the enclosing fan-outs: the ends outside a fan-out. Of another visit, the earliest of each arrow stands for all. */
function stepsOutside(fanOut: PlacedFanOut, { events, visits, order }: Visited): ReadonlyMap<string, readonly Step[]> {
  const visitOf = new Map<Consumed, Visit>();
  for (const visit of visits.toReversed())
    if (visit.fanOut !== fanOut && !fanOut.outer.includes(visit.fanOut))
      for (const event of [...visit.copies.values()].flat()) visitOf.set(event, visit);
  const outside = events.filter(({ message }) => !fanOut.messages.has(message));
  const byAddress = groupBy(outside, ({ cast }) => addressOf(castWithin(cast, fanOut.outer)));
  const stepsOf = (some: readonly Consumed[]): Step[] =>
    groupsOf(some, (event) => visitOf.get(event) ?? event).flatMap((alike) =>
      earliestSteps(alike, visitOf.get(alike[0]), order),
    );
  return new Map([...byAddress].map(([address, some]) => [address, stepsOf(some)]));
}
