/** An edit rewrites its diagram's entry in the lock. This finds the changes that the lock then accepts besides. */
import { counted } from '../../../core/base/text/index.ts';
import { followEdits, isWriteStep, stepsOfPath } from '../../../extras/calls/lock-entries/index.ts';
import type { Contract, LockEntry } from '../../../core/contract/index.ts';

type Paths = readonly (readonly string[])[];

/** One step of a remedy for each gained call, and for each new or moved write. */
export function alsoAccepted(locked: LockEntry | undefined, after: Contract | undefined): string[] {
  const entry = after?.lock?.entry;
  if (locked?.drawn === undefined || after === undefined || entry === undefined) return [];
  const before = followEdits(locked, after.drawn).entry;
  const old = pathsByTest(before);
  const writes = new Set(before.paths.flatMap(stepsOfPath));
  const changes = [...pathsByTest(entry)].flatMap(([test, paths]) => {
    const known = old.get(test);
    const newWrites = paths.flat().filter((step) => isWriteStep(step) && !writes.has(step));
    return [...new Set(known === undefined ? newWrites.map(gainOf) : changesOf(known, paths, before.drawn))];
  });
  return [...Map.groupBy(changes, (change) => change)].map(
    ([change, { length }]) => `accept ${change} in ${counted(length, 'test')}`,
  );
}

function pathsByTest({ paths, varying = [] }: LockEntry): Map<string, Paths> {
  const taken = paths.flatMap((path) => path.tests.map((test) => ({ test, steps: stepsOfPath(path) })));
  const steady = taken.filter(({ test }) => !varying.includes(test));
  return new Map(
    [...Map.groupBy(steady, ({ test }) => test)].map(([test, own]) => [test, own.map(({ steps }) => steps)]),
  );
}

const gainOf = (step: string): string => (isWriteStep(step) ? `the new ${step}` : `a new path through ${step}`);

/** A call that was not drawn before is the edit's own. */
function changesOf(old: Paths, now: Paths, drawn: readonly string[] = []): string[] {
  const known = new Set(old.flat());
  const kept = new Set(now.flat().filter((step) => known.has(step)));
  const stepsBefore = (write: string, paths: Paths): string =>
    [...kept].filter((step) => paths.some((path) => path.slice(0, path.indexOf(write) + 1).includes(step))).join();
  const gained = now.flat().filter((step) => !known.has(step) && (isWriteStep(step) || drawn.includes(step)));
  const moved = [...kept].filter((step) => isWriteStep(step) && stepsBefore(step, old) !== stepsBefore(step, now));
  return [...gained.map(gainOf), ...moved.map((write) => `the moved ${write}`)];
}
