/** A table and `key=value` pairs give the verdict that the same events give as JSON. */
import { describe, expect, test } from '@jest/globals';
import { check } from '../../checking/driver/index.ts';
import { readTraceText } from '../../core/trace/index.ts';
import { contentOf, headOf } from '../../sources/files/index.ts';
import { contractOf, resultOf } from '../../testing/transcripts/log-tables.ts';
import { withTableAsEvents } from '../../sources/event-files/index.ts';

/** Each row is `MESSAGE|VALUE`, and the value is that of the field `a`. */
type Writer = (rows: readonly (readonly string[])[]) => string;

const tableWith =
  (delimiter: string, header = 'from to message a', more: readonly string[] = []): Writer =>
  (rows) =>
    [header.split(' '), ...rows.map(([message, a]) => ['A', 'B', ...more, message, `"${a}"`])]
      .map((cells) => `${cells.join(delimiter)}\n`)
      .join('');
const asPairs: Writer = (rows) =>
  rows.map(([message, a]) => `from=A to=B message=${message} a=${a?.includes(' ') ? `"${a}"` : a}\n`).join('');
const FORMATS = { CSV: tableWith(','), pairs: asPairs };

async function resultFor(write: Writer, arrows: string, rows: string, binding?: string): Promise<string> {
  const contract = contractOf(arrows, binding);
  const options = { contracts: [contract] };
  const text = write(rows.split('; ').map((row) => `${row}|`.split('|')));
  const input = await withTableAsEvents({ name: 't', read: () => [Buffer.from(text)] }, options);
  const { value, diagnostics } = readTraceText((await headOf(contentOf(input), Infinity)).toString(), 't', options);
  const error = diagnostics.find(({ severity }) => severity === 'error');
  if (error !== undefined) throw Object.assign(new Error(error.message), { problem: error });
  return resultOf(check(contract, value, { complete: true }));
}

const SALE = 'A-)B: sale(a); alt a > 1000; A-)B: large; else; A-)B: small; end';
const binding = (when: string): string => `messages: { vote: { when: '${when}' } }`;

describe.each(Object.entries(FORMATS))('%s', (_, write) => {
  test.each([
    ['a', 'true', 'false'],
    ['a == true', 'True', 'False'],
    ['!a', 'FALSE', 'TRUE'],
    ['a == "true"', 'true', 'false'],
    ['a == 3', '3', '4'],
    ['a > 9', '10.50', '8'],
    ['a > 9', '9,5', '8,5'],
    ['a == 9007199254740993', '9007199254740993', '9007199254740992'],
    ['int(a) > 9', '010', '008'],
    ['a in ["1.10", "3"]', '1.10', '1.1'],
    ['a.startsWith("5")', '51', '15'],
    ['from + a == "A1"', '1', '2'],
    ['!has(a)', '', '0'],
    ['!has(a)', 'null', 'None'],
    ['!has(a) || a > 9', 'None', '8'],
    ['a == ""', '', 'x'],
    ['a == "<nil>"', '<nil>', 'x'],
  ])('`%s` is true for "%s", and not for "%s"', async (when, good, bad) => {
    const results = [good, bad].map((a) =>
      resultFor(write, 'A-)B: open; A-)B: vote', `open; vote|${a}`, binding(when)),
    );
    expect(await Promise.all(results)).toEqual(['conforms', 'violates']);
  });

  test.each([
    ['conforms', 'sale|20; small; sale|1250; large|NULL'],
    ['violates', 'sale|20; small; sale|1250; small'],
    ['conforms', 'sale|1.500; large; sale|20,5; small'],
    ['violates', 'sale|1.500; small; sale|20,5; small'],
    ['conforms', 'sale|1,500; small; sale|1.020,5; large; sale|2 000; large'],
    ['violates', 'sale|1,500; large; sale|20,5; small'],
    ['conforms', 'sale|1,500; large; sale|20.5; small; sale|1.500; small'],
    ['conforms', 'sale|1.500; large; sale|1.000.000; large'],
    ['conforms', 'sale|1.500; small; sale|2.125; small'],
    ['inconclusive', 'sale|1,500; large; sale|20; small'],
    ['inconclusive', 'sale|1.500; small; sale|20; small'],
    ['inconclusive', 'sale|1.500; small; sale|20,5; small; sale|20.5; small'],
  ])('%s: %s', async (result, rows) => {
    expect(await resultFor(write, SALE, rows)).toBe(result);
  });

  test.each([
    ['conforms', 'put(a="192.168.100.200")', 'put|192.168.100.200'],
    ['violates', 'put(a="1.10")', 'put|1.1'],
    ['conforms', 'put(a=None)', 'put|None'],
    ['conforms', 'NULL', 'NULL'],
  ])('text stays text, so %s: %s with %s', async (result, label, row) => {
    expect(await resultFor(write, `A-)B: open; A-)B: ${label}`, `open; ${row}`)).toBe(result);
  });

  test('a decimal sign that shows only after the first values, and contradicts their reading, is an error', async () => {
    const rows = `sale|1.125; small; ${`other|${'x'.repeat(100_000)}; `.repeat(11)}sale|20,5; small`;
    await expect(resultFor(write, SALE, rows)).rejects.toMatchObject({
      problem: { message: expect.stringContaining('"a" is "•••,5" here') },
    });
  });
});

