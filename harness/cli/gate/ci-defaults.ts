/** What a CI job demands by default. */
import type { CheckFlags } from './check-flags.ts';

/**
 * In CI, a run of the whole suite needs every test of the lock, since a skipped test could hide a lost call. A command
 * after `--` may select tests on purpose, a shard has only some, and `--update-lock` would forget the others.
 */
export function ciDefaults(flags: Partial<CheckFlags>): Pick<CheckFlags, 'allTests'> {
  const isCi = !/^(?:|0|false)$/iu.test(process.env['CI'] ?? '');
  const exemptions = [flags.command, flags.trace, flags.saveResult, flags.updateLock];
  return isCi && exemptions.every((flag) => flag === undefined) ? { allTests: true } : {};
}
