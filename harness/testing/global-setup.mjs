import { execFileSync } from 'node:child_process';
import { join } from 'node:path';

/**
 * Bundles the CLI before each test run. Tests that need a real process start the bundle, which is several times faster than
 * starting the sources. Jest requires the default export.
 * @returns {void}
 */
export default function buildCli() {
  execFileSync(process.execPath, ['harness/cli/bundle.mjs'], { cwd: join(import.meta.dirname, '../..') });
}
