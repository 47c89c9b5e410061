import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from '@jest/globals';
import { captureIo } from '../../testing/cli/capture-io.ts';
import { runProgram } from '../index.ts';

type Table = readonly (readonly string[])[];

const DIAGRAM = join(import.meta.dirname, '../testdata/own-traces/packet-list-export/flow.mmd');
const HEADER = ['time', 'from', 'to', 'message'];
const MESSAGES = ['Author Editor publish', 'Editor Mirror upload', 'Mirror Editor uploaded', 'Editor Author published'];

const folder = mkdtempSync(join(tmpdir(), 'asdrawn-'));
afterAll(() => {
  rmSync(folder, { recursive: true });
});

/** The messages in the drawn order, at these seconds. */
const tableAt = (...seconds: number[]): Table =>
  MESSAGES.map((message, at) => [`2026-03-14T09:05:1${seconds[at]}Z`, ...message.split(' ')]);
const byTime = ([one = '']: Table[number], [other = '']: Table[number]): number => one.localeCompare(other);
const SAMPLES = [
  ['faulty', tableAt(0, 2, 3, 1).toSorted(byTime), 1],
  ['correct', tableAt(0, 1, 2, 3), 0],
] as const;

const csvOf = (table: Table, header = HEADER): string => [header, ...table].map((row) => `${row.join(';')}\n`).join('');
const jsonOf = (table: Table, header = HEADER): string =>
  JSON.stringify(table.map((row) => Object.fromEntries(header.map((name, at) => [name, row[at]]))));

async function check(...args: string[]): Promise<{ code: number; output: string }> {
  const io = captureIo();
  const code = await runProgram(io, ['check', DIAGRAM, '--no-config', ...args], '0.0.0');
  return { code, output: io.printed() + io.complained() };
}

describe.each([
  ['csv', csvOf],
  ['json', jsonOf],
])('a sample in %s', (extension, serialize) => {
  const checkText = (text: string, ...args: string[]): ReturnType<typeof check> => {
    const file = join(folder, `trace.${extension}`);
    writeFileSync(file, text);
    return check('--trace', file, ...args);
  };
  const dated = (date: string) => (table: Table) =>
    table.map((row) => row.map((cell) => cell.replace(/2026-03-14T(.*)Z/, date)));

  test('is undecided if its rows are in the drawn order, and its times are not', async () => {
    const { code, output } = await checkText(serialize(tableAt(0, 2, 3, 1)));
    expect([code, output]).toEqual([3, expect.stringContaining('sort the file by time')]);
  });

  describe.each(SAMPLES)('that is %s', (_, clean, cleanCode) => {
    test.each([
      ['German dates', dated('14.03.2026 $1')],
      ['American dates', dated('3/4/26 $1 AM')],
      ['the newest first', (table: Table) => table.toReversed()],
      ['local dates and the newest first', (table: Table) => dated('04/03/2026 $1')(table).toReversed()],
    ])('keeps its verdict with %s', async (_name, save) => {
      expect((await checkText(serialize(save(clean)))).code).toBe(cleanCode);
    });

    test.each(HEADER)('keeps its verdict with a blank %s, or names the line', async (name) => {
      for (const blank of clean.keys()) {
        const table = clean.map((row, at) => (at === blank ? row.with(HEADER.indexOf(name), '') : row));
        const { code, output } = await checkText(serialize(table));
        const namesCause = /(?:is blank|a blank text).* in line|may be a message/.test(output);
        expect(code === cleanCode || namesCause ? 'right' : output).toBe('right');
      }
    });

    test('keeps its verdict with other names and --field', async () => {
      const text = serialize(clean, ['time', 'source', 'target', 'Next step']);
      const { code } = await checkText(text, '--field', 'text=Next step');
      expect(code).toBe(cleanCode);
    });
  });
});

test.each(SAMPLES)('--field applies to an endpoint whose trace is %s', async (_, table, code) => {
  const events = jsonOf(table, ['time', 'a', 'b', 'c']).replace(/]$/, ',{"kind":"end"}]');
  const server = createServer((_request, response) => response.end(`{"log":${events}}`));
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/trace`;
  const result = await check('--endpoint', url, '--field=sender=a', '--field=receiver=b', '--field=text=c');
  server.close();
  expect(result.code).toBe(code);
});

test.each([
  ['text', 'Write ROLE=PATH'],
  ['from=src', '"from" is not one of sender, receiver'],
])('--field %s is a usage error', async (value, message) => {
  expect(await check('--trace', DIAGRAM, '--field', value)).toEqual({
    code: 2,
    output: expect.stringContaining(message),
  });
});
