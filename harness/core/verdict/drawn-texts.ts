/** The texts of a diagram that say more than its arrows do, and whether they are checked. */
import type { Contract, RuleText } from '../contract/index.ts';
import type { Diagram, Note } from '../diagram/index.ts';
import type { SpecVerdict, UncheckedText } from './types.ts';

/** An argument, condition, loop label or note, whether it is checked or not. */
export interface DrawnText extends UncheckedText {
  readonly isChecked: boolean;
}

/** The verdict's field `uncheckedTexts`, if any of these texts is not checked. */
export function listUnchecked(texts: readonly DrawnText[]): Pick<SpecVerdict, 'uncheckedTexts'> {
  const unchecked = texts
    .filter(({ isChecked }) => !isChecked)
    .map(({ kind, text, file, line, column, how }) => ({ kind, text, file, line, column, how }));
  return unchecked.length === 0 ? {} : { uncheckedTexts: unchecked.sort(byPosition) };
}

/** What several texts of one kind are called. */
export const nameOfKind = (kind: UncheckedText['kind'], count: number): string =>
  count > 1 && kind !== 'prose' ? `${kind}s` : kind;

/** Sorts by file, and then from top to bottom. */
export const byPosition = (one: UncheckedText, other: UncheckedText): number =>
  Number(one.file > other.file) - Number(one.file < other.file) || one.line - other.line;

/** Adds the unchecked notes of a diagram to its verdict. A contract has no notes, so the checker cannot list them. */
export function withDrawnNotes(verdict: SpecVerdict, diagram: Diagram): SpecVerdict {
  const { outcome, uncheckedTexts = [], arrowsAboveExits, rules } = verdict;
  if (outcome === 'vacuous') return verdict;
  const isNote = ({ kind, line }: UncheckedText): boolean =>
    kind === 'note' && diagram.notes.some(({ at }) => at.line === line);
  const others = uncheckedTexts.filter((text) => !isNote(text)).map((text) => ({ ...text, isChecked: false }));
  return { ...verdict, ...listUnchecked([...others, ...readNotes(diagram, arrowsAboveExits, rules)]) };
}

/** Adds the words that a vocabulary left unread to a verdict. The checker takes such a label as a whole. */
export function withUnreadWords(verdict: SpecVerdict, { readings = [] }: Contract): SpecVerdict {
  const { outcome, arrows, uncheckedTexts = [] } = verdict;
  const words = readings.flatMap(({ drawn, unread = [] }) =>
    arrows
      .filter(({ index, events }) => index === drawn && events > 0)
      .flatMap(({ file, line, column }) =>
        unread.map((text): UncheckedText => ({ kind: 'prose', text, file, line, column, how: UNREAD_WORDS })),
      ),
  );
  if (outcome === 'vacuous' || words.length === 0) return verdict;
  const others = uncheckedTexts.filter(({ how }) => how !== UNREAD_WORDS);
  return { ...verdict, uncheckedTexts: [...others, ...words].sort(byPosition) };
}

const UNREAD_WORDS = 'the vocabulary reads only verbs, objects, states, and the counts that the trace has';

type Reading = Pick<DrawnText, 'isChecked' | 'how'>;

const PROSE: Reading = {
  isChecked: false,
  how: 'a note is prose, unless it is one of the sentences in docs/reference/rules.md',
};
const EXIT: Reading = { isChecked: true, how: "with recorded calls, the participant's call ends here" };
const RULE: Reading = { isChecked: true, how: 'it states a rule' };
const TITLE: Reading = { isChecked: true, how: "the binding's `scenario` begins here" };

/** The notes of a diagram. The last note directly below each of `arrowsAboveExits` ends a call. */
export function readNotes(
  diagram: Diagram,
  arrowsAboveExits: readonly number[] = [],
  rules: readonly RuleText[] = [],
): DrawnText[] {
  const exits = new Set(
    arrowsAboveExits.map((arrow) =>
      diagram.notes.findLast(({ before, borders = 0 }) => before === arrow + 1 && borders === 0),
    ),
  );
  const titles = new Set(diagram.scenario?.own.map((key) => onOneLine(key).toLowerCase()));
  const readingOf = (note: Note): Reading => {
    if (exits.has(note)) return EXIT;
    if (rules.some(({ file, line }) => line === note.at.line && file === (note.at.file ?? diagram.file))) return RULE;
    return note.before === 0 && titles.has(onOneLine(note.text).toLowerCase()) ? TITLE : PROSE;
  };
  return diagram.notes
    .map((note): DrawnText => {
      const { file = diagram.file, line, column } = note.at;
      return { kind: 'note', text: onOneLine(note.text), file, line, column, ...readingOf(note) };
    })
    .filter(({ text }) => /[\p{L}\p{N}]/u.test(text));
}

const onOneLine = (text: string): string => text.replace(/(?:<br\s*\/?>|\s)+/giu, ' ').trim();
