/** Finds the arrows that are affected by a gap that a recorder stated (see `StatedGap`). */
import { matchTemplate, type ContractMessage } from '../../../../core/contract/index.ts';
import type { StatedGap, TraceEvent } from '../../../../core/trace/index.ts';
import type { ArrowIndex } from '../../../../core/checker/planning/arrow-index.ts';
import { withFragments, type Gap } from './reach.ts';
import { answerableBy } from '../../../../core/checker/matching/reply-limits.ts';

/** The gaps that hide a client's requests. They apply to every run, because several may follow a URL that one reply gave. */
export function gapsOfRecording(index: ArrowIndex, event: TraceEvent): Gap[] {
  return (event.span?.unseen ?? []).flatMap((stated) => {
    if (stated.hides !== 'requests') return [];
    const atPath = hiddenBy(index, event, stated);
    // A redirect to a URL that is not drawn may lead on to one that is.
    const isOpenEnded = atPath.length === 0 && stated.isLikely === true;
    const hidden = isOpenEnded ? hiddenBy(index, event, { ...stated, path: undefined }) : atPath;
    return hidden.length === 0 ? [] : [gapOf(index, { ...stated, isLikely: false }, hidden)];
  });
}

/** The drawn requests that may have been made unseen. Only an arrow with a request line can be ruled out by its path. */
export function hiddenBy(index: ArrowIndex, event: TraceEvent, { hides, path }: StatedGap): ContractMessage[] {
  const servers = index.lifelinesNamed(event.to);
  return index.messages.filter(({ kind, from, to, match: { template } }) => {
    if (kind === 'reply' || from === to || (hides === 'calls' && !servers.includes(from ?? -1))) return false;
    if (path === undefined || template === undefined) return hides === 'calls' || path === undefined;
    return matchTemplate({ ...template, query: [] }, template.method, path, null) !== null;
  });
}

/** A hidden request also hides its reply, and the calls that are drawn inside it. */
export function gapOf(
  { contract }: ArrowIndex,
  { hides, reason, isLikely }: StatedGap,
  hidden: readonly ContractMessage[],
): Gap {
  const affected = new Set(hidden.map(({ index }) => index));
  for (const message of contract.messages) {
    const { index, match } = message;
    const calls = [match.inside.kind === 'caller' ? match.inside.call : null, ...answerableBy(message)];
    if (calls.some((call) => affected.has(call ?? -1))) affected.add(index);
  }
  const messages = contract.messages.filter(({ index }) => affected.has(index));
  return { reason, arrows: withFragments(contract, messages), isOrderOnly: hides === 'order', preventsPass: isLikely };
}
