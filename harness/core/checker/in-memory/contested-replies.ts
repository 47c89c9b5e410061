/**
 * If a drawn `save` and an undrawn `ping` are both open, nothing but `replyTo` says which `OK` is whose. The matcher
 * keeps the likelier one. A violation that depends on this choice is checked again with the other.
 */
import { groupBy } from '../../base/collections/index.ts';
import { foldName } from '../../contract/index.ts';
import { inferredId, type SourcedEvent, type TraceEvent } from '../../trace/index.ts';
import type { InstanceVerdict } from '../../verdict/index.ts';
import { violates } from '../correlation/trial.ts';
import { callsByInstance } from '../matching/call-pairs.ts';
import { statusOf, TraceMatcher } from '../matching/matcher.ts';
import { OVERLAPPING_CALLS_MAX } from '../matching/open-calls.ts';
import { callsWithReplyArrow } from '../matching/reply-limits.ts';
import type { Findings } from '../summary/findings.ts';
import { ASSIGNMENT_DEPENDENT_KINDS, downgradeToInconclusive } from '../violations/downgrade.ts';
import { CONTESTED_REASON as REASON, contestedStretches, type Stretch } from '../matching/contested-stretches.ts';
import { isCloser } from './closer-reading.ts';
import { overlookedReplies } from './overlooked-replies.ts';

/** An event with its index in the trace. */
interface Indexed {
  readonly index: number;
  readonly event: TraceEvent;
}

/** A reply without `replyTo`, and the call that it is paired with. */
interface Exchange {
  readonly call: Indexed;
  readonly reply: Indexed;
}

/** Two exchanges that may swap their replies. Only the first reply matches an arrow. */
type Swap = readonly [matched: Exchange, unmatched: Exchange];

/** Each round passes a drawn call on to one more reply. */
const ROUNDS_MAX = 5;
const KINDS = [...ASSIGNMENT_DEPENDENT_KINDS, 'wrong-status'] as const;

/** The findings under the best pairing. If that takes a reply which says something else, the run is inconclusive. */
export function settleContestedReplies<F extends Findings>(first: F, check: (events: readonly SourcedEvent[]) => F): F {
  const tried = new Set<number>();
  let [best, latest] = [first, first];
  let areAlike = true;
  for (let round = 0; round < ROUNDS_MAX && latest.instances.some(violates); round++) {
    const swaps = swapsIn(latest, tried);
    if (swaps.length === 0) break;
    areAlike &&= swaps.every(([one, other]) => contentOf(one.reply.event) === contentOf(other.reply.event));
    latest = check(withSwaps(latest, swaps));
    if (isCloser(latest, best)) best = areAlike ? latest : confirmedBy(best, latest);
  }
  return best.instances.some(violates) ? allowForUntried(allowForSilentCalls(best), latest, tried) : best;
}

/** The rounds try both pairings of two equal replies. If the fault only moves among more, another pairing may fit. */
function allowForUntried<F extends Findings>(best: F, latest: F, tried: ReadonlySet<number>): F {
  if (best.trace.events.every(({ event }) => event.kind !== 'reply' || event.replyTo !== undefined)) return best;
  const stretches = contestedStretches(best.contract, best.trace.events, best.inside);
  const swapped = [...tried].flatMap((index) => best.trace.events[index]?.event.seq ?? []);
  const wasSwapped = ({ start, end, spareText, mayOvertake }: Stretch): boolean =>
    (spareText ?? mayOvertake) === undefined && swapped.some((seq) => start <= seq && seq <= end);
  const moved = new Map(latest.instances.map((one) => [nameOf(one), stretchesAtFault(latest, one, stretches)]));
  const instances = best.instances.map((one) => {
    const first = stretchesAtFault(best, one, stretches);
    const last = moved.get(nameOf(one)) ?? first;
    const replyCount = [...new Set([...first, ...last])].reduce((sum, stretch) => sum + stretch.replyCount, 0);
    const isUntried = first.length > 0 && last.length > 0 && (replyCount > 2 || !first.every(wasSwapped));
    return isUntried ? downgradeToInconclusive(one, REASON, KINDS) : one;
  });
  return { ...best, instances };
}

/** The stretches in which the first violation of a run lies. A missing reply shows only at a later event. */
function stretchesAtFault(found: Findings, run: InstanceVerdict, stretches: readonly Stretch[]): readonly Stretch[] {
  if (stretches.length === 0) return [];
  const events = [run.violations[0]?.event ?? [], overlookedReplies(found, run).map(({ event }) => event)].flat();
  return stretches.filter(({ start, end }) => events.some(({ seq }) => start <= seq && seq <= end));
}

const contentOf = (event: TraceEvent): string => `${statusOf(event)} ${event.label}`;
const nameOf = ({ key, run }: InstanceVerdict): string => JSON.stringify([key, run]);
const routeOf = ({ from, to, traceId }: TraceEvent): string => `${foldName(from)}>${foldName(to)}#${traceId}`;

function confirmedBy<F extends Findings>(found: F, other: F): F {
  const confirmed = new Set(other.instances.filter(violates).map(nameOf));
  const instances = found.instances.map((one) =>
    confirmed.has(nameOf(one)) ? one : downgradeToInconclusive(one, REASON, KINDS),
  );
  return { ...found, instances };
}

