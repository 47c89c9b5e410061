import { expect, test } from '@jest/globals';
import { EMPTY_RUN, exceptionsOf, type InstanceVerdict, type Outcome } from '../../core/verdict/index.ts';
import { withStoredFinding, withStoredKind } from './stored-results.ts';

const stored = (outcome: Outcome, reason: string): InstanceVerdict =>
  withStoredFinding({ ...EMPTY_RUN, outcome, reason });

test.each([
  ['begun before the trace', { kind: 'begun-before' }],
  ['limit exceeded: 5 runs', { kind: 'limit', option: 'runsMax' }],
  ['limit exceeded: 9 distinct states of the contract', { kind: 'limit', option: 'termsMax' }],
  ['the instance spans several traces, which were checked separately', { kind: 'missing-evidence' }],
])('the stored reason "%s" gets its kind', (text, finding) => {
  expect(stored('inconclusive', text).finding).toEqual({ ...finding, text });
});

test('a stored pass keeps its exceptions, also one whose reason has quotes', () => {
  expect(exceptionsOf(stored('conforms', 'exception "deleted", exception "a "slow" node"'))).toEqual([
    'deleted',
    'a "slow" node',
  ]);
  expect(exceptionsOf(stored('conforms', 'possible'))).toEqual([]);
});

test('the text of a run that has a finding is not read', () => {
  const text = 'limit exceeded: 5 runs';
  const run: InstanceVerdict = {
    ...EMPTY_RUN,
    outcome: 'inconclusive',
    reason: text,
    finding: { kind: 'ambiguous', text },
  };
  expect(withStoredFinding(run)).toBe(run);
});

test.each([
  ['line 3 "charge" did not succeed, but its request did, and the diagram shows no reason', true, 'undrawn-error'],
  ['an event has values that no run has, so it was not checked', true, 'unknown-value'],
  ['a peer was assumed', true, 'assumed'],
  ['a request returned an error that the diagram does not show', false, 'entry-status'],
  ['a clock is behind', false, 'advice'],
])('the warning "%s" of version 1 gets its kind', (key, isUnchecked, kind) => {
  const warning = { key, isUnchecked } as unknown as Parameters<typeof withStoredKind>[0];
  expect(withStoredKind(warning)).toEqual({ key, kind });
});
