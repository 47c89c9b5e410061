import { foldName, type Contract } from '../../contract/index.ts';
import type { SourcedEvent, Trace } from '../../trace/index.ts';
import { answers, type FailedCalls } from '../matching/error-replies.ts';
import { withDrawnKinds } from '../matching/drawn-kinds.ts';
import { matchEvents } from '../matching/match-events.ts';
import { hasParents, matcherOptions, type MatchedEvent, type MatcherOptions } from '../matching/matcher.ts';
import { withLastAttempts } from '../retries/chains.ts';

/** The lifelines for a log's name, which lists participants separated by commas. Null if one is not in the diagram. */
export function lifelinesOfLog(contract: Contract, name: string): readonly number[] | null {
  const lifelines = name.split(',').map((part) => {
    const folded = foldName(part);
    return contract.lifelines.findIndex(
      ({ id, label, traced }) =>
        foldName(id) === folded ||
        foldName(label) === folded ||
        traced.some((selector) => foldName(selector.name) === folded),
    );
  });
  return lifelines.includes(-1) ? null : [...new Set(lifelines)];
}

/** A log matched against a contract. Event indexes are consecutive across all logs. */
export interface MatchedLog {
  readonly name: string;
  /** The file that it came from; null if the log is empty. */
  readonly source: string | null;
  readonly lifelines: readonly number[];
  /** The range of its event indexes. `end` is exclusive. */
  readonly first: number;
  readonly end: number;
  readonly inside: readonly MatchedEvent[];
  readonly unmatched: readonly SourcedEvent[];
  /** Events between participants that the document's topology does not connect. */
  readonly unconnected: readonly SourcedEvent[];
  /** By message: the events that satisfy a precondition. Their indexes count from the start of this log. */
  readonly standing: ReadonlyMap<number, readonly MatchedEvent[]>;
  readonly failed: FailedCalls;
}

interface NamedLog {
  readonly name: string;
  readonly lifelines: readonly number[];
  readonly trace: Trace;
}

/**
 * Matches each log separately, because the order between logs is unknown. Preconditions are listed apart from the run.
 * For a retried call, only the last attempt in each log counts, and events nested in earlier attempts are removed from
 * all logs.
 */
export function matchLogs(contract: Contract, logs: readonly NamedLog[], { cut = false } = {}): readonly MatchedLog[] {
  let firstIndex = 0;
  const dropped = new Set<string>();
  const matchedLogs = logs.map((log) => {
    const { events } = log.trace;
    // In a truncated log, the reply to any call may have been cut off, so no call is treated as unanswered.
    const options = cut ? { hasParents: hasParents(events) } : matcherOptions({ begun: false, events });
    const matchedLog = matchLog(contract, log, { options, firstIndex, dropped });
    firstIndex += log.trace.events.length;
    return matchedLog;
  });
  return dropped.size === 0 ? matchedLogs : withoutDescendants(matchedLogs, logs, dropped);
}

/** Drops the index of the enclosing call, which is valid only within one log. */
const withoutCallIndex = ({
  index,
  sourced,
  messages,
  wrongStatus,
  values,
  answers,
  rules,
}: MatchedEvent): MatchedEvent => ({
  index,
  sourced,
  messages,
  wrongStatus,
  values,
  ...(answers && { answers }),
  ...(rules && { rules }),
});

function matchLog(
  contract: Contract,
  { name, lifelines, trace }: NamedLog,
  { options, firstIndex, dropped }: { options: MatcherOptions; firstIndex: number; dropped: Set<string> },
): MatchedLog {
  const { events } = withDrawnKinds(contract, trace);
  const { matched, unmatched, unconnected, preconditions } = matchEvents(contract, events, options);
  const attempts = withLastAttempts(contract, matched.map(withoutCallIndex), events);
  const { inside, failed } = answers(contract, events, attempts);
  const kept = new Set(inside.map(({ index }) => index));
  for (const { index, sourced } of matched)
    if (!kept.has(index) && sourced.event.id !== undefined) dropped.add(sourced.event.id);
  return {
    name,
    source: events[0]?.source ?? null,
    lifelines,
    first: firstIndex,
    end: firstIndex + events.length,
    inside: inside.map((event) => ({
      ...event,
      index: event.index + firstIndex,
      ...(event.answers && { answers: event.answers.map((call) => call + firstIndex) }),
    })),
    unmatched,
    unconnected,
    standing: preconditions,
    failed,
  };
}

/** Removes the events nested in dropped calls, and their replies, which other logs may have recorded. */
function withoutDescendants(
  matchedLogs: readonly MatchedLog[],
  logs: readonly NamedLog[],
  dropped: ReadonlySet<string>,
): MatchedLog[] {
  const children = Map.groupBy(
    logs.flatMap(({ trace }) => trace.events),
    ({ event }) => event.parent,
  );
  const childrenOf = (id: string): string[] => (children.get(id) ?? []).flatMap(({ event }) => event.id ?? []);
  const descendants = new Set([...dropped].flatMap(childrenOf));
  // The loop also visits the IDs that it adds.
  for (const id of descendants) for (const child of childrenOf(id)) descendants.add(child);
  // Only the descendants of a dropped attempt are removed. The attempt itself stays, because it may be the last one in
  // another log.
  const isDescendant = ({ sourced: { event } }: MatchedEvent): boolean =>
    (event.parent !== undefined && (dropped.has(event.parent) || descendants.has(event.parent))) ||
    (event.replyTo !== undefined && descendants.has(event.replyTo)) ||
    (event.id !== undefined && descendants.has(event.id));
  return matchedLogs.map((log) => ({ ...log, inside: log.inside.filter((matched) => !isDescendant(matched)) }));
}
