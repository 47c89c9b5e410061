import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { factsOfTests } from './locked-tests.ts';
import type { ResultRecord } from './result-protocol.ts';
import { readResults, resultsOf } from './run-results.ts';

test.each([
  ['started passed', 0, 1],
  ['started skipped', 0, 0],
  ['started', 1, 0],
  ['started passed failed', 1, 0],
  ['started failed started passed', 1, 0],
  ['started passed started', 1, 0],
  ['started started passed', 0, 1],
  ['started passed:2 started failed:1', 0, 1],
])('"%s" under one name is %i failed and %i passed', (events, failedCount, passed) => {
  const records = events.split(' ').map((event) => {
    const [kind, attempt = 0] = event.split(':');
    return { kind, name: 'a', attempt: Number(attempt) } as ResultRecord;
  });
  const { failed, passedCount } = resultsOf(records);
  expect([failed.length, passedCount]).toEqual([failedCount, passed]);
});

test.each([
  [{ intact: '', 'a.ndjson': '{}\n', 'b.ndjson': '' }, /^$/],
  [{ 'a.ndjson': '{}\n' }, /cut short: a process could not write/],
  [{ intact: '', 'a.ndjson': '{}\n{' }, /cut short: a process ended/],
  [{ intact: '', 'a.results': '{"ki{}\n' }, /cut short: the result/],
])('the losses of %j match %s', async (files, expected) => {
  const folder = mkdtempSync(join(tmpdir(), 'asdrawn-results-'));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  const { losses } = await readResults(folder);
  rmSync(folder, { recursive: true });
  expect(losses.join()).toMatch(expected);
});

test.each([{ failed: new Set(['a.test.js#fails']) }, { failed: undefined, skipped: ['a.test.js#fails'] }])(
  'a failed or skipped test and its subtests are not gone, but a deleted test is (%#)',
  (results) => {
    const locked = ['passes', 'fails', 'fails > inner', 'deleted'].map((title) => `a.test.js#${title}`);
    const source = { list: () => ['a.test.js'], read: () => "test('passes', f); test('fails', shared);" };
    const { tests } = factsOfTests(locked, new Set(locked.slice(0, 1)), results, source);
    expect(tests?.map(({ status }) => status)).toEqual(['ran', 'not-run', 'not-run', 'gone']);
  },
);
