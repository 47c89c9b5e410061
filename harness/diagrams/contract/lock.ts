/** Relates the entry of a lock file to the arrows of a diagram. */
import type { LockEntry, PathKind } from './lock-types.ts';
import type { Contract, DrawnArrow } from './types.ts';

/** From the closest to the diagram to the furthest. */
export const PATH_KINDS: readonly PathKind[] = ['follows', 'stops', 'skips', 'differs'];

export const rankOfPath = (kind: PathKind): number => PATH_KINDS.indexOf(kind);

/** The name of an arrow in the lock. It has no line number and no arguments, so it survives most edits of the diagram. */
export const lockedName = ({ from, to, text }: Pick<DrawnArrow, 'from' | 'to' | 'text'>): string =>
  `${from} -> ${to}: ${text.replace(/(?<=\w)\(.*\)/su, '()').replace(/\s+/gu, ' ')}`;

const callsIn = (entry: LockEntry | undefined, kind: PathKind): string[] =>
  entry?.paths.flatMap(({ run, calls }) => (run === kind ? calls : [])) ?? [];

/**
 * How many arrows of each name an entry says were checked. A run that stops early checks calls too, such as that of a
 * guard, but not in a diagram that no run follows.
 */
export function lockedCounts(entry: LockEntry | undefined): Map<string, number> {
  const followed = callsIn(entry, 'follows');
  const ofPaths = followed.length === 0 ? [] : [...followed, ...callsIn(entry, 'stops')];
  const listed = entry?.checked ?? [];
  const countOf = (name: string): number => Math.max(1, listed.filter((one) => one === name).length);
  return new Map([...ofPaths, ...listed].map((name) => [name, countOf(name)]));
}

/**
 * The calls that the lock says were checked, in the form of the binding's `checked`. A call that only runs which stop
 * early made is left out if they still make it in `current`, the entry for this recording.
 */
export function lockedCalls(
  { lock, drawn, messages }: Contract,
  current?: LockEntry,
): NonNullable<Contract['checked']> {
  const certain = new Set([...callsIn(lock?.entry, 'follows'), ...(lock?.entry?.checked ?? [])]);
  const stillMade = new Set(callsIn(current, 'stops').filter((name) => !certain.has(name)));
  const present = drawn.filter(({ index }) => messages.some((message) => message.drawn === index));
  return [...lockedCounts(lock?.entry)].flatMap(([name, count]) => {
    const arrows = present.flatMap((arrow) => (lockedName(arrow) === name ? arrow.index : []));
    return arrows.length === 0 || stillMade.has(name) ? [] : { arrows, count };
  });
}
