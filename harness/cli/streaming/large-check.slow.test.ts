import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, jest, test } from '@jest/globals';
import { captureIo, caseCount, readShorthand } from '../../testing/index.ts';
import { runProgram } from '../program.ts';
import { withProgress } from './progress-line.ts';

const folder = mkdtempSync(join(tmpdir(), 'asdrawn-test-'));
afterAll(() => {
  rmSync(folder, { recursive: true });
});

/** Two orders, each charged under the call that `parents` names, followed by unrelated events. */
async function checkOrders(parents: string, pings: number, ...flags: string[]) {
  const orders = readShorthand(
    [
      ...['p', 'q'].map((key) => `Web -> Shop order call=${key} order=${key}`),
      ...['p', 'q'].flatMap((key, at) => [
        `Shop -> Bank charge call=c${key} parent=${parents[at]} order=${key}`,
        `Bank -> Shop charged reply=c${key}`,
      ]),
      ...['p', 'q'].map((key) => `Shop -> Web done reply=${key}`),
    ].join('\n'),
  ).events.map(({ event }) => JSON.stringify(event));
  const noise = Array.from(
    { length: pings },
    (_, at) => `{"seq":${at + 10},"from":"X","to":"Y","kind":"async","label":"ping"}`,
  );
  writeFileSync(
    join(folder, 'spec.mmd'),
    'sequenceDiagram\nWeb->>Shop: order\nShop->>Bank: charge\nBank-->>Shop: charged\nShop-->>Web: done\n',
  );
  writeFileSync(join(folder, 'spec.bindings.yaml'), 'parameters: {order: order}\ninstance: order\n');
  writeFileSync(join(folder, 'trace.ndjson'), ['{"kind":"begin"}', ...orders, ...noise].join('\n'));
  const io = captureIo();
  const code = await runProgram(
    io,
    ['check', join(folder, 'spec.mmd'), '--trace', join(folder, 'trace.ndjson'), ...flags],
    '0',
  );
  return [code, io.complained()];
}

test('a violation is still reported, however many unrelated events follow', async () => {
  const pings = caseCount(6_000, 1_000_000);
  expect(await checkOrders('qp', pings, '--max-partition-events', '10')).toEqual([1, '']);
  expect(await checkOrders('pq', pings, '--sure')).toEqual([0, '']);
});

test.each([
  ['--max-events', 2],
  ['--max-instances', 3],
  ['--max-runs', 3],
  ['--max-states', 3],
])('exceeding %s names that flag', async (flag, code) => {
  expect(await checkOrders('pq', 0, flag, '1')).toEqual([code, expect.stringContaining(flag)]);
  expect(await checkOrders('pq', 0, flag, '1000')).toEqual([0, '']);
});

test('a limit must be a positive integer', async () => {
  expect(await checkOrders('pq', 0, '--max-runs', 'many')).toEqual([2, expect.stringContaining('Use an integer')]);
});

test.each([
  [true, 700, '|reading the trace: 2,000 events|checking spec.mmd: 25%|'],
  [true, 1, ''],
  [false, 700, ''],
])('progress with terminal=%s and %i ms per step is "%s"', async (isErrorTerminal, stepMs, expected) => {
  const io = captureIo();
  let now = 0;
  await withProgress(
    { ...io, isErrorTerminal },
    (report) => {
      for (const events of [1_000, 2_000]) report({ phase: 'reading', events });
      report({ phase: 'checking', spec: 'spec.mmd', done: 1, total: 4 });
      return Promise.resolve();
    },
    () => (now += stepMs),
  );
  expect(io.complained().replaceAll('\r\u001b[K', '|')).toBe(expected);
});

test('the command erases its progress line on a terminal', async () => {
  await checkOrders('pq', 6_000);
  const io = captureIo();
  let now = 0;
  const clock = jest.spyOn(Date, 'now').mockImplementation(() => (now += 1_000));
  const args = ['check', join(folder, 'spec.mmd'), '--trace', join(folder, 'trace.ndjson')];
  await runProgram({ ...io, isErrorTerminal: true }, args, '0');
  clock.mockRestore();
  expect(io.complained().replaceAll('\r\u001b[K', '|')).toMatch(/^\|(?:reading|checking).*\|$/);
});
