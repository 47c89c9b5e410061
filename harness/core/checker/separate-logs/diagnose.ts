import { sentence, showAsIs } from '../../base/secrets/index.ts';
import type { Contract } from '../../contract/index.ts';
import type { Violation } from '../../verdict/index.ts';
import { messageOf, type Occurrence } from '../algebra/ordering.ts';
import type { MatchedEvent } from '../matching/matcher.ts';
import { quote } from '../violations/excerpt.ts';
import { describeViolation, guardText, nameArrow } from '../violations/messages.ts';
import { arrowOf, type EntriesByLog, type EventEntry } from './entries.ts';
import { diagnoseMissing, type Diagnosis } from './missing.ts';
import type { LogModel } from './model.ts';
import type { LogProgress } from './progress.ts';
import type { SearchResult } from './search.ts';

const TRUNCATION_HINT = sentence`the logs contain only the start of a run (use --cut if they are truncated)`;

/**
 * Explains why logs violate. Looks first for a log that violates on its own, then for the entry that no interleaving
 * gets past, and finally for a missing event.
 */
export function diagnose(model: LogModel, entries: EntriesByLog, furthest: readonly number[]): Diagnosis {
  const progresses = entries.map((logEntries, log) => model.progress(logEntries, log));
  for (const [log, logEntries] of entries.entries()) {
    const progress = progresses[log] ?? null;
    const entry = progress === null ? undefined : logEntries[progress.position];
    if (progress === null || entry === undefined) continue;
    const violation = entryViolation(model.contract, logEntries, progress);
    const text = sentence`${violation.text}: the log of ${showAsIs(model.logs[log]?.name)} violates the diagram on its own`;
    return { violation: { ...violation, text }, log };
  }
  const cut = model.isTruncated ? null : model.search(entries, { isTruncated: true });
  if (cut?.outcome === 'conforms') return diagnoseMissing(model, entries, progresses, TRUNCATION_HINT);
  // The search for truncated logs exceeded a limit. The missing event is still reported, although it may not be the
  // only problem.
  if (cut?.outcome === 'inconclusive')
    return diagnoseMissing(
      model,
      entries,
      progresses,
      sentence`there may be further violations (limit exceeded: ${showAsIs(cut.bound)})`,
    );
  const reached = cut?.outcome === 'violates' ? cut.furthest : furthest;
  const stuck = entries.flatMap((logEntries, log) => logEntries[reached[log] ?? 0] ?? []);
  const [first] = stuck;
  if (first === undefined) return diagnoseMissing(model, entries, progresses, TRUNCATION_HINT);
  const total = entries.reduce((sum, logEntries) => sum + logEntries.length, 0);
  const explained = reached.reduce((sum, position) => sum + position, 0);
  const reason = sentence`no interleaving of the logs conforms to the diagram (the longest conforming prefix found has ${explained} of ${total} events)`;
  const [arrow, event] = [arrowOf(model.contract, first), quote(first.matched.sourced)];
  const text = sentence`${nameArrow(model.contract.drawn, arrow)} is not possible here: ${reason}`;
  return { violation: { kind: 'unexpected', arrow, event, mustFollow: null, expected: [], text }, log: null };
}

/** Classifies the first entry that a log cannot consume, with the same violation kinds as for a single trace. */
function entryViolation(contract: Contract, logEntries: readonly EventEntry[], progress: LogProgress): Violation {
  const { drawn, messages } = contract;
  const entry = logEntries[progress.position];
  if (entry === undefined) throw new Error('a fully consumed log has no violating entry');
  const arrowAt = (occurrence: Occurrence): number => messages[messageOf(occurrence)]?.drawn ?? -1;
  const arrowsOf = (occurrences: readonly Occurrence[]): readonly number[] =>
    [...new Set(occurrences.map(arrowAt))].sort((a, b) => a - b);
  const arrow = arrowOf(contract, entry);
  const ends = entry.options.flat();
  const violation = { arrow, event: quote(entry.matched.sourced), mustFollow: null, expected: arrowsOf(progress.next) };
  const early = ends.filter((end) => progress.later.includes(end));
  const forced = arrowsOf(early.flatMap((end) => progress.nextBefore(end)));
  const predecessors = (forced.length > 0 ? forced : violation.expected).filter((other) => other !== arrow);
  // An arrow that the log has, for example in an earlier iteration, is not missing.
  const recorded = new Set(logEntries.flatMap(({ options }) => arrowsOf(options.flat())));
  const absent = predecessors.filter((other) => !recorded.has(other));
  const mustFollow = absent[0] ?? predecessors[0] ?? null;
  const describe = (kind: Violation['kind'], first: number | null, subject = arrow): Violation => {
    const draft: Violation = { ...violation, kind, arrow: subject, mustFollow: first, text: '' };
    return { ...draft, text: describeViolation(draft, drawn) };
  };
  if (early.length > 0 && mustFollow !== null)
    return absent.length === 1 ? describe('missing', arrow, mustFollow) : describe('out-of-order', mustFollow);
  const isRepeat = logEntries
    .slice(0, progress.position)
    .some(({ options }) => options.flat().some((end) => ends.includes(end)));
  return describe(isRepeat && early.length === 0 ? 'repeated' : 'unexpected', null);
}

/** If the logs conform once guards are ignored, reports the first event that a guard rejected. */
export function guardViolation(
  model: LogModel,
  events: readonly MatchedEvent[],
  isOptional: (matched: MatchedEvent) => boolean,
): Violation | null {
  const isDenied = ({ rules }: MatchedEvent): boolean => (rules?.denied.length ?? 0) > 0;
  const first = events.find(isDenied);
  const message = first?.rules?.denied[0];
  if (first === undefined || message === undefined) return null;
  const unguarded = events.map((event) =>
    isDenied(event) ? { ...event, messages: [...event.messages, ...(event.rules?.denied ?? [])] } : event,
  );
  const result = model.search(model.entriesOf(unguarded, isOptional));
  if (result.outcome !== 'conforms') return null;
  const arrow = model.contract.messages[message]?.drawn ?? null;
  const text = guardText(model.contract, message);
  return { kind: 'wrong-branch', arrow, event: quote(first.sourced), mustFollow: null, expected: [], text };
}

/** Reports the first entry that does not fit into a single run, for a binding with `runs: once`. */
export function secondRunViolation(model: LogModel, entries: EntriesByLog, single: SearchResult): Violation {
  const furthest = single.outcome === 'violates' ? single.furthest : [];
  const entry = entries.flatMap((logEntries, log) => logEntries[furthest[log] ?? 0] ?? [])[0];
  const arrow = entry === undefined ? null : arrowOf(model.contract, entry);
  const event = entry === undefined ? null : quote(entry.matched.sourced);
  const text = sentence`${nameArrow(model.contract.drawn, arrow)} belongs to a second run, but the binding sets runs: once`;
  return { kind: 'repeated', arrow, event, mustFollow: null, expected: [], text };
}
