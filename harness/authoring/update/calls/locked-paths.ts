/** Compares the tests with the lock, to tell the changes of the code from the paths that it has always had. */
import type { InstanceVerdict, SpecVerdict } from '../../../core/verdict/index.ts';
import { followEdits, lockedName, titleOfTest } from '../../../extras/calls/lock-entries/index.ts';
import type { Contract } from '../../../core/contract/index.ts';

/** The verdict without the calls that a test has always skipped or stopped before, and that other tests still make. */
export function withoutAcceptedSkips(verdict: SpecVerdict, { lock, drawn }: Contract): SpecVerdict {
  if (lock?.entry === undefined) return verdict;
  const { paths } = followEdits(lock.entry, drawn).entry;
  const locked = new Set(paths.flatMap(({ calls }) => calls));
  const made = verdict.arrows.filter((arrow) => arrow.events > 0 && locked.has(lockedName(arrow)));
  const skipping = paths.filter(({ run }) => run === 'skips' || run === 'stops');
  const withoutSkips = (run: InstanceVerdict): InstanceVerdict => {
    const skipped = skipping
      .filter(({ tests }) => tests.some((test) => titleOfTest(test) === run.key['test']))
      .flatMap(({ calls }) => made.filter((arrow) => !calls.includes(lockedName(arrow))));
    const violations = run.violations.filter(
      ({ kind, arrow }) => kind !== 'missing' || !skipped.some(({ index }) => index === arrow),
    );
    return { ...run, violations };
  };
  return { ...verdict, instances: verdict.instances.map(withoutSkips) };
}

/** The arrows whose calls a locked test makes now, and did not make before. A run that fails hides that. */
export function gainedArrows({ arrows, paths }: SpecVerdict, { lock }: Contract): number[] {
  const before = lock?.entry?.paths ?? [];
  const hasGained = (test: string, call: string): boolean => {
    const own = before.filter(({ tests }) => tests.includes(test));
    return own.length > 0 && own.every(({ calls }) => !calls.includes(call));
  };
  const now = paths?.entry.paths ?? [];
  const gained = now.flatMap(({ tests, calls }) => calls.filter((call) => tests.some((test) => hasGained(test, call))));
  return arrows.filter((arrow) => gained.includes(lockedName(arrow))).map(({ index }) => index);
}
