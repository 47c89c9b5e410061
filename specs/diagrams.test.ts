// Checks the reference control plane against every diagram in this folder. `npm run test:specs` runs only this file.
import { appendFileSync } from 'node:fs';
import { beforeAll, expect, test } from '@jest/globals';
import { checkFolder, loadFolder, type FolderResult } from '../tests/specs/testing/check-folder.ts';
import { runOverHttp } from '../tests/specs/testing/http-run.ts';

const { ASDRAWN_SPECS = 'specs', ASDRAWN_SCHEDULES = '3', ASDRAWN_GRID, ASDRAWN_SUMMARY_FILE } = process.env;
if (!/^\d+$/.test(ASDRAWN_SCHEDULES)) throw new Error('ASDRAWN_SCHEDULES must be a whole number');
const folder = await loadFolder(ASDRAWN_SPECS);
let result: FolderResult;

/** harness/testing/global-teardown.mjs prints the text below Jest's totals. */
function addToSummary(text: string): void {
  appendFileSync(ASDRAWN_SUMMARY_FILE!, text);
}

beforeAll(async () => {
  result = await checkFolder(folder, {
    html: 'reports/index.html',
    randomCount: Number(ASDRAWN_SCHEDULES),
    isFull: ASDRAWN_GRID === 'full',
  });
  addToSummary(result.summary);
}, 3_600_000);

for (const [name, title] of folder.titles)
  test(title, () => {
    const text = result.failures.get(name) ?? 'this diagram has no verdict';
    // The text marks the line of the diagram. A stack trace would point at this file instead.
    if (text !== '') throw Object.assign(new Error(text), { stack: text });
  });

test('over real HTTP, the conformance scenario ends, and the invariants hold', async () => {
  const passing = new Map([...folder.diagrams].filter(([name]) => result.failures.get(name) === ''));
  const { problems, warnings } = await runOverHttp(passing);
  addToSummary(warnings.join(''));
  expect(problems).toEqual([]);
}, 300_000);
