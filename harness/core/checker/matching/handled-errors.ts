/** Decides whether the diagram handles an error that no arrow draws. */
import { mentionsError } from '../../base/words/index.ts';
import { errorBranches, type Contract, type DrawnOperand } from '../../contract/index.ts';
import type { SourcedEvent, TraceEvent } from '../../trace/index.ts';
import { askAboutFollowUps, type Question } from './follow-ups.ts';
import type { MatchedEvent } from './matcher.ts';
import { outcomeOf } from './outcome.ts';
import { perContract } from './per-contract.ts';
import { canAgree, statusOf } from './status.ts';

/** An operation that did not succeed. */
export interface Failure {
  /** The reply or one-way message that records it. */
  readonly index: number;
  readonly sourced: SourcedEvent;
  /** The call, or the one-way message itself. */
  readonly call: MatchedEvent;
  /** The messages that stand for the call. */
  readonly messages: readonly number[];
}

/** The error branches and retry loops of a contract. */
export const handlersOf = perContract(errorBranches);

/** The reply arrows that allow an error by naming it. */
const errorReplies = perContract(
  ({ messages, drawn }): ReadonlySet<number> =>
    new Set(
      messages
        .filter(({ kind, drawn: arrow, match: { status } }) =>
          kind === 'reply' && status === undefined
            ? mentionsError(drawn[arrow]?.text ?? '')
            : status !== undefined && canAgree(status, { kind: 'error' }),
        )
        .map(({ index }) => index),
    ),
);

/** Whether the contract can handle an error at all. */
export const hasHandlers = (contract: Contract): boolean =>
  handlersOf(contract).branches.size + handlersOf(contract).retried.size + errorReplies(contract).size > 0;

/**
 * The failures that the diagram handles: those after which the caller's next message enters an error branch, retries in
 * a retry loop, or is a drawn error reply. A consumer's failure is handled if any of its messages enters an error
 * branch. A branch for a declined request, such as a 4xx, does not handle an outage (see `isOutage`).
 */
export function handledFailures(
  contract: Contract,
  events: readonly MatchedEvent[],
  failures: readonly Failure[],
): ReadonlySet<Failure> {
  const { around, branches, refusals, retried } = handlersOf(contract);
  const arrowOf = (message: number): number => contract.messages[message]?.drawn ?? -1;
  const branchesOf = (message: number): readonly DrawnOperand[] => branches.get(arrowOf(message)) ?? [];
  const entersBranch = (failure: Failure, { messages }: MatchedEvent): boolean =>
    messages.length > 0 &&
    messages.every((next) =>
      branchesOf(next).some(
        (branch) =>
          !failure.messages.every((one) => branchesOf(one).includes(branch)) &&
          !(refusals.has(branch) && isOutage(failure.sourced.event)),
      ),
    );
  // Whether the error reply would have been sent without the failure, and so does not report it. For example, the 403
  // at the end of a branch `denied` is sent whether or not a write in that branch failed.
  const isSentAnyway = (failure: Failure, reply: number): boolean => {
    const [branch] = around.get(arrowOf(reply)) ?? [];
    const status = contract.messages[reply]?.match.status;
    const isInBranch = (one: number): boolean =>
      branch !== undefined && around.get(arrowOf(one))?.includes(branch) === true;
    return failure.messages.every(isInBranch) && (status === undefined || !canAgree(status, { kind: 'success' }));
  };
  const reports = (failure: Failure, { messages, sourced: { event } }: MatchedEvent): boolean =>
    !['success', ...(isOutage(failure.sourced.event) ? ['refusal'] : [])].includes(outcomeOf(event) ?? 'success') &&
    messages.some((one) => errorReplies(contract).has(one) && !isSentAnyway(failure, one));
  const handled = new Set<Failure>();
  const questions = new Map<number, Question>();
  let children: ReadonlyMap<string | undefined, readonly MatchedEvent[]> | undefined;
  for (const failure of failures) {
    const { kind, id, point } = failure.sourced.event;
    const isRetried = failure.messages.some((one) => retried.has(arrowOf(one)));
    const isDelivery = kind === 'async' && point !== undefined;
    if (isDelivery) {
      children ??= Map.groupBy(events, ({ sourced }) => sourced.event.parent);
      if (children.get(id)?.some((child) => entersBranch(failure, child)) === true) handled.add(failure);
    }
    const isSettledBy = (next: MatchedEvent): boolean => {
      const isAgain = next.messages.some((one) => failure.messages.includes(one));
      // A retry loop may draw other messages between two attempts, so such a message decides nothing yet.
      if (
        isRetried &&
        !isAgain &&
        next.messages.some((one) => retried.has(arrowOf(one)) && branchesOf(one).length === 0)
      )
        return false;
      if (
        isAgain ? isRetried || kind === 'lost' : !isDelivery && (reports(failure, next) || entersBranch(failure, next))
      )
        handled.add(failure);
      return true;
    };
    questions.set(failure.index, { call: failure.call, isSettledBy });
  }
  askAboutFollowUps(contract, events, questions);
  return handled;
}

/**
 * Whether the event is a 5xx or had no response. An error without a code, or under HTTP 200, may instead be a declined
 * request, such as a duplicate key.
 */
export function isOutage(event: TraceEvent): boolean {
  const outcome = outcomeOf(event);
  return (
    outcome === 'no-response' || (outcome === 'failure' && event.kind === 'reply' && (statusOf(event) ?? 0) >= 500)
  );
}
