// Each false diagram of Kubernetes fails at its false arrow, and the true one beside it passes with everything checked.
import { beforeAll, expect, test } from '@jest/globals';
import { check } from '../../harness/checking/driver/index.ts';
import { remarksOf, onlyIfSure, type SpecVerdict } from '../../harness/core/verdict/index.ts';
import { compileContract, readBinding, readDocument, type Contract, type Trace } from '../../harness/index.ts';
import { simulateLifecycle } from './testing/lifecycle.ts';
import { withRemarks, outcomeWithKinds } from '../../harness/testing/transcripts/verdict-remarks.ts';

let trace: Trace;
beforeAll(async () => {
  trace = await simulateLifecycle();
});

function contractOf(arrows: string, binding = ''): Contract {
  const [diagram] = readDocument(`sequenceDiagram\n${arrows.replaceAll(' | ', '\n')}\n`, 'flow.mmd').value;
  const bindings = binding === '' ? [] : readBinding(binding, 'flow.bindings.yaml').value;
  const { value, diagnostics } = compileContract(diagram!, bindings, { vocabulary: true });
  expect(diagnostics).toEqual([]);
  return value;
}

const sureVerdictOf = (arrows: string, binding = ''): SpecVerdict =>
  onlyIfSure(check(contractOf(arrows, binding), trace));

const violationsOf = ({ instances }: SpecVerdict): string[] =>
  instances.flatMap(({ violations }) => violations.slice(0, 1).map(({ text }) => text));

const POD = 'User->>API: create Pod';
const WEB = 'User->>API: create Deployment';
const BIND = 'Scheduler->>API: bind Pod';
const START = 'Kubelet->>Runtime: start container';
const RS = 'ReplicaSetController->>API';
const DC = 'DeploymentController->>API';
const SCALE = 'User->>API: scale the Deployment';
const DELETE = 'User->>API: delete Pod';
const STOP = 'Kubelet->>Runtime: stop container';

