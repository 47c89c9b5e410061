// Long diagrams, and labels that look like placeholders, against a text log.
import { expect, test } from '@jest/globals';
import { check, compileContract, readDocument, readTraceTexts } from '../../../harness/index.ts';

const compiled = (labels: readonly string[]) =>
  compileContract(
    readDocument(`sequenceDiagram\n${labels.map((one) => `A-)B: ${one}\n`).join('')}`, 'flow.mmd').value[0]!,
    [],
  );

function verdictOf(labels: readonly string[], logged = labels) {
  const contract = compiled(labels.map((one) => `${one} (runId)`)).value;
  const lines = logged.flatMap((one) => [1, 2, 3].map((run) => `INFO calling ${one} runId=${run}`));
  const text = lines.map((line, at) => `${new Date(18e11 + 10 * at).toISOString()} ${line}\n`).join('');
  return check(contract, readTraceTexts([{ source: 'app.log', text }], { contracts: [contract] }).value);
}

const STEPS = Array.from({ length: 40 }, (_, at) => `step ${String.fromCodePoint(97 + (at % 20), 97 + (at >> 4))}q`);

test.each([
  ['many arrows with fields', STEPS],
  ['crossed-out names, which are no key of its runs', ['stop all', 'stop xxx', 'stop podxxx', 'stop jobxxx', 'close']],
])('a diagram with %s passes its log, and not that log with two steps swapped', (_, labels) => {
  expect(verdictOf(labels).instances.map(({ outcome }) => outcome)).toEqual(Array(3).fill('conforms'));
  expect(verdictOf(labels, [...labels.slice(0, -2), ...labels.slice(-2).reverse()]).outcome).toBe('violates');
});

test('a diagram past the limit is refused before anything is compiled', () => {
  const { value, diagnostics } = compiled(Array.from({ length: 10_001 }, (_, at) => `m${at}`));
  expect([value.messages, diagnostics.map(({ code }) => code)]).toEqual([[], ['CON115']]);
});
