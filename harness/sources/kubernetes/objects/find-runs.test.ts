// The meaning of each fragment is in tests/core/meanings. These are the rules by which objects, causes and retries form runs.
import { readFileSync } from 'node:fs';
import { describe, expect, test } from '@jest/globals';
import { check, compileContract, readBinding, readDocument, readTraceText, type SpecVerdict } from '../../../index.ts';
import { onlyIfSure } from '../../../core/verdict/index.ts';
import { withRemarks, outcomeWithKinds } from '../../../testing/transcripts/verdict-remarks.ts';

const PODS = '/api/v1/namespaces/default/pods';
const phase = (name: string) => ({ 'k8s.pod.phase': name });

const EVENTS: Record<string, readonly [from: string, to: string, label: string, attributes?: object]> = {
  create: ['User', 'ApiServer', `POST ${PODS}`, { 'etcd.revision': 1 }],
  store: ['ApiServer', 'Etcd', 'PUT /registry/pods/default/POD', { 'etcd.revision': 1 }],
  delete: ['User', 'ApiServer', `DELETE ${PODS}/POD`],
  deploy: ['User', 'ApiServer', 'POST /apis/apps/v1/namespaces/default/deployments'],
  replica: ['ReplicaSetController', 'ApiServer', `POST ${PODS}`],
  get: ['Scheduler', 'ApiServer', `GET ${PODS}/POD`],
  bind: ['Scheduler', 'ApiServer', `POST ${PODS}/POD/binding`],
  pull: ['Kubelet', 'Docker', 'PullImage', { 'container.name': 'main' }],
  start: ['Kubelet', 'Docker', 'StartContainer', { 'container.name': 'main' }],
  sidecar: ['Kubelet', 'Docker', 'StartContainer', { 'container.name': 'log' }],
  stop: ['Kubelet', 'Docker', 'StopContainer', { 'container.name': 'main' }],
  running: ['Kubelet', 'ApiServer', `PATCH ${PODS}/POD/status`, phase('Running')],
  failed: ['Kubelet', 'ApiServer', `PATCH ${PODS}/POD/status`, phase('Failed')],
  finish: ['Kubelet', 'ApiServer', `DELETE ${PODS}/POD`],
  mark: ['ApiServer', 'Etcd', 'PUT /registry/pods/default/POD', { 'k8s.deletion.started': true }],
  'kubelet-lost': ['Kubelet', 'Kubelet', 'ConnectionFailed'],
  'scheduler-lost': ['Scheduler', 'Scheduler', 'ConnectionFailed'],
};

/** `bind` is about the pod `web`, and `bind:a` about the pod `a` of a Deployment. Each call gets a reply. */
function traceOf(words: string) {
  const events = words.split(' ').flatMap((word, at) => {
    const [name, pod] = word.split(':');
    const [from, to, label, own] = EVENTS[name!]!;
    const owner = pod === undefined ? {} : { 'k8s.deployment.name': 'shop' };
    const object = pod === '' ? {} : { 'k8s.pod.name': pod ?? 'web', 'k8s.pod.uid': `uid-${pod}` };
    const attributes = { 'k8s.namespace.name': 'default', ...owner, ...object, ...own };
    const kind = from === to ? 'self' : 'call';
    const call = { seq: 2 * at, id: `e${at}`, from, to, kind, label: label.replace('POD', pod ?? 'web'), attributes };
    const reply = { seq: 2 * at + 1, replyTo: call.id, from: to, to: from, kind: 'reply', label: 'OK', status: 200 };
    return from === to ? [call] : [call, { ...reply, attributes }];
  });
  const lines = [{ kind: 'begin' }, ...events, { kind: 'end' }].map((one) => JSON.stringify(one));
  return readTraceText(lines.join('\n'), 'trace.ndjson').value;
}

const ARROWS: Record<string, string> = {
  create: 'kubectl->>API server: create Pod',
  delete: 'kubectl->>API server: delete Pod',
  deploy: 'kubectl->>API server: create Deployment',
  replica: 'ReplicaSet controller->>API server: create Pod',
  persist: 'API server->>etcd: persist Pod',
  get: 'Scheduler->>API server: get Pod',
  bind: 'Scheduler->>API server: bind Pod',
  pull: 'Kubelet->>Runtime: pull image',
  start: 'Kubelet->>Runtime: start container',
  stop: 'Kubelet->>Runtime: stop container',
  running: 'Kubelet->>API server: update status to Running',
  status: 'Kubelet->>API server: update status',
  finish: 'Kubelet->>API server: delete Pod',
};

function verdictOf(lines: string, events: string): SpecVerdict {
  const text = ['sequenceDiagram', ...lines.split(', ').map((line) => ARROWS[line] ?? line)].join('\n');
  const [diagram] = readDocument(text, 'flow.mmd').value;
  return check(compileContract(diagram!, [], { vocabulary: true }).value, traceOf(events));
}

const POD = 'create, bind, start, running';
const DELETION = 'delete, stop, finish';
const LIFE = 'create bind start running';