/** The false diagram, what its violation says, and the true diagram. */
const PAIRS: Readonly<Record<string, readonly [string, RegExp, string]>> = {
  'a route that does not exist': [
    `${POD} | ${BIND} | Scheduler->>Kubelet: here you are`,
    /"here you are".*Kubelet hears only from ApiServer/,
    `${POD} | ${BIND} | API->>Kubelet: Pod assigned`,
  ],
  'such a route in a branch': [
    `${POD} | opt in a hurry | Scheduler->>Kubelet: go | end | ${START}`,
    /"go".*Scheduler and Kubelet exchange no messages/,
    `${POD} | opt in a hurry | ${BIND} | end | ${START}`,
  ],
  'such a route as the first arrow': [
    `User->>Scheduler: create Pod | ${BIND}`,
    /"create Pod".*exchange no/,
    `${POD} | ${BIND}`,
  ],
  'an untraced component that starts the container': [
    `${POD} | ${BIND} | kubeproxy->>Runtime: start container`,
    /"start container".*sent by Kubelet/,
    `${POD} | ${BIND} | API->>kubeproxy: new endpoint | ${START}`,
  ],
  'another sender': [`${WEB} | ${DC}: create Pod`, /sent by ReplicaSetController/, `${WEB} | ${RS}: create Pod`],
  'another kind': [
    `${WEB} | ${DC}: create StatefulSet`,
    /"create StatefulSet".*POST replicasets/,
    `${WEB} | ${DC}: create ReplicaSet | ${DC}: record an Event`,
  ],
  'an event of another kind': [
    `${WEB} | API->>Scheduler: new Deployment`,
    /"new Deployment"/,
    `${WEB} | API->>Scheduler: the Deployment's Pods are pending`,
  ],
  'a stored phase': [
    `${POD} | API->>etcd: store Pod (Running)`,
    /"store Pod/,
    `${POD} | API->>etcd: store Pod (Pending)`,
  ],
  'a refusal in words': [`${POD} | API-->>User: denied`, /"denied"/, `${POD} | API-->>User: stored, no errors`],
  'a late reply': [
    `${POD} | ${BIND} | API->>etcd: write | API-->>User: Pod created`,
    /"Pod created"/,
    `${POD} | API-->>User: Pod created | ${BIND} | API->>etcd: write`,
  ],
  'a reply below the start of the container': [
    `${POD} | ${START} | API-->>User: 201, Pod running`,
    /"201, Pod running"/,
    `${POD} | ${START} | API-->>User: Pod running`,
  ],
  'a number of pods': [
    `${WEB} | ${RS}: create three Pods`,
    /to 2 objects, not to 3/,
    `${WEB} | ${RS}: create two Pods`,
  ],
  'too small a number': [
    `${WEB} | ${RS}: create a single Pod`,
    /not to 1/,
    `${WEB} | ${DC}: create a single ReplicaSet | ${RS}: create one Pod per replica`,
  ],
  'the count of a loop': [
    `${WEB} | loop 3 times | ${RS}: create Pod | end`,
    /not to 3/,
    `${WEB} | loop 2 times | ${RS}: create Pod | ${BIND} | end`,
  ],
  'a ReplicaSet for each replica': [
    `${WEB} | loop for each replica | ${DC}: create ReplicaSet | end`,
    /to 1 object, not to 2/,
    `${WEB} | loop for each replica | ${RS}: create Pod | end`,
  ],
  'a loop over pods that happens to none': [
    `${WEB} | loop for each pod | ${DC}: bind Pod | end`,
    /"bind Pod"/,
    `${WEB} | loop for each pod | ${BIND} | end`,
  ],
  'all pods, where scaling adds one': [
    `${SCALE} from 2 to 3 | ${RS}: create 3 Pods`,
    /to 1 object, not to 3/,
    `${SCALE} from 2 to 3 | ${RS}: create 1 Pod`,
  ],
  'a lower bound': [
    `${WEB} | ${RS}: create more than 2 Pods`,
    /to 2 objects, not to at least 3/,
    `${WEB} | ${RS}: create at least one Pod`,
  ],
  'an upper bound': [
    `${WEB} | ${RS}: create fewer than 2 Pods`,
    /to 2 objects, not to at most 1/,
    `${WEB} | ${RS}: create up to 5 Pods`,
  ],
  'a range': [`${WEB} | ${RS}: create 3-5 Pods`, /not to at least 3/, `${WEB} | ${RS}: create 1 to 5 Pods`],
  'no pods': [`${WEB} | ${RS}: create no Pods`, /not to 0/, `${WEB} | ${RS}: create Pods (no Pod exists yet)`],
  'all pods, where scaling removes one': [
    `${SCALE} from 3 to 2 | ${RS}: delete all Pods`,
    /to 1 object, not to 3/,
    `${SCALE} from 3 to 2 | ${RS}: delete all surplus Pods`,
  ],
  'a par for each replica': [
    `${WEB} | par for each replica | ${DC}: create ReplicaSet | end`,
    /to 1 object, not to 2/,
    `${WEB} | par for each replica | ${RS}: create Pod | end`,
  ],
  'a number of stored pods': [
    `${WEB} | ${RS}: create Pods | API->>etcd: persist 5 Pods`,
    /"persist 5 Pods".*not to 5/,
    `${WEB} | ${RS}: create Pods | API->>etcd: persist 2 Pods`,
  ],
  'a number of watch events': [
    `${WEB} | API->>Scheduler: 5 new Pods`,
    /"5 new Pods".*not to at least 5/,
    `${WEB} | API->>Scheduler: 2 new Pods`,
  ],
  'a number of ready pods': [
    `${SCALE} from 2 to 3 | ${RS}: update status (readyReplicas=4)`,
    /reports 4 running pods, but at most 3 ran/,
    `${SCALE} from 2 to 3 | Kubelet->>API: 3 Pods Running | ${RS}: update status (3/3 ready)`,
  ],
  'a count below a second request': [
    `${WEB} (replicas=2) | ${SCALE} to 3 | ${RS}: create 3 Pods`,
    /to 1 object, not to 3/,
    `${WEB} (replicas=2) | ${SCALE} to 3 | ${DC}: scale ReplicaSet to 3 | ${RS}: create 1 Pod`,
  ],
  'a rollout that restarts containers in place': [
    'User->>API: set image | Kubelet->>Runtime: restart the container',
    /"restart the container".*only for the first start/,
    'Runtime-)Kubelet: container exits | Kubelet->>Runtime: restart the container',
  ],
  'a crash that is only reported': [
    `${POD} | ${START} | Kubelet->>API: update status to CrashLoopBackOff`,
    /CrashLoopBackOff/,
    `${POD} | ${START} | Kubelet->>API: update status (no crash)`,
  ],
  'a controller that chooses the node': [
    `${WEB} | ${RS}: create Pod with nodeName set`,
    /only for a pod without a node/,
    `${WEB} | ${RS}: create Pod with no nodeName set`,
  ],
  "another component's work as a self-arrow": [
    `${POD} | API->>API: select a node | ${START}`,
    /"select a node"/,
    `${POD} | API->>API: assign a UID to the Pod | Scheduler->>Scheduler: select a node | Kubelet->>Kubelet: Pod is assigned to this node | ${START}`,
  ],
  'a scheduler that starts the container': [
    `${POD} | ${BIND} | Scheduler->>Scheduler: start the container`,
    /sent by Kubelet/,
    `${POD} | Scheduler->>Scheduler: run filters for the Pod's containers | ${BIND}`,
  ],
  'an event of another type': [
    `${DELETE} | API->>Kubelet: Pod ADDED`,
    /"Pod ADDED"/,
    `${DELETE} | API->>Kubelet: Pod MODIFIED (deletionTimestamp added)`,
  ],
  'an event with another phase': [
    `${POD} | Kubelet->>API: Pod Running | API->>Scheduler: Pod Failed`,
    /"Pod Failed"/,
    `${POD} | Kubelet->>API: Pod Running | API->>Scheduler: Pod Running`,
  ],
  'a workload that is marked for deletion': [
    'User->>API: delete Deployment | API->>etcd: set deletionTimestamp',
    /"set deletionTimestamp".*DELETE/,
    'User->>API: delete Deployment | API->>etcd: write',
  ],
  'a number before any adjective': [
    `${WEB} | ${RS}: create 3 nginx Pods`,
    /not to 3/,
    `${WEB} | ${RS}: create both Pods`,
  ],
  'some of the pods': [
    `${SCALE} from 3 to 2 | ${RS}: delete 2 of the 3 Pods`,
    /not to 2/,
    `${SCALE} from 3 to 2 | ${RS}: delete 1 of 3 Pods`,
  ],
  'the count to reach': [
    `${SCALE} from 2 to 3 | ${RS}: create Pods until there are 4 Pods`,
    /to 3, not to 4/,
    `${SCALE} from 2 to 3 | ${RS}: create Pods to reach 3 replicas`,
  ],
  'the replicas of a deleted pod': [
    `${DELETE} (replicas=1) | ${RS}: update status (2/2 ready)`,
    /at most 1 ran/,
    `${DELETE} (replicas=1) | ${RS}: create Pod | Kubelet->>API: Pod Running (2/2 ready) | ${RS}: update status (1/1 ready)`,
  ],
  'a guard in words': [
    `${WEB} | opt enough Pods exist | ${RS}: create Pod | end`,
    /too few/,
    `${WEB} | opt not enough Pods exist | ${RS}: create Pod | end`,
  ],
  'a rollout that edits the old ReplicaSet': [
    `User->>API: set image | ${DC}: update the ReplicaSet's template`,
    /only without a new image/,
    `User->>API: set image | ${DC}: update the old ReplicaSet`,
  ],
  'several reports that all come too early': [
    `${POD} | ${BIND} | ${START} | ${DELETE} | Kubelet->>API: delete Pod | Kubelet->>API: update status`,
    /"update status".*before "delete Pod" \(\S+:6/,
    `${POD} | ${BIND} | ${START} | ${DELETE} | Kubelet->>API: update status | Kubelet->>API: delete Pod`,
  ],
  'a count beside the number of a step': [
    `${WEB} | ${RS}: Step 2 create 3 Pods`,
    /not to 3/,
    `${WEB} | ${RS}: Step 3 create Pods | API->>etcd: 4 Pod stored | Kubelet->>API: 5 Pod Running`,
  ],
  'a second kind in one label': [
    `${WEB} | ${DC}: create ReplicaSet and Pods`,
    /sent by ReplicaSetController/,
    `${WEB} | ${DC}: create ReplicaSet for the Pods`,
  ],
  'a desired count in a watch event': [
    `${WEB} (replicas=2) | API->>DeploymentController: new Deployment (replicas: 5)`,
    /to 2, not to 5/,
    `${WEB} | API->>DeploymentController: new Deployment (replicas: 2)`,
  ],
  'a reply that is one of two errors': [
    `${POD} | API-->>User: denied or rejected`,
    /"denied or rejected"/,
    `${POD} | API-->>User: created or rejected`,
  ],
  'an event that gives the counts': [
    `${WEB} | ${DC}: create ReplicaSet | API->>ReplicaSetController: new Pod | ${RS}: create Pod`,
    /"create Pod".*before/,
    `${WEB} | ${DC}: create ReplicaSet | API->>ReplicaSetController: actual Pods 0, desired 2 | ${RS}: create Pod | Kubelet->>API: Pod web status Running`,
  ],
  'another desired count': [
    `${WEB} (replicas=2) | ${DC}: create ReplicaSet (replicas=1)`,
    /set the replicas to 2, not to 1/,
    `${WEB} (replicas=2) | ${DC}: create ReplicaSet with 2 replicas`,
  ],
  'swapped guards': [
    `${SCALE} | alt current > desired | ${RS}: create Pod | else current < desired | ${RS}: delete Pod | end`,
    /when the pods were too (few|many)/,
    `${SCALE} | ${DC}: set the replicas | alt desired > current | ${RS}: create Pod | else too many Pods | ${RS}: delete Pod | end`,
  ],
  'an arrow above its cause': [
    `${POD} | ${START} | ${BIND}`,
    /"bind Pod".*"start container"/,
    `${POD} | ${BIND} | ${START}`,
  ],
  'a stop above its cause': [
    `${SCALE} down | ${STOP} | ${RS}: delete Pod`,
    /"delete Pod".*"stop container"/,
    `${SCALE} down | ${RS}: delete Pod | ${STOP}`,
  ],
  'a second pod that waits for the first': [
    `${WEB} | ${RS}: create Pod 1 | Kubelet->>API: Pod 1 is Running | ${RS}: create Pod 2`,
    /"create Pod 2".*before/,
    `${WEB} | ${RS}: create Pod A | ${RS}: create Pod B | API->>Kubelet: Pod B assigned`,
  ],
  'an eviction that is refused': [
    'User->>API: evict Pod | API-->>User: 403',
    /"403"/,
    'User->>API: POST /pods/web/eviction | API-->>User: 201 Created',
  ],
  'a replacement above the event that causes it': [
    `${DELETE} | par | Kubelet->>API: delete Pod | and | ${RS}: create Pod | API-)ReplicaSetController: Pod is being deleted | end`,
    /before/,
    `${DELETE} | par | Kubelet->>API: delete Pod | and | API-)ReplicaSetController: Pod is being deleted | ${RS}: create Pod | end`,
  ],
  'a removal above its request, beside a reply': [
    `${DELETE} | par | API-->>User: 200 | and | API->>etcd: remove Pod | Kubelet->>API: delete Pod | end`,
    /"remove Pod"/,
    `${DELETE} | par | API-->>User: 200 | and | Kubelet->>API: delete Pod | API->>etcd: remove Pod | end`,
  ],
  'a kubelet that creates the new pod': [
    `${WEB} | Kubelet->>API: new Pod`,
    /sent by ReplicaSetController/,
    `${WEB} | Kubelet->>API: new Pod is Ready`,
  ],
  'a bare pod that is replaced': [
    `User->>API: delete a bare Pod | ${RS}: create Pod`,
    /"create Pod".*takes no part/,
    `${DELETE} | ${RS}: create Pod`,
  ],
  Chinese: [
    '用户->>API服务器: 请求创建Pod | 调度器->>API服务器: 创建 Pod',
    /创建 Pod.*sent by User/,
    '用户->>API服务器: 请求创建Pod | API服务器->>etcd: 存储Pod数据 | 调度器->>API服务器: 将 Pod 绑定到节点 | kubelet->>容器运行时: 拉取镜像并启动容器',
  ],
  'a lower bound in Chinese': [
    `User->>API: create Deployment (replicas=2) | ${RS}: 创建至少 3 个 Pod`,
    /至少 3/,
    `User->>API: create Deployment (replicas=2) | ${RS}: 创建至少 1 个 Pod`,
  ],
  'a lower bound in Japanese': [
    `User->>API: create Deployment (replicas=2) | ${RS}: 少なくとも3つのPodを作成`,
    /少なくとも3/,
    `User->>API: create Deployment (replicas=2) | ${RS}: Podを1個以上作成`,
  ],
  'all pods in Chinese': [
    `User->>API: scale the Deployment down | ${RS}: 删除所有 Pod`,
    /删除所有/,
    `User->>API: scale the Deployment down | ${RS}: 删除 Pod`,
  ],
  'a reply that names only an error': [
    `${POD} | ${START} | Runtime-->>Kubelet: timeout or failed`,
    /timeout or failed/,
    `${POD} | ${START} | Runtime-->>Kubelet: running or failed`,
  ],
  Japanese: [
    `${POD} | Kubelet->>Runtime: コンテナを起動 | Kubelet->>Runtime: イメージをプル`,
    /イメージをプル/,
    `User->>API: Deployment を作成する | ${RS}: Pod を 2 つ作成 | API->>Scheduler: Pod の作成を通知 | Kubelet->>API: ステータスを Running に更新`,
  ],
  Korean: [
    `${POD} | Kubelet->>API: 파드를 노드에 할당`,
    /sent by Scheduler/,
    `사용자->>API 서버: 파드 생성 요청 | 스케줄러->>API 서버: 파드를 노드에 할당 | Kubelet->>Runtime: 컨테이너 시작`,
  ],
};

test.each(Object.entries(PAIRS))('%s violates', (_, [wrong, says]) => {
  const verdict = sureVerdictOf(wrong);
  expect([verdict.outcome, violationsOf(verdict)[0]]).toEqual(['violates', expect.stringMatching(says)]);
});

test.each(Object.entries(PAIRS))('%s has a true sibling, which passes', (_, [, , right]) => {
  const verdict = sureVerdictOf(right);
  expect([verdict.outcome, violationsOf(verdict), withRemarks(verdict).unchecked && remarksOf(verdict)]).toEqual([
    'conforms',
    [],
    undefined,
  ]);
});

test.each([
  ['an unknown participant', `${POD} | ${BIND} | API->>Reaper: new Pod`, /"Reaper" is no known component/],
  ['two readings', `${WEB} | ${RS}: create Pod and bind it | ${BIND}`, /line 3 is not in the vocabulary/],
  ['a denial', `${POD} | ${BIND} | Kubelet->>Runtime: コンテナを起動しない`, /line 4 is not in the vocabulary/],
  ['only a first arrow', `${POD} | API->>kube-proxy: new Pod`, /nothing was checked beyond/],
  ['a branch that no run takes', `${POD} | ${BIND} | opt slow | ${STOP} | end`, /no run takes "stop container"/],
  ['a guard that is not read', `${WEB} | opt replicas > 7 | ${RS}: create Pod | end`, /guard in line 3/],
  [
    'a reply about another kind',
    `${POD} | API-->>User: Deployment created | ${BIND}`,
    /line 3 is not in the vocabulary/,
  ],
  ['an option that changes the flow', `${POD} | ${BIND} | ${DELETE} --dry-run=server`, /no run follows "dry run"/],
  ['orphaning', `${WEB} | ${BIND} | User->>API: delete Deployment --cascade=orphan`, /no run follows "orphan"/],
  ['a binding to every node', `${POD} | ${BIND} to every node | ${START}`, /no run follows "every node"/],
  [
    'the removal of an image',
    `${DELETE} | ${STOP} | Kubelet->>Runtime: remove image`,
    /line 4 is not in the vocabulary/,
  ],
  ['a write of another kind', `${POD} | API->>etcd: persist Service | ${BIND}`, /line 3 is not in the vocabulary/],
  ['ready pods without a count', `${WEB} | ${RS}: update status (3/3 ready)`, /number of replicas in line 3/],
  ['a guard with a number', `${WEB} | opt replicas == 0 | ${RS}: create Pod | end`, /guard in line 3/],
  ['a pod of the same name', `${DELETE} | ${STOP} | ${RS}: create a Pod with the same name`, /follows "same name"/],
  ['a count that no run has', `${WEB} (replicas=4) | ${RS}: create 9 Pods`, /number of replicas in line 3/],
])('%s has conforming runs, but does not pass --sure', (_, arrows, says) => {
  const { outcome, reason, remarks } = withRemarks(sureVerdictOf(arrows));
  // Only a number that this trace cannot compare, or a branch that it does not take, is left to --sure.
  expect(outcomeWithKinds(check(contractOf(arrows), trace))).toMatch(
    /number of|no run takes/.test(says.source)
      ? /^conforms$/
      : /^inconclusive: (?:unread-arrow|unread-count|only-first-arrow)$/,
  );
  expect([outcome, [reason, ...remarks].join('\n')]).toEqual(['inconclusive', expect.stringMatching(says)]);
});

test.each([
  ['an amount that is not read', `${WEB} | ${RS}: create half of the Pods`, 'create half of the Pods'],
  ['a number that may be a step', `${WEB} | ${RS}: create Pods (7)`, 'create Pods (7)'],
  ['the containers of one pod', `${POD} | Kubelet->>Runtime: start 2 containers`, 'start 2 containers'],
  ['a loop over nodes', `${WEB} | loop for each node | ${RS}: create Pod | end`, 'for each node'],
  ['pods that take turns', `${WEB} | loop each replica in turn | ${RS}: create Pod | end`, 'each replica in turn'],
])('%s blocks a pass, until the binding accepts it', (_, arrows, label) => {
  const { outcome, reason } = check(contractOf(arrows), trace);
  expect([outcome, reason]).toEqual(['inconclusive', expect.stringContaining('line 3')]);
  expect(check(contractOf(arrows, `accept: { unread-count: [${label}] }`), trace).outcome).toBe('conforms');
});

test('the binding that an unread arrow is offered declares the gap', () => {
  const arrows = `${POD} | ${BIND} | Kubelet->>Runtime: grab "it": now`;
  const [, binding] = /bind it with (.*)/.exec(remarksOf(sureVerdictOf(arrows)).join('\n'))!;
  expect(sureVerdictOf(arrows, binding).outcome).toBe('conforms');
});

test.each([
  [`${WEB} with 3 replicas`, { desired: 3 }],
  [`${WEB} | ${DC}: create ReplicaSet (replicas: 4)`, { desired: 4 }],
  [`User->>API: kubectl scale deploy/web-2 --replicas=5 | ${RS}: create 2 more Pods`, { desired: 5, before: 3 }],
  [`${SCALE} to 5 | loop 3 times | ${RS}: create Pod | end`, { desired: 5, before: 2 }],
  [`${WEB} | ${RS}: create 3 Pods (replicas=3)`, { desired: 3 }],
  [`${SCALE} 3 → 1`, { desired: 1, before: 3 }],
  [`${WEB} | ${RS}: create 2 Pods`, undefined],
  [`User->>API: set image nginx:1.19 to 1.20 | ${DC}: scale the old ReplicaSet to 0`, undefined],
])('"%s" is about the replicas %j', (arrows, replicas) => {
  expect(contractOf(`${arrows} | ${BIND}`).flow?.replicas).toEqual(replicas);
});
