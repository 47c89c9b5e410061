/** The edit for a participant whose class or module has a new name or place. The lock knows which tests entered it. */
import { groupsOf } from '../../../core/base/collections/index.ts';
import {
  callsIn,
  callTreesOf,
  foldIdentifier,
  Resolution,
  type CallArrow,
} from '../../../extras/calls/checker/index.ts';
import type { SpecVerdict } from '../../../core/verdict/index.ts';
import { lockedName, ownTitleOf, testId } from '../../../extras/calls/lock-entries/index.ts';
import type { Lifeline, LockEntry } from '../../../core/contract/index.ts';
import { testsOf, type RecordedCall } from '../../../extras/spans/conventions/index.ts';
import type { SourceUnit } from '../../../core/trace/index.ts';
import { setInBinding } from '../edits/entries.ts';
import { isEditable } from '../edits/labels.ts';
import { Lines, type Splice } from '../text/lines.ts';
import { headerLine } from '../text/prose.ts';
import { deleteEntry, documentAt } from '../text/yaml-edits.ts';
import type { CallEdit, CallProposer, CallState } from './state.ts';

/** The successor has the drawn function, and mostly the same tests call it. Any other class is another flow. */
export const renamedClasses: CallProposer = (state) => {
  const { contract, options } = state;
  const { arrows, participants } = new Resolution(contract, options.facts);
  return contract.lifelines.flatMap((lifeline, at) => {
    const arrow = [...arrows.values()].find(({ message, isLocked }) => message.to === at && isLocked);
    const isStillThere = participants.isOutside(at) || participants.unitsOf(at).some((one) => isCodeOf(lifeline, one));
    if (arrow === undefined || isStillThere) return [];
    const locked = testsThrough(contract.lock?.entry, lockedName(arrow.drawn));
    const isConfirmed = hasSameTests(state, arrow.drawn);
    return successorsOf(state, arrow, locked)
      .filter((call) => participants.ownerOf(call) === undefined)
      .flatMap((call) => labelsFor(call).map((name) => renaming(state, lifeline, call, name)))
      .map((edit) => ({ ...edit, arrows: [arrow.drawn.index], isConfirmed }));
  });
};

/** Code with only a similar name does not show that the participant's own is still there. */
const isCodeOf = ({ label, isMapped }: Lifeline, unit: SourceUnit): boolean =>
  isMapped === true || [stemOf(unit), ...unit.owners].some((name) => foldIdentifier(name) === foldIdentifier(label));

const LIKENESS_MIN = 0.5;

/** Returns the test of whether an edited arrow is taken by mostly the tests that the lock has for it. */
export function hasSameTests({ draft }: CallState, arrow: CallArrow['drawn']): (after: SpecVerdict) => boolean {
  const locked = testsThrough(draft.contract.lock?.entry, lockedName(arrow));
  return ({ arrows, paths }) =>
    likeness(locked, testsThrough(paths?.entry, arrows.map(lockedName)[arrow.index])) > LIKENESS_MIN;
}

/** Returns the test of whether a renamed arrow keeps one of its locked tests, whose titles may have the new name too. */
export function keepsSomeTest(
  { draft }: CallState,
  arrow: CallArrow['drawn'],
  [old, name]: readonly [string, string],
): (after: SpecVerdict) => boolean {
  const locked = [...testsThrough(draft.contract.lock?.entry, lockedName(arrow))];
  const titles = locked.flatMap((title) => [title, title.replaceAll(old, () => name)]);
  return ({ arrows, paths }) => {
    const tests = testsThrough(paths?.entry, arrows.map(lockedName)[arrow.index]);
    return titles.length === 0 || titles.some((title) => tests.has(title));
  };
}

const testsThrough = (entry: LockEntry | undefined, call = ''): Set<string> =>
  new Set(entry?.paths.filter(({ calls }) => calls.includes(call)).flatMap(({ tests }) => tests.map(ownTitleOf)));