test.each([
  // A retry needs a recorded cause, of the same component.
  [POD, 'create bind start kubelet-lost start running', 'conforms'],
  [POD, 'create bind start start kubelet-lost running', 'violates'],
  [POD, 'create bind start scheduler-lost start running', 'violates'],
  ['create, bind, start, pull', 'create bind pull start kubelet-lost pull start', 'violates'],
  // Another container is no repetition.
  [POD, 'create bind start sidecar running', 'conforms'],
  // A deletion that interrupts a run excuses the rest, but not the order of what did happen.
  [POD, 'create bind delete', 'inconclusive: unreached-arrow'],
  [POD, 'create bind', 'violates'],
  ['create, bind, start, pull, running', 'create bind pull start delete', 'violates'],
  // A read may be absent, but not misplaced.
  ['create, get, bind', 'create bind', 'inconclusive: unreached-arrow'],
  ['create, bind, get', 'create get bind', 'violates'],
  ['create, bind, opt cold cache, get, end', 'create get bind', 'violates'],
  // A phase is reported for the first time at its arrow.
  [POD, 'create bind start running running', 'conforms'],
  [POD, 'create bind running start running', 'violates'],
  // A status of any phase is no evidence for a branch, unless nothing else speaks against that branch.
  ['create, alt pulled, start, else failed, status, end', LIFE, 'conforms'],
  ['create, opt unhealthy, stop, status, end', LIFE, 'conforms'],
  ['create, opt started, status, start, end', LIFE, 'violates'],
  // But a write is evidence, if it has the revision of the run's request.
  ['create, break invalid, persist, end, bind', 'create store bind', 'violates'],
  // An arrow that is drawn twice must happen twice.
  ['create, pull, start, pull', 'create pull start', 'violates'],
  // A final phase excuses a deletion only if it came first.
  [DELETION, `${LIFE} delete stop failed finish`, 'conforms'],
  [DELETION, `${LIFE} delete stop failed`, 'violates'],
  [DELETION, `${LIFE} delete failed finish`, 'violates'],
  [DELETION, 'create bind start failed delete', 'vacuous'],
  // Each pod is checked, and the end of one does not excuse another.
  ['deploy, replica, start', 'deploy: replica:a replica:b start:b start:a', 'conforms'],
  ['deploy, replica, start', 'deploy: replica:a replica:b failed:a start:b', 'conforms'],
  ['deploy, replica, start', 'deploy: replica:a replica:b failed:a', 'violates'],
  ['deploy, replica, pull, start', 'deploy: replica:a replica:b pull:a start:a start:b pull:b', 'violates'],
  // A pod is created once, so its creation cannot be drawn below its binding.
  ['bind, create', LIFE, 'violates'],
  // No word in a label makes an arrow optional.
  ['create, Kubelet->>Runtime: pull image if needed, start', LIFE, 'violates'],
])('the diagram "%s" with the events "%s" %s', (lines, events, outcome) => {
  expect(outcomeWithKinds(verdictOf(lines, events))).toBe(outcome);
});

describe('--sure', () => {
  const outcomesOf = (lines: string, events: string) => {
    const verdict = verdictOf(lines, events);
    return [verdict.outcome, onlyIfSure(verdict).outcome];
  };

  test('fails if an arrow was excused in every run', () => {
    expect(outcomesOf(POD, 'create bind delete')).toEqual(['inconclusive', 'inconclusive']);
    expect(outcomesOf('create, get, bind', 'create bind')).toEqual(['inconclusive', 'inconclusive']);
  });

  test('fails if it is in a branch that no run took, or below a break that was taken', () => {
    expect(outcomesOf('create, opt cold cache, pull, end, start', LIFE)).toEqual(['conforms', 'inconclusive']);
    expect(outcomesOf('create, break enough, bind, end, start', 'create bind')).toEqual(['conforms', 'inconclusive']);
  });

  test('fails for a range of pods, which is not checked', () => {
    expect(outcomesOf('deploy, loop up to 3 times, replica, end', 'deploy: replica:a')).toEqual([
      'inconclusive',
      'inconclusive',
    ]);
    expect(outcomesOf('deploy, loop each, replica, end', 'deploy: replica:a')).toEqual(['conforms', 'conforms']);
  });
});

test('"never seen" is said only of an arrow whose events the trace lacks', () => {
  const { remarks } = withRemarks(verdictOf('create, opt unhealthy, stop, status, end', LIFE));
  expect(remarks.filter((remark) => remark.includes('seen'))).toEqual([
    'never seen in this trace: line 4 "stop container"',
    'seen only outside its runs: line 5 "update status"',
  ]);
});

test.each([
  ['failed delete mark', 'inconclusive: likely-typo, unmatched-route'],
  ['failed stop', 'inconclusive: unmatched-route'],
  ['delete mark failed', 'violates'],
])('with the binding of the shipped deletion, a pod with the events "%s" %s', (events, outcome) => {
  const read = (name: string) => readFileSync(`tests/specs/copies/pod-deletion/${name}`, 'utf8');
  const bindings = readBinding(read('diagram.bindings.yaml'), 'diagram.bindings.yaml').value;
  const { value } = compileContract(readDocument(read('diagram.mmd'), 'diagram.mmd').value[0]!, bindings);
  expect(outcomeWithKinds(check(value, traceOf(`${LIFE} ${events}`)))).toBe(outcome);
});
