/** Narrows the arrows of a long diagram to those that a label may name, so that an event is not compared with each. */
import { foldLabel, foldValueName, plainLabel, type Matcher } from '../../contract/index.ts';
import type { TraceEvent } from '../../trace/index.ts';
import { BoundedMap } from '../base/bounded-map.ts';
import { LEADING_STATUS } from './status.ts';

/** Fewer arrows are compared faster than they are looked up. */
export const INDEXED_MIN = 32;
const LABELS_CACHED_MAX = 40_000;

/** Words, and at most one list of arguments at the end. Markup, paths and chains of calls have further readings. */
const PLAIN = /^[\p{L}\p{N} _.:,'-]*(?:\([\p{L}\p{N} _.:,'"=+-]*\))?$/u;

/** Upper case has only one sigma, wherever a word ends. */
const lettersOf = (text: string): string => foldValueName(foldLabel(text)).toUpperCase();

/**
 * Returns a function that leaves out items which an event cannot be by its label. Every rule for plain labels needs the
 * letters of the event's name to occur in the arrow's text. An item without a matcher is always kept.
 */
export function labelIndex<Item>(
  items: readonly Item[],
  matcherOf: (item: Item) => Matcher | undefined,
): (event: TraceEvent) => readonly Item[] {
  if (items.length < INDEXED_MIN) return () => items;
  const letters = items.map((item) => drawnLettersOf(matcherOf(item)));
  const known = new BoundedMap<readonly Item[]>(LABELS_CACHED_MAX);
  const find = (label: string): readonly Item[] => {
    if (!PLAIN.test(label)) return items;
    const name = lettersOf(plainLabel(label.replace(/\(.*/u, '')).replace(LEADING_STATUS, ''));
    return items.filter((_, at) => letters[at]?.includes(name) !== false);
  };
  return ({ span, label }) => (span === undefined ? known.getOrInsertComputed(label, () => find(label)) : items);
}

/** The letters of every spelling. Undefined if something else than a plain text may decide. */
function drawnLettersOf(match: Matcher | undefined): string | undefined {
  if (match === undefined) return undefined;
  const { label, orMessage, stem = '', also = [], template, words, replyWords, frame, or } = match;
  const patterns = [template, words, replyWords, frame, or, ...also.map((one) => one.words)];
  const text = label ?? orMessage;
  if (text === undefined || patterns.some((pattern) => pattern !== undefined)) return undefined;
  const texts = [text, orMessage ?? '', stem, ...also.map((one) => one.label ?? '')];
  return texts.every((one) => PLAIN.test(one)) ? texts.map(lettersOf).join(' ') : undefined;
}
