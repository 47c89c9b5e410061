import { expect, jest, test } from '@jest/globals';
import { compileContract } from '../../../sources/index.ts';
import { readDocument } from '../../../notations/index.ts';
import { readShorthand } from '../../../testing/transcripts/shorthand.ts';
import { LimitExceeded } from '../algebra/terms.ts';
import { check } from '../../../checking/driver/index.ts';
import { CorrelationResolver } from './resolve.ts';

const [diagram] = readDocument('sequenceDiagram\nA->>B: get\nB-->>A: 200\n', 'get.mmd').value;
const contract = compileContract(diagram!, []).value;
const CALL = 'A -> B get call=1';

/** The outcomes of the trace's only instance, if its events had been assigned by a guess. */
function outcomesAfterGuess(trace: string, findFeasible: () => ReadonlySet<number>): string[] {
  const { instances } = check(contract, readShorthand(trace), { complete: true });
  const monitor = () => [...instances];
  const facts = { begun: true, complete: true, preconditions: new Map(), order: null };
  const resolver = new CorrelationResolver(contract, facts, {
    monitor,
    createTrialMonitor: () => monitor,
    slices: [{ key: new Map(), events: [] }],
    broadcast: null,
    orphaned: [],
    assignment: {
      shared: new Map(),
      eventsByInstance: [],
      assignees: new Map(),
      anonymousRuns: [],
      calls: new Map(),
      unassigned: [],
      isGuessed: true,
      isConsistent: false,
      findFeasible,
    },
  });
  return resolver.resolve(10).instances.map(({ outcome }) => outcome);
}

test.each([
  [200, 'conforms'],
  [500, 'violates'],
])('feasibility is not analyzed if it cannot change the verdict: status %i %s', (status, outcome) => {
  const findFeasible = jest.fn(() => new Set([0]));
  expect(outcomesAfterGuess(`${CALL}\nB -> A ${status} reply=1`, findFeasible)).toEqual([outcome]);
  expect(findFeasible).not.toHaveBeenCalled();
});

test('a missing event is inconclusive only if another assignment could supply it', () => {
  expect(outcomesAfterGuess(CALL, () => new Set([0]))).toEqual(['inconclusive']);
  expect(outcomesAfterGuess(CALL, () => new Set())).toEqual(['violates']);
});

test('a missing event is inconclusive if the feasibility analysis exceeds a limit', () => {
  const exceedLimit = () => {
    throw new LimitExceeded('10 states');
  };
  expect(outcomesAfterGuess(CALL, exceedLimit)).toEqual(['inconclusive']);
});
