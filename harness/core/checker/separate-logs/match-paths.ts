import type { Contract } from '../../contract/index.ts';
import { messageOf, receiptOf, sendOf } from '../algebra/ordering.ts';
import { countByArrow } from '../monitor/run-report.ts';
import type { EntriesByLog, EventEntry } from './entries.ts';

/** Limits on the extra searches that attribute one instance's events to arrows. */
const SEARCHES_MAX = 64;
const ENTRIES_MAX = 1_000;

/**
 * Narrows each ambiguous entry of conforming logs to the first arrow with which they still conform. Entries that cannot
 * be resolved within the limits stay unchanged.
 */
export function disambiguate(
  { messages }: Contract,
  entries: EntriesByLog,
  conforms: (entries: EntriesByLog) => boolean,
): EntriesByLog {
  if (entries.reduce((sum, logEntries) => sum + logEntries.length, 0) > ENTRIES_MAX) return entries;
  const arrowOf = ([end]: EventEntry['options'][number]): number | undefined =>
    end === undefined ? undefined : messages[messageOf(end)]?.drawn;
  let searchesLeft = SEARCHES_MAX;
  let resolved = entries;
  entries.forEach((logEntries, log) => {
    logEntries.forEach((entry, position) => {
      const arrows = [...new Set(entry.options.map(arrowOf))];
      if (arrows.length < 2) return;
      for (const arrow of arrows) {
        if (searchesLeft-- <= 0) return;
        const options = entry.options.filter((option) => arrowOf(option) === arrow);
        const narrowed = resolved.map((all, index) =>
          index === log ? all.with(position, { ...entry, options }) : all,
        );
        if (!conforms(narrowed)) continue;
        resolved = narrowed;
        return;
      }
    });
  });
  return resolved;
}

/**
 * Counts how often each arrow happened. A message counts as often as its more frequent end, and an arrow with several
 * messages as often as the most frequent one. Copies made for an `each` loop are added together.
 */
export function countArrows(
  contract: Contract,
  entries: EntriesByLog,
  originals: ReadonlyMap<number, number>,
): Record<number, number> {
  const seen = new Map<number, number>();
  for (const option of entries.flat().flatMap(({ options }) => options[0] ?? [])) {
    const message = messageOf(option);
    const occurrence = 2 * (contract.messages[message]?.entry?.of ?? message) + (option & 1);
    seen.set(occurrence, (seen.get(occurrence) ?? 0) + 1);
  }
  const countOf = (message: number): number =>
    Math.max(seen.get(sendOf(message)) ?? 0, seen.get(receiptOf(message)) ?? 0);
  const counts = new Map([...seen.keys()].map(messageOf).map((message) => [message, countOf(message)]));
  return countByArrow({ contract, originals }, counts);
}
