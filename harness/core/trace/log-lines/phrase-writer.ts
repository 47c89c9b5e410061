/** Writes the phrase that takes the records of a wording. */
import { compilePhrase } from './phrases.ts';
import type { LogRecord, TextRange, Wording } from './types.ts';
import { phaseIn, wordAfter, wordBefore } from './wordings.ts';
import { partsOfName } from '../../base/words/index.ts';
import { replaceLineSecrets, showKeepingLength, type ShownFields } from '../../base/secrets/index.ts';

/** A part of a record that a phrase keeps. With a `name`, it is a value. */
export interface KeptRange extends TextRange {
  readonly name?: string | undefined;
}

const LEVEL = /\b(?:TRACE|DEBUG|INFO|NOTICE|info|debug|notice)\b/;

const stars = ({ length }: string): string => '*'.repeat(length);

/** The kept parts of a text, with a star for each gap that has a word, and for each secret. */
export function phraseOf(line: string, ranges: readonly KeptRange[]): string {
  const text = replaceLineSecrets(line, stars);
  let phrase = '';
  let reached: number | undefined;
  for (const { start, end, name } of ranges.toSorted((one, other) => one.start - other.start)) {
    const from = Math.max(start, reached ?? start);
    phrase += gapOf(text.slice(reached ?? from, from));
    phrase += name === undefined ? text.slice(from, Math.max(from, end)) : `{${name}}`;
    reached = Math.max(end, from);
  }
  return phrase
    .replace(/\s+/g, ' ')
    .replace(/\*(?: ?\*)+/g, '*')
    .replace(/^\*["']? | ["']?\*$/g, '');
}

function gapOf(gap: string): string {
  const word = /[\p{L}\p{N}].*[\p{L}\p{N}]|[\p{L}\p{N}]/su.exec(gap);
  if (word === null) return gap;
  const [before, after] = [/^\s/.test(gap) ? ' ' : '', /\s$/.test(gap) ? ' ' : ''];
  return `${before}*${after}`;
}

/** The label with the words next to it, and with more if that leaves out more of the `others`. */
function rangesFor({ example: { text }, at, parts }: Wording, others: readonly LogRecord[]): readonly KeptRange[] {
  const level = LEVEL.exec(text.slice(0, at.start));
  const near = [...parts, ...[wordBefore(text, at), wordAfter(text, at)].flatMap((word) => word ?? [])];
  const withPhase = [...near, ...[phaseIn(text, parts) ?? []].flat()];
  const withLevel = [...withPhase, ...(level ? [{ start: level.index, end: level.index + level[0].length }] : [])];
  const takenBy = (ranges: readonly KeptRange[]): number => {
    const find = compilePhrase(phraseOf(text, ranges));
    return others.filter((other) => find(other.text) !== undefined).length;
  };
  return [withPhase, withLevel].reduce((best, ranges) => (takenBy(ranges) < takenBy(best) ? ranges : best), near);
}

/** The phrase that a verdict proposes for the binding. It has a star for each word that may not be shown. */
export function phraseFor(wording: Wording, label: string, others: readonly LogRecord[], shown: ShownFields): string {
  if (wording.phrase !== undefined) return wording.phrase;
  const [{ text }, ranges] = [wording.example, rangesFor(wording, others)];
  const phrase = phraseOf(text, ranges);
  // Most phrases need no choice, which keeps a passing check quick.
  return shown.isWording(phrase)
    ? phrase
    : phraseOf(withOwnWords(showKeepingLength(text, shown, stars), wording, label), ranges);
}

/**
 * A label's words are the diagram's own, also in another form or inside a hidden name. Without `Writing`, a phrase would
 * take `Withheld result`, and without `JobQueued` in `App\Events\JobQueued`, it would take every line.
 */
function withOwnWords(masked: string, { example: { text }, at, form = '' }: Wording, label: string): string {
  const own = partsOfName(`${label} ${form}`).join('');
  const isOwn = (part: string): boolean => own.includes(part);
  const words = [...text.slice(at.start, at.end).matchAll(/[\p{L}\p{N}]+/gu)];
  return words
    .filter(([word]) => partsOfName(word).every(isOwn))
    .reduce((all, { 0: word, index }) => {
      const start = at.start + index;
      return all.slice(0, start) + word + all.slice(start + word.length);
    }, masked);
}

/** Splits a range so that each of its values is a part with its name. */
export function withValues(text: string, range: TextRange, values: ReadonlyMap<string, string>): readonly KeptRange[] {
  const named = [...values].flatMap(([name, value]) => {
    const start = text.lastIndexOf(value, range.end - value.length);
    return start >= range.start ? [{ start, end: start + value.length, name }] : [];
  });
  const sorted = named.filter(({ name }) => /^[A-Za-z_]/.test(name)).sort((one, other) => one.start - other.start);
  const starts = [range.start, ...sorted.map(({ end }) => end)];
  return [...sorted, ...starts.map((start, at) => ({ start, end: sorted[at]?.start ?? range.end }))].filter(
    ({ start, end }) => start < end,
  );
}
