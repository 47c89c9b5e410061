/** Places the events that have the values of no run. */
import { groupsOf } from '../../base/collections/index.ts';
import { foldName, type Contract } from '../../contract/index.ts';
import type { TraceEvent } from '../../trace/index.ts';
import { messageAt } from '../monitor/members/layout.ts';
import type { Read } from './issued-values.ts';
import type { RunName } from './run-table.ts';

/** An event without a run. `id` is an ID of it that no run had before. */
export interface Stray extends Read {
  readonly id: { readonly text: string; readonly isDrawn: boolean; readonly newRun: () => RunName } | undefined;
}

/** What the trace shows about the other events. */
export interface Surroundings {
  readonly contract: Contract;
  readonly runCount: number;
  /** The messages of which some event has a run. */
  readonly placed: ReadonlySet<number>;
  /** By route: the numbers of the events that match no arrow, and have no run. */
  readonly undrawnCalls: ReadonlyMap<string, readonly number[]>;
  /** The routes whose list also has one call that is assumed to precede the trace. */
  readonly earlyRoutes: ReadonlySet<string>;
}

export interface PlacedStrays {
  /** By event: the run without a start that has its ID. */
  readonly runs: ReadonlyMap<number, RunName>;
  /** The events that may belong to any run. */
  readonly uncorrelated: readonly Stray[];
  /** The messages of the replies that were left to an undrawn call, although the trace shows none that is free. */
  readonly assumedUndrawn: readonly number[];
  /** A message whose events may be in the wrong run. */
  readonly guessed: number | undefined;
}

export const routeOf = ({ from, to }: Pick<TraceEvent, 'from' | 'to'>): string => `${foldName(from)}>${foldName(to)}`;

/** An event with an ID that no run has is never given to another run. Its own run may have begun before the trace. */
export function placeStrays(strays: readonly Stray[], around: Surroundings): PlacedStrays {
  const isOfHop = hopTest(strays, around);
  const byId = new Map<string, RunName>();
  const runs = new Map<number, RunName>();
  for (const stray of strays)
    if (stray.id !== undefined && !isOfHop(stray))
      runs.set(stray.at, byId.getOrInsertComputed(stray.id.text, stray.id.newRun));
  const others = strays.filter(({ at }) => !runs.has(at));
  const [answers, uncorrelated] = areUndrawnAnswers(others, around) ? [others, []] : [[], others];
  const assumedUndrawn = withoutFreeCalls(answers, around).flatMap(({ messages }) => messages);
  const doubtful = strays.find((one) => runs.has(one.at) && isUnproven(one, around));
  return { runs, uncorrelated, assumedUndrawn, guessed: doubtful?.messages[0] };
}

/** The arrow does not draw the ID, and none of its events has that of a run. So the field may mean something else there. */
const isUnproven = ({ id, messages }: Stray, { placed }: Surroundings): boolean =>
  id?.isDrawn === false && !messages.some((message) => placed.has(message));

/** If that is so in every run, each hop has its own `requestId`. */
function hopTest(strays: readonly Stray[], around: Surroundings): (stray: Stray) => boolean {
  const unproven = groupsOf(
    strays.filter((one) => isUnproven(one, around)),
    ({ messages }) => messages.join(),
  );
  const ofHops = new Set(unproven.filter(({ length }) => length >= around.runCount).flat());
  return (stray) => ofHops.has(stray);
}

const callRouteOf = ({ event }: Stray): string => routeOf({ from: event.to, to: event.from });

/** A `pong` may have answered the `ping`, so each undrawn event in the direction of the replies uses up a call. */
function withoutFreeCalls(replies: readonly Stray[], { undrawnCalls, earlyRoutes }: Surroundings): Stray[] {
  const countOn = (route: string): number => (undrawnCalls.get(route)?.length ?? 0) - Number(earlyRoutes.has(route));
  const freeCallsOf = (reply: Stray): number => countOn(callRouteOf(reply)) - countOn(routeOf(reply.event));
  return groupsOf(replies, callRouteOf).flatMap((own) => own.filter((reply, nth) => nth >= freeCallsOf(reply)));
}

/** If the other replies of an arrow have an ID, and earlier undrawn calls can explain those without one, that is their likeliest reading. */
function areUndrawnAnswers(strays: readonly Stray[], { contract, placed, undrawnCalls }: Surroundings): boolean {
  const hasIdElsewhere = (message: number): boolean =>
    placed.has(message) && messageAt(contract, message).kind === 'reply';
  const mayBeUndrawn = ({ messages, values }: Stray): boolean =>
    messages.every(hasIdElsewhere) && values.every((one) => one === undefined);
  const byRoute = Map.groupBy(strays, callRouteOf);
  const followOwnCalls = (route: string, replies: readonly Stray[]): boolean =>
    replies.every(({ at }, nth) => (undrawnCalls.get(route)?.[nth] ?? Infinity) <= at);
  return strays.every(mayBeUndrawn) && [...byRoute].every(([route, replies]) => followOwnCalls(route, replies));
}
