/** What a review shows for a log: one run with the arrow beside each line, and the changes that help. */
import { stringify } from 'yaml';
import { getOrCompute } from '../../../core/base/collections/index.ts';
import { maskText } from '../../../core/base/secrets/index.ts';
import { counted, ellipsized } from '../../../core/base/text/index.ts';
import {
  addressAmong,
  alarmedLines,
  describeSample,
  entryOf,
  isOpen,
  linesOfEntry,
  NOT_LOGGED,
  printEntry,
  UNTESTED,
  proposedEntry,
  type Line,
  type Offer,
  type Plan,
  type LogProposal,
  type Statement,
} from '../../bind/index.ts';
import type { Candidate, LoggedLine, LogOffer, LogReview, ReviewedArrow } from '../types.ts';
import { exampleRun } from './example-run.ts';
import { diagnosisOf } from './proposals.ts';

const TEXT_MAX = 400;
const OTHERS_MAX = 20;

const planLines = new WeakMap<Plan, ReadonlySet<Line>>();

/** The lines that the entry or the proposal of a step takes. A phrase may take more than it was written for. */
const linesOf = (plan: Plan, proposal: LogProposal): ReadonlySet<Line> =>
  getOrCompute(planLines, plan, () => {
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
    ...outlookOf(proposal),
  };
}

/** The result of the sample with all proposals, its likeliest cause, and the changes that were tried and help. */
export function outlookOf(proposal: LogProposal): Pick<LogReview, 'outlook' | 'offers' | 'passes'> {
  const { study, plans } = proposal;
  const { sample, cause, offers, passes } = diagnosisOf(proposal);
  const rest = plans.some((plan) => isOpen(plan) && plan.suggestion === 'none')
    ? ', and the other arrows as not logged'
    : '';
  const outlook = [
    plans.some(isOpen) ? `with the proposals${rest}, ${describeSample(sample)}` : describeSample(sample),
    ...(passes || sample.problem === undefined || sample.outcome === 'vacuous'
      ? []
      : [`first problem: ${sample.problem}`]),
    ...(cause === undefined
      ? []
      : [
          `likeliest cause: the entry for line ${study.drawnLineOf(cause)}, "${cause.text}"; if that is right, the log may show a bug`,
        ]),
  ];
  return { outlook, passes, offers: offers.map(offerOf) };
}

function offerOf({ name, edit, effect, sample }: Offer): LogOffer {
  const inline = (value: unknown): string =>
    stringify(value, { collectionStyle: 'flow', flowCollectionPadding: !Array.isArray(value), lineWidth: 0 }).trim();
  const settings = edit.settings.map(([[key, inner], value]) => {
    const whole = typeof inner === 'number' ? [value] : inner === undefined ? value : { [inner]: value };
    return value === undefined ? `no ${key}` : `${key}: ${inline(whole)}`;
  });
  const entries = [...edit.entries].slice(0, 1).map(([{ text }, entry]) => `${text}: ${printEntry(entry)}`);
  return {
    name,
    lines: [...settings, ...entries].map((line) => maskText(line)),
    effect: maskText(effect),
    result: describeSample(sample),
  };
}
