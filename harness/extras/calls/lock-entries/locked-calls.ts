/** Says which calls an entry of the lock demands of every later run. */
import { followEdits } from './lock-edits.ts';
import type { LockEntry, PathKind, Contract } from '../../../core/contract/index.ts';
import { lockedName } from './lock.ts';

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
  const { entry: stored, acceptsChanges } = lock ?? {};
  // An arrow that was relabelled and is no longer checked can be accepted.
  const entry = stored === undefined || acceptsChanges === true ? stored : followEdits(stored, drawn).entry;
  const certain = new Set([...callsIn(entry, 'follows'), ...(entry?.checked ?? [])]);
  const stillMade = new Set(callsIn(current, 'stops').filter((name) => !certain.has(name)));
  const present = drawn.filter(({ index }) => messages.some((message) => message.drawn === index));
  return [...lockedCounts(entry)].flatMap(([name, count]) => {
    const arrows = present.flatMap((arrow) => (lockedName(arrow) === name ? arrow.index : []));
    return arrows.length === 0 || stillMade.has(name) || isByChance(entry, name) ? [] : { arrows, count };
  });
}

/** Whether only tests whose paths vary have made a call. */
function isByChance(entry: LockEntry | undefined, name: string): boolean {
  const { paths = [], varying = [] } = entry ?? {};
  const own = paths.filter(({ calls }) => calls.includes(name)).flatMap(({ tests }) => tests);
  return own.length > 0 && own.every((test) => varying.includes(test));
}
