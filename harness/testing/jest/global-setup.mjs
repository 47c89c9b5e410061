import { randomUUID } from 'node:crypto';
import { existsSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { CODE, stampOf } from './file-stamps.mjs';
import { noteRunStart } from './watch-plugin.mjs';

const GIVEN_DATE = process.env.SOURCE_DATE_EPOCH;
const WATCH_CACHE = join(tmpdir(), `asdrawn-watch-${randomUUID()}`);

process.once('exit', () => rmSync(WATCH_CACHE, { recursive: true, force: true }));

/**
 * Prepares each run. Jest requires the default export.
 * @param {import('@jest/types').Config.GlobalConfig} config
 * @returns {void}
 */
export default function setUp({ testNamePattern = '', watch, watchAll }) {
  // No test uses the network. Node would read these certificates at each of some thousand starts.
  delete process.env.NODE_EXTRA_CA_CERTS;
  // Our tests must stay out of a job's summary.
  delete process.env.GITHUB_STEP_SUMMARY;
  // Reports show the time. With one date for the whole run, a test can compare the reports of two commands.
  process.env.SOURCE_DATE_EPOCH = GIVEN_DATE ?? String(Math.floor(Date.now() / 1000));
  // specs/diagrams.test.ts leaves the conformance summary here, for the teardown.
  process.env.ASDRAWN_SUMMARY_FILE = join(tmpdir(), `asdrawn-summary-${randomUUID()}.txt`);
  // Jest does not tell a test file which of its tests will run.
  process.env.ASDRAWN_TEST_PATTERN = testNamePattern;
  delete process.env.ASDRAWN_WATCH_CACHE;
  if (watch || watchAll) setUpWatchedRun();
}

/** @returns {void} */
function setUpWatchedRun() {
  noteRunStart([...CODE, 'specs', process.env.ASDRAWN_SPECS ?? 'specs']);
  // Results are reused only by this Jest process, and only while the code is the same.
  const cache = join(WATCH_CACHE, stampOf(CODE));
  if (!existsSync(cache)) rmSync(WATCH_CACHE, { recursive: true, force: true });
  process.env.ASDRAWN_WATCH_CACHE = cache;
}
