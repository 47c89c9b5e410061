/** Keeps a verdict from relying on more than the lines of a log have shown. */
import { someAndMore } from '../../../core/base/text/index.ts';
import { emptyResult } from '../../../core/checker/index.ts';
import { NEEDS_REVIEW, type Contract } from '../../../core/contract/index.ts';
import type { LineFacts } from '../../../core/trace/index.ts';
import {
  specWithMissingEvidence,
  UNDECIDED,
  withNotes,
  type InstanceVerdict,
  type Note,
  type SpecVerdict,
  type Violation,
  asNotes,
} from '../../../core/verdict/index.ts';
import { verdictOfResult } from '../../../sources/index.ts';
import { provenPartOf } from '../proven-violations.ts';
import {
  absentLabelQuestions,
  absentPhraseQuestions,
  lossQuestions,
  startQuestions,
  failureQuestions,
  untakenLabelQuestions,
} from './absences.ts';
import { allowForLateLines } from './late-lines.ts';
import { overlapQuestions } from './overlaps.ts';
import { MISCOUNTS, named, type Question } from './questions.ts';
import { runIdQuestions } from './run-id.ts';
import { timeQuestions } from './times.ts';
import { doubtQuestions, guessQuestions, loggedArrowsOf, unusualGuesses, wordingQuestions } from './wordings.ts';

const ARROWS_SHOWN = 8;
const IF_CUT = 'if the log was copied while a run was still going on, add --partial';
const IF_MISREAD = 'if a quoted line belongs to another flow, or is written late, see docs/guides/log.md#common-cases';

/** Adds what was guessed, and makes a verdict inconclusive that an open question could change. */
export function reviewLines(checked: SpecVerdict, contract: Contract, facts: LineFacts | undefined): SpecVerdict {
  if (facts === undefined) return checked;
  const whole = allowForLateLines(checked, contract, facts);
  const questions = questionsOf(whole, contract, facts);
  const verdict = questions.reduce(withSparedOnly, whole);
  const open = [
    ...questions,
    ...unsupportedGuesses(verdict, facts),
    ...overlapQuestions(verdict, contract, facts),
  ].find((question) => isOpen(question, verdict));
  const guesses = open?.prevents === 'any' ? [] : guessQuestions(facts.messages, contract);
  const notes = [...questions, ...guesses].flatMap((question) => notesOf(question, question === open));
  if (open === undefined) return withNotes(verdict, [...notes, ...adviceOnRuns(verdict, contract, guesses.length > 0)]);
  const base = open.prevents === 'pass' ? verdict : withoutRuns(verdict, contract, facts);
  const found = open.prevents === 'violation' ? violationsOf(verdict).slice(0, 1) : [];
  const kind = verdict.counts.events === 0 ? 'no-lines' : 'open-lines';
  return withNotes(specWithMissingEvidence(base, open.text), [
    ...notes,
    ...found.map(({ text }) => ({ kind: 'advice' as const, text: `as the lines were read, ${text}` })),
    { kind, text: adviceFor(contract), isBackground: contract.binding === null },
  ]);
}

const withSparedOnly = (verdict: SpecVerdict, { spares, text }: Question): SpecVerdict =>
  (spares && provenPartOf(verdict, spares, text)) ?? verdict;

const questionsOf = (verdict: SpecVerdict, contract: Contract, facts: LineFacts): readonly Question[] => [
  ...startQuestions(facts, contract),
  ...facts.messages.flatMap((lines) => wordingQuestions(lines, contract)),
  ...failureQuestions(facts, contract),
  ...unusualGuesses(facts, contract),
  ...(facts.startUp.length === 0 ? absentLabelQuestions(facts, contract) : []),
  ...(facts.areSeparate ? [SEPARATE_FILES] : []),
  ...doubtQuestions(facts, contract),
  ...facts.messages.flatMap((lines) => absentPhraseQuestions(lines, facts, contract)),
  ...unsettledQuestions(contract),
  ...runIdQuestions(verdict, facts, contract),
  ...lossQuestions(verdict, facts),
  ...timeQuestions(verdict, facts, contract),
  ...uncheckedRules(contract),
  ...(verdict.outcome === 'conforms' ? untakenLabelQuestions(facts, contract) : []),
];

/** Runs that were made from doubtful lines would only mislead. */
function withoutRuns({ counts }: SpecVerdict, contract: Contract, facts: LineFacts): SpecVerdict {
  const empty = verdictOfResult(contract, emptyResult());
  const logged = loggedArrowsOf(facts);
  const arrows = empty.arrows.map((arrow) => (logged.has(arrow.index) ? { ...arrow, reason: UNDECIDED } : arrow));
  return { ...empty, arrows, counts };
}

