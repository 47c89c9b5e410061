import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { readTraceText } from '../../core/trace/index.ts';
import { contentOf, headOf } from '../files/index.ts';
import { withTableAsEvents } from './table-input.ts';

async function converted(chunks: readonly Buffer[], name = 't.csv'): Promise<string> {
  const input = await withTableAsEvents({ name, read: () => chunks });
  return (await headOf(contentOf(input), Infinity)).toString();
}

async function eventsIn(bytes: Buffer): Promise<string[]> {
  const { value } = readTraceText(await converted([bytes]), 't.csv');
  return value.events.map(({ line, event: { from, to, label } }) => `${line} ${from}>${to} ${label}`);
}

test.each([
  ['commas', Buffer.from('from,to,message\nCafé,B,"pay 5 €, ""now"""\n'), 2],
  ['tabs', Buffer.from('Sender\tReceiver\tText\nCafé\tB\tpay 5 €, "now"'), 2],
  [
    'a byte order mark and CRLF',
    Buffer.from('\ufeff"from","to","message"\r\nCafé, B, "pay 5 €, ""now"""\r\n,,\r\n'),
    2,
  ],
  ['spaces around quotes', Buffer.from('"from" , "to" , "message"\n"Café" , "B" , "pay 5 €, ""now""" \n'), 2],
  ['UTF-16', Buffer.from('\ufefffrom\tto\tmessage\r\nCafé\tB\t"pay 5 €, ""now"""\r\n', 'utf16le'), 2],
  ['a title and semicolons', Buffer.from('Trace;;\n\nfrom;to;message;\nCafé;B;"pay 5 €, ""now""";\n'), 4],
])('a table with %s is read', async (_, bytes, line) => {
  expect(await eventsIn(bytes)).toEqual([`${line} Café>B pay 5 €, "now"`]);
});

test.each([
  ['from,to,message\nA,B,go\nA,B,one, two\n', 3, 'more cells than the header'],
  ['from,to,message\nA,B,"go', 2, 'a quote is never closed'],
  ['from,to,message,to\nA,B,go,C\n', 1, 'two columns are named "to"'],
  ['from,to,message\nA,B,"go\nB,C,stop\n', 2, 'a quote is never closed'],
  ['from,to,message\nA,B,"go\nB,C,stop\nC,A,say "hi"\n', 2, 'closed in the middle of a cell'],
  ['from,to,message\nA,B,go\nto,from,message\nA,B,stop\n', 3, 'a second header'],
  ['A,B,go\nfrom,to,message\nA,C,stop\n', 1, 'above the header, which is on line 2'],
])('%j is refused', async (text, line, problem) => {
  await expect(eventsIn(Buffer.from(text))).rejects.toMatchObject({
    problem: { line, message: expect.stringContaining(problem) },
  });
});

test('a row that is too long is refused', async () => {
  const bytes = Buffer.from(`from,to,message\nA,B,"${'x\n'.repeat(600_000)}"\n`);
  await expect(eventsIn(bytes)).rejects.toMatchObject({
    problem: { line: 2, message: expect.stringContaining('longer') },
  });
});

test.each([
  ['is never closed', 'A\tB\t"go\nB\tC\tstop', ['2 A>B "go', '3 B>C stop']],
  ['is closed at the end of a later row', 'A\tB\t"go\nB\tC\tstop\nC\tA\t5"', ['2 A>B "go', '3 B>C stop', '4 C>A 5"']],
  ['is closed inside a later row', 'A\tB\t"go\nB\tC\t"stop" now', ['2 A>B "go', '3 B>C "stop" now']],
  ['is closed in the next cell', 'A\t"B\t5"', ['2 A>"B 5"']],
  ['encloses a tab', 'A\tB\t"go\tnow"', ['2 A>B go\tnow']],
  [
    'encloses indented lines',
    'A\tB\t"Error\n\tat a\n\tat b"\nB\tC\tstop',
    ['4 A>B Error\n\tat a\n\tat b', '5 B>C stop'],
  ],
])('no row of TSV is lost if a quote %s', async (_, rows, events) => {
  expect(await eventsIn(Buffer.from(`from\tto\tmessage\n${rows}\n`))).toEqual(events);
});

