/** The notes of a verdict. */
import type { DrawnArrow } from '../contract/index.ts';
import { effectOf } from './decide.ts';
import type { Note, NoteKind } from './findings.ts';
import type { SpecVerdict } from './types.ts';

type Noted = Pick<SpecVerdict, 'notes'>;

/** Notes of one kind with these texts. */
export const asNotes = (kind: NoteKind, texts: readonly string[], traits: Omit<Note, 'kind' | 'text'> = {}): Note[] =>
  texts.map((text) => ({ kind, text, ...traits }));

/** Appends notes. */
export const withNotes = (verdict: SpecVerdict, added: readonly Note[]): SpecVerdict =>
  added.length === 0 ? verdict : { ...verdict, notes: [...verdict.notes, ...added] };

/** Removes the notes of some kinds, when a later stage knows that they no longer hold. */
export const withoutNotes = (verdict: SpecVerdict, ...kinds: readonly NoteKind[]): SpecVerdict => ({
  ...verdict,
  notes: verdict.notes.filter(({ kind }) => !kinds.includes(kind)),
});

/** Whether there is a note of one of these kinds. */
export const hasNote = ({ notes }: Noted, ...kinds: readonly NoteKind[]): boolean =>
  notes.some(({ kind }) => kinds.includes(kind));

/** The notes that prevent a pass. */
export const blockingNotes = ({ notes }: Noted): Note[] => notes.filter((note) => effectOf(note) === 'blocks');

/** The texts of the notes, which JSON calls `remarks`. */
export const remarksOf = ({ notes }: Noted): string[] => notes.map(({ text }) => text);

/** How many notes say that something was guessed or not checked. `--sure` fails them all. */
export const uncheckedCount = ({ notes }: Noted): number => notes.filter((note) => effectOf(note) !== 'informs').length;

/** How a settling line names an arrow or a fragment: by its label, which survives moved lines. */
export const subjectOf = (drawn: Pick<DrawnArrow, 'text' | 'line'> | undefined): string =>
  drawn?.text.replace(/\s+/gu, ' ').trim() || `line ${drawn?.line}`;
