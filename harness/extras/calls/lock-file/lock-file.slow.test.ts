import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { lockText, readLock, type LockedDiagram } from './index.ts';

const PIECES = [
  'a',
  '1',
  'null',
  ' ',
  ': ',
  '#',
  '::',
  '[',
  ']',
  '[]',
  ',',
  '"',
  '\n',
  '- ',
  'write ',
  '__proto__',
  '<<',
];
const texts = fc.array(fc.constantFrom(...PIECES), { minLength: 1, maxLength: 5 }).map((pieces) => pieces.join(''));
const ids = fc
  .tuple(fc.constantFrom('', 'a.test.js#', 'test_a.py::', 'test_a.py#'), texts)
  .map((parts) => parts.join(''));

const diagramOf = (calls: string[], tests: string[]): LockedDiagram => ({
  ...{ file: 'd.md', name: 'Buy', undrawn: [], drawn: calls },
  paths: [{ run: 'skips', calls, failed: calls.slice(1), steps: [...calls, 'write bus.emit()'], inside: '', tests }],
  varying: tests.slice(0, 1),
  shared: tests.slice(1, 2),
});

test('any labels and titles are read back as they were written', async () => {
  const property = fc.property(fc.array(texts), fc.uniqueArray(ids, { minLength: 1 }), (labels, tests) => {
    const diagram = diagramOf(
      labels.map((label, at) => `A -> B${at % 2}: ${label}`),
      tests.sort(),
    );
    const text = lockText([diagram]);
    const read = readLock(text, 'asdrawn.lock');
    expect(read).toMatchObject({ value: [diagram], diagnostics: [] });
    expect(lockText(read.value)).toBe(text);
  });
  await fc.assert(property, { numRuns: 150 });
});

const TEXT = lockText([diagramOf(['A -> B: buy()'], ['a.test.js#buys'])]);

test('a merge may leave a file twice', () => {
  const twice = TEXT + TEXT.slice(TEXT.indexOf('  a.test.js')).replace('buys', 'sells');
  expect(readLock(twice, 'asdrawn.lock').value[0]!.paths[0]!.tests).toEqual(['a.test.js#buys', 'a.test.js#sells']);
});

test.each([
  ['names a path that is gone', TEXT.replace('buys: p', 'buys: q'), 14],
  ['has lost its tests', TEXT.slice(0, TEXT.indexOf('tests:')), 1],
])('a lock that %s is damaged', (_, text, line) => {
  expect(readLock(text, 'asdrawn.lock').diagnostics).toMatchObject([{ code: 'CFG109', line }]);
});

const TWO_PATHS = `version: 3
diagrams:
  - file: d.md
    name: Buy
    drawn: ["A -> B: buy()", "B -> C: pay()"]
    paths:
      p1: {follows: [buy(), pay()]}
      p2: {stops: [buy()]}
tests:
  a.test.js:
    buys: p1
    leaves: p2
`;

test('a path that no test has may have been cut, and the rest is kept for the repair', () => {
  const { value, diagnostics } = readLock(TWO_PATHS.replace('    leaves: p2\n', ''), 'asdrawn.lock');
  expect(diagnostics).toMatchObject([{ code: 'CFG109', line: 8, message: expect.stringContaining('"p2"') }]);
  expect(value[0]!.paths[0]!.tests).toEqual(['a.test.js#buys']);
});

test('an entry of version 1 needs no tests, also in a later version of the file', () => {
  const entry = {
    file: 'd.md',
    name: 'Buy',
    undrawn: [],
    paths: [{ run: 'follows', calls: ['A -> B: buy()'], tests: [] }],
  } as const;
  expect(readLock(lockText([entry]), 'asdrawn.lock').diagnostics).toEqual([]);
});

test.each([
  ['test', `${TWO_PATHS}    buys: p2\n`, 13],
  ['test in a file that is listed twice', `${TWO_PATHS}  a.test.js:\n    buys: p1 p2\n`, 14],
  ['row of a table', `${TWO_PATHS}    pays[]:\n      - p1: [cash, card]\n      - p2: [card]\n`, 15],
  ['path', TWO_PATHS.replace('tests:', '      p1: {follows: [buy(), pay(), write bus.emit()]}\ntests:'), 9],
])('a %s with two different values is a merge conflict', (_, text, line) => {
  expect(readLock(text, 'asdrawn.lock').diagnostics).toMatchObject([{ code: 'CFG108', line }]);
});

test('a line that both sides added is no conflict', () => {
  const text = `${TWO_PATHS.replace('tests:', '      p2: { stops: [buy()] }\ntests:')}    buys: p1\n`;
  expect(readLock(text, 'asdrawn.lock')).toEqual(readLock(TWO_PATHS, 'asdrawn.lock'));
});

test.each([
  ['keeps both lines', '    buys: p1 varies\n    buys: p1\n    gambles: p1 varies\n'],
  ['marks the conflict', '<<<<<<< a\n    buys: p1 varies\n    gambles: p1 varies\n=======\n    buys: p1\n>>>>>>> b\n'],
])('a "varies" that one branch removed does not come back if the merge %s', (_, lines) => {
  const { value, diagnostics } = readLock(TWO_PATHS.replace('    buys: p1\n', lines), 'asdrawn.lock');
  expect(diagnostics).toMatchObject([{ code: 'CFG108' }]);
  expect(value[0]!.varying).toEqual(['a.test.js#gambles']);
});

const ENTRY = {
  ...readLock(TWO_PATHS + '    sells: p1\n', 'asdrawn.lock').value[0]!,
  digests: ['12345678', '1e234567'],
  handled: ['pay() by a, b: c'],
};
const COMPLETE = lockText([ENTRY]);

test('digests and accepted guesses are read back as text', () => {
  expect(readLock(COMPLETE, 'asdrawn.lock')).toEqual({ value: [ENTRY], diagnostics: [] });
});

test('a lock that is cut after any word is damaged', () => {
  for (const { index } of COMPLETE.trimEnd().matchAll(/^|\s+/gu))
    expect(readLock(COMPLETE.slice(0, index), 'asdrawn.lock').diagnostics).toMatchObject([{ code: 'CFG109' }]);
});

test.each([
  ['a test below the end marker', `${COMPLETE}    waits: p2\n`],
  ['two end markers', `${COMPLETE}    waits: p2\n# End of the lock.\n`],
  ['the digests of both sides', COMPLETE.replace('    handled', '    digests: [abc]\n$&')],
])('a merge may leave %s', (_, text) => {
  expect(readLock(text, 'asdrawn.lock').diagnostics).toEqual([]);
});
