/** Reads the labels of fan-outs and of the branches that count their answers. docs/reference/replicas.md lists the phrases. */
import { anyWordOf, DRAWN, withSpacedWords } from '../../base/words/index.ts';
import { groupsOf } from '../../base/collections/index.ts';
import { normalizeLabel } from '../patterns/loop-label.ts';
import { singular, wordsOf } from './member-names.ts';
import type { Threshold } from './types.ts';

const EACH = /\b(?:each|every|all|foreach|per)(?: 1)?(?: of)?((?: [\p{L}\d_-]+){1,4})/gu;
const PLURAL = /\b(?:to|for|over|across|in|from)(?: the)?((?: [\p{L}\d_-]+)?? \p{L}+s)\b/gu;
/** In `each key on a shard` and `every 5 seconds ping the shard`, the shard is not what is counted. */
const PHRASE_END =
  /^(?:in|on|of|to|from|at|for|by|with|until|and|or|time|round|\d+[a-z]+|ms|(?:milli)?second|minute|hour|day)$/u;

/** The words after `each`, `every` or `all`, or a plural after a preposition: `[follower]` for `to all followers`. */
export function countedNouns(label: string): string[][] {
  const text = normalizeLabel(label).replaceAll('(s)', 's');
  return [...text.matchAll(EACH), ...text.matchAll(PLURAL)].map(([, phrase = '']) => {
    const words = wordsOf(phrase).map(singular);
    const end = words.findIndex((word) => PHRASE_END.test(word));
    return end < 0 ? words : words.slice(0, end);
  });
}

/** Words for a member of any group. */
export const isNodeWord = (word: string): boolean =>
  /^(?:node|replica|peer|member|server|instance|host|participant|shard)$/u.test(word);

/** Whether the copies of a fan-out follow each other. */
export const saysInTurn = (label: string): boolean =>
  /(?<!\bnot )\b(?:1 at a time|in turn|1 by 1|1 after (?:the other|another)|sequential(?:ly)?|in (?:sequence|order)|serially)\b/u.test(
    normalizeLabel(label),
  );

