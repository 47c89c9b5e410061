/** Makes the lock's entry for the paths that the tests took. */
import { groupsOf } from '../../../../core/base/collections/index.ts';
import { keyOfPath } from '../../lock-entries/index.ts';
import type { Contract, LockedPath, LockEntry } from '../../../../core/contract/index.ts';
import type { TakenPath } from '../../../../core/checker/results/partition-result.ts';
import { layersOf } from '../diagram/layers.ts';
import { policyOf } from '../policy.ts';
import type { KnownCode } from './known-code.ts';
import type { LockedTests } from './locked-tests.ts';
import { lockedNames, startOfPath, stepsOf } from './paths.ts';

/** What a recording shows. `lacking` are the paths that leave out an arrow which no run takes. */
interface Recorded extends KnownCode {
  readonly paths: readonly TakenPath[];
  readonly undrawn: readonly string[];
  readonly handled: readonly string[];
  readonly oversized: readonly string[];
  readonly lacking: readonly TakenPath[];
}

/** The arrows that a path may have, with the solid ones that the binding leaves out. */
export function drawnCalls(contract: Contract): number[] {
  const calls = [...layersOf(contract).values()].filter(({ kind }) => kind === 'call').map(({ drawn }) => drawn.index);
  return contract.drawn
    .filter(({ index, style }) => style !== 'dashed' || calls.includes(index))
    .map(({ index }) => index);
}

/**
 * A run of another diagram is listed only if it skips a call of this one, so that this diagram also passes when it is
 * checked alone. After a partial run, the entry keeps what only the other tests could correct. A migrated
 * entry then stays as it is, since only all tests together can complete it.
 */
export function entryOf(contract: Contract, tests: LockedTests, recorded: Recorded): LockEntry {
  const { paths, lacking } = recorded;
  const { locked = { paths: [], undrawn: [] } } = policyOf(contract);
  if (tests.isPartial && locked.version !== undefined) return locked;
  const listed = paths.filter(({ kind, isElsewhere }) => !isElsewhere || kind === 'skips');
  const nameOf = ({ test }: TakenPath): string => tests.nameOf(test) ?? test;
  const { varying: marked = [], shared: known = [], checked, drawn, unchecked } = locked;
  const varying = sorted([
    ...marked.filter((name) => tests.notRun.has(name)),
    ...paths.filter((path) => marked.includes(nameOf(path))).map(({ test }) => test),
  ]);
  const shared = sorted([
    ...(tests.isPartial ? known : []),
    ...paths.filter(({ isElsewhere }) => isElsewhere).map(({ test }) => test),
  ]);
  const arrows = arrowsOf(contract, paths);
  const lockedPaths = (some: readonly TakenPath[]): LockedPath[] => some.map((path) => lockedPath(contract, path));
  if (!tests.isPartial) {
    const earlier = tests.pathsOf((name) => varying.includes(name));
    const kept = earlier.filter(({ calls }) => calls.every((name) => arrows.drawn?.includes(name)));
    return { ...arrows, paths: merged([...lockedPaths(listed), ...kept]), ...listsOf([recorded]), varying, shared };
  }
  const undecided = new Set([...tests.notRun, ...lacking.map(nameOf)]);
  const decided = listed.filter((path) => !undecided.has(nameOf(path)));
  const replaced = new Set(decided.map(nameOf));
  // A test that ran may have no path only because of a missing test, such as the one that mocks its helper.
  const kept = tests.pathsOf((name) => tests.exists(name) && !replaced.has(name));
  // The other tests may make an arrow that was drawn since.
  const unknown = arrows.drawn?.filter((name) => drawn?.includes(name) === false || unchecked?.includes(name));
  return {
    ...(drawn && { drawn: arrows.drawn, unchecked: sorted(unknown ?? []) }),
    ...{ varying, shared, checked },
    paths: merged([...lockedPaths(decided), ...kept]),
    ...listsOf([locked, recorded]),
  };
}

type Lists = Pick<LockEntry, 'undrawn' | 'handled' | 'oversized' | keyof KnownCode>;

function listsOf(sources: readonly Lists[]): Lists {
  const all = (key: keyof Lists): string[] => sorted(sources.flatMap((source) => source[key] ?? []));
  return {
    undrawn: all('undrawn'),
    reads: all('reads'),
    conditions: all('conditions'),
    digests: all('digests'),
    handled: all('handled'),
    oversized: all('oversized'),
  };
}

const sorted = (names: readonly string[]): string[] => [...new Set(names)].sort();

/** A saved result that has no writes gives an entry of version 1, which says that it lacks them. */
function arrowsOf(contract: Contract, paths: readonly TakenPath[]): Pick<LockEntry, 'version' | 'drawn' | 'unchecked'> {
  if (paths.some(({ writes }) => writes === undefined)) return { version: 1 };
  const shown = lockedNames(contract, [...new Set(paths.flatMap(({ calls, visible }) => [...calls, ...visible]))]);
  const drawn = lockedNames(contract, drawnCalls(contract));
  return { drawn, unchecked: sorted(drawn.filter((name) => !shown.includes(name))) };
}

function lockedPath(contract: Contract, path: TakenPath): LockedPath {
  const calls = lockedNames(contract, path.calls);
  const steps = stepsOf(contract, path).map(({ name }) => name);
  const inside = startOfPath(contract, path);
  return {
    run: path.kind,
    calls,
    failed: lockedNames(contract, path.failed),
    ...(steps.length > calls.length && { steps }),
    ...(path.start !== path.calls[0] && { inside }),
    tests: [path.test],
  };
}

function merged(paths: readonly LockedPath[]): LockedPath[] {
  return groupsOf(paths, keyOfPath)
    .map((same) => ({ ...same[0], tests: sorted(same.flatMap(({ tests }) => tests)) }))
    .sort((one, other) => (keyOfPath(one) < keyOfPath(other) ? -1 : 1));
}
