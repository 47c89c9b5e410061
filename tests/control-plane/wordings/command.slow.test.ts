import { copyFileSync, mkdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from '@jest/globals';
import { runProgram } from '../../../harness/cli/index.ts';
import { captureIo } from '../../../harness/testing/index.ts';
import { run, scratchFiles } from '../../../harness/testing/cli/har.ts';
import { deploymentFlow, podFlow, type Step } from './flows.ts';
import { STYLES } from './styles.ts';

const DOCUMENTS = 'docs/examples/kubernetes-documents';
const file = scratchFiles();
const traceOf = (steps: readonly Step[]): string =>
  file('trace.json', JSON.stringify(steps.map(STYLES['verbs and resources'])));

test('check prints how it read the trace', async () => {
  const { code, output } = await run('check', `${DOCUMENTS}/000_6dc9fe06d0437852.txt`, '--trace', traceOf(podFlow(3)));
  expect(output).toContain('read with the Kubernetes vocabulary: 48 events about 3 pods; kubectl is User');
  expect(code).toBe(0);
});

test("a user's own diagram is checked for each replica", async () => {
  const arrows = [
    'kubectl->>API server: create Deployment',
    'Scheduler->>API server: bind Pod',
    'Kubelet->>Runtime: run container',
    'Kubelet->>API server: update status',
  ];
  const diagram = file('flow.mmd', ['sequenceDiagram', ...arrows].join('\n'));
  const steps = deploymentFlow(3);
  const faulty = steps.filter(({ verb, subject }) => verb !== 'status' || subject.name !== 'web-app-0');
  expect((await run('check', diagram, '--trace', traceOf(steps))).code).toBe(0);
  expect((await run('check', diagram, '--trace', traceOf(faulty))).code).toBe(1);
});

test('a copy of a document does not require watch events of an audit log', async () => {
  const log = 'tests/control-plane/kubernetes/recordings/1.34/deployment-create-3.audit.jsonl.gz';
  const { output } = await run('check', `${DOCUMENTS}/001_ef5865ad6cc79525.txt`, '--trace', log);
  expect(output).toContain('1 conforms in part');
});

test.each([
  ['OK', 0],
  ['failed', 1],
])('the numbered list is checked for a control plane that polls, if the pull is %s', async (outcome, code) => {
  const lines = [
    'kubectl|api|apply deployment web',
    'api|etcd|save deployment spec web',
    'controller-manager|api|check for changes',
    'api|controller-manager|new deployment web',
    'scheduler|api|check for unassigned pods',
    'api|scheduler|new pod not placed on a node web-1',
    'scheduler|api|bind pod web-1',
    'api|etcd|save state web-1',
    'kubelet|api|check for assigned pods',
    'api|kubelet|send pod spec web-1',
    'kubelet|runtime|pull image web-1',
    'runtime|kubelet|OK web-1',
    'kubelet|runtime|docker run web-1',
    'runtime|kubelet|OK web-1',
    'kubelet|api|pod status healthy web-1',
    'api|etcd|save state web-1',
  ];
  const events = lines
    .join('\n')
    .replace('OK', outcome)
    .split('\n')
    .map((line) => line.split('|'))
    .map(([from, to, message]) => ({ from, to, message }));
  const trace = file('polls.json', JSON.stringify(events));
  expect((await run('check', `${DOCUMENTS}/002_ada461c29ea7f615.txt`, '--trace', trace)).code).toBe(code);
});

test('the advice is not to edit an installed diagram', async () => {
  const folder = join(dirname(file('trace.json', '')), 'node_modules');
  mkdirSync(folder, { recursive: true });
  const diagram = join(folder, 'pod.txt');
  copyFileSync(`${DOCUMENTS}/000_6dc9fe06d0437852.txt`, diagram);
  const { code, output } = await run(
    'check',
    diagram,
    '--trace',
    traceOf(podFlow(1).filter(({ verb }) => verb !== 'run')),
  );
  expect([code, /next: .*/.exec(output)?.[0]]).toEqual([1, expect.stringContaining('a copy of the diagram')]);
});

const TRIAL = 'tests/control-plane/wordings/own-words/go';

test('explain translates the trace as check does, and plants its faults in the translation', async () => {
  const { output } = await run('explain', 'specs/create-pod/diagram.txt', '--trace', `${TRIAL}/correct.jsonl`);
  expect(output).toContain('the sample conforms');
  expect(output).toMatch(/bind pod +\[checked\]\n.*\n +catches +dropped/);
});

test('a translated trace gets no remedies, since update would refuse them', async () => {
  const io = captureIo();
  const args = ['check', 'specs/create-pod/diagram.txt', '--trace', `${TRIAL}/early-ack.jsonl`, '--json'];
  expect(await runProgram(io, args, '0')).toBe(1);
  expect(JSON.parse(io.printed())).toMatchObject({ specs: [{ outcome: 'violates', remedies: [] }] });
});
