/** The advice for the planes in own-words/ leads to the right verdicts, and an edited copy keeps the rest of its binding. */
import { readFileSync } from 'node:fs';
import { expect, test } from '@jest/globals';
import { loadSpecs } from '../../../harness/cli/input/specs.ts';
import { check, compileContract, readTraceText, type Contract } from '../../../harness/index.ts';
import { scratchFiles } from '../../../harness/testing/cli/har.ts';
import { replicaSetFlow, type Step } from './flows.ts';
import { STYLES } from './styles.ts';
import { traceOf } from './verdicts.ts';

const file = scratchFiles();
const COLLECTION = readFileSync('tests/specs/copies/k8s-diagram-collection/diagrams.md', 'utf8');
const STEPS = readFileSync('tests/specs/copies/pod-scheduling/steps.md', 'utf8');
const FOR_GO = COLLECTION.replaceAll('Etcd-x', 'ApiServer-x');
const FOR_PYTHON = FOR_GO.replace('-xControllerManager', '-xReplicaSetController').replace(
  /.*(?:Delegate handling|docker start|status +running).*/g,
  '',
);

const load = (text: string) => loadSpecs([file('copy.txt', text)], { vocabulary: true, bindsShippedCopies: true });
const contractOf = async (text: string): Promise<Contract> => (await load(text)).specs[0]!.contract;

function verdictOf(contract: Contract, log: string) {
  const trace = readTraceText(readFileSync(`tests/control-plane/wordings/own-words/${log}.jsonl`, 'utf8'), log).value;
  return check(contract, trace, {
    complete: true,
    alignment: { instancesMax: 0, lettersMax: 0, statesMax: 0, stepsMax: 0 },
  });
}

/** The line of the first violation, or else the outcome. */
function resultOf(contract: Contract, log: string): number | string {
  const { instances, arrows, outcome } = verdictOf(contract, log);
  const [first] = instances.flatMap(({ violations }) => violations);
  return first === undefined ? outcome : arrows[first.arrow!]!.line;
}

test.each([
  ['go', ['early-ack', 'bind-no-write', 'early-status'], [18, 49, 61], FOR_GO],
  ['python', ['ack-before-write', 'bind-not-persisted', 'status-before-run'], [31, 49, 61], FOR_PYTHON],
])('after the advised edits, each bug of %s is at its arrow', async (plane, bugs, lines, text) => {
  const contract = await contractOf(text);
  expect([...bugs, 'correct'].map((log) => resultOf(contract, `${plane}/${log}`))).toEqual([...lines, 'conforms']);
});

test.each([
  ['a status', FOR_GO.replace('object  (200 OK)', 'object (202 Accepted)'), 51],
  ['a verb', FOR_GO.replace(/start container.*/, 'pull image'), 59],
  ['a receiver', FOR_GO.replace('-xControllerManager', '-xKubelet'), 21],
])('the binding does not hide a false edit of %s', async (_, text, line) => {
  expect(resultOf(await contractOf(text), 'go/correct')).toBe(line);
});

test('a diagram of another request is listed as unfitted, and its neighbor keeps its binding', async () => {
  const { specs, unfitted } = await load(COLLECTION.replace(/Create ReplicaSet.*/, 'Scale ReplicaSet'));
  expect(specs.map(({ contract }) => contract.binding !== null)).toEqual([false, true]);
  expect([...unfitted!.keys()]).toEqual([specs[0]!.diagram]);
});

test("without a binding, the scheduler's notification is not about the deletion above it", async () => {
  const { specs } = await load(FOR_GO);
  const { instances } = verdictOf(compileContract(specs[0]!.diagram, [], { vocabulary: true }).value, 'go/correct');
  expect(instances.map(({ outcome }) => outcome)).toEqual(['conforms', 'conforms']);
});

test('the API server may report the next change during a sync, but not before it has stored the first', async () => {
  const contract = await contractOf(FOR_GO);
  const steps = replicaSetFlow(2).map((step): Step => (step.verb === 'notify' ? { ...step, from: 'api' } : step));
  const early = steps.toSpliced(4, 1).toSpliced(1, 0, steps[4]!);
  const overlapping = steps.toSpliced(-12, 5).toSpliced(8, 0, ...steps.slice(-12, -7));
  const outcomeOf = (own: Step[]) =>
    check(contract, traceOf(own.map(STYLES["the arrows' text"])), { complete: true }).outcome;
  expect([early, overlapping].map(outcomeOf)).toEqual(['violates', 'conforms']);
});

test('the entries of a list follow its steps', async () => {
  let count = 0;
  const contract = await contractOf(STEPS.replace(/^[48]\. .*\n/gm, '').replace(/^\d+\./gm, () => `${++count}.`));
  expect(['status-before-run', 'correct'].map((log) => resultOf(contract, `python/${log}`))).toEqual([19, 'conforms']);
});

test.each([
  ['python/correct', ['lines 21, 45, 55', 'line 22', 'line 59'], COLLECTION],
  ['go/correct', ['lines 14, 18', 'line 20'], STEPS],
  ['go/early-ack', [], FOR_GO],
])('%s gets advice for %j', async (log, places, text) => {
  const { notes } = verdictOf(await contractOf(text), log);
  expect(notes.filter(({ kind }) => kind === 'difference').map((note) => note.text.split(':')[0])).toEqual(places);
});
