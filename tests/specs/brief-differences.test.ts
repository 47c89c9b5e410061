import { expect, test } from '@jest/globals';
import type { SpecVerdict } from '../../harness/core/verdict/index.ts';
import { differenceLines } from '../../harness/report/wording/differences.ts';
import { withBriefDifferences } from './testing/brief-differences.ts';

function rowOf(name: string, lines: readonly number[]): string {
  const arrows = lines.map((line) => ({ line, text: 'ask ≠ line 99', sent: 'tell', erratum: true, reason: 'renamed' }));
  const details = differenceLines({ arrows } as unknown as SpecVerdict).map((line) => `  ${line}\n`);
  return `✓ conforms ${name}\n${details.join('')}`;
}

test("the summary gives each diagram's declared differences one line", () => {
  expect(withBriefDifferences(rowOf('a', [3, 12]) + rowOf('b', []) + rowOf('c', [5])).split('\n')).toEqual([
    '✓ conforms a',
    '  ≠ 2 declared differences, at lines 3, 12; the HTML report has the details',
    '✓ conforms b',
    '✓ conforms c',
    '  ≠ 1 declared difference, at line 5; the HTML report has the details',
    '',
  ]);
});
