/** Links a result to source code: the exceptions that spans recorded, and their `code.*` locations. */
import type { Contract } from '../../../../core/contract/index.ts';
import type { CodeSite, SourcedEvent } from '../../../../core/trace/index.ts';
import type { InstanceVerdict } from '../../../../core/verdict/index.ts';
import type { MatchedEvent } from '../../../../core/checker/matching/matcher.ts';
import { isQuoted } from '../../../../core/checker/violations/excerpt.ts';

/** The most errors that are listed for one instance. */
const FAILURES_MAX = 3;

/** Returns a function that lists the code sites of an instance, given its matched events. */
export function codeSitesOf(
  contract: Contract,
  all: readonly SourcedEvent[],
): (instance: InstanceVerdict, events: readonly MatchedEvent[]) => readonly CodeSite[] {
  let failedByTrace: ReadonlyMap<string | undefined, readonly SourcedEvent[]> | undefined;
  return (instance, events) => {
    failedByTrace ??= Map.groupBy(
      all.filter(({ event }) => event.span?.failures !== undefined),
      ({ event }) => event.traceId,
    );
    const traceIds = new Set(events.map(({ sourced }) => sourced.event.traceId));
    const failures = mostTelling([...traceIds].flatMap((id) => failedByTrace?.get(id) ?? []));
    const site = siteOfViolation(contract, instance, events);
    const isListed = failures.some(({ location }) => location === site?.location);
    return site === undefined || isListed ? failures : [...failures, site];
  };
}

/**
 * Lists each exception once. The ancestors of a failed span often record its exception again, so the most detailed
 * record is kept, and of those the deepest.
 */
export function mostTelling(events: readonly SourcedEvent[]): CodeSite[] {
  const detail = ({ frame, type, message }: CodeSite): number =>
    4 * Number(frame !== undefined) + 2 * Number(message !== undefined) + Number(type !== undefined);
  const sorted = events
    .flatMap(({ event }) => event.span?.failures ?? [])
    .reverse()
    .sort((one, other) => detail(other) - detail(one));
  const kept: CodeSite[] = [];
  for (const site of sorted) {
    const text = `${site.type ?? ''} ${site.message ?? ''}`;
    const isRepeat = ({ service, type, message }: CodeSite): boolean =>
      service === site.service &&
      (site.message === undefined ? type === site.type : message !== undefined && text.endsWith(message));
    if (kept.length < FAILURES_MAX && !kept.some(isRepeat)) kept.push(site);
  }
  return kept;
}

/** The code location of the violating event or, for a missing message, of its sender's latest span. */
function siteOfViolation(
  { messages }: Contract,
  { violations: [first], expected }: InstanceVerdict,
  events: readonly MatchedEvent[],
): CodeSite | undefined {
  if (first?.event != null && first.kind !== 'missing')
    return events.find(({ sourced }) => isQuoted(sourced, first.event))?.sourced.event.span?.code;
  const arrow = first?.arrow ?? expected[0];
  const sender = messages.find(({ drawn }) => drawn === arrow)?.from;
  const handled = events.findLast(({ messages: [message = -1], sourced: { event } }) => {
    const { from, to } = messages[message] ?? {};
    const end = event.kind === 'reply' ? from : to;
    return end === sender && event.span?.code?.service === (event.kind === 'reply' ? event.from : event.to);
  });
  return handled?.sourced.event.span?.code;
}
