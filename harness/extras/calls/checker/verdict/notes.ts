/** Words the notes of a verdict on recorded calls. */
import { partsOfName } from '../../../../core/base/words/index.ts';
import { groupsOf } from '../../../../core/base/collections/index.ts';
import { lockedName, titleOfTest } from '../../lock-entries/index.ts';
import { NEEDS_REVIEW, type Contract, type LockEntry } from '../../../../core/contract/index.ts';
import {
  asNotes,
  unsettledArrows,
  type ArrowVerdict,
  type NewStep,
  type Note,
  type NoteKind,
  subjectOf,
} from '../../../../core/verdict/index.ts';
import { swallowedText } from '../lock/doubts.ts';
import { policyOf } from '../policy.ts';
import { linesOf, type Suite } from './outcome.ts';
import { notRunText } from './partial-run.ts';
import { LAYERED } from './statuses.ts';

const LISTED_MAX = 5;
const UNRECORDED =
  'not checked, because no recorded call fits; if the receiver is a file, class or library, name it under "participants" in the binding';
const OTHER_CALLER = 'took an undrawn path in a layer that undrawn code had called';
const NO_LOCK =
  'returned without a required call, and without a lock it is not known whether they always did ("asdrawn init" writes one)';
const STOPPED = 'stopped with an error that the diagram does not draw';
const NEW_ARROWS = 'not in the lock yet, so a dropped call may go unnoticed ("check --update-lock" adds it)';
const NOT_LOCKED = 'not in the lock yet, so an early return would go unnoticed ("check --update-lock" adds them)';
const ACCEPT = '(if that is intended, run "check --update-lock")';
const SKIPPING = `skipped a drawn call, and the conditions around the drawn calls are not in the lock ${ACCEPT}`;
const SWAPPED = `numbered cases have swapped their paths, so either the table or the code has changed ${ACCEPT}`;
const OVERSIZED = `made too many calls to be checked, and the lock has not accepted that ${ACCEPT}`;

/** The notes of a suite. Those about what the lock lacks are given only if its runs conform. */
export function notesOf(suite: Suite, conforms: boolean): Note[] {
  const { contract, facts, arrows, comparison } = suite;
  const { name, locked, acceptsChanges } = policyOf(contract);
  const unsettled = unsettledArrows(suite);
  const testsOf = (kind: 'other-caller' | 'stopped'): string[] => facts.of(kind).map(({ test }) => test);
  const stopped = comparison.otherPaths
    .filter(({ violation }) => violation !== undefined && name !== 'lock')
    .map(({ test }) => titleOfTest(test));
  const rebound = unsettled.filter(({ index }) => facts.has('rebound', index));
  const unrecorded = arrows.filter(
    ({ status, callStatus, index }) =>
      status === 'unobservable' && callStatus === 'not-recorded' && facts.has('from-code', index),
  );
  const background = { isBackground: true };
  const toReview = aboutLines(unsettled, (lines) => `${NEEDS_REVIEW}: ${lines}; run "asdrawn review"`);
  const layered = arrows.filter(({ reason }) => reason === LAYERED);
  return [
    ...asNotes('untried', aboutPartialRun(suite)),
    ...asNotes('unreviewed-call', toReview, background),
    ...asNotes(
      'unreviewed-call',
      rebound.map((arrow) => `${linesOf([arrow])} ${arrow.reason}`),
    ),
    ...asNotes('assumed', aboutTests(OTHER_CALLER, testsOf('other-caller')), background),
    ...asNotes('early-return', aboutTests(NO_LOCK, stopped), { subjects: stopped }),
    ...asNotes(kindOfDoubts(contract), aboutDoubts(suite, conforms), { subjects: doubtedTests(suite) }),
    ...aboutGuesses(suite),
    ...asNotes(
      'unrecorded',
      aboutLines(unrecorded, (lines) => `${lines}: ${UNRECORDED}`),
      background,
    ),
    ...asNotes('advice', aboutTests(STOPPED, locked === undefined ? testsOf('stopped') : []), background),
    ...asNotes('advice', acceptsChanges || locked === undefined ? [] : aboutLock(suite, locked, conforms)),
    ...asNotes(
      'advice',
      aboutLines(layered, (lines) => `${lines}: ${LAYERED}`),
      background,
    ),
  ];
}

/** The first lock accepts what the tests do. */
function kindOfDoubts(contract: Contract): NoteKind {
  const { name, locked } = policyOf(contract);
  if (name !== 'lock') return 'guessed-call';
  return locked === undefined ? 'assumed' : 'changed-path';
}