/** The swaps that have a violation between their replies. Adds their matched replies to `tried`. */
function swapsIn(found: Findings, tried: Set<number>): readonly Swap[] {
  const matcher = new TraceMatcher(found.contract, { hasParents: false });
  const matched = new Set(found.inside.map(({ index }) => index));
  const faults = found.instances.flatMap(({ violations }) => violations).flatMap(({ event }) => event?.seq ?? []);
  const isSpare = ({ reply: { index, event } }: Exchange): boolean =>
    !matched.has(index) && !tried.has(index) && matcher.candidates(event).some(({ isAsDrawn }) => isAsDrawn);
  const swaps: Swap[] = [];
  for (const exchanges of groupBy(exchangesIn(found), ({ reply }) => routeOf(reply.event)).values()) {
    const spares = new Set(exchanges.filter(isSpare));
    for (const [at, one] of exchanges.entries()) {
      if (!matched.has(one.reply.index)) continue;
      const near = exchanges.slice(Math.max(0, at - OVERLAPPING_CALLS_MAX), at + OVERLAPPING_CALLS_MAX);
      const other = near.find(
        (spare) => spares.has(spare) && overlap(one, spare) && enclosesFault([one, spare], faults),
      );
      if (other === undefined) continue;
      spares.delete(other);
      tried.add(one.reply.index);
      swaps.push([one, other]);
    }
  }
  return swaps;
}

function exchangesIn({ contract, trace: { events }, inside }: Findings): readonly Exchange[] {
  const indexed = (index: number): Indexed => {
    const sourced = events[index];
    if (sourced === undefined) throw new Error('Calls and replies are paired by their indexes in this trace.');
    return { index, event: sourced.event };
  };
  return [...callsByInstance(contract, events, inside)]
    .map(([reply, call]) => ({ call: indexed(call), reply: indexed(reply) }))
    .filter(({ reply }) => reply.event.replyTo === undefined);
}

const overlap = (one: Exchange, other: Exchange): boolean =>
  Math.max(one.call.index, other.call.index) < Math.min(one.reply.index, other.reply.index);

function enclosesFault(swap: Swap, faults: readonly number[]): boolean {
  const positions = swap.flatMap(({ reply: { event } }) => [event.seq, event.receivedSeq ?? event.seq]);
  const [start, end] = [Math.min(...positions), Math.max(...positions)];
  return faults.some((seq) => seq >= start && seq <= end);
}

/** The events in which each unmatched reply of a swap is the likely answer to its drawn call. */
function withSwaps(found: Findings, swaps: readonly Swap[]): readonly SourcedEvent[] {
  const drawn = drawnCalls(found);
  const changed = new Map<number, TraceEvent>();
  const link = (reply: Indexed, call: Indexed): void => {
    const id = call.event.id ?? inferredId(call.event.seq);
    changed.set(call.index, { ...call.event, id });
    changed.set(reply.index, { ...reply.event, likelyReplyTo: id });
  };
  for (const [matched, unmatched] of swaps) {
    const [own, other] = drawn.has(unmatched.call.index) ? [unmatched, matched] : [matched, unmatched];
    link(unmatched.reply, own.call);
    link(matched.reply, other.call);
  }
  return found.trace.events.map((sourced, index) => ({ ...sourced, event: changed.get(index) ?? sourced.event }));
}

/** The indexes of the calls that have a reply arrow. */
function drawnCalls({ contract, inside }: Findings): ReadonlySet<number> {
  const answerable = callsWithReplyArrow(contract);
  return new Set(
    inside.filter(({ messages }) => messages.some((one) => answerable.has(one))).map(({ index }) => index),
  );
}

/** In `ping`, `save`, `saved`, `saved`, the repeat may be the answer to `ping`, unless a `pong` follows. */
function allowForSilentCalls<F extends Findings>(found: F): F {
  const repeats = found.inside.filter(({ mayAnswerUndrawn }) => mayAnswerUndrawn).map(({ sourced }) => sourced.event);
  if (repeats.length === 0) return found;
  const silent = routesLackingReplies(found);
  const doubtful = new Set<number | undefined>(repeats.filter((one) => silent.has(routeOf(one))).map(({ seq }) => seq));
  const instances = found.instances.map((one) =>
    one.violations.every(({ event }) => doubtful.has(event?.seq)) ? downgradeToInconclusive(one, REASON) : one,
  );
  return { ...found, instances };
}

/** The routes that have fewer unmatched events than there are calls without a reply arrow in the other direction. */
function routesLackingReplies(found: Findings): ReadonlySet<string> {
  const [matched, drawn] = [new Set(found.inside.map(({ index }) => index)), drawnCalls(found)];
  const events = found.trace.events.map(({ event }) => event);
  const calls = events.filter(({ kind }, index) => kind === 'call' && !drawn.has(index));
  const unmatched = groupBy(
    events.filter((_, index) => !matched.has(index)),
    routeOf,
  );
  const awaited = groupBy(calls, (call) => routeOf({ ...call, from: call.to, to: call.from }));
  return new Set(
    [...awaited].filter(([route, own]) => own.length > (unmatched.get(route) ?? []).length).map(([route]) => route),
  );
}
