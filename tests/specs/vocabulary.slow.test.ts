// Diagrams in their authors' words, without a binding, against the reference.
import { readFileSync } from 'node:fs';
import { Readable } from 'node:stream';
import { beforeAll, expect, test } from '@jest/globals';
import { firstBinding } from '../../harness/authoring/bind/index.ts';
import { check, checkStream } from '../../harness/checking/driver/index.ts';
import { remarksOf, type SpecVerdict } from '../../harness/core/verdict/index.ts';
import { specsForTrace } from '../../harness/cli/input/control-plane-trace.ts';
import { loadSpecs } from '../../harness/cli/input/specs.ts';
import { compileContract, readBinding, readDocument, type Contract, type Trace } from '../../harness/index.ts';
import { simulateLifecycle } from './testing/lifecycle.ts';
import { simulate } from './testing/simulation.ts';
import { outcomeWithKinds } from '../../harness/testing/transcripts/verdict-remarks.ts';

let trace: Trace;
beforeAll(async () => {
  trace = await simulateLifecycle();
});

function contractOf(text: string, binding = ''): Contract {
  const [diagram] = readDocument(text, 'flow.txt').value;
  const bindings = binding === '' ? [] : readBinding(binding, 'flow.bindings.yaml').value;
  const { value, diagnostics } = compileContract(diagram!, bindings, { vocabulary: true });
  expect(diagnostics).toEqual([]);
  return value;
}

const verdictOf = (arrows: string, on = trace, binding = ''): SpecVerdict =>
  check(contractOf(`sequenceDiagram\n${arrows}\n`, binding), on);

const uncheckedIn = ({ arrows }: SpecVerdict): string[] =>
  arrows.filter(({ status }) => status !== 'conforms').map(({ text }) => text);

const firstViolated = ({ arrows, instances }: SpecVerdict): string | undefined =>
  arrows.find(({ index }) => index === instances.flatMap(({ violations }) => violations)[0]?.arrow)?.text;

test('a copy of create-pod in other words conforms, with every arrow checked', () => {
  const wording = {
    'create Pod': 'submit pod',
    write: 'store',
    'watch(new pod)': 'pod is pending',
    'bind pod': 'set node',
    'watch (bound pod)': 'notify: your pod!',
    'docker run': 'launch app',
    'update pod status': 'report it running',
  };
  const original = readFileSync('tests/specs/copies/create-pod/diagram.txt', 'utf8');
  const text = Object.entries(wording).reduce((all, [before, after]) => all.replaceAll(before, after), original);
  const verdict = check(contractOf(text), trace);
  expect(verdict.arrows.map((arrow) => arrow.text)).toEqual(expect.arrayContaining(Object.values(wording)));
  expect([verdict.outcome, verdict.arrows.length, uncheckedIn(verdict)]).toEqual(['conforms', 16, []]);
});

