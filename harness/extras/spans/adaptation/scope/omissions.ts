/** Makes an instance inconclusive if its verdict depends on a part of an HTTP exchange that was not recorded. */
import type { ContractMessage } from '../../../../core/contract/index.ts';
import { describeOmission } from '../../../../core/trace/index.ts';
import { type InstanceVerdict } from '../../../../core/verdict/index.ts';
import { countWhile } from '../../../../core/base/collections/index.ts';
import type { MatchedEvent } from '../../../../core/checker/matching/matcher.ts';
import { arrowIndexOf } from '../../../../core/checker/planning/arrow-index.ts';
import type { Batch, Draft } from '../batch.ts';
import { doubtOf } from './omitted-parts.ts';
import type { CheckPlan } from '../plan.ts';
import { mayExplain, withFragments } from './reach.ts';

/**
 * If the check of any event depends on an unrecorded part, such as a body, sets `span.doubt` on all events of the
 * trace.
 */
export function markOmissions({ plan: { contract }, warnings }: Batch, drafts: readonly Draft[]): void {
  if (drafts.every(({ event }) => event.span.omitted === undefined)) return;
  const requests = drafts.filter(({ event }) => event.span.stream !== 'message');
  const requested = new Set(requests.flatMap(({ messages }) => messages.map(({ index }) => index)));
  for (const draft of drafts) {
    const doubt = doubtOf(arrowIndexOf(contract), draft.event, requested);
    if (doubt === undefined) continue;
    warnings.add({ key: doubt, kind: 'unrecorded' }, draft);
    for (const { event } of drafts) event.span = { ...event.span, doubt };
    return;
  }
}

const UNTIMED =
  'the recording has no times for the events of a stream, so their order is unknown (use Chrome DevTools or --capture)';

/**
 * Sets `span.doubt` on a drawn stream message that has no time of its own, if another drawn event came while the stream
 * was open. The order of the two is then unknown.
 */
export function markUntimedMessages(_batch: Batch, drafts: readonly Draft[]): void {
  const isUntimed = ({ event, messages }: Draft): boolean => event.span.latestMs !== undefined && messages.length > 0;
  if (!drafts.some(isUntimed)) return;
  const others = drafts.filter((draft) => draft.messages.length > 0 && !isUntimed(draft));
  const times = others.map(({ event }) => event.span.sender.tickMs).sort((one, other) => one - other);
  for (const { event } of drafts.filter(isUntimed)) {
    const { sender, latestMs = 0 } = event.span;
    const next = times[countWhile(times, (time) => time <= sender.tickMs)] ?? Infinity;
    if (next < latestMs) event.span = { ...event.span, doubt: UNTIMED };
  }
}

/** The doubts that concern only the messages of a stream. */
const STREAM_DOUBTS = [UNTIMED, describeOmission('messages:cut'), describeOmission('messages:removed')];

/** The `span.doubt` of one of an instance's events, if there is one. A lost stream does not excuse an ordinary request. */
export function doubtOfMatching(
  plan: CheckPlan,
  instance: InstanceVerdict,
  events: readonly MatchedEvent[],
): string | undefined {
  const { contract, joining } = plan;
  const isRequest = (one: ContractMessage): boolean =>
    (contract.messages[one.replyOf ?? -1] ?? one).match.template !== undefined;
  // A stream may have carried the value that joins two requests into one run.
  const isLocal = (doubt: string): boolean =>
    STREAM_DOUBTS.includes(doubt) &&
    (joining === undefined || instance.violations[0]?.kind === 'wrong-status') &&
    !mayExplain(
      {
        arrows: withFragments(
          contract,
          contract.messages.filter((one) => !isRequest(one) || one.match.frame !== undefined),
        ),
      },
      instance,
    );
  const doubts = new Set([...events.map(({ sourced }) => sourced.event.span?.doubt), plan.doubt]);
  return [...doubts].find((one) => one !== undefined && !isLocal(one));
}
