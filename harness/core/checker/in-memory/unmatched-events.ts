/** Keeps the events that matched no arrow, so that a report can draw them among those of a run. */
import type { SourcedEvent } from '../../trace/index.ts';
import type { SpecVerdict } from '../../verdict/index.ts';
import type { CheckOptions } from './options.ts';
import { matchEvents } from '../matching/match-events.ts';
import { matcherOptions } from '../matching/matcher.ts';
import { isUnsuccessful } from '../matching/outcome.ts';
import type { Findings } from '../summary/findings.ts';
import { quote } from '../violations/excerpt.ts';

const EVENTS_MAX = 5_000;

/** Adds `unmatchedEvents` to a verdict that has timelines. */
export function withUnmatchedEvents(verdict: SpecVerdict, findings: Findings, options: CheckOptions): SpecVerdict {
  if (options.timelines !== true) return verdict;
  const events = unmatchedIn(verdict, findings).filter((sourced) => !isEndOfSpan(sourced));
  return events.length === 0 ? verdict : { ...verdict, unmatchedEvents: events.slice(0, EVENTS_MAX).map(quote) };
}

/** A diagram of Kubernetes objects leaves out most events, so they are looked for only to explain a failure. */
function unmatchedIn(verdict: SpecVerdict, { contract, trace, unmatched }: Findings): readonly SourcedEvent[] {
  if (verdict.isOfObjects !== true || verdict.outcome === 'conforms') return unmatched;
  return matchEvents(contract, trace.events, matcherOptions(trace)).unmatched;
}

/** Every span has a reply, so a successful one adds nothing to its call. */
const isEndOfSpan = ({ event }: SourcedEvent): boolean =>
  event.kind === 'reply' && event.span !== undefined && !isUnsuccessful(event);
