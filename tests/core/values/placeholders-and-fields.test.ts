// A label with a placeholder before the bracket of its fields, as in `get {name} (runId)`.
import { expect, test } from '@jest/globals';
import { check, compileContract, readDocument, readTraceTexts } from '../../../harness/index.ts';

type Step = readonly [text: string, runId: number];

const FORMATS = {
  'app.log': ([text, runId]: Step, at: number) =>
    `${new Date(18e11 + 10 * at).toISOString()} INFO calling ${text} runId=${runId}`,
  'app.jsonl': ([text, runId]: Step) => JSON.stringify({ from: 'A', to: 'B', label: text, runId }),
};

function outcomesOf(labels: readonly string[], steps: readonly Step[]): string[] {
  const diagram = `sequenceDiagram\n${labels.map((one) => `A-)B: ${one}\n`).join('')}`;
  const contract = compileContract(readDocument(diagram, 'flow.mmd').value[0]!, []).value;
  return Object.entries(FORMATS).map(([source, print]) => {
    const text = `${steps.map(print).join('\n')}\n`;
    return check(contract, readTraceTexts([{ source, text }], { contracts: [contract] }).value).outcome;
  });
}

const [PASS, FAIL] = [Array(2).fill('conforms'), Array(2).fill('violates')];

/** Two runs that overlap, of which the second has its own order. */
const overlapping = (first: readonly string[], second: readonly string[]): Step[] =>
  first.flatMap((text, at): Step[] => [
    [text, 1],
    [second[at]!, 2],
  ]);

test.each([
  ['get {name} (runId)', 'get n7', 'get n8'],
  ['get {name}(runId)', 'get n7', 'get n8'],
  ['get {name} now(runId)', 'get n7 now', 'get n8 now'],
  ['get <name> (runId)', 'get n7', 'get n7'],
  ['get pod-xxx (runId)', 'get pod-7', 'get pod-8'],
  ['get {name}', 'get n7', 'get n8'],
])('the ID of the first arrow finds the runs of "%s"', (label, one, other) => {
  const labels = ['open (runId)', label, 'close (runId)'];
  const first = ['open', one, 'close'];
  expect(outcomesOf(labels, overlapping(first, ['open', other, 'close']))).toEqual(PASS);
  expect(outcomesOf(labels, overlapping(first, ['open', 'close', other]))).toEqual(FAIL);
});

test('such a label may be the first', () => {
  const labels = ['get {name} (runId)', 'check (runId)', 'close (runId)'];
  const first = ['get n7', 'check', 'close'];
  expect(outcomesOf(labels, overlapping(first, ['get n8', 'check', 'close']))).toEqual(PASS);
  expect(outcomesOf(labels, overlapping(first, ['get n7', 'check', 'close']))).toEqual(PASS);
  expect(outcomesOf(labels, overlapping(first, ['get n8', 'close', 'check']))).toEqual(FAIL);
});

test('the placeholder still has one value in a run', () => {
  const labels = ['open (runId)', 'reserve {sku} (runId)', 'ship {sku} (runId)'];
  const first = ['open', 'reserve s1', 'ship s1'];
  expect(outcomesOf(labels, overlapping(first, ['open', 'reserve s2', 'ship s2']))).toEqual(PASS);
  expect(outcomesOf(labels, overlapping(first, ['open', 'reserve s2', 'ship s1']))).toEqual(FAIL);
});

test("a user's ID, which several runs share, does not replace the placeholder as the key", () => {
  const diagram = 'sequenceDiagram\nA-)B: POST /orders/{orderId} (userId)\nA-)B: pay (userId)\n';
  const contract = compileContract(readDocument(diagram, 'flow.mmd').value[0]!, []).value;
  const outcomeOf = (...labels: string[]) => {
    const text = labels.map((label) => `${JSON.stringify({ from: 'A', to: 'B', label, userId: 5 })}\n`).join('');
    return check(contract, readTraceTexts([{ source: 'app.jsonl', text }], { contracts: [contract] }).value).outcome;
  };
  expect(outcomeOf('POST /orders/o1', 'pay', 'POST /orders/o2', 'pay')).toBe('conforms');
  expect(outcomeOf('POST /orders/o1', 'POST /orders/o2')).toBe('incomplete');
});
