/** Finds the unmatched events that may be an arrow's message, under another label or participant name. */
import { arrowsOfEvents } from '../../checking/driver/index.ts';
import { compare, drawingOf, withMembers } from '../../core/checker/index.ts';
import type { Contract, ContractMessage } from '../../core/contract/index.ts';
import type { Trace, TraceEvent } from '../../core/trace/index.ts';
import { fitEvents } from '../../extras/spans/adaptation/index.ts';
import { withoutHousekeeping } from './align/fittings.ts';
import { isTechnical } from './contradictions.ts';
import { hasSimilarLabel } from './evidence.ts';
import { matchedEnds } from './matched-ends.ts';
import { nearMisses } from './near-misses.ts';
import { SimilarEvents } from './similar-events.ts';

/** With a binding, an arrow without a candidate this similar probably just did not occur. */
export const SIMILARITY_MIN = 0.3;

/** An unmatched event that may be the message of the drawn arrow with this index. */
export interface NearMatch {
  readonly arrow: number;
  readonly event: TraceEvent;
}

/** The near matches of these arrows, from among the events that `check` lists as similar. */
export function listedNearMatches(drawn: Contract, given: Trace, arrows: ReadonlySet<number>): NearMatch[] {
  const trace = withoutOtherFlows(drawn, asChecked(drawn, given));
  const contract = withMatchedNames(withMembers(drawn, trace.events), trace);
  // An event that is nested in another call has the right names, but is another message.
  const misses = nearMisses(contract, trace, arrows).filter(({ differs }) => differs !== 'serves');
  const similar = new SimilarEvents(contract, trace)
    .proposals()
    .filter(({ arrow }) => arrows.has(arrow.index))
    .flatMap(({ arrow, message, candidates }) =>
      candidates
        .filter(({ likeness }) => likeness >= SIMILARITY_MIN)
        .filter(({ example }) => isUnboundProse(contract, message) || hasSimilarLabel(contract, [message, example]))
        .map(({ example }) => ({ arrow: arrow.index, event: example })),
    );
  return [...misses.map(({ arrow, sourced }) => ({ arrow, event: sourced.event })), ...similar];
}

/** Whether an event has a similar label, and differs from the arrow's message in only one part. */
export const isNearMatch = (contract: Contract, { arrow, event }: NearMatch): boolean =>
  contract.messages
    .filter(({ drawn }) => drawn === arrow)
    .some((message) => compare(contract, message, event).length === 1 && hasSimilarLabel(contract, [message, event]));

/** Such a label may describe an event with which it shares no word, as `sign in` does `POST /token`. */
const isUnboundProse = ({ drawn, bound }: Contract, message: ContractMessage): boolean =>
  bound?.includes(message.drawn) !== true && !isTechnical(drawn[message.drawn]?.text ?? '', message.match.template);

/** The check may take a host for a participant because other labels match. Its unmatched events have that host too. */
function withMatchedNames(contract: Contract, trace: Trace): Contract {
  const ends = matchedEnds(contract, trace, arrowsOfEvents(contract, trace));
  const lifelines = contract.lifelines.map((lifeline, index) => {
    const names = ends.filter(([owner]) => owner === index).map(([, name]) => ({ name }));
    return { ...lifeline, traced: [...lifeline.traced, ...names] };
  });
  return { ...contract, lifelines };
}

/** Leaves out the nested calls of requests that match no arrow. Such a request itself stays, since it may be drawn. */
function withoutOtherFlows(contract: Contract, trace: Trace): Trace {
  const arrows = arrowsOfEvents(contract, trace);
  const own = new Set(trace.events.filter((_, at) => arrows[at]?.length !== 0).map(({ event }) => event.traceId));
  return { ...trace, events: trace.events.filter(({ event }) => event.parent === undefined || own.has(event.traceId)) };
}

/**
 * The trace as `check` sees it, without undrawn proxies and housekeeping calls such as `PING`, so that neither is
 * suggested.
 */
export const asChecked = (contract: Contract, trace: Trace): Trace => ({
  ...trace,
  events: fitEvents(
    drawingOf(contract),
    withoutHousekeeping(trace.events, () => false),
  ),
});
