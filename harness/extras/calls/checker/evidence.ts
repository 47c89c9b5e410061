/** What one test shows that decides how the calls of another test are read. */
import { TestGroup } from './test-group.ts';

/**
 * - `mocked`: a run had a mock in place of this function of a participant.
 * - `deferred`: in this test, a call returned without making the calls that are drawn inside it.
 * - `resumed`: in this test, another function of that participant made them.
 * - `stress`: this test made more calls than can be recorded, and is left out.
 * - `succeeds`: a run took this branch although nothing had failed.
 * - `site`: in a conforming run, this line of code was this arrow of a function that is drawn twice.
 */
export type Observation = readonly [
  kind: 'mocked' | 'stress' | 'deferred' | 'resumed' | 'succeeds' | 'site',
  ...subject: readonly (string | number | undefined)[],
];

type InTest = 'deferred' | 'resumed' | 'stress';

/**
 * A set that only grows. Tests are read in any order, so an answer of `has` may be outdated by a later test. The
 * recording is then read again, and the verdict does not depend on the order of the tests.
 */
export class Evidence {
  /** The tests of the call tree that is being checked. */
  group = new TestGroup([]);
  readonly #observed = new Set<string>();
  readonly #denied = new Set<string>();

  add(...observation: Observation): void {
    this.#observed.add(observation.join('\n'));
  }

  has(...observation: Observation): boolean {
    const key = observation.join('\n');
    if (!this.#observed.has(key)) this.#denied.add(key);
    return this.#observed.has(key);
  }

  addInTest(kind: InTest, message?: number): void {
    for (const { title } of this.group.tests) this.add(kind, title, message);
  }

  hasInTest(kind: InTest, message?: number): boolean {
    return this.group.decide(({ title }) => this.has(kind, title, message)) === true;
  }

  /** Ends a pass over the recording, and says whether one of its answers was outdated. */
  endPass(): boolean {
    const isOutdated = [...this.#denied].some((key) => this.#observed.has(key));
    this.#denied.clear();
    return isOutdated;
  }
}
