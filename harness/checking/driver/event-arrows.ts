/** Matches events to arrows as `check` does, without checking their order. */
import type { Contract } from '../../core/contract/index.ts';
import type { SourcedEvent, Trace } from '../../core/trace/index.ts';
import { withDrawnKinds } from '../../core/checker/matching/drawn-kinds.ts';
import { TraceMatcher, matcherOptions, type MatchResult } from '../../core/checker/matching/matcher.ts';
import { planCheck, TRACE_SOURCES } from '../../sources/index.ts';

/** For each event of the trace, the indexes of the arrows that it matches, with any status. */
export function arrowsOfEvents(contract: Contract, trace: Trace): readonly (readonly number[])[] {
  return matchEvents(contract, trace).map((match) =>
    arrowsOf(contract, [...(match?.messages ?? []), ...(match?.wrongStatus ?? [])]),
  );
}

/** The indexes of the arrows that at least one event matches, including its status. */
export function arrowsSeen(contract: Contract, trace: Trace): ReadonlySet<number> {
  return new Set(
    arrowsOf(
      contract,
      matchEvents(contract, trace).flatMap((match) => match?.messages ?? []),
    ),
  );
}

const arrowsOf = (contract: Contract, messages: readonly number[]): number[] => [
  ...new Set(messages.map((message) => contract.messages[message]?.drawn ?? -1)),
];

/** The match result of each event of the trace. Undefined for an event that is dropped before matching. */
export function matchEvents(contract: Contract, trace: Trace): (MatchResult | undefined)[] {
  const plan = planCheck(contract, trace);
  const recorded = withDrawnKinds(contract, trace).events;
  const { events } = plan.spans === null ? { events: recorded } : TRACE_SOURCES.spans().prepareEvents(plan, recorded);
  const traceMatcher = new TraceMatcher(plan.contract, matcherOptions({ ...trace, events }));
  const matches = new Map<SourcedEvent, MatchResult | undefined>();
  const prepared: readonly (SourcedEvent & { readonly original?: SourcedEvent })[] = events;
  for (const one of prepared) {
    // One recorded event can become two, as the span of a tool becomes a call and a reply. Their matches are combined.
    const [call, match] = [matches.get(one.original ?? one), traceMatcher.label(one.event)];
    const messages = [...(call?.messages ?? []), ...match.messages];
    matches.set(one.original ?? one, call === undefined ? match : { ...call, messages });
  }
  return recorded.map((sourced) => matches.get(sourced));
}
