/** Finds the words of a label that its reading leaves out. A word is unread unless a list says that it was read. */
import { maskText } from '../../../core/base/secrets/index.ts';
import { onOneLine, splitLabel } from '../../../core/contract/index.ts';
import { LABEL_LENGTH_MAX, wordsOf } from './names.ts';
import { anyOf } from './phrases.ts';

const PREPOSITIONS = 'with|without|for|from|to|in|into|on|of|by|via|as|at|if|when|using|after|before';
const STARTS_DETAIL = new RegExp(`^(?:${PREPOSITIONS})$`, 'i');

/** These words claim nothing by themselves, or only say that a request is made. */
const FILLERS = [
  /\b(?:an?|the|this|that|s|its?|is|are|was|has|have|been|now|new|and|then|with|for|from|to|in|into|on|of|by|via|as|about)\b/,
  anyOf('kubectl|kubernetes|api|server|request|call|send|object|resource|manifest|spec|ya?ml|f'),
];

/**
 * The stretches of a label that have a word which none of `read` matches. Those patterns see the result of `wordsOf`.
 * Requests and the text in brackets are left out, because the checker accounts for them.
 */
export function unreadWordsIn(label: string, read: readonly RegExp[]): string[] {
  const known = new RegExp([...read, ...FILLERS].map(({ source }) => source).join('|'), 'g');
  return phrasesOf(label).flatMap((phrase) => {
    const left = wordsOf(phrase.join(' ')).replace(known, ' ').split(' ').filter(Boolean);
    const isUnread = (word: string): boolean =>
      wordsOf(word)
        .split(' ')
        .some((part) => left.includes(part));
    if (!phrase.some(isUnread)) return [];
    const isDetail = STARTS_DETAIL.test(String(phrase[0]));
    const words = isDetail ? phrase : phrase.slice(phrase.findIndex(isUnread), phrase.findLastIndex(isUnread) + 1);
    return words.join(' ').replace(/[,;:.]$/, '');
  });
}

/** Matches exactly the words of these texts. */
export const wordsPattern = (texts: readonly string[]): RegExp =>
  new RegExp(String.raw`\b(?:${['(?!)', ...texts.flatMap((text) => wordsOf(text).match(/\w+/g) ?? [])].join('|')})\b`);

/** A phrase ends at a comma, a bracket or a request, and before a preposition. */
function phrasesOf(label: string): string[][] {
  const phrases: string[][] = [[]];
  for (const { kind, text } of splitLabel(maskText(onOneLine(label.slice(0, LABEL_LENGTH_MAX))))) {
    if (kind === 'separator') continue;
    if (kind !== 'word' || isAtBorder(phrases.at(-1), text)) phrases.push([]);
    if (kind === 'word') phrases.at(-1)?.push(text);
  }
  return phrases;
}

/** `with at least 2 replicas` is one phrase. */
function isAtBorder(phrase: readonly string[] | undefined, next: string): boolean {
  const last = phrase?.at(-1) ?? '';
  return /[,;]$/.test(last) || (STARTS_DETAIL.test(next) && !STARTS_DETAIL.test(last));
}