test.each([
  ['inconclusive', SALE, 'sale|1.125; small'],
  ['inconclusive', SALE, 'sale|1.125; large'],
  ['conforms', SALE, 'sale|1.125; small; sale|0.125; small'],
  ['conforms', 'A-)B: open; A-)B: put(a=1.125)', 'open; put|1.125'],
  ['conforms', 'A-)B: open; A-)B: put(a="1.125")', 'open; put|1.125'],
  ['violates', 'A-)B: open; A-)B: put(a=1.125)', 'open; put|1.126'],
])('with semicolons, a point may group thousands, so %s: %s with %s', async (result, arrows, rows) => {
  expect(await resultFor(tableWith(';'), arrows, rows)).toBe(result);
});

test.each(['a > 1000', 'a == 1125'])('a number in doubt does not get past a ban on `%s`', async (when) => {
  const ban = `forbid: { large: { match: 'A -> B: vote', when: '${when}' } }`;
  const results = ['1.125', '1125', '125'].map((a) => resultFor(tableWith(';'), 'A-)B: open', `open; vote|${a}`, ban));
  expect(await Promise.all(results)).toEqual(['inconclusive', 'violates', 'conforms']);
});

test('the strings of one field in JSON share their spelling too', async () => {
  const write: Writer = (rows) =>
    rows.map(([message, a]) => `${JSON.stringify({ from: 'A', to: 'B', message, a })}\n`).join('');
  const results = ['large', 'small'].map((next) => resultFor(write, SALE, `sale|1.500; ${next}; sale|2,5; small`));
  expect(await Promise.all(results)).toEqual(['conforms', 'violates']);
});

test('a table of native events has the same values', async () => {
  const write = tableWith(',', 'from to kind label a', ['async']);
  const results = ['large', 'small'].map((next) => resultFor(write, SALE, `sale|1.500; ${next}; sale|2,5; small`));
  expect(await Promise.all(results)).toEqual(['conforms', 'violates']);
});

test('pairs that were read without the diagram are read again for it', () => {
  const contract = contractOf('A-)B: open; A-)B: vote', binding('a'));
  const traces = ['true', 'false'].map(
    (a) =>
      readTraceText(
        asPairs([
          ['open', ''],
          ['vote', a],
        ]),
        't',
      ).value,
  );
  expect(traces.map((trace) => check(contract, trace, { complete: true }).outcome)).toEqual(['conforms', 'violates']);
});
