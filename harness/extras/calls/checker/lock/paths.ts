/** Describes the path that a run took, and decides whether the policy allows it. */
import { lockedName, titleOfTest } from '../../lock-entries/index.ts';
import type { Contract, LockedPath, LockEntry } from '../../../../core/contract/index.ts';
import type { InstanceVerdict } from '../../../../core/verdict/index.ts';
import { perContract } from '../../../../core/checker/matching/per-contract.ts';
import type { PartitionResult, TakenPath, TakenWrite } from '../../../../core/checker/results/partition-result.ts';
import { endOf } from '../call-tree.ts';
import { layersOf } from '../diagram/layers.ts';
import { lastStartOf, messageOf, type CheckedRun } from '../monitor/checked-run.ts';
import type { Resolution } from '../resolve/resolution.ts';
import { hasKnownBranches } from './known-code.ts';

/** The arrows of a run, with its test. */
export type Path = Omit<TakenPath, 'place'>;

/** The arrows of a run. A test that calls an inner layer does not make that call as its drawn sender would. */
export function arrowsOfRun(
  { contract, arrows }: Resolution,
  checked: CheckedRun,
): Pick<Path, 'calls' | 'failed' | 'visible' | 'start'> {
  const { run, demands, undrawnFailures } = checked;
  const inner = run.entry.isFromOutside ? undefined : run.entry.within;
  const arrowsOf = (messages: readonly (number | undefined)[]): number[] => {
    const layers = messages.filter((one) => one !== inner).flatMap((one) => layersOf(contract).get(one) ?? []);
    return [...new Set(layers.map(({ drawn }) => drawn.index))].sort((one, other) => one - other);
  };
  const made = run.calls.map((call) => messageOf(checked, call));
  // A helper need not make the calls around its own, but it may not lose one.
  const shown = run.rule === 'helper' ? ['required', 'separate'] : ['required'];
  const visible = [...demands].filter(([, demand]) => shown.includes(demand)).map(([message]) => message);
  // An arrow that stands for several calls is made only with all of them.
  const unmade = arrowsOf(visible.filter((one) => arrows.has(one) && !made.includes(one)));
  return {
    calls: arrowsOf(made).filter((arrow) => !unmade.includes(arrow)),
    failed: arrowsOf(undrawnFailures.map((call) => messageOf(checked, call))),
    visible: arrowsOf(visible),
    start: layersOf(contract).get(run.entry.within)?.drawn.index ?? null,
  };
}

const namesOf = perContract(({ drawn }) => drawn.map(lockedName));

/** The names of some arrows in the lock. */
export const lockedNames = (contract: Contract, arrows: readonly number[]): string[] =>
  arrows.flatMap((index) => namesOf(contract)[index] ?? []);

/** Whether a run may leave the diagram as it does. */
export function isAllowed({ contract, policy }: Resolution, checked: CheckedRun, path: Path): boolean {
  const { locked, acceptsChanges, allowsOtherPaths } = policy;
  if (path.kind !== 'skips') return path.kind === 'stops' && allowsOtherPaths;
  if (locked === undefined || acceptsChanges) return acceptsChanges;
  // A run that makes no call after an ignored error has stopped. Only a test in the lock shows that this is a change.
  const lastCall = lastStartOf(checked.taken.keys());
  const hasStopped = checked.kind === 'follows' && checked.undrawnFailures.every(({ node }) => lastCall < endOf(node));
  const isThisTest = (name: string): boolean => name === path.test || name === titleOfTest(path.test);
  const isNew = (): boolean => !locked.paths.some(({ tests }) => tests.some(isThisTest));
  // A migrated entry has no conditions, so unlisted.ts leaves the run undecided.
  const mayBeOldBranch = (): boolean => locked.version !== undefined || hasKnownBranches(locked, checked.run);
  if (isNew() && (hasStopped || mayBeOldBranch())) return true;
  return isAccepted(contract, locked, { ...path, elsewhere: separateArrows(contract, checked) });
}

/** A shard that was checked against the lock has violations which `merge --update-lock` accepts. */
export function withAcceptedPaths(result: PartitionResult): PartitionResult {
  const { instances, tables } = result;
  const paths = (tables.paths ?? []).map((row) => ({ ...row, first: { ...row.first, ...row.first.ifAccepted } }));
  const isChange = ({ isAcceptable, outcome }: InstanceVerdict): boolean =>
    isAcceptable === true && outcome !== 'conforms';
  return { ...result, instances: instances.filter((one) => !isChange(one)), tables: { ...tables, paths } };
}

const separateArrows = (contract: Contract, { demands }: CheckedRun): number[] =>
  [...layersOf(contract)]
    .filter(([message]) => demands.get(message) === 'separate')
    .map(([, { drawn }]) => drawn.index);

/** Whether a run that skips a call takes an accepted path, or the beginning of one. */
export function isAccepted(
  contract: Contract,
  entry: LockEntry,
  path: Path & { readonly elsewhere: readonly number[] },
): boolean {
  // Arrows that were added, renamed or removed since the lock was written do not count, and nor do those of another run.
  const locked = new Set(entry.paths.flatMap(({ calls }) => calls));
  const drawn = new Set(contract.drawn.filter(({ index }) => !path.elsewhere.includes(index)).map(lockedName));
  const own = lockedNames(contract, path.calls).filter((name) => locked.has(name));
  const beginsAlike = ({ calls }: LockedPath): boolean => {
    const accepted = calls.filter((name) => drawn.has(name));
    return own.every((name, at) => accepted[at] === name);
  };
  const hasFailures = ({ failed = [] }: LockedPath): boolean =>
    lockedNames(contract, path.failed).every((name) => failed.includes(name));
  return entry.paths.some((one) => one.run === 'skips' && beginsAlike(one) && hasFailures(one));
}

/** A drawn call or a write of a path, named as in the lock. `arrow` is null for a write. */
export interface Step extends Partial<TakenWrite> {
  readonly name: string;
  readonly arrow: number | null;
}

/** Drawn calls are in the order of the diagram, which the monitor has checked. */
export function stepsOf(contract: Contract, { calls, sites = [], writes = [] }: Path): Step[] {
  const names = lockedNames(contract, calls);
  const drawn = calls.map((arrow, at) => ({ ...sites[at], name: names[at] ?? '', arrow, after: arrow }));
  const undrawn = writes.filter(({ isDrawn }) => !isDrawn).map((write) => ({ ...write, arrow: null }));
  return [...drawn, ...undrawn].sort((one, other) => one.after - other.after);
}

/** The name of the arrow whose inside a path is a run of. Empty if it begins at an undrawn function. */
export const startOfPath = (contract: Contract, { start }: Path): string => lockedNames(contract, [start ?? -1]).join();