function aboutPartialRun({ arrows, comparison: { tests } }: Suite): string[] {
  const left = arrows.filter(({ index, status }) => status === 'unseen' && tests.vouched.has(index));
  const consequence =
    left.length === 0 ? '' : `, so ${linesOf(left)} ${left.length === 1 ? 'was' : 'were'} not checked`;
  return tests.isPartial ? [`partial run: ${notRunText(tests)}${consequence}`] : [];
}

function aboutDoubts({ contract, comparison: { doubts } }: Suite, conforms: boolean): string[] {
  if (!conforms || policyOf(contract).acceptsChanges) return [];
  const handlers = groupsOf(doubts.handlers, ({ name }) => name).flatMap((same) =>
    aboutTests(
      `${swallowedText(same[0])} ${ACCEPT}`,
      same.map(({ path }) => titleOfTest(path.test)),
    ),
  );
  return [
    ...handlers,
    ...aboutTests(SKIPPING, doubts.skipping.map(titleOfTest)),
    ...aboutTests(SWAPPED, doubts.swapped.map(titleOfTest)),
    ...aboutTests(OVERSIZED, doubts.oversized.map(titleOfTest)),
  ];
}

const doubtedTests = ({ comparison: { doubts } }: Suite): string[] =>
  [...doubts.handlers.map(({ path }) => path.test), ...doubts.skipping, ...doubts.swapped, ...doubts.oversized].map(
    titleOfTest,
  );

function aboutLock(
  { arrows, comparison: { entry, newSteps, newTests } }: Suite,
  locked: LockEntry,
  conforms: boolean,
): string[] {
  const has = ({ paths }: LockEntry, arrow: ArrowVerdict): boolean =>
    paths.some(({ calls }) => calls.includes(lockedName(arrow)));
  const unlocked = arrows.filter((arrow) => has(entry, arrow) && !has(locked, arrow));
  const lacking = [
    ...aboutLines(unlocked, (lines) => `${lines}: ${NEW_ARROWS}`),
    ...aboutTests(NOT_LOCKED, newTests.map(titleOfTest)),
  ];
  return [...newSteps.filter(({ write }) => write === undefined).map(newStepText), ...(conforms ? lacking : [])];
}

const aboutLines = (arrows: readonly ArrowVerdict[], textOf: (lines: string) => string): string[] =>
  arrows.length === 0 ? [] : [textOf(linesOf(arrows))];

function aboutTests(text: string, names: readonly string[]): string[] {
  const tests = [...new Set(names)];
  const listed = tests.slice(0, LISTED_MAX).map((test) => `"${test}"`);
  const more = tests.length > listed.length ? ` and ${tests.length - listed.length} more` : '';
  return tests.length === 0 ? [] : [`${text}: ${listed.join(', ')}${more}`];
}

/** Any call between two participants fits prose. That is a guess, unless the label has the function's own words. */
function aboutGuesses({ facts, arrows }: Suite): Note[] {
  const namesOf = ({ index }: ArrowVerdict): string[] => facts.of('by-ends', index).map(({ name }) => name);
  const kindOf = (arrow: ArrowVerdict): NoteKind =>
    namesOf(arrow).every((name) => isNamedBy(arrow.text, name)) ? 'assumed' : 'guessed-call';
  const matched = arrows.filter((arrow) => namesOf(arrow).length > 0);
  return groupsOf(matched, kindOf).map((own) => {
    const guesses = own.map((arrow) => `line ${arrow.line} to ${namesOf(arrow).slice(0, LISTED_MAX).join(' or ')}`);
    const text = `matched only by their participants: ${guesses.join(', ')}; to be sure, run "asdrawn init", or name each function under "messages" in the binding`;
    return { kind: kindOf(own[0]), text, subjects: own.map(subjectOf) };
  });
}

/** `Archives the account` names `archive` and `archiveAccount`, but neither `account` nor `archiveAll`. */
function isNamedBy(label: string, name: string): boolean {
  const stemsOf = (text: string): string[] => partsOfName(text).map((word) => word.replace(/(?<=...)e?s?$/u, ''));
  const [words, own] = [stemsOf(label), stemsOf(name)];
  return own[0] === words[0] && own.every((word) => words.includes(word));
}

const newStepText = ({ event: { from, to }, text, location }: NewStep): string =>
  `new step: ${from} -> ${to}: ${text}${location === undefined ? '' : ` at ${location}`} is in neither the diagram nor the lock; "update" draws it, and "check --update-lock" leaves it undrawn`;