test('a title with several cells and a repeated header are skipped', async () => {
  const text = 'Exported by,Ann,"today\nfrom,to,message\nA,B,go\nfrom,to,message\nB,A,stop';
  expect(await eventsIn(Buffer.from(text))).toEqual(['3 A>B go', '5 B>A stop']);
});

test.each([
  [
    't.csv',
    '"No.","Source","Destination","Info"\n"1","A","B","go"',
    '{"No.":"1","Source":"A","Destination":"B","Info":"go"}',
  ],
  ['t.csv', 'Sent by;For;Words\nA;B;go', '{"Sent by":"A","For":"B","Words":"go"}'],
  ['<stdin>', 'who,whom,says\nA,B,go', '{"who":"A","whom":"B","says":"go"}'],
])('the rows of %s are passed on, whatever its columns are called: %j', async (name, text, event) => {
  expect(await converted([Buffer.from(text)], name)).toBe(`\n${event}\n`);
});

test.each([
  ['t.csv', 'A,B,go\nB,A,stop\n'],
  ['t.log', 'starting up, please wait, almost there\n{"from":"A","to":"B","message":"go"}\n'],
])('%s has no header, and is not converted: %j', async (name, text) => {
  expect(await converted([Buffer.from(text)], name)).toBe(text);
});

const cellsFrom = (...units: string[]): fc.Arbitrary<string[][]> =>
  fc.array(fc.array(fc.string({ unit: fc.constantFrom(...units), maxLength: 5 }), { minLength: 3, maxLength: 3 }));

const inChunks = (text: string, size: number): Buffer[] =>
  (text.match(new RegExp(`[^]{1,${size}}`, 'g')) ?? []).map((chunk) => Buffer.from(chunk));

const valuesIn = (lines: string): unknown[] =>
  lines
    .split('\n')
    .filter(Boolean)
    .map((line) => Object.values(JSON.parse(line) as Record<string, string>));

test('quoted CSV gives back its cells, wherever its chunks end', async () => {
  const rows = cellsFrom('x', 'é', '\\', '\t', ' ', ',', '"', '\n', '\r\n');
  const styles = fc.record({ gap: fc.constantFrom(',', ' , '), end: fc.constantFrom('\n', '\r\n', '\r') });
  const property = fc.property(rows, styles, fc.integer({ min: 1, max: 40 }), async (cells, { gap, end }, size) => {
    const lines = cells.map((row) => row.map((cell) => `"${cell.replaceAll('"', '""')}"`).join(gap));
    const expected = cells.map((row) => row.map((cell) => cell.trim() || null)).filter((row) => row.some(Boolean));
    expect(valuesIn(await converted(inChunks(['from,to,message', ...lines].join(end), size)))).toEqual(expected);
  });
  await fc.assert(property, { seed: 112, numRuns: 50 });
});

test('TSV without quoting keeps every row, wherever its texts have quotes', async () => {
  const property = fc.property(cellsFrom('x', ' ', '"'), async (cells) => {
    const lines = cells.map(([before, text, after], at) => [before, `A${at}`, 'B', `${text}`, after].join('\t'));
    const text = await converted(inChunks(['note\tfrom\tto\tmessage\tdetail', ...lines].join('\n'), 20));
    expect(valuesIn(text)).toMatchObject(cells.map((_, at) => ({ 1: `A${at}`, 2: 'B' })));
  });
  await fc.assert(property, { seed: 112, numRuns: 50 });
});

test('a table with too many columns is refused', async () => {
  const names = Array.from({ length: 20_000 }, (_, at) => `c${at}`);
  await expect(eventsIn(Buffer.from(`from,to,message,${names.join()}\nA,B,go\n`))).rejects.toMatchObject({
    problem: { line: 1, message: expect.stringContaining('more than 20000 columns') },
  });
});
