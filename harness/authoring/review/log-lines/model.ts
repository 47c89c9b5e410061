/** What a review shows for a log: one run with the arrow beside each line, and the changes that help. */
import { maskText } from '../../../core/base/secrets/index.ts';
import { counted, ellipsized } from '../../../core/base/text/index.ts';
import {
  addressAmong,
  alarmedLines,
  exampleOfRunId,
  idCount,
  NO_RUN_ID,
  RUN_ID_ANSWER,
  runIdsOf,
  shareOf,
  entryOf,
  isOpen,
  linesOfEntry,
  NOT_LOGGED,
  printEntry,
  UNTESTED,
  proposedEntry,
  type Line,
  type Plan,
  type LogProposal,
  type Statement,
} from '../../bind/index.ts';
import type { Candidate, LoggedLine, LogReview, ReviewedArrow, RunIdChoice } from '../types.ts';
import { exampleRun } from './example-run.ts';
import { outlookOf } from './outlook.ts';

const TEXT_MAX = 400;
const OTHERS_MAX = 20;

const planLines = new WeakMap<Plan, ReadonlySet<Line>>();

/** The lines that the entry or the proposal of a step takes. A phrase may take more than it was written for. */
const linesOf = (plan: Plan, proposal: LogProposal): ReadonlySet<Line> =>
  planLines.getOrInsertComputed(plan, () => {
    const { given } = plan;
    const proposed = isOpen(plan) ? proposedEntry(plan, proposal) : undefined;
    return new Set(linesOfEntry(given.kind === 'line' ? { line: given.phrases } : proposed, proposal.study));
  });

/** A line as a possible answer. */
export function loggedLine(line: Line, proposal: LogProposal): LoggedLine {
  const { study, plans } = proposal;
  const statements = study.statements.of([line]);
  const own = plans.filter((plan) => linesOf(plan, proposal).has(line));
  return {
    value: printEntry(entryOf(statements, proposal)),
    call: ellipsized(maskText(study.messageOf(line)), TEXT_MAX),
    receiver: '',
    location: study.numberOf(line),
    tests: [],
    testCount: statements.flatMap(({ lines }) => lines).length,
    arrows: own.map(({ step }) => step.arrows[0]),
  };
}

/** One entry for each step. */
export function logArrows(proposal: LogProposal): readonly ReviewedArrow[] {
  const { study } = proposal;
  return proposal.plans.map((plan): ReviewedArrow => {
    const { arrows, text } = plan.step;
    const [index] = arrows;
    const { from = '', to = '', line = 0 } = study.contract.drawn[index] ?? {};
    const key = addressAmong(arrows, index, study.diagram);
    const isProposed = isOpen(plan) && plan.suggestion !== 'none';
    return {
      ...{ index, line, from, to, text, key, depth: 0, isGoodGuess: isProposed },
      state: isProposed ? 'guessed' : isOpen(plan) ? 'open' : 'known',
      equals: arrows.slice(1),
      value: valueOf(plan),
      note: noteOn(plan, proposal),
      candidates: candidatesOf(plan, proposal).map((one) => ({ ...one, line: `${key}: ${one.value}` })),
    };
  });
}

function valueOf({ given }: Plan): string | undefined {
  if (given.kind === 'line')
    return maskText(printEntry({ line: given.phrases.length > 1 ? given.phrases : given.phrases.join() }));
  return { omitted: 'not logged', untested: 'its branch is untested', other: undefined, open: undefined }[given.kind];
}

/** Why a proposal deserves a second look. */
function noteOn(plan: Plan, proposal: LogProposal): string | undefined {
  const { step, suggestion, statements } = plan;
  const { study } = proposal;
  if (!isOpen(plan) || suggestion !== 'line') return undefined;
  const alarmed = alarmedLines(proposedEntry(plan, proposal), step, study);
  if (alarmed.length > 0) return `CAUTION, a negation or an error in ${counted(alarmed.length, 'line')}`;
  return statements.some((one) => study.words.hasWordOf(step, one))
    ? undefined
    : 'no word of the label; chosen by its place';
}

/** The proposal comes first, also if it is no line. */
function candidatesOf(plan: Plan, proposal: LogProposal): readonly Omit<Candidate, 'line'>[] {
  const lines = plan.choices.map(({ example }) => loggedLine(example, proposal));
  const entry = isOpen(plan) ? proposedEntry(plan, proposal) : undefined;
  if (entry === undefined || 'line' in entry) return lines;
  const call = Object.values(entry).join();
  return [{ value: printEntry(entry), call, receiver: '', tests: [], testCount: 0 }, ...lines];
}

/** The run, the other lines, and the result with all proposals. */
export function logReview(proposal: LogProposal): LogReview {
  const { study, plans } = proposal;
  const { count, lines: run } = exampleRun(proposal);
  const inRun = new Set(study.statements.of(run));
  const wanted = new Set(plans.flatMap(({ statements }) => statements));
  const rankOf = (statement: Statement): number =>
    statement.lines.length + (wanted.has(statement) ? study.lines.length : 0);
  const others = study.statements.all
    .filter((statement) => !inRun.has(statement))
    .sort((one, other) => rankOf(other) - rankOf(one))
    .slice(0, OTHERS_MAX)
    .map(({ example }) => example)
    .sort((one, other) => one.index - other.index);
  return {
    runs: count,
    run: run.map((line) => loggedLine(line, proposal)),
    others: others.map((line) => loggedLine(line, proposal)),
    omitted: study.statements.all.length - inRun.size - others.length,
    notLogged: printEntry(NOT_LOGGED),
    untested: printEntry(UNTESTED),
    runIds: runIdChoices(proposal),
    ...outlookOf(proposal),
  };
}

function runIdChoices(proposal: LogProposal): readonly RunIdChoice[] {
  const { plans, key: inUse } = proposal;
  const withLines = plans.flatMap(({ statements }) => statements).length;
  const choices = runIdsOf(proposal).map((key) => ({
    name: maskText(RUN_ID_ANSWER + exampleOfRunId(key)),
    text: `${counted(idCount(key), 'value')}, in the lines of ${Math.round(shareOf(key, plans) * withLines)} of ${counted(withLines, 'arrow')}`,
    isInUse: key === inUse,
  }));
  const none = { name: RUN_ID_ANSWER + NO_RUN_ID, text: 'the runs take turns', isInUse: inUse === undefined };
  return choices.length === 0 ? [] : [...choices, none];
}
