import { ignoringColours, type Range } from './colours.ts';
import { customRanges } from './custom.ts';
import { isHashed, isPlaceholder, looksGenerated, patternsFor } from './patterns.ts';

/** The text that replaces a secret. */
export const MASK = '•••';

/** Known values shorter than this are not searched for: they would match ordinary text. */
const KNOWN_LENGTH_MIN = 4;

/** Most distinct texts of a trace are such IDs, and no pattern matches one. */
const BARE_ID = /^(?:[\da-f]{0,64}|[a-zA-Z\d]{1,12})$/;

/** Masks the secrets in a text. `known` lists further values to mask wherever they occur, such as header values. */
export const maskText = (text: string, known: Iterable<string> = []): string =>
  createMasker(known)(text, customRanges(text));

/** Masks each character of a secret separately, so that columns stay valid. Use it for code frames. */
export const maskKeepingLength = (text: string): string =>
  replaceRanges(text, [...patternRanges(text), ...customRanges(text)], blotOut);

export const blotOut = (secret: string): string => secret.replace(/[^\n]/g, '•');

/** Replaces each secret in a text by a value computed from it. */
export const replaceSecrets = (text: string, replace: (secret: string) => string): string =>
  replaceRanges(text, [...patternRanges(text), ...customRanges(text)], replace);

/** Whether `maskText` would change the text. */
export const hasSecret = (text: string): boolean => patternRanges(text).length + customRanges(text).length > 0;

interface Output {
  readonly out: (text: string) => void;
  readonly err: (text: string) => void;
}

/** Wraps standard output and standard error so that everything written to them is masked. Write complete lines. */
export const maskOutput = <T extends Output>(output: T): T => ({
  ...output,
  out: (text: string) => {
    // A custom pattern could break JSON. Reports have applied those to their data.
    output.out(createMasker([])(text));
  },
  err: (text: string) => {
    output.err(maskText(text));
  },
});

/**
 * Indexes the known values once for many texts. The result masks them, the built-in secrets, and any `more` ranges.
 * `isDrawn` says whether a diagram has a text such as `token=fresh`, whose value is then a name.
 */
export function createMasker(
  known: Iterable<string>,
  isDrawn?: (text: string) => boolean,
): (text: string, more?: readonly Range[]) => string {
  const findKnown = knownRanges(known);
  return (text, more = []) =>
    replaceRanges(text, [...patternRanges(text, isDrawn), ...more, ...findKnown(text)], keepLineBreaks);
}

/** Makes a function that finds these values in a text. */
export function knownRanges(known: Iterable<string>): (text: string) => Range[] {
  const values = new Set([...known].filter((value) => value.length >= KNOWN_LENGTH_MIN));
  const lengthsByPrefix = new Map<string, Set<number>>();
  for (const value of values) {
    const prefix = value.slice(0, KNOWN_LENGTH_MIN);
    lengthsByPrefix.set(prefix, (lengthsByPrefix.get(prefix) ?? new Set<number>()).add(value.length));
  }
  return (text) => {
    const ranges: Range[] = [];
    for (let start = 0; values.size > 0 && start < text.length; start++)
      for (const length of lengthsByPrefix.get(text.slice(start, start + KNOWN_LENGTH_MIN)) ?? [])
        if (values.has(text.slice(start, start + length))) ranges.push([start, start + length]);
    return ranges;
  };
}

/** Line breaks stay, so that line numbers after a multi-line key remain correct. */
const keepLineBreaks = (secret: string): string => MASK + '\n'.repeat(secret.split('\n').length - 1);

/** The ranges of the built-in secrets. */
export const patternRanges = (text: string, isDrawn?: (text: string) => boolean): Range[] =>
  BARE_ID.test(text) ? [] : ignoringColours(text, (plain) => plainPatternRanges(plain, isDrawn));

function plainPatternRanges(text: string, isDrawn?: (text: string) => boolean): Range[] {
  const ranges: Range[] = [];
  for (const { pattern, accepts } of patternsFor(text)) {
    for (let match = pattern.exec(text); match !== null; match = pattern.exec(text)) {
      const { name = '', value = '' } = match.groups ?? {};
      const range = match.indices?.groups?.['value'];
      if (range === undefined || accepts?.(name, value) === false || isPlaceholder(value) || isHashed(value)) continue;
      if (!isName(match, range, isDrawn)) ranges.push(range);
      pattern.lastIndex = Math.max(pattern.lastIndex, range[1]);
    }
  }
  return ranges;
}

/** The line that maps a participant such as `Auth` to its name in the trace. */
const IN_PARTICIPANTS = /participants: \{[^{}\n]*$/;
const PARTICIPANTS_CHARS_MAX = 1_000;

/** Whether a pair with a secret's name is a part of a diagram or of a line for its binding. */
function isName(
  { input, index, groups }: RegExpExecArray,
  [start, end]: Range,
  isDrawn: (text: string) => boolean = () => false,
): boolean {
  if (groups?.['name'] === undefined) return false;
  const value = input.slice(start, end).replace(/[),:.]+$/, '');
  const isMapped = IN_PARTICIPANTS.test(input.slice(Math.max(0, index - PARTICIPANTS_CHARS_MAX), index));
  const opening = input.slice(index, start);
  return (isMapped && /: "?$/.test(opening)) || (!looksGenerated(value) && isDrawn(opening + value));
}

/** Ranges that overlap or touch are replaced as one. */
export function replaceRanges(text: string, ranges: readonly Range[], replace: (secret: string) => string): string {
  const merged: [number, number][] = [];
  for (const [start, end] of ranges.toSorted(([a], [b]) => a - b)) {
    const last = merged.at(-1);
    if (last !== undefined && start <= last[1]) last[1] = Math.max(last[1], end);
    else merged.push([start, end]);
  }
  let result = '';
  let copied = 0;
  for (const [start, end] of merged) {
    result += text.slice(copied, start) + replace(text.slice(start, end));
    copied = end;
  }
  return result + text.slice(copied);
}
