/** Pairs the tests of a recording with those of the lock, and finds the ones that take other paths. */
import { groupsOf } from '../../../../core/base/collections/index.ts';
import type { Contract, LockedPath, LockEntry } from '../../../../core/contract/index.ts';
import { tableOfTest } from '../../lock-entries/index.ts';
import type { TakenPath } from '../../../../core/checker/results/partition-result.ts';
import { PathComparer, type Change } from './differences.ts';
import type { LockedTests } from './locked-tests.ts';
import { withUnlistedStart } from './unlisted.ts';

/** The changes of one test. `former` is the locked test that it was compared with, if that has another name. */
export interface ChangedTest {
  readonly changes: readonly Change[];
  readonly former?: string;
}

/** What differs from the lock. */
export interface SuiteChanges {
  readonly changed: readonly ChangedTest[];
  /** The tests that still run and no longer enter the diagram, each with the call by which it did. */
  readonly departed: readonly { readonly test: string; readonly call: string }[];
  readonly newWrites: ReadonlySet<string>;
  /** The numbered cases that take each other's paths. */
  readonly swapped: readonly string[];
}

/** A test under its name in the lock. A new test has no `locked` paths, and one that is gone has no `paths`. */
interface Test {
  readonly name: string;
  readonly locked: readonly LockedPath[];
  readonly paths: readonly TakenPath[];
}

/** Compares one suite with one entry. */
export class SuiteComparer {
  readonly #entry: LockEntry;
  readonly #tests: LockedTests;
  readonly #paths: readonly TakenPath[];
  readonly #comparer: PathComparer;
  /** If the diagram is checked without its alternatives: the tests that have runs of theirs. */
  readonly #shared: ReadonlySet<string>;

  constructor(contract: Contract, entry: LockEntry, tests: LockedTests, paths: readonly TakenPath[]) {
    this.#entry = entry;
    this.#tests = tests;
    this.#paths = paths;
    this.#comparer = new PathComparer(contract, entry, paths);
    this.#shared = new Set(paths.some(({ isElsewhere }) => isElsewhere) ? [] : entry.shared);
  }

