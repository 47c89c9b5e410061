// A violation of a rule between runs shows both runs.
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { runProgram } from '../../harness/cli/index.ts';
import { captureIo } from '../../harness/testing/index.ts';
import { inBrowser } from './testing/report-tab.ts';

const OVERLAP = 'tests/core/rules/cases/one-at-a-time-in-lines-bad';
const folder = mkdtempSync(join(tmpdir(), 'asdrawn-'));
afterAll(() => {
  rmSync(folder, { recursive: true });
});

function write(name: string, ...lines: readonly string[]): string {
  writeFileSync(join(folder, name), `${lines.join('\n')}\n`);
  return join(folder, name);
}

async function check(...args: readonly string[]): Promise<string> {
  const io = captureIo();
  expect(await runProgram(io, ['check', ...args], '0')).toBe(1);
  return io.printed();
}

/** The run and the line of each row, such as `other 4`. */
const rowsIn = (text: string): string[] =>
  [...text.matchAll(/(this|other) run,? +\S+:(\d+)/g)].map(([, run, line]) => `${run} ${line}`);

test('the terminal and Markdown show an overlap until the other run leaves the section', async () => {
  // The terminal shows as many rows as fit on a screen, and a long path would wrap them.
  cpSync(OVERLAP, folder, { recursive: true });
  const args = [join(folder, 'flow.mmd'), `--trace=${join(folder, 'app.log')}`];
  const printed = await check(...args, `--markdown=${join(folder, 'summary.md')}`);
  const rows = ['other 1', 'this 3', 'other 4', 'other 6', 'this 9', 'other 10', 'this 11'];
  expect(printed).toContain('← breaks the rule');
  expect(rowsIn(printed)).toEqual(rows);
  expect(rowsIn(readFileSync(join(folder, 'summary.md'), 'utf8'))).toEqual(rows);
  expect(rowsIn(await check(...args, '--verbose'))).toEqual([...rows, 'this 12']);
});

test('the terminal shows the event that the reason names, however many events follow it', async () => {
  const types = ['redeem', 'issue', 'pack', 'ship', 'bill', 'close'];
  const arrows = types
    .map((type) => `Web-)Shop: ${type}(requestId)`)
    .toSpliced(2, 0, 'Note over Shop: once per coupon');
  const events = [1, 2].flatMap((requestId) =>
    types.map((type) => JSON.stringify({ from: 'Web', to: 'Shop', type, requestId, coupon: 'x' })),
  );
  const printed = await check(
    write('once.mmd', 'sequenceDiagram', ...arrows),
    `--trace=${write('once.jsonl', ...events)}`,
  );
  expect(rowsIn(printed)).toEqual(['other 1', 'other 2', 'this 7', 'this 8', 'this 9']);
});

test('the headline for a forbidden line of a log names no participants', async () => {
  write(
    'jobs.bindings.yaml',
    readFileSync(`${OVERLAP}/flow.bindings.yaml`, 'utf8'),
    "forbid: { panic: { line: 'panic in job {requestId}' } }",
  );
  const lines = ['job 1 wants x', 'job 1 may go ahead', 'panic in job 1', 'job 1 is at work', 'job 1 steps back'];
  const log = write('jobs.log', ...lines.map((line) => `2026-05-06T09:00:00.000Z INFO ${line}`));
  const printed = await check(write('jobs.mmd', readFileSync(`${OVERLAP}/flow.mmd`, 'utf8')), `--trace=${log}`);
  expect(printed).toContain(': the log has a line that the binding forbids\n');
});

inBrowser('the report of a broken rule', (tab) => {
  test('the two runs stand side by side on the first screen, and their lines stay text', async () => {
    const log = tab.write('app.log', readFileSync(`${OVERLAP}/app.log`, 'utf8').replaceAll('x-7', '<b>x</b>'));
    const page = await tab.open(await tab.report('check', `${OVERLAP}/flow.mmd`, `--trace=${log}`));
    const column = (number: number): Promise<string[]> =>
      page.locator(`.both-runs td:nth-child(${number}) .muted`).allInnerTexts();
    expect(await column(1)).toEqual([1, 4, 6, 10].map((line) => `${log}:${line}`));
    expect(await column(2)).toEqual([3, 9, 11].map((line) => `${log}:${line}`));
    expect(await tab.shown('.both-runs').innerText()).toContain('job 1 wants <b>x</b>');
    expect(await tab.isOnScreen('.both-runs')).toBe(true);
    expect((await page.locator('.both-runs th .mono').allInnerTexts()).join()).toBe('requestId=1,requestId=3');
    const [runs, caption] = await Promise.all(['.both-runs', 'figcaption'].map((one) => tab.shown(one).boundingBox()));
    expect(runs!.y).toBeLessThan(caption!.y);
    for (const pane of ['expected', 'actual'])
      expect(await tab.shown(`[data-slot=${pane}] [data-mark=bad] .mark`).textContent()).toBe('breaks the rule');
  });

  test('the numbers that a rule orders are shown, although they are called a token', async () => {
    const arrows = ['Editor-)Locks: write(requestId, token)', 'Note over Locks: token increases'];
    const events = [34, 33].map((token, requestId) =>
      JSON.stringify({ from: 'Editor', to: 'Locks', message: 'write', requestId, token }),
    );
    const diagram = tab.write('fenced.mmd', 'sequenceDiagram', ...arrows);
    await tab.open(await tab.report('check', diagram, `--trace=${tab.write('fenced.jsonl', ...events)}`));
    expect(await tab.textOf('main')).toMatch(/has token 33, after token 34/);
  });
});
