import { expect, test } from '@jest/globals';
import fc from 'fast-check';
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

test('any labels and titles are read back as they were written', () => {
  const property = fc.property(fc.array(texts), fc.uniqueArray(ids), (labels, tests) => {
    const diagram = diagramOf(
      labels.map((label, at) => `A -> B${at % 2}: ${label}`),
      tests.sort(),
    );
    const text = lockText([diagram]);
    const read = readLock(text, 'asdrawn.lock');
    expect(read).toMatchObject({ value: [diagram], diagnostics: [] });
    expect(lockText(read.value)).toBe(text);
  });
  fc.assert(property, { numRuns: 150 });
});

const TEXT = lockText([diagramOf(['A -> B: buy()'], ['a.test.js#buys'])]);

test('a merge may leave a file twice', () => {
  const twice = TEXT + TEXT.slice(TEXT.indexOf('  a.test.js')).replace('buys', 'sells');
  expect(readLock(twice, 'asdrawn.lock').value[0]!.paths[0]!.tests).toEqual(['a.test.js#buys', 'a.test.js#sells']);
});

test.each([
  ['names a path that is gone', TEXT.replace('buys: p', 'buys: q'), 13],
  ['has lost its tests', TEXT.slice(0, TEXT.indexOf('tests:')), 1],
])('a lock that %s is damaged', (_, text, line) => {
  expect(readLock(text, 'asdrawn.lock').diagnostics).toMatchObject([{ code: 'CFG109', line }]);
});
