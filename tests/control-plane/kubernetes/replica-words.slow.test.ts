/** Counts in words, and labels that are true of every new pod. The cases are model-labelled. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { inCopyOf, runIn, testCases } from '../../../harness/testing/cli/cases.ts';

const CASES = join(import.meta.dirname, 'replica-words');

testCases(CASES);

test.each([
  ['loop-n-times-good', 'loop N times', 'loop M times', 3],
  ['loop-n-times', 'loop N times', 'loop for each replica', 3],
  ['pod-without-nodename', 'without nodeName', 'with no node', 0],
  ['pod-without-nodename', 'without nodeName', 'waits until a node is added', 1],
])('%s, with "%s" as "%s", exits with %i', (name, label, other, code) =>
  inCopyOf(join(CASES, name), async (copy) => {
    const file = join(copy, 'flow.mmd');
    writeFileSync(file, readFileSync(file, 'utf8').replace(label, other));
    expect((await runIn(copy, ['check', 'flow.mmd', '--trace', 'run.ndjson'])).code).toBe(code);
  }),
);