const isAtEnd = ({ kind, event }: Violation): boolean => kind === 'missing' && event === null;

/** The checker asks for trace IDs or a marker, but most logs already have some ID. */
function adviceOnRuns(verdict: SpecVerdict, { key }: Contract, hasGuesses: boolean): readonly Note[] {
  const { outcome } = verdict;
  if (outcome === 'violates')
    return [{ kind: 'advice', text: violationsOf(verdict).every(isAtEnd) ? IF_CUT : IF_MISREAD }];
  const text = 'bind shows which lines are which arrow, and looks for a value in them that separates the runs';
  return outcome === 'inconclusive' && (hasGuesses || key.length === 0) ? [{ kind: 'open-lines', text }] : [];
}

const adviceFor = ({ binding }: Contract): string =>
  binding === null
    ? 'bind proposes a "line" for each arrow, also where the log has other words'
    : `answer with review, or in ${binding} give each such arrow { line: PHRASE }, or { unobservable: REASON } if the log cannot show it`;

const notesOf = (
  { text, details = [], kind = 'assumed', subjects, cases, value }: Question,
  isReason: boolean,
): readonly Note[] => asNotes(kind, [...(isReason ? [] : [text]), ...details], { subjects, cases, value });

const violationsOf = ({ instances }: SpecVerdict): readonly Violation[] =>
  instances.flatMap(({ violations }) => violations.slice(0, 1));

function isOpen({ prevents, arrows, rivals = [], spares }: Question, verdict: SpecVerdict): boolean {
  const isExplained = ({ arrow, mustFollow, expected }: Violation): boolean =>
    arrows?.some((one) => [arrow, mustFollow, ...expected].includes(one)) ?? true;
  const takesRival = ({ outcome, excerpt }: InstanceVerdict): boolean =>
    outcome === 'violates' && excerpt.some(({ arrow }) => rivals.includes(arrow ?? -1));
  const isSpared = (run: InstanceVerdict): boolean => run.violations.some((one) => spares?.(one, run));
  switch (prevents) {
    case 'any':
      return true;
    case 'pass':
      return verdict.outcome !== 'violates';
    case 'violation':
      return (
        verdict.outcome !== 'conforms' &&
        violationsOf(verdict).every(isExplained) &&
        ![takesRival, isSpared].some((stands) => verdict.instances.some(stands))
      );
    case 'nothing':
      return false;
  }
}

function unsettledQuestions({ notes, drawn }: Contract): readonly Question[] {
  const labels = notes
    .filter(({ reason }) => reason === NEEDS_REVIEW)
    .map((note) => named(String(drawn[note.drawn]?.text)));
  const text = `the binding says "${NEEDS_REVIEW}" for ${someAndMore(labels, ARROWS_SHOWN)}`;
  return labels.length === 0 ? [] : [{ prevents: 'pass', text }];
}

const SEPARATE_FILES: Question = {
  prevents: 'nothing',
  text: 'each file was taken to have runs of its own; if a run goes through several, draw its ID or name it as "instance"',
};

/** A label that also occurs in one line at start-up looks like an arrow that every run lacks. */
function unsupportedGuesses({ instances, unlisted }: SpecVerdict, { messages }: LineFacts): readonly Question[] {
  const failed = instances.filter(({ outcome }) => outcome === 'violates');
  const isSupported = unlisted !== undefined || instances.some(({ outcome }) => outcome === 'conforms');
  const guessed = messages.flatMap(({ phrases, arrows }) => (phrases.length === 0 ? arrows : []));
  const faults = new Set(failed.map(({ violations: [first] }) => `${first?.kind} ${first?.arrow}`));
  const isMiscounted = faults.size === 1 && MISCOUNTS.includes(String(failed[0]?.violations[0]?.kind));
  if (isSupported || failed.length < 2 || !isMiscounted || guessed.length === 0) return [];
  return [
    { prevents: 'violation', arrows: guessed, text: 'no run conforms, so the guessed lines may mean something else' },
  ];
}

/** These rules are about messages that no arrow draws, and only an arrow makes a line a message. */
function uncheckedRules({ forbidden = [], closed, closedToWrites }: Contract): readonly Question[] {
  const withLines = new Set(forbidden.flatMap(({ name, phrases }) => (phrases === undefined ? [] : name)));
  const unchecked = (rule: string, advice: string): Question => ({
    prevents: 'nothing',
    kind: 'unread-rule',
    subjects: [rule],
    text: `"${rule}" is not checked, because lines without an arrow are no messages${advice}`,
  });
  return [
    ...(forbidden.every(({ name }) => withLines.has(name)) ? [] : [unchecked('forbid', '; give each entry a "line"')]),
    ...((closedToWrites ?? closed) ? [unchecked('closed', '')] : []),
  ];
}