/** The Jaccard index. */
const likeness = (one: ReadonlySet<string>, other: ReadonlySet<string>): number =>
  [...one].filter((test) => other.has(test)).length / new Set([...one, ...other]).size;

/** One call of each class that has the arrow's function, the likeliest first. */
function successorsOf({ trace }: CallState, { names }: CallArrow, locked: ReadonlySet<string>): RecordedCall[] {
  const calls = callTreesOf(trace.events).flatMap((root) =>
    callsIn(root)
      .filter(({ call: { name = '', file } }) => file !== undefined && names.includes(foldIdentifier(name)))
      .map(({ call }) => ({ call, tests: testsOf(root.call) })),
  );
  return groupsOf(calls, ({ call }) => `${call.file} ${classOf(call)}`)
    .map((same) => {
      const tests = same.flatMap((one) => one.tests).map(({ title = '', file }) => ownTitleOf(testId({ title, file })));
      return { call: same[0].call, score: likeness(locked, new Set(tests)) };
    })
    .filter(({ score }) => score > LIKENESS_MIN)
    .sort((one, other) => other.score - one.score)
    .map(({ call }) => call);
}

const stemOf = ({ file = '' }: Pick<RecordedCall, 'file'>): string => file.replace(/^.*\/|\.\w+$/gu, '');

/** The class or module that a call entered, as a participant's ID. */
const classOf = (call: RecordedCall): string => (call.owners?.[0] ?? stemOf(call)).replace(/\W+/gu, '_');

/** A name such as Create is a keyword of the diagram, and then needs its module in front. */
const labelsFor = (call: RecordedCall): string[] => [
  classOf(call),
  `${stemOf(call)}_${classOf(call)}`.replace(/\W+/gu, '_'),
];

/** A label in prose, or in text art, stays. The binding names the code if the label does not identify it. */
function renaming(
  state: CallState,
  { id, label }: Lifeline,
  call: RecordedCall,
  name: string,
): Omit<CallEdit, 'arrows'> {
  const { draft, options } = state;
  const owner = classOf(call);
  const isFree = draft.contract.lifelines.every((one) => ![one.id, one.label].includes(name));
  const isRenamed = isEditable(state) && isFree && /^\w+$/u.test(label);
  const { length } = options.facts.units.filter(({ owners }) => owners.includes(owner));
  const code = [call.file, owner][length] ?? `${stemOf(call)}.${owner}`;
  const rebind = (text: string): string => {
    const document = draft.binding === null ? -1 : documentAt(text, draft.binding.at.line);
    const rest = [id, label].reduce((left, key) => deleteEntry(left, [document, 'participants', key]), text);
    const key = isRenamed ? name : label;
    return key === code ? rest : setInBinding(draft, rest, ['participants', key], code);
  };
  return isRenamed
    ? { summary: `rename ${label} to ${name}`, splices: withName(state, label, name), rebindAfter: rebind }
    : { summary: `bind ${label} to ${code}`, splices: [], rebind };
}

/** Changes a name in declarations, activations, and the ends of arrows and notes. */
function withName({ draft: { texts, diagram } }: CallState, old: string, name: string): Splice[] {
  const lines = new Lines(texts.document);
  const below = lines.range(headerLine(diagram, lines) + 1, lines.count);
  const end = [...below, { text: '@end' }].findIndex(({ text }) => END_OF_DIAGRAM.test(text));
  const word = new RegExp(`(?<=^[^:]*(?:\\b|-x))${old}\\b`, 'gu');
  return below.slice(0, end).map(({ text, origin = 0 }) => ({
    at: origin,
    remove: 1,
    insert: [{ text: text.replace(word, name), origin }],
  }));
}

const END_OF_DIAGRAM = /^[\s>]*(?:```|~~~|:::|----|\.{4}|@end|<\/|sequenceDiagram)/u;