const TRUE: Readonly<Record<string, readonly [arrows: string, ...unchecked: string[]]>> = {
  'one controller manager, and kubectl beside its user': [
    `Dev->>kubectl: kubectl apply -f app.yaml
    kubectl->>kube-apiserver: HTTPS request
    kube-apiserver->>kube-apiserver: authenticate
    kube-apiserver->>etcd: Save desired state
    etcd->>kube-apiserver: Saved
    kube-apiserver-->>kubectl: 201 Created
    ControllerManager->>kube-apiserver: Watch for changes
    kube-apiserver-->>ControllerManager: New Deployment
    ControllerManager->>kube-apiserver: Create ReplicaSet
    kube-apiserver->>etcd: Store ReplicaSet
    ControllerManager->>kube-apiserver: Create 2 pods
    kube-apiserver->>etcd: Store Pods (Pending)
    loop for each pod
    Scheduler->>kube-apiserver: Watch for Pods with no node
    Scheduler->>kube-apiserver: Get nodes
    kube-apiserver-->>Scheduler: Node list
    Scheduler->>kube-apiserver: Update Pod with nodeName
    kube-apiserver->>etcd: Update binding
    kubelet->>kube-apiserver: Watch for assigned Pods
    kubelet->>kubelet: Pull image & start container
    kubelet->>kube-apiserver: Report status
    kube-apiserver->>etcd: Update status
    end`,
    'kubectl apply -f app.yaml',
    'authenticate',
  ],
  'HTTP lines and CRI calls': [
    `Scheduler->>API: GET /api/v1/pods?watch=true
    Client->>API: 1. POST /api/v1/pods
    API->>etcd: PUT /registry/pods/default/nginx
    etcd-->>API: revision 7
    etcd-->>API: watch event
    API-->>Scheduler: ADDED
    API-->>Client: 201
    Scheduler->>API: POST /pods/nginx/binding
    API-->>Kubelet: Pod MODIFIED (nodeName=worker-1)
    Kubelet->>CRI: RunPodSandbox()
    CRI->>CNI: ADD
    CRI-->>Kubelet: sandbox ID
    Kubelet->>CRI: PullImage()
    Kubelet->>CRI: CreateContainer()
    CRI-->>Kubelet: container ID
    Kubelet->>CRI: StartContainer()
    CRI->>Kubelet: Container started
    Kubelet->>API: PATCH /pods/nginx/status`,
    'RunPodSandbox()',
    'ADD',
    'sandbox ID',
  ],
  'objects as participants': [
    `User->>Deployment: Update image to v2
    Deployment->>NewRS: Scale up
    NewRS->>NewPod: Create
    NewPod-->>NewRS: Ready
    Deployment->>OldRS: Scale to 2
    OldRS->>OldPod: Terminate`,
  ],
  'a rollout that is drawn step by step': [
    `User->>API: kubectl apply
    API->>DeploymentController: Deployment changed
    DeploymentController->>API: Create new ReplicaSet
    ReplicaSetController->>API: Create Pod 1
    Kubelet->>API: Pod 1 Ready
    DeploymentController->>API: Scale old RS 3 → 2
    ReplicaSetController->>API: Delete old Pod 1
    ReplicaSetController->>API: Create Pod 2
    Kubelet->>API: Pod 2 Ready
    DeploymentController->>API: Scale old RS 2 → 1
    DeploymentController->>API: Update Deployment status`,
  ],
  'scaling in the direction that the controllers show': [
    `User->>API: kubectl scale deploy/web --replicas=5
    API->>etcd: replicas = 5
    API->>Controller: desired 5, actual 3
    Controller->>API: Create 2 more Pods
    Scheduler->>Node: Assign Pods`,
  ],
  'a graceful deletion': [
    `User->>API: kubectl delete pod web
    API->>etcd: Mark as Terminating
    API-->>User: pod deleted
    API->>EndpointsController: Pod terminating
    API->>Kubelet: Terminate Pod
    Kubelet->>Container: Run preStop hook
    Kubelet->>Container: SIGTERM
    alt in time
    Container-->>Kubelet: exit 0
    else too late
    Kubelet->>Container: SIGKILL
    end
    Kubelet->>API: Pod terminated
    API->>etcd: Delete Pod`,
    'Pod terminating',
    'Run preStop hook',
    'SIGKILL',
  ],
  'a server-side apply, without etcd': [
    `participant R as CRI-O and CNI
    kubectl->>API: PATCH the Deployment, with 2 replicas
    API->>API: admit and persist
    DeploymentController->>API: add a ReplicaSet
    Kubelet->>R: pull
    Kubelet->>Application: start
    API-->>kubectl: all ready`,
    'all ready',
  ],
  'a loop, and then its last iteration': [
    `User->>API: set image
    loop until done
    DeploymentController->>API: resize RS v2
    DeploymentController->>API: resize RS v1
    end
    DeploymentController->>API: set replicas to 0 at last`,
  ],
  'a watch event in parallel with the reply': [
    `kubectl->>API: create Pod
    par
    API-->>kubectl: 201 Created
    and
    API->>Scheduler: watch event
    end
    Scheduler->>API: bind Pod to a node`,
  ],
  'a failed probe, which no run has': [
    `Kubelet->>Container: liveness probe
    Kubelet->>Runtime: kill container
    Kubelet->>Runtime: start container`,
    'liveness probe',
    'start container',
  ],
  'a crash that only some pods have': [
    `Kubelet->>Container: start
    Container->>Container: process crashes
    Kubelet->>Container: restart
    Kubelet->>API: update status`,
  ],
};

test.each(Object.entries(TRUE))('a true diagram has no violation: %s', (name, [arrows, ...unchecked]) => {
  const verdict = verdictOf(arrows);
  expect([outcomeWithKinds(verdict), firstViolated(verdict), uncheckedIn(verdict)]).toEqual([
    name === 'a failed probe, which no run has' ? 'inconclusive: unreached-arrow' : 'conforms',
    undefined,
    unchecked,
  ]);
});

