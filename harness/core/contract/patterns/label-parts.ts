/** Splits the label of an arrow into parts that together are its whole text, so that no word can be overlooked. */
import { requestRange } from './request-line.ts';
import { stepMarkLength } from './spellings.ts';

/**
 * - `request`: an HTTP method with its URL.
 * - `argument`: what stands between the parentheses and commas of a bracket, even if it is prose.
 * - `word`: any other text between spaces.
 * - `separator`: spaces, punctuation, markup and a step number, which claim nothing.
 */
export interface LabelPart {
  readonly kind: 'request' | 'argument' | 'word' | 'separator';
  readonly text: string;
}

/** The rest of a longer label is one argument. */
const LABEL_MAX = 2_000;
const TAG = String.raw`<\/?(?:br|b|i|u|em|strong|code|tt|small|span|font)(?:\s[^<>]{0,200}|\/)?>`;
/** `pod(s)` is a plural. */
const OUTER_TOKEN = new RegExp(String.raw`${TAG}|(?<=\p{L})\(s\)|.`, 'isuy');
const INNER_TOKEN = /"[^"]*"|(?<![\p{L}\p{N}])'[^']*'|./suy;
const OUTER_SEPARATOR = new RegExp(String.raw`^(?:[\s()]|${TAG})$`, 'iu');
const DEPTHS: Readonly<Partial<Record<string, number>>> = { '(': 1, '[': 1, '{': 1, ')': -1, ']': -1, '}': -1 };

/** `Pay (POST /charges, amount) now` has the word `Pay`, a request, the argument `amount` and the word `now`. */
export function splitLabel(label: string): readonly LabelPart[] {
  const text = label.slice(0, LABEL_MAX);
  const parts = joinEqualKinds(tokensOf(text)).flatMap(withOwnSeparators);
  return text === label ? parts : [...parts, { kind: 'argument', text: label.slice(LABEL_MAX) }];
}

/** `find(id, {a, b}).save(x)` has three arguments. */
export const argumentsIn = (label: string): string[] =>
  label.includes('(') ? splitLabel(label).flatMap(({ kind, text }) => (kind === 'argument' ? text : [])) : [];

function tokensOf(text: string): LabelPart[] {
  const request = requestRange(text);
  const tokens: LabelPart[] = [];
  let at = stepMarkLength(text);
  let depth = 0;
  tokens.push({ kind: 'separator', text: text.slice(0, at) });
  while (at < text.length) {
    const token: LabelPart =
      at === request?.start ? { kind: 'request', text: text.slice(at, request.end) } : tokenAt(text, at, depth);
    tokens.push(token);
    at += token.text.length;
    // Outside a bracket, `{id}` and `[0]` are parts of a word.
    if (depth > 0 || token.text === '(') depth += DEPTHS[token.text] ?? 0;
  }
  return tokens;
}

function tokenAt(text: string, at: number, depth: number): LabelPart {
  const pattern = depth === 0 ? OUTER_TOKEN : INNER_TOKEN;
  pattern.lastIndex = at;
  const token = pattern.exec(text)?.[0] ?? text.slice(at);
  if (depth === 0) return { kind: OUTER_SEPARATOR.test(token) ? 'separator' : 'word', text: token };
  return { kind: depth === 1 && /^[,)]$/u.test(token) ? 'separator' : 'argument', text: token };
}

function joinEqualKinds(tokens: readonly LabelPart[]): LabelPart[] {
  const parts: LabelPart[] = [];
  for (const { kind, text } of tokens) {
    const before = parts.at(-1)?.kind === kind ? parts.pop()?.text : undefined;
    parts.push({ kind, text: (before ?? '') + text });
  }
  return parts;
}

/** The spaces around an argument are no part of it, and neither is a text without a letter or digit a word. */
function withOwnSeparators({ kind, text }: LabelPart): LabelPart[] {
  const own = kind !== 'separator' && /[\p{L}\p{N}]/u.test(text) ? text.trim() : '';
  const start = text.indexOf(own);
  const parts: LabelPart[] = [
    { kind: 'separator', text: text.slice(0, start) },
    { kind, text: own },
    { kind: 'separator', text: text.slice(start + own.length) },
  ];
  return parts.filter((part) => part.text !== '');
}
