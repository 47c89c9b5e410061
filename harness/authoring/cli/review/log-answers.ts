/** Reads the values of `--answer` for a log, such as `all`, `12=34` and `rest=0`. */
import { resolve } from 'node:path';
import {
  answeredEntryOf,
  NOT_LOGGED,
  printEntry,
  RUN_ID_ANSWER,
  UNTESTED,
  linesOfEntry,
  type Entry,
  type Line,
  type LogProposal,
} from '../../bind/index.ts';
import type { Answer, Review, ReviewedArrow } from '../../review/index.ts';
import { someAndMore } from '../../../core/base/text/index.ts';
import { problem, type Problem } from '../../../cli/files/files.ts';
import { addressOf, placedArrows, type PlacedArrow } from './questions.ts';

/** The answers for arrows, and the names of the offers to apply after them. */
export interface LogAnswers {
  readonly answers: readonly Answer[];
  readonly offers: readonly string[];
}

export const ACCEPT_ALL = 'all';
export const REST_NOT_LOGGED = 'rest=0';
const OFFERS = ['instance', 'since', 'unordered', 'accept', 'forbid', 'once'];
const isOffer = (text: string): boolean => OFFERS.includes(text) || text.startsWith(RUN_ID_ANSWER);
const WORDS: Readonly<Record<string, string>> = { '0': printEntry(NOT_LOGGED), untested: printEntry(UNTESTED) };
const LISTED_MAX = 20;
const NUMBERS = /^(?:[^\s,]+:)?\d+(?:,(?:[^\s,]+:)?\d+)*$/u;

const refusal = (message: string, hint: string): Problem => problem('CLI512', '--answer', message, hint);
const answersOf = ({ at, arrow: { index, equals = [] } }: PlacedArrow, value: string): Answer[] =>
  [index, ...equals].map((arrow) => ({ diagram: at, arrow, value }));

/** An answer for one arrow wins over `all`, and that over `rest=0`. `proposals` has the order of the review's diagrams. */
export function readLogAnswers(
  texts: readonly string[],
  review: Review,
  proposals: readonly LogProposal[],
): LogAnswers | Problem {
  const own: Answer[] = [];
  const shared: Answer[] = [];
  for (const text of texts.filter((one) => ![ACCEPT_ALL, REST_NOT_LOGGED].includes(one) && !isOffer(one))) {
    const read = readOne(text, review, proposals);
    if ('problem' in read) return read;
    own.push(read.answer);
    shared.push(...read.shared);
  }
  const open = placedArrows(review).filter(({ arrow }) => arrow.state !== 'known');
  const general = open.flatMap((one) => {
    const proposed = texts.includes(ACCEPT_ALL)
      ? proposalOf(
          one.arrow,
          own.filter(({ diagram }) => diagram === one.at),
        )
      : undefined;
    const value = proposed ?? (texts.includes(REST_NOT_LOGGED) ? WORDS['0'] : undefined);
    const isGuess =
      proposals[one.at]?.plans.some((plan) => plan.isGuess && plan.step.arrows.includes(one.arrow.index)) === true;
    return value === undefined ? [] : answersOf(one, value).map((answer) => ({ ...answer, isGuess }));
  });
  const byArrow = new Map([...general, ...shared, ...own].map((one) => [`${one.diagram} ${one.arrow}`, one]));
  return { answers: [...byArrow.values()], offers: texts.filter(isOffer) };
}

/** A line that an answer gives to another arrow is no longer proposed, unless it has a status for both. */
function proposalOf({ isGoodGuess, candidates: [first] }: ReviewedArrow, own: readonly Answer[]): string | undefined {
  const isGivenAway = own.some(({ value }) => value === first?.value && /^\{ line: (?!.*\{status\})/.test(value));
  return isGoodGuess && !isGivenAway ? first?.value : undefined;
}

/** Equal arrows share a line. That one of them is not logged says nothing about the others. */
function readOne(
  text: string,
  review: Review,
  proposals: readonly LogProposal[],
): { readonly answer: Answer; readonly shared: readonly Answer[] } | Problem {
  const [, file, line, choice = ''] = /^(?:([^=]+):)?(\d+)=\s*(\S\P{Cc}*)$/u.exec(text) ?? [];
  if (line === undefined)
    return refusal(
      `"${text}" is not an answer`,
      `write ${ACCEPT_ALL}, or ARROW=LINE with the numbers that review shows, such as 12=34`,
    );
  const placed = arrowAt(review, proposals, file, Number(line));
  if ('problem' in placed) return placed;
  const value = valueOf(choice.trim(), proposals[placed.at]);
  if (typeof value !== 'string') return value;
  const answer = { diagram: placed.at, arrow: placed.drawn, value };
  return { answer, shared: Object.values(WORDS).includes(value) ? [] : answersOf(placed, value) };
}

/** `drawn` is the index of the arrow on that line, which may be one of the question's equal arrows. */
function arrowAt(
  review: Review,
  proposals: readonly LogProposal[],
  file: string | undefined,
  line: number,
): (PlacedArrow & { readonly drawn: number }) | Problem {
  const all = placedArrows(review);
  const [first, second] = all
    .filter((one) => file === undefined || resolve(one.diagram.file) === resolve(file))
    .flatMap((one) => answersOf(one, '').map(({ arrow }) => ({ ...one, drawn: arrow })))
    .filter(({ at, drawn }) => proposals[at]?.study.diagram.messages[drawn]?.at.line === line);
  if (first === undefined)
    return refusal(
      `no arrow is drawn on line ${line}`,
      `use one of: ${someAndMore(
        all.map((one) => addressOf(review, one)),
        LISTED_MAX,
      )}`,
    );
  if (second === undefined) return first;
  return refusal(
    `several files have an arrow on line ${line}`,
    `name the file, as in ${first.diagram.file}:${line}=34`,
  );
}

/** A word, the numbers of lines, or a phrase that some line has. */
function valueOf(choice: string, proposal: LogProposal | undefined): string | Problem {
  if (proposal === undefined || Object.hasOwn(WORDS, choice)) return String(WORDS[choice]);
  const { study } = proposal;
  const hint = 'use a number that review shows, 0 for "not logged", or a phrase; --find WORD lists more lines';
  if (!NUMBERS.test(choice))
    return study.phrases.linesWith([choice]).length > 0
      ? printEntry(withRunId(choice, proposal))
      : refusal(`no line of the sample has the phrase "${choice}"`, hint);
  const lines: Line[] = [];
  for (const number of choice.split(',')) {
    const line = study.lines.find((one) => study.numberOf(one) === number);
    if (line === undefined) return refusal(`no record of the sample begins at ${number}`, hint);
    lines.push(line);
  }
  return printEntry(answeredEntryOf(study.statements.of(lines), proposal));
}

/** A line without the ID may be given to any run. So a phrase without values gives way to one that takes the same lines, and their ID. */
function withRunId(phrase: string, proposal: LogProposal): Entry {
  const { study, key } = proposal;
  const lines = study.phrases.linesWith([phrase]);
  const entry = answeredEntryOf(study.statements.of(lines), proposal);
  const isSame = new Set(linesOfEntry(entry, study)).symmetricDifference(new Set(lines)).size === 0;
  return isSame && !phrase.includes('{') && printEntry(entry).includes(`{${key?.name}}`) ? entry : { line: phrase };
}
