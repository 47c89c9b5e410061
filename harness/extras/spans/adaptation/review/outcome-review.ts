/**
 * Reads two things from the spans of matched calls: whether a call may have been cancelled, and which exception made a
 * call fail.
 */
import { codeSiteText } from '../../../../core/verdict/index.ts';
import type { MatchedEvent } from '../../../../core/checker/matching/matcher.ts';
import { messageText, messageSubjects } from '../../../../core/checker/summary/arrow-names.ts';
import type { Findings } from '../../../../core/checker/summary/findings.ts';
import { mostTelling } from './code-sites.ts';
import type { Prepared } from '../prepare.ts';
import { showSite } from '../../../../core/base/secrets/index.ts';
import { shownBy } from '../../../../core/contract/index.ts';

/**
 * Finds the calls that seem to have got no response although the diagram requires one. Maps each to the reason why its
 * instance cannot pass.
 */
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
    // `OK` on a reply arrow does not require a status, because `record` writes it for spans that have none. Only other
    // statuses do.
    const needsStatus = contract.messages.some(
      ({ replyOf = -1, match: { status } }) =>
        call.messages.includes(replyOf) && status !== undefined && status.kind !== 'success',
    );
    if (needsStatus || contract.errors === 'violate') doubts.set(call, `${key}; ${fix}`);
    else warnings.add({ key, fix, kind: 'cancelled-call', subjects: messageSubjects(contract, message) }, reply);
  }
  return doubts;
}

/**
 * Adds a warning that names the exception behind each unhandled error. The report does not show conforming instances,
 * so the exception would otherwise not appear.
 */
export function noteExceptions({ warnings }: Prepared, { contract, unhandled = [] }: Findings): void {
  for (const { call, sourced, messages } of unhandled) {
    const [site] = mostTelling([call.sourced, sourced]);
    if (site === undefined) continue;
    const key = `${messageText(contract, messages[0])} failed`;
    warnings.add({ key, fix: codeSiteText(showSite(site, shownBy(contract))), kind: 'advice' }, call.sourced);
  }
}
