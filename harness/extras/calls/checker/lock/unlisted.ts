/** Finds the steps that a migrated entry could not have listed. Nothing shows whether they are new, so they are undecided. */
import type { Contract, LockEntry } from '../../../../core/contract/index.ts';
import type { TakenPath } from '../../../../core/checker/results/partition-result.ts';
import { isWriteStep, stepsOfPath, titleOfTest } from '../../lock-entries/index.ts';
import type { LockedTests } from './locked-tests.ts';
import { isAccepted, stepsOf } from './paths.ts';

/** The writes that version 2 does not list. */
const STREAM_OR_TRANSACTION = /(?:create_?write_?stream|transaction|atomic|begin)\(\)$/iu;

/** Whether the entry's version had no place for this step. Version 1 has no undrawn write at all. */
export function mayLack({ version }: LockEntry, step: string): boolean {
  if (version === undefined || !isWriteStep(step)) return false;
  return version === 1 || STREAM_OR_TRANSACTION.test(step);
}

/** Each text completes "the lock lacks". The list is empty for an entry of the current version. */
export function unlistedIn(
  contract: Contract,
  entry: LockEntry,
  tests: LockedTests,
  paths: readonly TakenPath[],
): string[] {
  if (entry.version === undefined) return [];
  const own = paths.filter(({ isElsewhere }) => !isElsewhere);
  const writes = own.flatMap((path) => unlistedWrites(contract, entry, tests.nameOf(path.test), path));
  const skipping = own
    .filter(({ kind, test }) => kind === 'skips' && tests.nameOf(test) === undefined)
    .filter((path) => !isAccepted(contract, entry, { ...path, elsewhere: [] }));
  const texts = [
    ...writes.map((name) => `the ${name}`),
    ...skipping.map(({ test }) => `the condition by which "${titleOfTest(test)}" skips a call`),
    ...withUnlistedStart(entry, own).map(({ test }) => `the call inside which "${titleOfTest(test)}" begins`),
  ];
  return [...new Set(texts)];
}

/** The paths that begin inside a call, if the entry has no `inside` by which to find them. */
export const withUnlistedStart = ({ version }: LockEntry, paths: readonly TakenPath[]): TakenPath[] =>
  version === 1 ? paths.filter(({ start, calls, isElsewhere }) => !isElsewhere && start !== calls[0]) : [];

/** A locked test may make its own writes, and a new test those of any test. */
function unlistedWrites(contract: Contract, entry: LockEntry, test: string | undefined, path: TakenPath): string[] {
  const listed = entry.paths.filter(({ tests }) => test === undefined || tests.includes(test)).flatMap(stepsOfPath);
  return stepsOf(contract, path)
    .map(({ name }) => name)
    .filter((name) => mayLack(entry, name) && !listed.includes(name));
}
