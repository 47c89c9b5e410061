/** A note among the arrows of its diagram, and the arrows that it names. */
import { partsOfName } from '../../base/words/index.ts';
import type { Note } from '../../diagram/index.ts';
import type { Contract } from '../types.ts';

/** The arrows of a diagram, and a note among them. */
export interface NotePlace extends Pick<Contract, 'drawn' | 'messages' | 'lifelines' | 'fragments'> {
  readonly note: Note;
  /** The arrow directly above the note. */
  readonly above: number;
}

export const noSuchArrow = (named: string): string => `no arrow has the label "${named}"`;

/** `queries` names `query(sql)`. A whole label comes before its first words. */
export function arrowsNamed(named: string, { drawn }: NotePlace): readonly number[] {
  const wordsOf = (text: string): string =>
    partsOfName(text.replace(/\(.*|^the /gis, ''))
      .map((word) => word.replace(/ies$/, 'y').replace(/s$/, ''))
      .join(' ');
  const wanted = wordsOf(named);
  const exact = drawn.filter(({ text }) => wordsOf(text) === wanted);
  const found = exact.length > 0 ? exact : drawn.filter(({ text }) => wordsOf(text).startsWith(`${wanted} `));
  return found.map(({ index }) => index);
}

/** Whether the note stands at no other participant than these. */
export const standsAt = ({ note, lifelines }: NotePlace, labels: readonly (string | undefined)[]): boolean =>
  note.participants.every((id) => labels.includes(lifelines.find((one) => one.id === id)?.label));