test.each([
  ['User->>API: create Pod', 'Scheduler->>etcd', 'write the binding'],
  ['User->>API: create Deployment', 'Scheduler->>Kubelet', 'assign the Pod'],
  ['User->>API: create Deployment', 'DeploymentController->>API', 'create Pods'],
  ['User->>API: kubectl scale --replicas=3', 'DeploymentController->>API', 'create ReplicaSet'],
  ['User->>API: create Pod', 'etcd->>Scheduler', 'notify'],
  ['User->>API: create Pod', 'API-->>User', '202 Accepted'],
  ['User->>API: create Pod', 'Scheduler->>API', 'bind (PATCH /api/v1/pods/web)'],
  ['User->>API: scale the Deployment down', 'ReplicaSetController->>API', 'create Pod'],
  ['Runtime->>Kubelet: container exits', 'ReplicaSetController->>API', 'create a new Pod'],
  ['Runtime->>Kubelet: container exits', 'Scheduler->>API', 'bind the Pod again'],
  ['User->>API: create Pod\nKubelet->>Runtime: start container', 'Kubelet->>Runtime', 'pull image'],
])('after "%s", the false arrow "%s: %s" violates', (above, ends, label) => {
  const verdict = verdictOf(`${above}\n${ends}: ${label}`);
  expect([verdict.outcome, firstViolated(verdict)]).toEqual(['violates', label]);
});

const CREATION = 'User->>API: create Deployment\nScheduler->>API: bind Pod\nKubelet->>API: Running';

test('each pod has a run, and a later change does not excuse it', () => {
  const lost = trace.events.filter(({ event }) => /web-.*\/binding$/.test(event.label))[1]!.event;
  const pod = lost.attributes?.['k8s.pod.name'];
  const events = trace.events.filter(({ event }) => event !== lost);
  const { instances } = verdictOf(CREATION, { ...trace, events });
  expect(instances.map(({ key, outcome }) => [key['pod'] === pod, outcome])).toEqual([
    [false, 'conforms'],
    [true, 'violates'],
  ]);
});

test('a run that another change interrupts may end early, and the verdict says so', async () => {
  const web = { kind: 'deployment', name: 'web' } as const;
  const interrupted = await simulate([
    { do: 'pause', component: 'scheduler' },
    { do: 'create', ...web, replicas: 1 },
    { do: 'delete', ...web },
    { do: 'wait', ms: 1000 },
    { do: 'resume', component: 'scheduler' },
  ]);
  const verdict = verdictOf(CREATION, interrupted);
  expect([verdict.outcome, uncheckedIn(verdict)]).toEqual(['inconclusive', ['bind Pod', 'Running']]);
  expect(remarksOf(verdict)).toContain('some runs conform under the exception "a pod was deleted before it ran"');
});

test('a change may overlap one that has reached no pod, but a change of a Deployment at rest keeps its order', async () => {
  const web = { kind: 'deployment', name: 'web' } as const;
  const rollout = { do: 'rollout', ...web } as const;
  const settle = { do: 'settle' } as const;
  const running = [{ do: 'create', ...web, replicas: 1 }, settle] as const;
  const change = 'API-)DeploymentController: Deployment changed';
  const creation = 'DeploymentController->>API: create ReplicaSet';
  const drawn = `User->>API: set image\n${change}\n${creation}`;
  const empty = await simulate([{ do: 'create', ...web, replicas: 0 }, rollout, rollout, rollout, settle]);
  expect(outcomeWithKinds(verdictOf(drawn, empty))).toBe('inconclusive: unreached-arrow');
  const restarted = await simulate([...running, { ...rollout, restart: true }, rollout, settle]);
  expect(verdictOf(drawn, restarted).outcome).toBe('conforms');
  const atRest = await simulate([...running, rollout, settle]);
  expect(verdictOf(drawn, atRest).outcome).toBe('conforms');
  expect(verdictOf(`User->>API: set image\n${creation}\n${change}`, atRest).outcome).toBe('violates');
});

