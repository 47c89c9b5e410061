/** The review of a log for a terminal. */
import type { DiagramReview, LoggedLine, LogReview, Review, ReviewedArrow } from '../../review/index.ts';
import { counted, ellipsized } from '../../../core/base/text/index.ts';
import { shellWord } from '../../../cli/hints/shell-word.ts';
import { ACCEPT_ALL, REST_NOT_LOGGED } from './log-answers.ts';
import { addressOf, placedArrows } from './questions.ts';

const LABEL_MAX = 32;
const TEXT_MAX = 150;

/** The commands that repeat a review, and that check its log. */
export interface LogCommands {
  readonly review: string;
  readonly check: string;
}

/** Each diagram with its run, and then the next command. */
export function logReviewLines(review: Review, commands: LogCommands, listsAll: boolean): string[] {
  const isSettled = placedArrows(review).every(({ arrow }) => arrow.state === 'known');
  const showsRun = ({ log }: DiagramReview): boolean => listsAll || !isSettled || log?.passes !== true;
  return [
    ...review.diagrams.flatMap((diagram, at) => {
      const { log, arrows, file, name } = diagram;
      const address = (arrow: ReviewedArrow): string => addressOf(review, { at, diagram, arrow });
      const run = log !== undefined && showsRun(diagram) ? runLines(log, arrows, address) : [];
      return [
        `${file.endsWith(name) ? file : `${file}#${name}`}: ${stateOf(arrows)}`,
        ...run,
        ...arrowLines(arrows, address),
        ...(log !== undefined && showsRun(diagram) ? runIdLines(log) : []),
        '',
        ...outlookLines(log, commands.review, isSettled),
      ];
    }),
    ...(isSettled ? [] : howToAnswer(commands.review)),
    `next: ${nextCommand(review, commands)}`,
  ];
}

function stateOf(arrows: readonly ReviewedArrow[]): string {
  const open = arrows.filter(({ state }) => state !== 'known').length;
  return open === 0 ? 'every arrow has an answer' : `${counted(open, 'arrow needs', 'arrows need')} review`;
}

type Address = (arrow: ReviewedArrow) => string;

function runLines(
  { runs, run, others, omitted }: LogReview,
  arrows: readonly ReviewedArrow[],
  address: Address,
): string[] {
  const labelOf = (line: LoggedLine): string =>
    arrows
      .filter(({ index }) => line.arrows.includes(index))
      .map(
        (arrow) =>
          `${address(arrow)}${arrow.state === 'known' ? '' : '?'} ${ellipsized(arrow.text, LABEL_MAX / line.arrows.length)}`,
      )
      .join(', ');
  const all = [...run, ...others];
  const labelWidth = Math.max(0, ...all.map((line) => labelOf(line).length));
  const numberWidth = Math.max(0, ...all.map(({ location = '' }) => location.length));
  const row = (line: LoggedLine): string =>
    `  ${labelOf(line).padEnd(labelWidth)} | ${String(line.location).padStart(numberWidth)}  ${ellipsized(line.call, TEXT_MAX)}`;
  return [
    '',
    `${runs > 1 ? `One of ${runs} runs` : 'The log'}. On the left is the arrow with its line in the diagram; "?" marks a proposal.`,
    ...run.map(row),
    ...(others.length === 0 ? [] : ['Other lines:', ...others.map(row)]),
    ...(omitted === 0 ? [] : [`  and ${counted(omitted, 'more kind')} of line; --find WORD lists them`]),
  ];
}

function runIdLines({ runIds }: LogReview): string[] {
  const width = Math.max(0, ...runIds.map(({ name }) => name.length));
  const rows = runIds.map(({ name, text, isInUse }) => `  ${name.padEnd(width)}  ${text}${isInUse ? ' (in use)' : ''}`);
  return rows.length === 0
    ? []
    : ['', 'Which value is the same in all lines of one run, and differs between runs? Answer with it:', ...rows];
}

/** The arrows that the run does not explain. */
function arrowLines(arrows: readonly ReviewedArrow[], address: Address): string[] {
  const lines = arrows.flatMap((arrow) => {
    const remark = remarkOn(arrow);
    return remark === undefined ? [] : `  ${address(arrow)} ${arrow.from} -> ${arrow.to}: ${arrow.text}: ${remark}`;
  });
  return lines.length === 0 ? [] : ['', ...lines];
}

function remarkOn({ state, candidates, note, value = '' }: ReviewedArrow): string | undefined {
  const [first] = candidates;
  if (state === 'known') return value.startsWith('{') ? undefined : value;
  if (state === 'open')
    return `no proposal${first === undefined ? '' : `; the nearest lines are ${candidates.map(({ location }) => location).join(', ')}`}`;
  return first?.location === undefined ? `proposed without a line, since ${first?.call}` : note;
}

/** The result with all proposals, and each offer with the answer that takes it. */
export function outlookLines(
  log: Pick<LogReview, 'outlook' | 'offers' | 'passes' | 'gate'> | undefined,
  review: string,
  isSettled: boolean,
): string[] {
  const offers = (log?.offers ?? []).flatMap(({ name, lines, effect, result }) => [
    `${log?.passes === true ? 'stricter' : 'tried, and helps'}: ${lines.join('; ')}`,
    `  with it, ${effect}${log?.passes === true ? '' : `; ${result}`}`,
    isSettled
      ? `  to add it: ${review} --answer ${shellWord(name)}`
      : `  to add it, give the answer ${shellWord(name)} with the others`,
  ]);
  return [...(log?.outlook ?? []), ...offers, ...(log?.gate ?? [])];
}

const howToAnswer = (review: string): string[] => [
  '',
  'A proposal is a guess, so read its line. Give any of these answers together:',
  `  ${ACCEPT_ALL}          accepts every proposal`,
  '  12=34        the arrow on line 12 of the diagram is line 34 of the log; 12=34,56 if it has two wordings',
  '               with several files, name the file too, as in 12=app.log:34',
  "  12='PHRASE'  it is the lines with that phrase, as in a binding",
  '  12=0         that arrow is not logged, and so is not checked',
  '  12=untested  no run of this log takes its branch',
  `  ${REST_NOT_LOGGED}       no other open arrow is logged`,
  `To answer in a browser: ${review} --page`,
];

/** Only a person can say that an arrow is not logged, so no command says it. */
function nextCommand(review: Review, commands: LogCommands): string {
  const open = placedArrows(review).filter(({ arrow }) => arrow.state !== 'known');
  const passes = review.diagrams.every(({ log }) => log?.passes);
  if (open.length === 0 && passes) return commands.check;
  if (open.length === 0)
    return 'decide whether the entries or the program are wrong; correct an entry with --answer ARROW=LINE, or with a narrower phrase';
  const unproposed = open
    .filter(({ arrow }) => !arrow.isGoodGuess)
    .map((one) => shellWord(`${addressOf(review, one)}=N`));
  return [commands.review, '--answer', ...(unproposed.length < open.length ? [ACCEPT_ALL] : []), ...unproposed].join(
    ' ',
  );
}

/** The result of `--find`. */
export const foundLogLines = (
  found: readonly Pick<LoggedLine, 'location' | 'call' | 'testCount'>[],
  text: string,
): string[] =>
  found.length === 0
    ? [`No line of the sample has "${text}". Try fewer or shorter words; --find "" lists every kind of line.`]
    : found.map(
        ({ location, call, testCount }) =>
          `  ${location}  ${ellipsized(call, TEXT_MAX)}  (${counted(testCount, 'line')})`,
      );
