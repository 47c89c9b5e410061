/** Decides which words a redrawn arrow or branch gets: the author's, or those of the fresh diagram. */
import { OTHERWISE, REPEATED, SOMETIMES, type Arrow } from '../../record/index.ts';

/** The words with which `record` phrases a condition or a loop, and those of the languages' operators. */
const OPERATORS =
  /'[^']*'|"[^"]*"|\b(?:for each|in some cases|in parallel|in any order|finds nothing|only if|while|on|unless|not|and|or|is|in|instanceof|typeof|await|new|for|if|else|lambda)\b/gu;

/** Whether the label of a fragment is the author's: it has two words in a row, which no expression has. */
export const isProse = (guard: string): boolean =>
  /[\p{L}\p{N}] +[\p{L}\p{N}]|[^\P{L}\p{sc=Latin}]/u.test(guard.replace(OPERATORS, '·'));

/** Whether a branch keeps its label. In a recorded diagram, a condition follows the source. */
export const keepsGuard = (old: string, fresh: string, isRecorded: boolean): boolean =>
  !isRecorded || isProse(old) || ([SOMETIMES, REPEATED].includes(fresh) && old !== OTHERWISE);

/** Whether the old label is one that `record` gives this call. It then changes as the calls beside it do. */
export function isRecordedLabel(old: string, { text, fullText }: Arrow): boolean {
  const withoutResult = (label: string): string => label.replace(/ \([\w$]+\)$/u, '');
  const isShort = text === fullText && old === text.replace(/\(.*\)$/u, '()');
  return old === fullText || isShort || withoutResult(old) === withoutResult(text);
}

/** A member, a compound name, a call or an operator. A plain word, as in `opt paid` or `opt PayPal`, may be the author's. */
const CODE = /[\w$][._][\w$]|\b[a-z]+[A-Z]|[\w$][([]|![\w$(]|[<>=]/u;

const tokensOf = (text: string): string[] => text.replace(OPERATORS, ' ').match(/[\p{L}\p{N}_$]+|[!<>=]+/gu) ?? [];

/** Whether some text reads as code, and no text of the source has all its tokens. `price > 0` is in `stay.price > 0`. */
function isGoneCode(text: string, source: readonly string[]): boolean {
  const tokens = tokensOf(text);
  const hasAll = (own: readonly string[]): boolean => tokens.every((token) => own.includes(token));
  return CODE.test(text.replace(OPERATORS, ' ')) && !source.map(tokensOf).some(hasAll);
}

/** Whether a label has a condition that the source has lost. `record` may have joined several into one label. */
export const hasGoneCondition = (guard: string, source: readonly string[]): boolean =>
  !isProse(guard) && guard.split(/ (?:&&|\|\||and|or) /u).some((one) => isGoneCode(one, source));

/** Whether a label has an argument that all these calls have lost. A computed one is written as `…`, and may be any. */
export function hasGoneArgument(label: string, calls: readonly (string | undefined)[]): boolean {
  const [name, ...drawn] = partsOf(label);
  const lacks = ([own, ...written]: readonly string[]): boolean =>
    own === name && drawn.some((one, at) => written[at] !== '…' && isGoneCode(one, written));
  return calls.length > 0 && !isProse(label) && calls.map(partsOf).every(lacks);
}

/** The function and the arguments of a call. */
function partsOf(call = ''): string[] {
  const [, name = '', list = ''] = /([\w$]+)\(([^()]*)\)$/u.exec(call) ?? [];
  return [name, ...list.split(', ')];
}

/** Whether a reply is the name of a variable. A plain word may be the author's, unless the call has moved to other code. */
export const isResultName = (old: string, hasMoved: boolean): boolean =>
  (hasMoved ? /^[a-z_$][\w$]*$/iu : /^[a-z]+[A-Z_][\w$]*$/u).test(old);

/** The statuses or errors that a reply names. */
export const outcomesIn = (label: string): string[] => label.match(/\b[1-5]\d\d\b|(?<=\bthrows )\w+/gu) ?? [];

/** Whether a reply names statuses or errors, and others than the runs have. */
export function hasOtherOutcomes(old: string, { text }: Arrow): boolean {
  const [drawn = [], seen = []] = [old, text].map(outcomesIn);
  const byOutcome = Map.groupBy([...new Set(drawn), ...new Set(seen)], (one) => one);
  return drawn.length > 0 && seen.length > 0 && [...byOutcome.values()].some(({ length }) => length === 1);
}