/** `N/2+1` and `> N/2`. */
const OVER_HALF = /(?<![\w*(])n ?\/ ?2 ?\+ ?1\b|(?:\bmore than |> ?)(?:n ?\/ ?2|half)\b(?! ?[+-])/gu;
const MAJORITY =
  /\bmajority\b|\bquorum\b|(?<!\bat |\bthe )\bmost (?:of the )?(?:node|replica|peer|member|server|follower|acceptor|voter?|ack)s\b/u;

const withMajority = (label: string): string => normalizeLabel(label).replace(OVER_HALF, 'majority');

/** Whether a text speaks of a majority or a quorum. */
export const mentionsMajority = (text: string): boolean => MAJORITY.test(withMajority(text.replaceAll('_', ' ')));

const UNTIL = /\b(?:until|till|wait(?:s|ing)? for|await(?:s|ing)?|needs?|requires?)\b.*/u;

/** The part of a fan-out's label that says how long to wait, if it has one. It keeps the words of `VoteGranted` apart. */
export function waitingClause(label: string): string | undefined {
  const text = normalizeLabel(withSpacedWords(label));
  return UNTIL.exec(text)?.[0] ?? (mentionsMajority(text) ? text : undefined);
}

/** Thresholds that only look like one of those below: `2f+1`, `two thirds`, `a quorum of 2`, `5 seconds`. */
const OTHER_ARITHMETIC =
  /\b\d*[a-z] ?[-+*] ?\d|\d ?\*|thirds?\b|\bhalf\b|\/ ?\d|%|\bup to\b|\bat most\b|\bquorum\b.*\d|\d.*\bquorum|\d (?:ms|s|sec|min|time|attempt|retr|tr[yi])(?:ond|ute)?e?s?\b/u;
const NUMBER = /(?<![\w.+-])(more than |> ?)?(\d{1,2})(?![\w.+-])/u;

/** Reads `a majority`, `2`, `all` or `any`, with `including` or `excluding` the waiting node. */
export function readThreshold(label: string): Threshold | undefined {
  const text = withMajority(label);
  const needed = OTHER_ARITHMETIC.test(text) ? undefined : neededIn(text);
  if (needed === undefined) return undefined;
  if (/\b(?:excluding|not (?:including|counting))\b/u.test(text)) return { needed, includesSelf: false };
  return /\b(?:including|incl|counting|majority of the (?:whole )?cluster)\b/u.test(text)
    ? { needed, includesSelf: true }
    : { needed };
}

function neededIn(text: string): Threshold['needed'] | undefined {
  if (MAJORITY.test(text)) return 'majority';
  if (/\b(?:all|every|each|everyone|unanimous(?:ly)?)\b(?! but\b| except\b)/u.test(text)) return 'all';
  if (/\b(?:but|except)\b/u.test(text)) return undefined;
  const [, more, number] = NUMBER.exec(text) ?? [];
  if (number !== undefined) return Number(number) + Number(more !== undefined);
  return /\b(?:any|first|some)\b/u.test(text) ? 1 : undefined;
}

/** `voted`, `votes` and `vote` are one word. */
export const rootsOf = (text: string): string[] =>
  wordsOf(text).map((word) => word.replace(/(?<=...)(?:ed|es|e|s)$/u, ''));

/**
 * The texts that a label names, by all their words or by one that no other text has: `yes` names `Vote yes`. Arguments
 * only tell texts with one name apart: `Ballot(yes)` does not name `Ballot(no)`, and `Ballot` names both.
 */
export function namedTexts(label: string, texts: readonly string[]): string[] {
  const namesakes = groupsOf([...new Set(texts)], (text) => nameOf(text).join());
  const byName = textsByName(label, texts);
  if (byName.length === 0) return namesakes.flatMap((alike) => textsByArguments(label, alike));
  return namesakes
    .filter(([text]) => byName.includes(text))
    .flatMap((alike) => {
      const chosen = textsByArguments(label, alike);
      return chosen.length > 0 ? chosen : alike;
    });
}

const nameOf = (text: string): string[] => rootsOf(text.replace(/\(.*/su, ''));

const FALSE_FIELD = /[\p{L}\d_]+\s*[=:]\s*false\b/giu;

/** Of texts with one name, those that have the most words of the label. There are none if all have equally many. */
function textsByArguments(label: string, texts: readonly string[]): string[] {
  const inBrackets = rootsOf(label.replace(/^[^(]*/u, ''));
  const said = new Set([...rootsOf(label).filter((word) => !FILLER.test(word)), ...inBrackets]);
  // `granted` does not name `Vote(granted=false)`.
  const affirmed = (text: string): string => (/\bfalse\b/iu.test(label) ? text : text.replace(FALSE_FIELD, ''));
  const scores = texts.map((text) => new Set(rootsOf(affirmed(text)).filter((word) => said.has(word))).size);
  const best = texts.filter((_, at) => scores[at] === Math.max(...scores));
  return best.length < texts.length ? best : [];
}

function textsByName(label: string, texts: readonly string[]): string[] {
  const said = new Set(rootsOf(label));
  const isSaid = (words: readonly string[]): boolean => words.length > 0 && words.every((word) => said.has(word));
  const names = [...new Set(texts)].map((text) => ({ text, words: nameOf(text) }));
  const whole = names.filter(({ words }) => isSaid(words));
  // `Vote yes` is named rather than the request `Vote`.
  const longest = whole.filter(({ words }) => !whole.some((other) => extendsWords(other.words, words)));
  const tellsApart = (word: string): boolean =>
    said.has(word) && !FILLER.test(word) && names.filter(({ words }) => words.includes(word)).length === 1;
  const byOwnWord = names.filter(({ words }) => names.length > 1 && words.some(tellsApart));
  return (whole.length > 0 ? longest : byOwnWord).map(({ text }) => text);
}

const FILLER = /^(?:a|an|the|is|are|to|of|in|for|from|with|and|or|all|any|sent|\d{1,2})$/u;

const extendsWords = (longer: readonly string[], words: readonly string[]): boolean =>
  longer.length > words.length && words.every((word) => longer.includes(word));

/** A label without the words of the arrows that it names, so that `all sent Vote no` has no negation. */
export function withoutTexts(label: string, texts: readonly string[]): string {
  const own = new Set(texts.flatMap(rootsOf));
  const text = normalizeLabel(withSpacedWords(label));
  const start = text.search(/\b(?:majority|quorum|all|every|each|any|some|first|\d+)\b/u) + 1;
  const rest = text
    .slice(start)
    .replace(/(?<=[ (=,])[\p{L}\d]+/gu, (word) => (rootsOf(word).every((root) => own.has(root)) ? '' : word));
  return text.slice(0, start) + rest;
}

/** Whether a label speaks of an amount, as `enough votes` and `acks >= W` do. */
export const mentionsAmount = (label: string): boolean =>
  /\d|>|\b(?:enough|sufficient|half|threshold|many|several|at least|at most|more than)\b/u.test(normalizeLabel(label));

const SHORTFALL = anyWordOf(
  'no|not|none|never|without|less|fewer|below|miss(?:e[sd]|ing)?|(?:reject|refus)(?:s|e[sd]|ing)?|timeouts|errored',
  DRAWN.outage,
  DRAWN.silence,
);

/** Whether a branch is for the runs in which a count was not reached. */
export const isNegated = (label: string): boolean => SHORTFALL.test(label) || /n't\b|</u.test(label);

/** Whether a label speaks of answers without naming an arrow, as `all acknowledged` does. */
export const mentionsAnswers = (label: string): boolean =>
  /\b(?:sent\b|said\b|return|ack|repl[yi]e?[sd]?\b|respon|answer|receiv|succe|confirm|vot|agree|accept)/u.test(
    normalizeLabel(label),
  );

/** Whether a label asks for one kind of answer, as `a majority agrees` does and `a majority answers` does not. */
export const choosesAnswer = (label: string): boolean =>
  /\b(?:sent|said|returned|voted) (?!an? )\S|\b(?:ack|succe|confirm|agree|accept|approv|grant|promis|yes\b|ok\b)/u.test(
    normalizeLabel(label),
  );
