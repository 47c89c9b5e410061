/** A model wrote the control planes in planes/ from the diagrams alone. BUGS.md describes the faulty traces of each. */
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, test } from '@jest/globals';
import { check, compileContract, readDocument, readTraceText } from '../../harness/index.ts';
import { CONTRACTS } from './verdicts.ts';

function outcomesOf(plane: string, name: string, contracts = CONTRACTS): string[] {
  const text = gunzipSync(readFileSync(`tests/own-words/planes/${plane}/traces/${name}.json.gz`)).toString();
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
  const file = 'tests/spec-copies/k8s-diagram-collection/diagrams.md';
  const contracts = [
    compileContract(readDocument(readFileSync(file, 'utf8'), file).value[0]!, [], { vocabulary: true }).value,
  ];
  expect(outcomesOf('python', 'good-all', contracts)).toEqual(['conforms']);
  expect(outcomesOf('go', 'bad-never-started', contracts)).toEqual(['violates']);
});
