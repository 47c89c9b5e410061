/** Applies the gaps that a recorder stated to the traces that have them. */
import type { ContractMessage } from '../../../../core/contract/index.ts';
import { statusFits } from '../../../../core/checker/matching/status.ts';
import { arrowIndexOf, type ArrowIndex } from '../../../../core/checker/planning/arrow-index.ts';
import type { Batch, Draft } from '../batch.ts';
import { gapOf, hiddenBy } from './hidden-arrows.ts';
import { addGap } from './reach.ts';

/** Records the gaps of the requests in scope, each for its own trace or run. */
export function noteStatedGaps({ plan, gaps, warnings }: Batch, drafts: readonly Draft[]): void {
  const index = arrowIndexOf(plan.contract);
  for (const draft of drafts) {
    const { event, messages, entry } = draft;
    for (const stated of entry === undefined ? [] : (event.span.unseen ?? [])) {
      const { hides, reason, isLikely } = stated;
      if (hides === 'status') {
        if (drawsRefusal(index, messages)) event.span = { ...event.span, doubt: reason };
        continue;
      }
      const hidden = hides === 'calls' || hides === 'requests' ? hiddenBy(index, event, stated) : messages;
      if (hidden.length === 0) continue;
      // A call without any cause may have been put into a run of its own, which then lacks everything else.
      const isStray = hides === 'cause' && draft.cause === undefined;
      const isAlone = isStray && !drafts.some((one) => one.messages.some(({ index }) => plan.entries.has(index)));
      addGap(gaps, event.traceId, isAlone ? { reason } : gapOf(index, stated, hidden));
      if (hides === 'order' || isLikely === true) warnings.add({ key: reason, kind: 'unrecorded' }, draft);
    }
  }
}

const REFUSALS = [301, 302, 307, 400, 401, 403, 404, 409, 426, 429, 500, 502, 503];

/** Whether a reply to one of these requests is drawn with a status that refuses a handshake. */
const drawsRefusal = ({ messages }: ArrowIndex, requests: readonly ContractMessage[]): boolean =>
  messages.some(
    ({ replyOf, match }) =>
      match.status !== undefined &&
      requests.some(({ index }) => index === replyOf || match.orReply?.calls?.includes(index) === true) &&
      REFUSALS.some((status) => statusFits(match, { seq: 0, from: '', to: '', kind: 'reply', label: '', status })),
  );
