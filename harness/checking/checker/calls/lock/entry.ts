/** Makes the lock's entry for the paths that the tests took. */
import { groupBy } from '../../../../base/collections/index.ts';
import { rankOfPath, type Contract, type LockedPath, type LockEntry } from '../../../../diagrams/contract/index.ts';
import type { TakenPath } from '../../results/partition-result.ts';
import { policyOf } from '../policy.ts';
import type { LockedTests } from './locked-tests.ts';
import { lockedNames } from './paths.ts';

/** What a recording shows. `lacking` are the paths that leave out an arrow which no run takes. */
interface Recorded {
  readonly paths: readonly TakenPath[];
  readonly undrawn: readonly string[];
  readonly lacking: readonly TakenPath[];
}

/**
 * A run of another diagram is listed only if it skips a call of this one, so that this diagram also passes when it is
 * checked alone. After a partial run, the entry keeps what only the other tests could correct.
 */
export function entryOf(contract: Contract, tests: LockedTests, { paths, undrawn, lacking }: Recorded): LockEntry {
  const listed = paths.filter(({ kind, isElsewhere }) => !isElsewhere || kind === 'skips');
  const lockedPath = ({ kind, calls, failed, test }: TakenPath): LockedPath => ({
    run: kind,
    calls: lockedNames(contract, calls),
    failed: lockedNames(contract, failed),
    tests: [test],
  });
  if (!tests.isPartial) return sortedEntry(listed.map(lockedPath), undrawn);
  const nameOf = ({ test }: TakenPath): string => tests.nameOf(test) ?? test;
  const undecided = new Set([...tests.notRun, ...lacking.map(nameOf)]);
  const decided = listed.filter((path) => !undecided.has(nameOf(path)));
  const replaced = new Set(decided.map(nameOf));
  // A test that ran may have no path only because of a missing test, such as the one that mocks its helper.
  const kept = tests.pathsOf((name) => tests.exists(name) && !replaced.has(name));
  const { checked, undrawn: known = [] } = policyOf(contract).locked ?? {};
  return { ...sortedEntry([...decided.map(lockedPath), ...kept], [...known, ...undrawn]), ...(checked && { checked }) };
}

function sortedEntry(paths: readonly LockedPath[], undrawn: readonly string[]): LockEntry {
  const keyOf = ({ run, calls, failed = [] }: LockedPath): string =>
    [rankOfPath(run), String(1e6 - calls.length), ...calls, '', ...failed].join('\n');
  const groups = [...groupBy(paths, keyOf)].sort(([one], [other]) => (one < other ? -1 : 1));
  return {
    paths: groups.flatMap(([, same]) =>
      same.slice(0, 1).map(({ run, calls, failed = [] }): LockedPath => ({
        run,
        calls,
        ...(failed.length > 0 && { failed }),
        tests: [...new Set(same.flatMap(({ tests }) => tests))].sort(),
      })),
    ),
    undrawn: [...new Set(undrawn)].sort(),
  };
}
