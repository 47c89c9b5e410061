/** Reads an entry of the lock against a diagram that was edited since. */
import type { LockEntry, DrawnArrow } from '../../../core/contract/index.ts';
import { lockedName, partsOfCall } from './lock.ts';

/** An entry under the names that its arrows have now. `unclear` are its calls that an edit may have renamed or removed. */
export interface FollowedEntry {
  readonly entry: LockEntry;
  readonly unclear: readonly string[];
}

/** The parts of a name that an edit has kept, the closest first: 0 is the sender, 1 the receiver, and 2 the label. */
const SAME_LABEL = [[0, 2], [1, 2], [2]];
const SAME_ENDS = [0, 1];

/** A call that fits no arrow is the one new arrow that resembles it. If no arrow is new, it was removed. */
export function followEdits(entry: LockEntry, arrows: readonly DrawnArrow[]): FollowedEntry {
  const { paths, drawn, checked = [] } = entry;
  const taken = [...paths.flatMap(({ calls }) => calls), ...checked];
  const known = new Set([...taken, ...(drawn ?? [])]);
  const names = new Set(arrows.map(lockedName));
  const old = new Set([...known].filter((name) => !names.has(name)));
  if (old.size === 0) return { entry, unclear: [] };
  const calls = arrows.filter(({ style }) => style !== 'dashed').map(lockedName);
  const added = new Set(calls.filter((name) => !known.has(name)));
  // Version 1 lacks the arrows that no test took, so one with the same ends need not be new.
  const renamed = pairUp(old, added, entry.version === 1 ? SAME_LABEL : [...SAME_LABEL, SAME_ENDS]);
  const unclear = added.size === 0 ? [] : [...old].filter((name) => taken.includes(name));
  return { entry: withNames(entry, renamed), unclear };
}

/** Removes the pairs that it finds from both sets. */
function pairUp(old: Set<string>, added: Set<string>, likenesses: readonly number[][]): Map<string, string> {
  const renamed = new Map<string, string>();
  for (const kept of likenesses)
    for (const name of old) {
      const isAlike = (other: string): boolean => kept.every((at) => partsOfCall(other)[at] === partsOfCall(name)[at]);
      const [only, another] = [...added].filter(isAlike);
      if (only === undefined || another !== undefined || [...old].filter(isAlike).length > 1) continue;
      renamed.set(name, only);
      old.delete(name);
      added.delete(only);
    }
  return renamed;
}

function withNames(entry: LockEntry, renamed: ReadonlyMap<string, string>): LockEntry {
  const rename = (name: string): string => renamed.get(name) ?? name;
  return {
    ...entry,
    drawn: entry.drawn?.map(rename),
    unchecked: entry.unchecked?.map(rename),
    checked: entry.checked?.map(rename),
    paths: entry.paths.map(({ calls, steps, failed = [], inside, ...path }) => ({
      ...path,
      calls: calls.map(rename),
      steps: steps?.map(rename),
      failed: failed.map(rename),
      inside: inside && rename(inside),
    })),
  };
}
