import { expect, test } from '@jest/globals';
import { compareWithHibou, describeComparison } from './corpus.ts';

const smallInput = {
  interactions: JSON.stringify({ 'own.hif': 'seq(a -- m -> b, loopW(b -- n -> a))' }),
  oneIn: 1,
  cut: false,
  now: () => 0,
};
const line = (hibou: string, accept?: string): string =>
  JSON.stringify({ i: 'own', k: 'accepted', t: 't1', mu: { a: ['a!m'], b: ['b?m', 'b!n'] }, hibou, accept });

test('a disagreement is listed with the outcome of the checker', () => {
  const comparison = compareWithHibou({
    ...smallInput,
    corpus: `${line('Fail', 'Pass')}\n${line('WeakPass', 'Fail')}\n`,
  });
  expect(comparison.different).toEqual([
    'own accepted t1: elimination says conforms',
    'own accepted t1: whole says violates',
  ]);
  expect(describeComparison(comparison)).toContain('different: own accepted t1: whole says violates');
});

test('a case on which HIBOU timed out is listed but not counted', () => {
  const comparison = compareWithHibou({ ...smallInput, corpus: line('TIMEOUT') });
  expect(comparison.timeouts).toEqual(['own t1: conforms']);
  expect([...comparison.counts]).toEqual([]);
});
