/**
 * Keeps a remedy from excusing a missing arrow that has a near match. The system may well send that message, under
 * another name, and the diagram would pass without checking it.
 */
import { arrowsOfEvents } from '../../checking/driver/index.ts';
import { groupsOf } from '../../core/base/collections/index.ts';
import type { TraceEvent } from '../../core/trace/index.ts';
import { lostArrows } from '../../core/verdict/index.ts';
import { withoutCalls } from '../../extras/calls/checker/index.ts';
import { isNearMatch, listedNearMatches, type NearMatch } from '../bind/index.ts';
import { deviationOf, draftOf, keyOf, measure, nameArrows, type Refusal, type Texts } from '../update/index.ts';
import type { Failure, RemedyRule } from './types.ts';
import { shownLabel } from '../../core/contract/index.ts';

/** The rule, without a proposal that excuses an arrow whose near matches stay unmatched. */
export const heedingNearMatches = (rule: RemedyRule): RemedyRule => ({
  ...rule,
  propose(failure) {
    const proposal = rule.propose(failure);
    return proposal && refuseNearMatch(failure, proposal.texts) === undefined ? proposal : undefined;
  },
});

/**
 * Names a missing arrow that has near matches, if these texts match none of them. If the diagram passes with such
 * texts, they have excused the arrow.
 */
export function refuseNearMatch(failure: Failure, texts: Texts = failure.draft.texts): Refusal | undefined {
  const { subject, draft, verdict } = failure;
  // For function calls, the source says whether a call is gone.
  const near = verdict.isOfCalls === true ? [] : known.getOrInsertComputed(failure, () => nearMatchesOf(failure));
  if (near.length === 0) return undefined;
  const trace = withoutCalls(failure.trace);
  const arrows = arrowsOfEvents((draftOf(subject, texts) ?? draft).contract, trace);
  const matched = new Set(trace.events.filter((_, at) => arrows[at]?.length !== 0).map(({ event }) => idOf(event)));
  const ignored = groupsOf(near, ({ arrow }) => arrow).find(
    (own) => !own.some(({ event }) => matched.has(idOf(event))),
  );
  return ignored && refusalOf(failure, ignored[0]);
}

const known = new WeakMap<Failure, readonly NearMatch[]>();

/** Spans are adapted to each diagram, which keeps their IDs. */
const idOf = ({ id, seq }: Pick<TraceEvent, 'id' | 'seq'>): unknown => id ?? seq;

function refusalOf(failure: Failure, { arrow, event }: NearMatch): Refusal {
  return {
    kind: 'no-edit',
    line: failure.draft.contract.drawn[arrow]?.line,
    reason: `${nameArrows(failure, [arrow])} may be the unmatched message ${event.from} → ${event.to}: ${shownLabel(failure.draft.contract, event)}`,
    hint: 'if so, correct the arrow, or match it in the binding, as "review" does; if not, edit the diagram by hand',
  };
}

/** The near matches of the arrows that a run lacks, or that the binding lists as checked and no run reaches. */
function nearMatchesOf({ draft: { contract }, trace: all, options: { check = {} } }: Failure): NearMatch[] {
  const trace = withoutCalls(all);
  const { verdict, requests } = measure(contract, trace, { check, labelOf: (_, listed) => listed });
  const failing = [...requests.values()].filter(({ conforms }) => !conforms).map(deviationOf);
  const lost = lostArrows(contract, verdict.arrows).map(({ index }) => index);
  const missing = new Set([...failing.flatMap((run) => run.missing), ...lost]);
  // A message that conforming runs send as well does not stand for the missing one.
  const usual = new Set(
    [...requests.values()].flatMap(({ conforms, undrawn }) => (conforms ? undrawn.map(keyOf) : [])),
  );
  const relabelled = failing.flatMap((run) =>
    run.undrawn
      .filter((one) => !usual.has(keyOf(one)))
      .flatMap(({ event }) => run.missing.map((arrow) => ({ arrow, event })))
      .filter((one) => isNearMatch(contract, one)),
  );
  return [...relabelled, ...listedNearMatches(contract, trace, missing)];
}
