/** What a grid did not vary blocks its pass, since a race would look the same as a correct system. */
import type { Note, NoteKind } from '../core/verdict/index.ts';
import { OTHER_TIMINGS } from '../report/index.ts';
import { routeName } from './schedules.ts';

/** The note for a system whose timing could not be varied for this reason. */
export const timingNotes = (reason: string | undefined, kind: NoteKind = 'untried'): Note[] =>
  reason === undefined
    ? []
    : [{ kind, text: `timing was not varied: ${reason}`, subjects: ['timings'], skipped: OTHER_TIMINGS }];

const NO_PROXY =
  "no proxy saw a message; a node must get the other's address from its command, or announce its {public.address}";

/** The line in `notPlayed` for a drawn route that passes no proxy, such as `store:cache`. */
export const unproxiedLine = (route: string): string => `slow ${routeName(route)} (${NO_PROXY})`;

const NO_STRIKE = 'none struck at its drawn arrows';

/** The line in `notPlayed` for a participant that should survive faults, and has met none. */
export const unstruckLine = (participant: string): string => `faults of ${participant} (${NO_STRIKE})`;

/** The note for a line in `notPlayed`. `kind` is for any line that this file did not write. */
export function notPlayedNote(line: string, kind: NoteKind): Note {
  // The reason in parentheses has the server's address.
  const name = line.replace(/ \(.*/s, '');
  const note = { kind, text: `not played: ${line}`, skipped: `not played: ${name}` };
  return [NO_PROXY, NO_STRIKE].some((reason) => line.endsWith(`(${reason})`))
    ? { ...note, kind: 'unplayed-scenario', subjects: [name.replace(' → ', ':')] }
    : note;
}
