/** Relates the entry of a lock file to the arrows of a diagram. */
import type { PathKind } from './lock-types.ts';
import type { Contract, DrawnArrow } from './types.ts';

/** From the closest to the diagram to the furthest. */
export const PATH_KINDS: readonly PathKind[] = ['follows', 'stops', 'skips', 'differs'];

export const rankOfPath = (kind: PathKind): number => PATH_KINDS.indexOf(kind);

/** The name of an arrow in the lock. It has no line number and no arguments, so it survives most edits of the diagram. */
export const lockedName = ({ from, to, text }: Pick<DrawnArrow, 'from' | 'to' | 'text'>): string =>
  `${from} -> ${to}: ${text.replace(/(?<=\w)\(.*\)/su, '()').replace(/\s+/gu, ' ')}`;

/** The calls that the lock shows in runs that follow the diagram, in the form of the binding's `checked`. */
export function lockedCalls({ lock, drawn, messages }: Contract): NonNullable<Contract['checked']> {
  const followed = (lock?.entry?.paths ?? []).filter(({ run }) => run === 'follows');
  const present = drawn.filter(({ index }) => messages.some((message) => message.drawn === index));
  return [...new Set(followed.flatMap(({ calls }) => calls))].map((name) => ({
    arrows: present.flatMap((arrow) => (lockedName(arrow) === name ? arrow.index : [])),
    count: 1,
  }));
}
