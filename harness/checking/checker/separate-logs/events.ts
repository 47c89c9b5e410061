import { foldName, type Contract } from '../../../diagrams/contract/index.ts';
import type { SourcedEvent, Trace } from '../../../traces/trace/index.ts';
import { answers, type FailedCalls } from '../matching/error-replies.ts';
import { hasParents, TraceMatcher, matcherOptions, type MatchResult, type MatchedEvent } from '../matching/matcher.ts';
import { withLastAttempts } from '../retries/chains.ts';
import { rulesOf } from '../matching/rules.ts';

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
  /** The events that match a precondition, in log order. */
  readonly standing: readonly { readonly message: number; readonly index: number }[];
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
    const matchedLog = matchLog(contract, log, new TraceMatcher(contract, options), dropped);
    const shifted = shiftedBy(matchedLog, firstIndex);
    firstIndex += log.trace.events.length;
    return shifted;
  });
  return dropped.size === 0 ? matchedLogs : withoutDescendants(matchedLogs, logs, dropped);
}

/** Drops the index of the enclosing call, which is valid only within one log. */
const withoutCallIndex = ({ messages, wrongStatus, values, answers }: MatchResult): MatchResult =>
  answers === undefined ? { messages, wrongStatus, values } : { messages, wrongStatus, values, answers };

function matchLog(contract: Contract, log: NamedLog, traceMatcher: TraceMatcher, dropped: Set<string>): MatchedLog {
  const { events } = log.trace;
  const rules = rulesOf(contract);
  const preconditions = new Set(contract.standing.map(({ message }) => message));
  const inside: MatchedEvent[] = [];
  const unmatched: SourcedEvent[] = [];
  const unconnected: SourcedEvent[] = [];
  const standing: { readonly message: number; readonly index: number }[] = [];
  events.forEach((sourced, index) => {
    const match = withoutCallIndex(traceMatcher.label(sourced.event));
    if (traceMatcher.isUnconnected(sourced.event)) unconnected.push(sourced);
    const label = rules === null ? match : rules.extend(match, sourced.event);
    for (const message of label.messages) if (preconditions.has(message)) standing.push({ message, index });
    const messages =
      preconditions.size === 0 ? label.messages : label.messages.filter((message) => !preconditions.has(message));
    if (messages.length + label.wrongStatus.length > 0 || label.rules !== undefined)
      inside.push({ ...label, messages, index, sourced });
    else if (label.messages.length === 0 && traceMatcher.isBetweenDrawn(sourced.event)) unmatched.push(sourced);
  });
  const afterRetries = answers(contract, events, withLastAttempts(contract, inside, events));
  if (afterRetries.inside !== inside) {
    const kept = new Set(afterRetries.inside.map(({ index }) => index));
    for (const { index, sourced } of inside)
      if (!kept.has(index) && sourced.event.id !== undefined) dropped.add(sourced.event.id);
  }
  const { name, lifelines } = log;
  const source = events[0]?.source ?? null;
  return {
    name,
    source,
    lifelines,
    first: 0,
    end: events.length,
    inside: afterRetries.inside,
    unmatched,
    unconnected,
    standing,
    failed: afterRetries.failed,
  };
}

function shiftedBy(log: MatchedLog, firstIndex: number): MatchedLog {
  if (firstIndex === 0) return log;
  return {
    ...log,
    first: firstIndex,
    end: firstIndex + log.end,
    inside: log.inside.map((matched) => ({
      ...matched,
      index: matched.index + firstIndex,
      ...(matched.answers === undefined ? {} : { answers: matched.answers.map((call) => call + firstIndex) }),
    })),
    standing: log.standing.map(({ message, index }) => ({ message, index: index + firstIndex })),
  };
}

/** Removes the events nested in dropped calls, and their replies, which other logs may have recorded. */
function withoutDescendants(
  matchedLogs: readonly MatchedLog[],
  logs: readonly NamedLog[],
  dropped: ReadonlySet<string>,
): MatchedLog[] {
  const children = new Map<string, string[]>();
  for (const { trace } of logs)
    for (const { event } of trace.events)
      if (event.parent !== undefined && event.id !== undefined)
        children.set(event.parent, [...(children.get(event.parent) ?? []), event.id]);
  const descendants = new Set<string>();
  const pending = [...dropped];
  for (let id = pending.pop(); id !== undefined; id = pending.pop())
    for (const child of children.get(id) ?? [])
      if (!descendants.has(child)) {
        descendants.add(child);
        pending.push(child);
      }
  // Only the descendants of a dropped attempt are removed. The attempt itself stays, because it may be the last one in
  // another log.
  const isDescendant = ({ sourced: { event } }: MatchedEvent): boolean =>
    (event.parent !== undefined && (dropped.has(event.parent) || descendants.has(event.parent))) ||
    (event.replyTo !== undefined && descendants.has(event.replyTo)) ||
    (event.id !== undefined && descendants.has(event.id));
  return matchedLogs.map((log) => ({ ...log, inside: log.inside.filter((matched) => !isDescendant(matched)) }));
}
