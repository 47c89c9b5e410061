/** Says which names in a trace are members of a lifeline, and which words in a label name it. */
import { withSpacedWords } from '../../base/words/index.ts';
import { foldName, onOneLine } from '../patterns/names.ts';
import type { Contract, Lifeline } from '../types.ts';

/** A longer name is not read as a numbered one, which keeps the expression below cheap. */
const NAME_MAX = 200;
const NUMBERED = /^(.*?\p{L})[\s_.#/[(-]*\d+[\])]?(?:[.:].*)?$/u;

/** `follower` for `follower-2` and `follower-2.db:5432`. Empty for a name without a number. */
export const nameBeforeNumber = (name: string): string =>
  name.length > NAME_MAX ? '' : (NUMBERED.exec(name)?.[1] ?? '');

/** The same as a folded name, or undefined. */
export const stemOf = (name: string): string | undefined => foldName(nameBeforeNumber(name)) || undefined;

/** The pattern of a numbered name: `node-*` for `node-3`. */
export const patternOf = (name: string): string => name.replace(/\d+(?=[\])]?(?:[.:].*)?$)/u, '*');

/** Whether a name in `participants` is a pattern. */
export const isNamePattern = (name: string): boolean => name.includes('*');

const dashed = (name: string): string => name.toLowerCase().replace(/[\s_-]+/gu, '-');

/** Tests names against a pattern in which `*` is any text. Case is ignored, and a space, `-` and `_` are equal. */
export function namePatternTest(pattern: string): (name: string) => boolean {
  const [first = '', ...others] = dashed(pattern).split('*');
  const last = others.pop();
  return (given) => {
    const name = dashed(given);
    if (last === undefined) return foldName(name) === foldName(first);
    const end = others.reduce(
      (at, part) => (name.includes(part, at) ? name.indexOf(part, at) + part.length : Infinity),
      first.length,
    );
    return name.startsWith(first) && name.endsWith(last) && end < name.length - last.length;
  };
}

/** Removes the ending of an English plural. */
export const singular = (word: string): string =>
  word.replace(/(?<=..)ies$/u, 'y').replace(/(?<=ss|x|sh)es$|(?<=..[^sui])s$/u, '');

/** The words of a name or label in lower case. `VoteYes` and `vote_yes` have two. */
export const wordsOf = (text: string): string[] =>
  withSpacedWords(onOneLine(text).replace(/\(s\)|\\n/gu, (mark) => (mark === '(s)' ? 's' : ' ')))
    .toLowerCase()
    .match(/[\p{L}\p{N}]+/gu) ?? [];

/** The words of a lifeline's label, without any text in brackets. */
const mainWords = ({ label }: Lifeline): string[] => wordsOf(label.replace(/\((?!s\))[^()]*\)/gu, ''));

const lastWord = (lifeline: Lifeline): string =>
  mainWords(lifeline).findLast(({ length }) => length > 1) ?? lifeline.id;

/** The word for one member of a lifeline: `shard` for `Index Shards (1-N)`. */
export const nounOf = (lifeline: Lifeline): string => singular(lastWord(lifeline));

/** Whether the diagram shows a lifeline as several nodes. */
export const isPlural = (lifeline: Lifeline): boolean =>
  lifeline.isCollection === true || nounOf(lifeline) !== lastWord(lifeline);

/** The texts that a number may follow in the name of a member. A lifeline that is drawn with a number has none. */
export function stemsOf(lifeline: Lifeline): string[] {
  const { id, label } = lifeline;
  const main = mainWords(lifeline).join('');
  if (/\d$/u.test(main)) return [];
  const names = [foldName(id), foldName(label), main];
  return [...names, ...names.map(singular), ...(isPlural(lifeline) ? [nounOf(lifeline)] : [])];
}

/** The name of the parameter that holds the member of a lifeline, for a group with an expression. */
export const memberParameter = ({ label }: Lifeline): string => `groups: ${label}`;

/** Whether a loop of the diagram is over the members of the lifeline with this index. */
export const isFannedOut = ({ fanOuts = [] }: Contract, index: number): boolean =>
  fanOuts.some(({ lifeline }) => lifeline === index);
