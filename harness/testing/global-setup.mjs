import { execFileSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isBuildCurrent } from './build-state.mjs';

const ROOT = join(import.meta.dirname, '../..');

/**
 * Bundles the CLI if its sources have changed. Tests that need a real process start the bundle, which is several times faster than
 * starting the sources. Jest requires the default export.
 * @returns {void}
 */
export default function buildCli() {
  // No test uses the network. Node would read these certificates at each of some thousand starts.
  delete process.env.NODE_EXTRA_CA_CERTS;
  // Our tests must stay out of a job's summary.
  delete process.env.GITHUB_STEP_SUMMARY;
  // Reports show the time. With one date for the whole run, a test can compare the reports of two commands.
  process.env.SOURCE_DATE_EPOCH ??= String(Math.floor(Date.now() / 1000));
  // specs/diagrams.test.ts leaves the conformance summary here, for the teardown.
  process.env.ASDRAWN_SUMMARY_FILE = join(tmpdir(), `asdrawn-summary-${randomUUID()}.txt`);
  if (!isBuildCurrent(ROOT)) execFileSync(process.execPath, ['harness/cli/bundle.mjs'], { cwd: ROOT });
}
