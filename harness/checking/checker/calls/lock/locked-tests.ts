/** Relates the tests of a recording to those in the lock. */
import { groupBy } from '../../../../base/collections/index.ts';
import { lockedName, type Contract, type LockedPath } from '../../../../diagrams/contract/index.ts';
import { titleOfTest, type TestStatus } from '../../../../traces/trace/index.ts';
import { policyOf } from '../policy.ts';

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
  /** By title: the tests that are no longer in their file. */
  readonly #displaced: ReadonlyMap<string, readonly string[]>;

  constructor(contract: Contract, statuses: readonly TestStatus[], recorded: readonly string[] = []) {
    const idsOf = (wanted: TestStatus['status']): string[] =>
      statuses.filter(({ status }) => status === wanted).map(({ id }) => id);
    const ran = [...recorded, ...idsOf('ran')];
    // A shard that did not run a file cannot tell which of its tests are gone.
    const settled = new Set([...ran, ...idsOf('gone')]);
    const waiting = idsOf('not-run').filter((id) => !settled.has(id));
    const present = new Set([...ran, ...waiting]);
    const { locked, needsAllTests, acceptsChanges } = policyOf(contract);
    this.#drawn = contract.drawn;
    this.#paths = locked?.paths ?? [];
    this.#names = new Set(this.#paths.flatMap(({ tests }) => tests));
    this.#displaced = groupBy(
      [...this.#names].filter((name) => !present.has(name)),
      titleOfTest,
    );
    this.#existing = new Set([...present].map((id) => this.nameOf(id)));
    this.notRun = new Set(waiting.flatMap((id) => this.nameOf(id) ?? []));
    this.mayHaveFailed = statuses.some(({ mayHaveFailed }) => mayHaveFailed);
    const forgetsTests = needsAllTests && acceptsChanges && !this.mayHaveFailed;
    this.isPartial = this.notRun.size > 0 && !forgetsTests;
    this.vouched = this.arrowsOf((name) => this.isPartial && this.notRun.has(name));
  }

  /** The name of a test in the lock. A test keeps its paths if its file has moved, or if the lock has only its title. */
  nameOf(id: string): string | undefined {
    if (this.#names.has(id)) return id;
    const title = titleOfTest(id);
    const [only, other] = this.#displaced.get(title) ?? [];
    if (this.#names.has(title)) return title;
    return other === undefined ? only : undefined;
  }

  /** Whether a test of the lock ran, or is still in a file. */
  exists(name: string): boolean {
    return this.#existing.has(name);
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
