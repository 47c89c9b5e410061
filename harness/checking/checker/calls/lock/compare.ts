/** The fourth stage: compares the paths of all tests with each other and with the lock, after the last test. */
import { maskText } from '../../../../base/secrets/index.ts';
import { lockedName, type Contract, type LockedPath } from '../../../../diagrams/contract/index.ts';
import type { InstanceVerdict, PathReport } from '../../../verdict/index.ts';
import { groupBy } from '../../../../base/collections/index.ts';
import type { PartitionResult, TakenPath } from '../../results/partition-result.ts';
import { nameArrow } from '../../violations/messages.ts';
import { policyOf } from '../policy.ts';
import { entryOf } from './entry.ts';
import { LockedTests } from './locked-tests.ts';
import { lockedNames } from './paths.ts';

/** What the paths add to a verdict. */
export interface Comparison extends PathReport {
  readonly violations: readonly InstanceVerdict[];
  /** The runs that left the diagram and are no violations, and the tests that the lock does not have. */
  readonly otherPaths: readonly TakenPath[];
  readonly newTests: readonly string[];
  readonly tests: LockedTests;
}

/** The violations that only the whole suite shows, and the entry that the lock would get. */
export function compareWithLock(contract: Contract, { instances, tables }: PartitionResult): Comparison {
  const paths = (tables.paths ?? []).map(({ first }) => first);
  const tests = new LockedTests(
    contract,
    (tables.lockedTests ?? []).map(({ first }) => first),
    paths.map(({ test }) => test),
  );
  const undrawn = (tables.undrawnCalls ?? []).map(({ first: step }) => ({
    name: maskText(lockedName({ ...step.event, text: step.text })),
    step,
  }));
  const conforming = instances.filter(({ outcome }) => outcome === 'conforms');
  const made = new Set([
    ...paths.flatMap(({ calls }) => calls),
    ...conforming.flatMap(({ taken }) => Object.keys(taken).map(Number)),
    ...tests.vouched,
  ]);
  const suite = { contract, tests, made, following: paths.filter(({ kind }) => kind === 'follows') };
  const lacking = paths.filter((path) => lacksUnmadeArrow(suite, path));
  // A test that did not run may take the arrow, or a way around it.
  const unexplained = new Set(tests.isPartial ? [] : lacking);
  const judged = paths.map((path): TakenPath => (unexplained.has(path) ? { ...path, kind: 'differs' } : path));
  const entry = entryOf(contract, tests, { paths: judged, undrawn: undrawn.map(({ name }) => name), lacking });
  const previous = policyOf(contract).locked;
  const isNew = ({ name, step }: (typeof undrawn)[number]): boolean =>
    previous?.undrawn.includes(name) === false && step.run.outcome === 'conforms';
  const otherPaths = judged.filter(({ kind, isElsewhere }) => (kind === 'stops' || kind === 'skips') && !isElsewhere);
  const listed = new Set(entry.paths.flatMap((path) => path.tests));
  return {
    entry,
    tests,
    earlyExits: otherPaths.flatMap(({ violation }) => violation?.violations.slice(0, 1) ?? []),
    newSteps: undrawn.filter(isNew).map(({ step }) => step),
    violations: [...[...unexplained].flatMap(({ violation }) => violation ?? []), ...lostCalls(suite, judged)],
    otherPaths,
    newTests: [...listed].filter((test) => tests.nameOf(test) === undefined),
  };
}

/** What all tests together have done. `made` includes the arrows of the tests that did not run. */
interface Suite {
  readonly contract: Contract;
  readonly tests: LockedTests;
  readonly made: ReadonlySet<number>;
  readonly following: readonly TakenPath[];
}

/**
 * A run may leave out an arrow that other runs take. If no run takes it, the code may have lost that call. But a new
 * test that stops inside a branch which no test completes must not fail a gate that passed without it.
 */
function lacksUnmadeArrow({ contract, tests: lockedTests, made, following }: Suite, path: TakenPath): boolean {
  const { kind, calls, violation, isElsewhere } = path;
  // A run that gets as far and follows the diagram has shown a way around the arrow, such as another branch.
  const isAvoided = (arrow: number): boolean =>
    following.some((other) => other.visible.includes(arrow) && calls.every((call) => other.calls.includes(call)));
  const isUnmade = violation?.violations.some(({ arrow }) => arrow !== null && !made.has(arrow) && !isAvoided(arrow));
  if (isUnmade !== true || isElsewhere) return false;
  const locked = policyOf(contract).locked?.paths;
  const names = lockedNames(contract, calls).join('\n');
  // A test with a mock may follow the diagram with the same calls, and then explains that path of the lock.
  const isStillFollowed = following.some((other) => other.calls.join() === calls.join());
  const wasMore = ({ run, calls: own, tests }: LockedPath): boolean =>
    run !== 'stops' &&
    own.join('\n') === names &&
    (!isStillFollowed || tests.includes(lockedTests.nameOf(path.test) ?? path.test));
  return kind === 'skips' || (locked?.some(wasMore) ?? true);
}

/**
 * One violation for each test in the lock that makes fewer drawn calls than it did. A call counts only if the test still
 * enters its layer, and does not hide it behind a mock. A call that no test makes any more is never accepted.
 */
function lostCalls({ contract, tests: lockedTests, made }: Suite, paths: readonly TakenPath[]): InstanceVerdict[] {
  const { locked: entry, acceptsChanges } = policyOf(contract);
  const locked = groupBy(
    (entry?.paths ?? []).flatMap(({ calls, tests }) => tests.map((test) => ({ test, calls }))),
    ({ test }) => test,
  );
  const most = (lists: readonly (readonly string[])[], name: string): number =>
    Math.max(0, ...lists.map((names) => names.filter((one) => one === name).length));
  const hasVerdict = ({ kind, isElsewhere }: TakenPath): boolean => kind === 'differs' && !isElsewhere;
  const tests = [...groupBy(paths, ({ test }) => lockedTests.nameOf(test) ?? test)].filter(
    ([, own]) => !own.some(hasVerdict),
  );
  return tests.flatMap(([test, own]) => {
    const before = (locked.get(test) ?? []).map(({ calls }) => calls);
    // In a lock without files, another path under this title may be that of a test which did not run.
    if (before.length > 1 && lockedTests.notRun.has(test)) return [];
    const now = own.map(({ calls }) => lockedNames(contract, calls));
    const isLost = (arrow: number): boolean =>
      !(acceptsChanges && made.has(arrow)) &&
      lockedNames(contract, [arrow]).some((name) => most(now, name) < most(before, name));
    const lostIn = ({ visible, calls }: TakenPath): number | undefined =>
      visible.find((arrow) => !calls.includes(arrow) && isLost(arrow));
    const path = own.find((one) => lostIn(one) !== undefined);
    const arrow = path && lostIn(path);
    if (path === undefined || arrow === undefined) return [];
    const text = `${nameArrow(contract.drawn, arrow)} never happened, but the lock shows that this test made that call`;
    const violation = { kind: 'missing', arrow, event: null, mustFollow: null, expected: [arrow], text } as const;
    return { ...(path.violation ?? path.place), outcome: 'violates', violations: [violation], isAcceptable: true };
  });
}
