/** A model wrote the control planes in planes/ from the diagrams alone. BUGS.md describes the faulty traces of each. */
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, test } from '@jest/globals';
import { runProgram } from '../../../harness/cli/index.ts';
import { check, readTraceText } from '../../../harness/index.ts';
import { verdictIo } from '../../../harness/testing/index.ts';
import { CONTRACTS, UNBOUND } from './verdicts.ts';

function outcomesOf(plane: string, name: string, contracts = CONTRACTS): string[] {
  const text = gunzipSync(
    readFileSync(`tests/control-plane/wordings/planes/${plane}/traces/${name}.json.gz`),
  ).toString();
  const trace = readTraceText(text, name).value;
  return contracts.map((contract) => check(contract, trace, { complete: true }).outcome);
}

test.each(['go', 'python'])('the %s plane follows all three diagrams', (plane) => {
  expect(outcomesOf(plane, 'good-all')).toEqual(['conforms', 'conforms', 'conforms']);
});

// The Go plane's log has no replica count, so only the grid can find its bug `off-by-one`.
test.each([
  ['go', 'never-started'],
  ['go', 'notify-before-commit'],
  ['go', 'status-cached'],
  ['python', 'early-ack'],
  ['python', 'no-list'],
  ['python', 'scheduler-writes-etcd'],
  ['python', 'status-before-run'],
])('the %s plane violates with the bug %s', (plane, bug) => {
  expect(outcomesOf(plane, `bad-${bug}`)).toContain('violates');
});

test('without a binding, the scheduler hears of the new pod, although a deletion is drawn above', () => {
  expect(outcomesOf('python', 'good-all', UNBOUND.slice(0, 1))).toEqual(['conforms']);
  expect(outcomesOf('go', 'bad-never-started', UNBOUND.slice(0, 1))).toEqual(['violates']);
});

test('without a binding, a later scaling does not excuse a status that came before the start', () => {
  expect(outcomesOf('python', 'bad-status-before-run', UNBOUND)).toEqual(['violates', 'violates']);
});

test('the Node plane follows its own diagram, and its bug is shown with the types of its messages', async () => {
  const folder = 'tests/control-plane/wordings/planes/node';
  const io = verdictIo();
  const exitOf = (trace: string) =>
    runProgram(io, ['check', `${folder}/create-replicaset.md`, '--trace', `${folder}/traces/${trace}.json.gz`], '0');
  expect([await exitOf('good'), await exitOf('bad-status-first')]).toEqual([0, 1]);
  expect(io.printed()).toMatch(/✗ Kubelet → ApiServer +UpdatePodStatus +line 23/);
});
