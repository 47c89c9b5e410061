// Checks the reference control plane against every diagram in this folder, or against those that `-t` selects.
import { appendFileSync, rmSync } from 'node:fs';
import { beforeAll, expect, test } from '@jest/globals';
import { loadChecks } from '../tests/specs/testing/load-checks.ts';

const REPORT = 'reports/index.html';

// The last report must not outlive an edit after which the code does not even load.
rmSync(REPORT, { force: true });
const { checkFolder, loadFolder, loadHttpRun } = await loadChecks();

const { ASDRAWN_SPECS = 'specs', ASDRAWN_SCHEDULES = '3', ASDRAWN_GRID } = process.env;
// harness/testing/jest/global-setup.mjs sets these.
const { ASDRAWN_SUMMARY_FILE, ASDRAWN_TEST_PATTERN = '', ASDRAWN_WATCH_CACHE } = process.env;
if (!/^\d+$/.test(ASDRAWN_SCHEDULES)) throw new Error('ASDRAWN_SCHEDULES must be a whole number');
const folder = await loadFolder(ASDRAWN_SPECS);
const pattern = new RegExp(ASDRAWN_TEST_PATTERN, 'i');
let failures: ReadonlyMap<string, string> = new Map();

/** harness/testing/jest/global-teardown.mjs prints the text below Jest's totals. */
function addToSummary(text: string): void {
  appendFileSync(ASDRAWN_SUMMARY_FILE!, text);
}

beforeAll(async () => {
  const result = await checkFolder(folder, {
    html: REPORT,
    randomCount: Number(ASDRAWN_SCHEDULES),
    isFull: ASDRAWN_GRID === 'full',
    pattern,
    cache: ASDRAWN_WATCH_CACHE,
    printProgress: (line) => process.stderr.write(line),
  });
  failures = result.failures;
  if (result.summary !== '') addToSummary(result.summary);
}, 3_600_000);

for (const [name, title] of folder.titles)
  test(title, () => {
    const text = failures.get(name) ?? 'this diagram has no verdict';
    // The text marks the line of the diagram. A stack trace would point at this file instead.
    if (text !== '') throw Object.assign(new Error(text), { stack: text });
  });

test('over real HTTP, the conformance scenario ends, and the invariants hold', async () => {
  const { runOverHttp } = await loadHttpRun();
  const passing = new Map([...folder.diagrams].filter(([name]) => failures.get(name) === ''));
  const { problems, warnings } = await runOverHttp(passing, ASDRAWN_WATCH_CACHE);
  addToSummary(warnings.join(''));
  expect(problems).toEqual([]);
}, 300_000);
