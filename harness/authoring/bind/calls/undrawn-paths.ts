/** Tells the tests that take an undrawn path from those that show a difference between the diagram and the code. */
import type { InstanceVerdict, SpecVerdict, Violation } from '../../../checking/verdict/index.ts';

/** `tests`: each test to leave out, with its first violation. `violations`: those of the other tests. */
export interface UndrawnPaths {
  readonly tests: ReadonlyMap<string, string>;
  readonly violations: readonly Violation[];
  /** The violations of the tests that are left out. */
  readonly excused: readonly Violation[];
  /** The arrows that the other tests take. */
  readonly taken: ReadonlySet<number>;
}

const arrowsOf = ({ kind, arrow, mustFollow }: Violation): (number | null)[] =>
  kind === 'out-of-order' ? [arrow, mustFollow] : [arrow];

/**
 * A test is left out if it violates only arrows that other tests take as drawn, beside those that no test does. A
 * difference that all tests show therefore stays. The verdict must list all its instances.
 */
export function undrawnPaths({ instances }: SpecVerdict): UndrawnPaths {
  const holds = (runs: readonly InstanceVerdict[], violation: Violation): boolean =>
    runs.some(({ taken, violations }) =>
      arrowsOf(violation).every(
        (arrow) => arrow === null || (arrow in taken && !violations.flatMap(arrowsOf).includes(arrow)),
      ),
    );
  const runs = [
    ...new Map(instances.map((one) => [JSON.stringify([one.taken, one.violations.map(arrowsOf)]), one])).values(),
  ];
  const closest = runs.filter(({ violations }) => !violations.some((violation) => holds(runs, violation)));
  const tests = new Map<string, string>();
  for (const {
    key: { test },
    violations,
    events,
  } of instances) {
    // A stale name is reported without a run, so without events.
    const undrawn = violations.find((violation) => events > 0 && holds(closest, violation));
    if (test !== undefined && undrawn !== undefined && !tests.has(test)) tests.set(test, undrawn.text);
  }
  // A test that takes both paths may be the only one to take the drawn path. Without it, nothing would be checked.
  if (instances.every(({ key: { test = '' }, events }) => events === 0 || tests.has(test))) tests.clear();
  const kept = instances.filter(({ key: { test = '' }, events }) => events === 0 || !tests.has(test));
  const taken = new Set(kept.flatMap((one) => Object.keys(one.taken).map(Number)));
  const excused = instances.filter(({ key: { test = '' } }) => tests.has(test)).flatMap(({ violations }) => violations);
  return { tests, violations: kept.flatMap(({ violations }) => violations), excused, taken };
}
