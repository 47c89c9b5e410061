/**
 * Reviews the spans of matched calls for a call that may have been cancelled, and for the exception of a failed one.
 */
import { codeSiteText } from '../../verdict/index.ts';
import type { MatchedEvent } from '../matching/matcher.ts';
import { messageText } from '../summary/arrow-names.ts';
import type { Findings } from '../summary/findings.ts';
import { mostTelling } from './code-sites.ts';
import type { Prepared } from './prepare.ts';

/** By call: why its instance cannot pass, because the call seems to have got no response, and the diagram needs one. */
export function reviewResponses(
  { events, warnings }: Prepared,
  { contract, inside }: Findings,
): ReadonlyMap<MatchedEvent, string> {
  const doubts = new Map<MatchedEvent, string>();
  const replies = events.filter(({ event }) => event.span?.noResponse === 'presumed');
  if (replies.length === 0) return doubts;
  const byId = new Map(inside.map((matched) => [matched.sourced.event.id, matched]));
  for (const reply of replies) {
    const call = byId.get(reply.event.replyTo);
    const [message] = call?.messages ?? [];
    if (call === undefined || message === undefined) continue;
    const key = `${messageText(contract, message)} may have been cancelled, because its client span has no status`;
    const fix = 'if it got a response, record `http.response.status_code`';
    // `record` writes `OK` for a span without a status, so only a code is required.
    const needsStatus = contract.messages.some(
      ({ replyOf = -1, match: { status } }) =>
        call.messages.includes(replyOf) && status !== undefined && status.kind !== 'success',
    );
    if (needsStatus || contract.errors === 'violate') doubts.set(call, `${key}; ${fix}`);
    else warnings.add({ key, fix, isUnchecked: true }, reply);
  }
  return doubts;
}

/** Names the first exception behind each error that only got a warning, since a conforming instance is not shown. */
export function noteExceptions({ warnings }: Prepared, { contract, unhandled = [] }: Findings): void {
  for (const { call, sourced, messages } of unhandled) {
    const [site] = mostTelling([call.sourced, sourced]);
    if (site === undefined) continue;
    const key = `${messageText(contract, messages[0])} failed`;
    warnings.add({ key, fix: codeSiteText(site), isUnchecked: false }, call.sourced);
  }
}
