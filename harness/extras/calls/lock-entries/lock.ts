/** Names the arrows and the paths in a lock file. */
import type { LockedPath, PathKind, DrawnArrow } from '../../../core/contract/index.ts';

/** From the closest to the diagram to the furthest. */
export const PATH_KINDS: readonly PathKind[] = ['follows', 'stops', 'skips', 'differs'];

export const rankOfPath = (kind: PathKind): number => PATH_KINDS.indexOf(kind);

/** The name of an arrow in the lock. It has no line number and no arguments, so it survives most edits of the diagram. */
export const lockedName = ({ from, to, text }: Pick<DrawnArrow, 'from' | 'to' | 'text'>): string =>
  `${from} -> ${to}: ${text.replace(/(?<=\w)\(.*\)/su, '()').replace(/\s+/gu, ' ')}`;

/** The sender, receiver and label in the name of an arrow. */
export const partsOfCall = (name: string): string[] =>
  /^(.*?) -> (.*?): (.*)$/su.exec(name)?.slice(1) ?? ['', '', name];

/** Whether a step of a path is an undrawn write, such as `write events.publish()`, and not an arrow. */
export const isWriteStep = (step: string): boolean => !step.includes(' -> ');

/** The calls and the undrawn writes of a path. */
export const stepsOfPath = ({ steps, calls }: LockedPath): readonly string[] => steps ?? calls;

/** Equal for equal paths, whichever tests take them. */
export function keyOfPath(path: LockedPath): string {
  const { run, calls, failed = [], inside } = path;
  return [rankOfPath(run), 1e6 - calls.length, ...stepsOfPath(path), '', ...failed, String(inside)].join('\n');
}
