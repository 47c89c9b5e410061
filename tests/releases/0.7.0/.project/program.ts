// Checks a native trace, and renders a stored verdict.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import * as asdrawn from 'asdrawn';
import type { Contract, Diagram, Read, RunVerdict, SpecVerdict, Trace, Violation } from 'asdrawn';

function read<T>(file: string, reader: (text: string, file: string) => Read<T>): T {
  const { value, diagnostics } = reader(readFileSync(file, 'utf8'), file);
  assert.deepEqual(
    diagnostics.filter(({ severity }) => severity === 'error'),
    [],
  );
  return value;
}

const diagrams: readonly Diagram[] = read('prose.mmd', asdrawn.readDocument);
const diagram: Diagram = asdrawn.inlineReferences(diagrams[0], diagrams).value;
const contract: Contract = asdrawn.compileContract(diagram, read('native.yaml', asdrawn.readBinding)).value;
assert.match(asdrawn.explainContract(contract), /Make charges/);

const good: Trace = read('good.ndjson', asdrawn.readTraceText);
const verdicts: SpecVerdict[] = [good, read('bug.ndjson', asdrawn.readTraceText)].map((trace) =>
  asdrawn.check(contract, trace, { complete: true }),
);
assert.deepEqual(
  verdicts.map(({ outcome }) => outcome),
  ['conforms', 'violates'],
);
assert.equal(asdrawn.judgeRun(verdicts).exitCode, 1);
const violation: Violation = verdicts[1].instances.flatMap(({ violations }) => violations)[0];
assert.ok(violation.text.length > 0);

const recorder = asdrawn.createRecorder();
recorder.reply(recorder.message({ from: 'User', to: 'Shop', label: 'POST /orders' }));
recorder.end();
assert.equal(asdrawn.check(contract, recorder.trace(), { complete: true }).outcome, 'violates');

const run = JSON.parse(readFileSync('verdicts/native-bug.json', 'utf8')) as RunVerdict;
for (const name of ['text', 'html', 'junit', 'json']) {
  const reporter = asdrawn.reporters.find((one) => one.name === name);
  assert.match(reporter?.render({ run, diagrams: [diagram], sources: new Map() }) ?? '', /violates|<failure/);
}