test('the status after a restart is required, but need not repeat the phase', () => {
  const restart = 'Runtime->>Kubelet: exits\nKubelet->>Runtime: restart\nKubelet->>API: status Running';
  const isStatus = ({ event }: Trace['events'][number]): boolean => event.label.endsWith('/status');
  const withoutPhase = trace.events.map((one) => {
    const attributes = Object.entries(one.event.attributes ?? {}).filter(([name]) => name !== 'k8s.pod.phase');
    return isStatus(one) ? { ...one, event: { ...one.event, attributes: Object.fromEntries(attributes) } } : one;
  });
  expect(uncheckedIn(verdictOf(restart, { ...trace, events: withoutPhase }))).toEqual([]);
  const crash = trace.events.findIndex(({ event }) => event.attributes?.['process.exit.code'] === 1);
  const deletion = trace.events.findLastIndex(({ event }) => event.from === 'User' && event.label.startsWith('DELETE'));
  const events = trace.events.slice(0, deletion).filter((one, at) => at < crash || !isStatus(one));
  expect(firstViolated(verdictOf(restart, { ...trace, events }))).toBe('status Running');
});

test('an unknown label is not checked and gets the nearest phrases, until the binding has an entry', () => {
  const arrows = 'User->>API: create Pod\nKubelet->>Runtime: grab image';
  const unread = verdictOf(arrows);
  expect(unread.calls).toEqual({ checked: 1, drawn: 2 });
  expect(remarksOf(unread).join()).toContain('line 3 is not in the vocabulary; nearest phrases: "pull image"');
  const bound = (pattern: string): SpecVerdict =>
    verdictOf(arrows, trace, `vocabulary: kubernetes\nmessages: { grab image: ${pattern} }`);
  expect(uncheckedIn(bound('PullImage'))).toEqual([]);
  expect(firstViolated(bound('PushImage'))).toBe('grab image');
});

test('a known resource does not make an unknown verb pass', () => {
  const verdict = verdictOf('User->>API Server: create Pod\nAPI Server->>Scheduler: frobnicate Pod');
  expect([verdict.calls, uncheckedIn(verdict)]).toEqual([{ checked: 1, drawn: 2 }, ['frobnicate Pod']]);
  expect(remarksOf(verdict).join()).toContain('line 3 is not in the vocabulary');
});

test('a binding that does not name the vocabulary, and a diagram with traced labels, are matched as drawn', () => {
  expect(verdictOf(CREATION, trace, 'order: causal').outcome).toBe('vacuous');
  expect(contractOf('sequenceDiagram\nKubelet->>Docker: PullImage\n').flow).toBeUndefined();
});

test('`check` uses the vocabulary only for the trace of a control plane', async () => {
  const loaded = await loadSpecs(['specs/lifecycle/restart.mmd'], {});
  // Events that name a pod would be a control plane's in its own words.
  const other = {
    ...trace,
    events: trace.events.map((one) => ({ ...one, event: { ...one.event, label: 'write', attributes: {} } })),
  };
  expect(await specsForTrace(loaded, () => Promise.resolve(other), {})).toMatchObject({ specs: loaded.specs });
  const { specs } = await specsForTrace(loaded, () => Promise.resolve(trace), {});
  expect(check(specs[0]!.contract, trace)).toMatchObject({ outcome: 'conforms', instances: { length: 1 } });
});

test('`bind` names the vocabulary, and does not bend a false diagram to the trace', () => {
  const [diagram] = readDocument(`sequenceDiagram\n${CREATION}\nKubelet->>etcd: write\n`, 'flow.mmd').value;
  const { text, sample } = firstBinding(diagram!, trace);
  expect(readBinding(text, 'flow.bindings.yaml').value[0]?.content).toEqual({ vocabulary: 'kubernetes' });
  expect(sample).toMatchObject({ outcome: 'violates', lines: [5] });
});

test('an indexed trace has the same runs as one in memory', async () => {
  const contracts = (await loadSpecs(['specs/lifecycle'], { vocabulary: true })).specs.map(({ contract }) => contract);
  const bytes = Buffer.from(trace.events.map(({ event }) => `${JSON.stringify(event)}\n`).join(''));
  const { verdicts } = await checkStream(
    contracts,
    { name: 'trace', bytes: () => Readable.from([bytes]) },
    { complete: true },
  );
  const runsOf = ({ instances }: SpecVerdict): unknown =>
    instances.map(({ key, outcome, taken }) => [key, outcome, taken]);
  expect(verdicts.map(runsOf)).toEqual(contracts.map((contract) => runsOf(check(contract, trace))));
});
