import { expect, test } from '@jest/globals';
import { ALIGNMENT_BOUNDS } from '../../core/checker/index.ts';
import { check, compileContract, readDocument } from '../../index.ts';
import { readShorthand } from '../../testing/index.ts';
import { StepLimit } from './step-limit.ts';

const contract = compileContract(readDocument('sequenceDiagram\nA-)B: one\nA-)B: two', 'a.mmd').value[0]!, []).value;
const trace = readShorthand('begin\nA -> B two trace=a\nA -> B one trace=a\nA -> B one trace=b');

test.each([
  ['an alignment that was abandoned', { statesMax: 0 }, true],
  ['more failing runs than are aligned', { instancesMax: 1 }, false],
  ['alignments that were found', {}, false],
])('%s uses up the limit: %j', (_, bounds, isReached) => {
  const limit = new StepLimit(100_000);
  limit.countAlignments(check(contract, trace, { complete: true, alignment: { ...ALIGNMENT_BOUNDS, ...bounds } }));
  expect(limit.isReached()).toBe(isReached);
});
