/** The notes of a verdict. They change no outcome, except that `--sure` counts those about something unchecked. */
import type { Note, SpecVerdict } from './types.ts';

/** Notes with these texts and the same traits. */
export const asNotes = (texts: readonly string[], traits: Omit<Note, 'text'> = {}): Note[] =>
  texts.map((text) => ({ text, ...traits }));

/** Appends notes, and keeps the fields that list and count them in step. */
export function withNotes(verdict: SpecVerdict, added: readonly Note[]): SpecVerdict {
  if (added.length === 0) return verdict;
  const { notes = [], remarks, backgroundRemarks = [], unchecked = 0 } = verdict;
  const background = [...backgroundRemarks, ...textsOf(added.filter(({ isBackground }) => isBackground))];
  const count = unchecked + countUnchecked(added);
  return {
    ...verdict,
    notes: [...notes, ...added],
    remarks: [...remarks, ...textsOf(added)],
    ...(background.length > 0 && { backgroundRemarks: background }),
    ...(count > 0 && { unchecked: count }),
  };
}

/** Adds notes that say that something was not checked. */
export const withUncheckedNotes = (verdict: SpecVerdict, texts: readonly string[]): SpecVerdict =>
  withNotes(verdict, asNotes(texts, { isUnchecked: true }));

/** Removes the notes on a topic, when a later stage knows that they no longer hold. */
export function withoutNotes(verdict: SpecVerdict, topic: NonNullable<Note['topic']>): SpecVerdict {
  const { notes = [], unchecked = 0, ...rest } = verdict;
  const removed = notes.filter((note) => note.topic === topic);
  const texts = new Set(textsOf(removed));
  const count = unchecked - countUnchecked(removed);
  return {
    ...rest,
    notes: notes.filter((note) => note.topic !== topic),
    remarks: verdict.remarks.filter((text) => !texts.has(text)),
    ...(count > 0 && { unchecked: count }),
  };
}

const textsOf = (notes: readonly Note[]): string[] => notes.map(({ text }) => text);
const countUnchecked = (notes: readonly Note[]): number => notes.filter(({ isUnchecked }) => isUnchecked).length;
