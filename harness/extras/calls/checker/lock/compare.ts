/** The fourth stage: compares the paths of all tests with each other and with the lock, after the last test. */
import { maskText } from '../../../../core/base/secrets/index.ts';
import { lockedName } from '../../lock-entries/index.ts';
import type { Contract, LockedPath } from '../../../../core/contract/index.ts';
import { effectOfName } from '../../../../core/operations/index.ts';
import type { InstanceVerdict, PathReport } from '../../../../core/verdict/index.ts';
import type { PartitionResult, TakenPath } from '../../../../core/checker/results/partition-result.ts';
import { policyOf } from '../policy.ts';
import { violationsOf } from './change-violations.ts';
import { SuiteComparer } from './changed-tests.ts';
import { acceptedHandlers, doubtfulSkips, unacceptedHandlers, type GuessedHandler } from './doubts.ts';
import { entryOf } from './entry.ts';
import type { KnownCode } from './known-code.ts';
import { LockedTests } from './locked-tests.ts';
import { lockedNames } from './paths.ts';
import { oversizedTestsIn } from './stress-tests.ts';
import { unlistedIn } from './unlisted.ts';

/** What the paths add to a verdict. */
export interface Comparison extends PathReport {
  readonly violations: readonly InstanceVerdict[];
  /** The runs that left the diagram and are no violations, and the tests that the lock does not have. */
  readonly otherPaths: readonly TakenPath[];
  readonly newTests: readonly string[];
  readonly tests: LockedTests;
  /** What a migrated entry lacks to judge the paths. */
  readonly unlisted: readonly string[];
  /** The changes that may be harmless or bugs. All but `handlers` are tests. */
  readonly doubts: {
    readonly handlers: readonly GuessedHandler[];
    readonly skipping: readonly string[];
    readonly swapped: readonly string[];
    readonly oversized: readonly string[];
  };
}

const NO_ENTRY = { paths: [], undrawn: [] };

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
  const calls = undrawn.filter(({ step }) => step.write === undefined);
  const namesOf = (kind: keyof KnownCode): string[] =>
    (tables.layers ?? []).flatMap(({ first }) => (first.kind === kind ? first.name : []));
  const lists = {
    undrawn: calls.map(({ name }) => name),
    reads: namesOf('reads'),
    conditions: namesOf('conditions'),
    digests: namesOf('digests'),
    handled: acceptedHandlers(contract, paths),
    oversized: oversizedTestsIn(tables),
  };
  const entry = entryOf(contract, tests, { paths: judged, lacking, ...lists });
  const { locked } = policyOf(contract);
  const before = locked ?? NO_ENTRY;
  const changes = new SuiteComparer(contract, before, tests, judged).compare();
  const writes = undrawn.filter(({ step: { write = '' } }) => changes.newWrites.has(write));
  const isNew = ({ name, step }: (typeof undrawn)[number]): boolean =>
    locked?.undrawn.includes(name) === false && step.run.outcome === 'conforms' && effectOfName(step.text) !== 'read';
  const others = calls.filter((call) => isNew(call) && writes.every(({ name }) => name !== call.name));
  const otherPaths = judged.filter(({ kind, isElsewhere }) => (kind === 'stops' || kind === 'skips') && !isElsewhere);
  const ofNewTests = otherPaths.filter(({ test }) => tests.nameOf(test) === undefined);
  const listed = new Set(entry.paths.flatMap((path) => path.tests));
  return {
    entry,
    tests,
    earlyExits: otherPaths.flatMap(({ violation }) => violation?.violations.slice(0, 1) ?? []),
    newSteps: [...others, ...writes].map(({ step }) => step),
    violations: [
      ...[...unexplained].flatMap(({ violation }) => violation ?? []),
      ...violationsOf(contract, changes, made),
    ],
    otherPaths,
    unlisted: unlistedIn(contract, before, tests, judged),
    doubts: {
      handlers: unacceptedHandlers(before, paths),
      skipping: doubtfulSkips(contract, before, ofNewTests, lists.digests),
      swapped: changes.swapped,
      oversized:
        locked === undefined ? [] : lists.oversized.filter((test) => locked.oversized?.includes(test) !== true),
    },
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
