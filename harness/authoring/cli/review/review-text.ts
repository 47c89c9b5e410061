/** The review for a terminal. It shows the most important parts that fit, and says how much it leaves out. */
import type { DiagramReview, Review, ReviewedArrow } from '../../review/index.ts';
import { counted } from '../../../core/base/text/index.ts';
import { isUncheckedCall } from '../../../core/verdict/index.ts';
import { NEEDS_REVIEW } from '../../../core/contract/index.ts';
import { callCountText } from '../../../report/index.ts';
import { operationText, pathLines } from './operation-text.ts';
import { addressOf, questionsOf, type Question } from './questions.ts';

/** The most diagrams, candidates of an arrow, and paths of a diagram. The JSON and the page have more paths. */
const SHORT = { diagrams: 16, candidates: 3, paths: 1 };
const FULL = { diagrams: Infinity, candidates: Infinity, paths: 3 };
type Limits = typeof SHORT;

/** Lines that are shown or left out together, under the diagram with the index `at`. */
interface Block {
  readonly at: number;
  readonly lines: readonly string[];
  readonly question?: Question;
}

/** The text, and the questions that it has room for. */
export interface ReviewText {
  readonly lines: readonly string[];
  readonly asked: readonly Question[];
}

/** Without a limit on its lines, the text also has every candidate. */
export function reviewText(review: Review, linesMax = Infinity): ReviewText {
  const limits = linesMax === Infinity ? FULL : SHORT;
  const questions = questionsOf(review);
  const listed = listedDiagrams(review, questions, limits);
  const { results, statuses, paths } = diagramBlocks(review, questions, limits);
  const asking = questions.map((question) => questionBlock(review, question, limits));
  const isListed = ({ at }: Block): boolean => listed.includes(at);
  const byImportance = [...results, ...asking, ...paths, ...statuses].filter(isListed);
  const shown = fitting(byImportance, linesMax - listed.length - 1);
  const lines = review.diagrams.flatMap((diagram, at) => {
    const own = [...results, ...statuses, ...paths, ...asking].filter((one) => one.at === at && shown.has(one));
    return listed.includes(at) ? [headOf(diagram), ...own.flatMap((one) => one.lines)] : [];
  });
  const asked = asking.flatMap((block) => (shown.has(block) ? (block.question ?? []) : [])).length;
  const omitted = [
    ...some(review.diagrams.length - listed.length, 'more diagram'),
    ...some(questions.flat().length - asked, 'more arrow'),
  ];
  return {
    lines: [
      ...lines,
      ...(omitted.length === 0 ? [] : [`Not shown: ${omitted.join(' and ')}. The next ones appear as you answer.`]),
    ],
    asked: questions.filter((question) => [...shown].some((block) => block.question === question)),
  };
}

const some = (count: number, noun: string): string[] => (count === 0 ? [] : [counted(count, noun)]);

/** The indexes of the diagrams that get a line: first those that fail, and then those with the first questions. */
function listedDiagrams({ diagrams }: Review, questions: readonly Question[], limits: Limits): number[] {
  const failing = diagrams.flatMap(({ result }, at) => (result === 'violates' ? at : []));
  return [...new Set([...failing, ...questions.map(([{ at }]) => at), ...diagrams.keys()])].slice(0, limits.diagrams);
}

/** The blocks up to the first question that does not fit, so that no inner arrow precedes an outer one, and then whatever fits. */
function fitting(blocks: readonly Block[], linesMax: number): Set<Block> {
  const shown = new Set<Block>();
  let left = linesMax;
  for (const block of blocks) {
    if (block.lines.length > left && block.question !== undefined) break;
    if (block.lines.length > left) continue;
    shown.add(block);
    left -= block.lines.length;
  }
  return shown;
}

/** How much a diagram catches says little while its arrows need review. */
function headOf({ file, name, result, strength, calls, arrows }: DiagramReview): string {
  const isSettled = arrows.every(({ state }) => state === 'known');
  const worth = isSettled || strength === '' ? strength : callCountText(calls);
  return `${file}#${name}: ${[result, worth || []].flat().join('; ')}`;
}

function diagramBlocks(
  { diagrams }: Review,
  questions: readonly Question[],
  limits: Limits,
): Readonly<Record<'results' | 'statuses' | 'paths', Block[]>> {
  const details = diagrams.map(({ details: all, result }, at) => ({
    at,
    isPassing: result.startsWith('conforms'),
    lines: all.filter((line) => !line.startsWith(NEEDS_REVIEW)).map((line) => `  ${line}`),
  }));
  const shownCalls = new Set<string>();
  const paths = diagrams.flatMap((diagram, at) => {
    const isOpen = diagrams.length === 1 || diagram.result === 'violates' || questions.some(([one]) => one.at === at);
    const trees = isOpen ? diagram.paths.map((path) => pathLines(path, shownCalls)) : [];
    return trees
      .filter(({ length }) => length > 0)
      .slice(0, limits.paths)
      .map((lines) => ({ at, lines }));
  });
  return {
    results: details.filter(({ isPassing }) => !isPassing),
    statuses: details.filter(({ isPassing }) => isPassing),
    paths,
  };
}

function questionBlock(review: Review, question: Question, limits: Limits): Block {
  const [first, ...alike] = question;
  const { from, to, text, candidates } = first.arrow;
  const also = alike.length === 0 ? [] : [`also ${alike.map(({ arrow }) => `line ${arrow.line}`).join(', ')}`];
  const status = [...statusOf(first.arrow), ...also].join('; ');
  const lines = [
    `  line ${addressOf(review, first)}, ${from} -> ${to}: ${text.replace(/\s+/gu, ' ')} (${status})`,
    ...candidates.slice(0, limits.candidates).map((one, at) => `    ${at + 1}. ${operationText(one)}`),
  ];
  return { at: first.at, lines, question };
}

function statusOf(arrow: ReviewedArrow): string[] {
  const { state, value, note, isGoodGuess } = arrow;
  const known = `known${value === undefined ? '' : ` as ${value}`}, but ${isUncheckedCall(arrow) ? 'not checked' : 'not seen as drawn'}`;
  const words = { known, guessed: isGoodGuess ? 'good guess' : state, open: 'no candidate' };
  return [words[state], note ?? []].flat();
}
