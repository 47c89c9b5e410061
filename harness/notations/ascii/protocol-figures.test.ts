import { expect, test } from '@jest/globals';
import { wholeFile } from '../../core/diagram/index.ts';
import { readAscii } from './index.ts';

/** The messages of a figure, or the codes of its errors and warnings. */
function read(lines: readonly string[]): readonly string[] {
  const { value, diagnostics } = readAscii(lines.join('\n'), wholeFile('a.txt', 'a'));
  const problems = diagnostics.filter(({ severity }) => severity !== 'info').map(({ code }) => code);
  return problems.length > 0 ? problems : value.messages.map(({ from, to, text }) => `${from}>${to} ${text}`);
}

const NAMES = `A${' '.repeat(30)}B`;
const ladder = (...rows: string[]): string[] => [NAMES, ...['', ...rows, ''].map((row) => `|${row.padEnd(30)}|`)];
const RIGHT = `${'-'.repeat(29)}>`;
const LEFT = `<${'-'.repeat(29)}`;
const CALL = ` ${'─'.repeat(27)}►`;
const HOOK = ` ◄${'─'.repeat(26)}┘`;

test.each<[string, string[], string[]]>([
  ['tails', [' a', `>${RIGHT.slice(1)}`, ' b', `${LEFT.slice(0, -1)}<`], ['A>B a', 'B>A b']],
  ['a reply attached to the arrowhead of its call', [' a', CALL, HOOK, ' b'], ['A>B a', 'B>A b']],
  ['a slow reply', [' a', CALL, `${' '.repeat(28)}.`, HOOK, ' b'], ['A>B a', 'B>A b']],
  ['a request with a body', [' PUT /a', ' If-Match: 1', '', ' rows', RIGHT], ['A>B PUT /a\nIf-Match: 1\nrows']],
  ['a body without headers', [' PUT /a', '', ' {"n":1}', RIGHT], ['A>B PUT /a\n{"n":1}']],
  ['a response with a body', [' 200 OK', ' ETag: 1', '', ' rows', LEFT], ['B>A 200 OK\nETag: 1\nrows']],
  ['a note above a label', [' PUT /a', '', ' store it', RIGHT], ['A>B store it']],
  ['a note above a request', [' PUT /a', ' Host: b', '', ' GET /b', RIGHT], ['A>B GET /b']],
  [
    'headers under an arrow',
    [LEFT, ' 200 OK', ' ETag: 1', '', ' [next]', RIGHT],
    ['B>A 200 OK\nETag: 1', 'A>B [next]'],
  ],
  ['an interruption', [' a', RIGHT, '', 'X------------ lost ----------X'], ['A>B a']],
  [
    'an annotation between dots',
    [' a', RIGHT, '', ' (... a long time passes ...)', '', ' b', LEFT],
    ['A>B a', 'B>A b'],
  ],
  ['a heading', ['       *** Opening ***', '', ' a', RIGHT], ['A>B a']],
  ['a heading that is a keyword', [' a', RIGHT, '', '        --- else ---', '', ' b', RIGHT], ['ASC135']],
  [
    'labels that change sides',
    [' a', RIGHT, '', '      ---- frames ----', RIGHT, ' b', LEFT, ' c', RIGHT, ' d'],
    ['A>B a', 'A>B b', 'B>A c', 'A>B d'],
  ],
])('reads %s', (_, rows, expected) => {
  expect(read(ladder(...rows))).toEqual(expected);
});

test.each([
  ['two tails and no head', `>${'-'.repeat(28)}<`],
  ['a corner without a call above it', HOOK],
  ['a labelled line without a head', '--------- a message ----------'],
])('rejects %s', (_, row) => {
  expect(read(ladder(' a', RIGHT, '', row))).toContainEqual(expect.stringMatching(/^ASC1[12]/));
});

test('names may stand one empty row above their lifelines, but a title there is not a participant', () => {
  const body = ladder(' a', RIGHT).slice(1);
  expect(read([NAMES, '', ...body])).toEqual(['A>B a']);
  expect(read(['Log in', '', ...body])).toEqual(['ASC103']);
  expect(read([NAMES, '', ...body, '', NAMES, '', ...body])).toEqual(['A>B a', 'A>B a']);
  expect(read([NAMES, '', ...body, '', NAMES.replace('B', 'C'), '', ...body])).toEqual(['ASC107']);
});

test('an interruption is reported as a note', () => {
  const text = ladder(' a', RIGHT, '', 'X------------ lost ----------X').join('\n');
  expect(readAscii(text, wholeFile('a.txt', 'a')).diagnostics).toMatchObject([{ code: 'ASC155', severity: 'info' }]);
});

test.each([
  ['RTP media', '=', ['ASC118', 'ASC160'], ['opt', 'par']],
  ['RTP media', '-', ['ASC118'], ['par']],
  ['keys', '=', ['ASC118'], ['par']],
])('only media on a double line is optional: "%s" on %s', (label, dash, codes, fragments) => {
  const text = ladder(' a', RIGHT, ` ${label}`, `<${dash.repeat(28)}>`).join('\n');
  const { value, diagnostics } = readAscii(text, wholeFile('a.txt', 'a'));
  expect(diagnostics.map(({ code }) => code).sort()).toEqual(codes);
  expect(value.fragments.map(({ kind }) => kind)).toEqual(fragments);
});
