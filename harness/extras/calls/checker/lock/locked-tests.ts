/** Relates the tests of a recording to those in the lock. */
import { lockedName, ownTitleOf, readTestId, tableOfTest, titleOfTest } from '../../lock-entries/index.ts';
import type { Contract, LockedPath } from '../../../../core/contract/index.ts';
import type { TestStatus } from '../../../../core/trace/index.ts';
import { policyOf } from '../policy.ts';

/** What stays the same when a file moves, when a suite or class is renamed, and when both happen. */
const LIKENESSES: readonly ((id: string) => string)[] = [
  (id) => titleOfTest(id).replace(/^[^:]+\.py::/u, ''),
  (id) => `${readTestId(id).file}#${ownTitleOf(id)}`,
  ownTitleOf,
];

/** By the new name of a test: its old one, if only one test that is gone resembles it. */
export function renamedTests(before: ReadonlySet<string>, now: ReadonlySet<string>): Map<string, string> {
  const gone = new Set([...before].filter((name) => !now.has(name)));
  const renamed = new Map<string, string>();
  for (const keyOf of gone.size === 0 ? [] : LIKENESSES) {
    const old = Map.groupBy([...gone], keyOf);
    const added = [...now].filter((id) => !before.has(id) && !renamed.has(id));
    for (const [key, ids] of Map.groupBy(added, keyOf)) {
      const [name = '', id = '', ...others] = [...(old.get(key) ?? []), ...ids];
      if (others.length === 0 && gone.delete(name)) renamed.set(id, name);
    }
  }
  return renamed;
}

/** The tests in a diagram's entry. `statuses` may come from several shards. */
export class LockedTests {
  /** The tests of the lock that still exist, but did not run. They are named as in the lock. */
  readonly notRun: ReadonlySet<string>;
  /** The arrows that those tests made. It is empty unless the run `isPartial`. */
  readonly vouched: ReadonlySet<number>;
  /** Some tests did not run, and an update of the lock is not about to forget them. */
  readonly isPartial: boolean;
  /** The command failed, so the lock must not forget the tests that did not pass. */
  readonly mayHaveFailed: boolean;
  readonly #drawn: Contract['drawn'];
  readonly #paths: readonly LockedPath[];
  readonly #names: ReadonlySet<string>;
  readonly #existing: ReadonlySet<string | undefined>;
  /** The tests of the lock that ran, named as in the lock. */
  readonly ran: ReadonlySet<string | undefined>;
  readonly #tables: ReadonlySet<string>;
  readonly #renamed: ReadonlyMap<string, string>;

  constructor(contract: Contract, statuses: readonly TestStatus[], recorded: readonly string[] = []) {
    const idsOf = (wanted: TestStatus['status']): string[] =>
      statuses.filter(({ status }) => status === wanted).map(({ id }) => id);
    const ran = [...recorded, ...idsOf('ran')];
    // A shard that did not run a file cannot tell which of its tests are gone.
    const settled = new Set([...ran, ...idsOf('gone')]);
    const { locked, needsAllTests, acceptsChanges } = policyOf(contract);
    this.#drawn = contract.drawn;
    this.#paths = locked?.paths ?? [];
    this.#names = new Set(this.#paths.flatMap(({ tests }) => tests));
    const unknown = [...new Set(ran)].filter((id) => !this.#names.has(id));
    // A row that has a new number seems to be still in its file.
    const renumbered = new Set(unknown.filter((id) => tableOfTest(id) !== id).map(tableOfTest));
    const waiting = idsOf('not-run').filter((id) => !settled.has(id) && !renumbered.has(tableOfTest(id)));
    const present = new Set([...ran, ...waiting]);
    this.#renamed = renamedTests(this.#names, present);
    this.ran = new Set(ran.map((id) => this.nameOf(id)));
    const tables = new Set([...present].map(tableOfTest));
    this.#tables = new Set([...this.#names].map(tableOfTest).filter((table) => tables.has(table)));
    this.#existing = new Set([...present].map((id) => this.nameOf(id)));
    this.notRun = new Set(waiting.flatMap((id) => this.nameOf(id) ?? []));
    this.mayHaveFailed = statuses.some(({ mayHaveFailed }) => mayHaveFailed);
    const forgetsTests = needsAllTests && acceptsChanges && !this.mayHaveFailed;
    this.isPartial = this.notRun.size > 0 && !forgetsTests;
    this.vouched = this.arrowsOf((name) => this.isPartial && this.notRun.has(name));
  }

  /** The name of a test in the lock, which may have only its title. */
  nameOf(id: string): string | undefined {
    if (this.#names.has(id)) return id;
    const title = titleOfTest(id);
    return this.#names.has(title) ? title : this.#renamed.get(id);
  }

  /** Whether a test of the lock ran, or is still in a file. */
  exists(name: string): boolean {
    return this.#existing.has(name);
  }

  /** Whether both the lock and the project have rows of a table. */
  hasTable(table: string): boolean {
    return this.#tables.has(table);
  }

  /** The locked paths of some tests, without the other tests. */
  pathsOf(isWanted: (name: string) => boolean): LockedPath[] {
    return this.#paths
      .map((path) => ({ ...path, tests: path.tests.filter(isWanted) }))
      .filter(({ tests }) => tests.length > 0);
  }

  /** The arrows that some tests made, according to the lock. */
  arrowsOf(isWanted: (name: string) => boolean): Set<number> {
    const calls = new Set(this.pathsOf(isWanted).flatMap((path) => path.calls));
    return new Set(this.#drawn.filter((arrow) => calls.has(lockedName(arrow))).map(({ index }) => index));
  }
}