  compare(): SuiteChanges {
    const tests = this.#allTests();
    const pools = Map.groupBy(tests, (test) => this.#poolOf(test));
    const named = pools.get(undefined) ?? [];
    pools.delete(undefined);
    const writing = this.#entry.paths.length > 0 ? tests.map((test) => this.#newWritesOf(test)) : [];
    const seesDepartures = !this.#tests.isPartial && withUnlistedStart(this.#entry, this.#paths).length === 0;
    return {
      changed: [
        ...named.map((test) => ({ changes: this.#changesOf(test, test) })),
        ...[...pools.values()].flatMap((pool) => this.#leftOverIn(pool)),
        ...writing.map((changes) => ({ changes })),
      ],
      departed: seesDepartures ? named.flatMap((test) => this.#departureOf(test)) : [],
      swapped: [...pools.values()].flatMap((pool) => this.#swappedIn(pool)),
      newWrites: new Set(writing.flat().flatMap(({ differences }) => differences.map(({ step }) => step.name))),
    };
  }

  /** A test that already violates needs no second verdict, and one that varies is held only to the diagram. */
  #allTests(): Test[] {
    const { paths, varying = [] } = this.#entry;
    const rows = paths.flatMap((path) => path.tests.map((name) => ({ name, path })));
    const before = Map.groupBy(rows, ({ name }) => name);
    const now = Map.groupBy(this.#paths, ({ test }) => this.#tests.nameOf(test) ?? test);
    return [...new Set([...before.keys(), ...now.keys()])]
      .sort()
      .filter((name) => !varying.includes(name))
      .map((name) => ({ name, locked: (before.get(name) ?? []).map(({ path }) => path), paths: now.get(name) ?? [] }))
      .filter((test) => test.paths.every(({ kind, isElsewhere }) => kind !== 'differs' || isElsewhere));
  }

  /** The tests of a pool are paired by their paths. Undefined for a test that is known by its name. */
  #poolOf({ name }: Test): string | undefined {
    const table = tableOfTest(name);
    const isKnown = this.#tests.exists(name);
    if (table !== name && (isKnown || this.#tests.hasTable(table))) return table;
    return isKnown ? undefined : '';
  }

  readonly #isExcused = ({ isElsewhere, test }: TakenPath): boolean => isElsewhere || this.#shared.has(test);

  #changesOf({ paths }: Test, { name, locked }: Test): Change[] {
    // In a lock without files, another path under this title may be that of a test which did not run.
    if (locked.length > 1 && this.#tests.notRun.has(name)) return [];
    return this.#comparer.changesOf(paths, locked, this.#isExcused);
  }

  #newWritesOf({ paths }: Test): Change[] {
    return paths
      .filter((path) => !this.#isExcused(path))
      .map((path) => ({ path, differences: this.#comparer.newWrites(path).map((step) => ({ kind: 'gained', step })) }));
  }

  /** Other flows may start or stop using an inner layer, so only a call from outside counts. */
  #departureOf({ name, locked, paths }: Test): SuiteChanges['departed'] {
    const isLeft = (one: LockedPath): boolean => !paths.some((path) => this.#comparer.areComparable(path, one));
    const entered = this.#tests.ran.has(name) ? locked.filter(({ inside }) => inside === undefined) : [];
    return entered
      .filter(isLeft)
      .slice(0, 1)
      .map(({ calls: [call = ''] }) => ({ test: name, call }));
  }

  /** Tests that are left over on one side only are gone, or new. */
  #leftOverIn(pool: readonly Test[]): ChangedTest[] {
    const size = ({ paths }: Test): number => paths.flatMap(({ visible }) => visible).length;
    const old = groupsOf(
      pool.filter(({ locked }) => locked.length > 0),
      ({ locked }) => locked.map((path) => this.#entry.paths.indexOf(path)).join(),
    );
    // A test with mocks fits more locked tests, so it chooses last.
    const added = pool
      .filter(({ paths }) => !paths.every(this.#isExcused))
      .sort((one, other) => size(other) - size(one));
    const unpaired = added.filter(
      (test) => old.find((alike) => alike.slice(0, 1).some((one) => this.#areEqual(test, one)))?.pop() === undefined,
    );
    const gone = old.flatMap((alike) => alike.filter(({ name }) => !this.#tests.notRun.has(name)).slice(0, 1));
    const distance = ({ changes }: ChangedTest): number => changes.flatMap(({ differences }) => differences).length;
    return unpaired.flatMap((test) =>
      gone
        .map((one) => ({ changes: this.#changesOf(test, one), former: one.name }))
        .filter(distance)
        .sort((one, other) => distance(one) - distance(other))
        .slice(0, 1),
    );
  }

  /** Inserting or removing rows renumbers the others, but keeps their order. */
  #swappedIn(pool: readonly Test[]): string[] {
    const changed = pool.filter((test) => this.#changesOf(test, test).length > 0);
    if (changed.length === 0) return [];
    const order = new Intl.Collator('en', { numeric: true });
    const rows = pool.toSorted((one, other) => order.compare(one.name, other.name));
    const before = rows.filter(({ locked }) => locked.length > 0);
    const now = rows.filter(({ paths }) => !paths.every(this.#isExcused));
    const keepsOrder =
      isSubsequence(before, now, (old, test) => this.#areEqual(test, old)) ||
      isSubsequence(now, before, (test, old) => this.#areEqual(test, old));
    return keepsOrder ? [] : changed.map(({ name }) => name);
  }

  #areEqual(test: Test, old: Test): boolean {
    const fits = (path: TakenPath, one: LockedPath): boolean => this.#comparer.areComparable(path, one);
    return (
      old.locked.every((one) => test.paths.some((path) => fits(path, one))) &&
      test.paths.every((path) => this.#isExcused(path) || old.locked.some((one) => fits(path, one))) &&
      this.#changesOf(test, old).length === 0
    );
  }
}

function isSubsequence(
  part: readonly Test[],
  whole: readonly Test[],
  fits: (own: Test, other: Test) => boolean,
): boolean {
  let found = 0;
  for (const other of whole) {
    const own = part[found];
    if (own !== undefined && fits(own, other)) found += 1;
  }
  return found === part.length;
}
