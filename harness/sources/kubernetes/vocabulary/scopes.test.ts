import { expect, test } from '@jest/globals';
import { compileContract, readDocument, type Contract } from '../../../index.ts';
import { SITUATIONS } from '../situations/index.ts';

function contractOf(arrows: string): Contract {
  const [diagram] = readDocument(`sequenceDiagram\n${arrows.replaceAll(' | ', '\n')}\n`, 'flow.mmd').value;
  return compileContract(diagram!, [], { vocabulary: true }).value;
}

const namedIn = (arrows: string): string[] => (contractOf(arrows).flow!.situations ?? []).map(({ id }) => id);
const scopesOf = (arrows: string): string[] =>
  contractOf(arrows).flow!.steps.map(({ situations = [] }) => situations.join());

const POD = 'kubectl->>API: create Pod';
const BIND = 'Scheduler->>API: bind Pod';
const IMAGE = 'kubectl->>API: set image';
const CREATE = 'Deployment controller->>API: create ReplicaSet';

test.each(SITUATIONS.filter(({ naming }) => naming !== undefined && naming.after === undefined))(
  'the example of $id names it, and nothing else',
  ({ id, example }) => {
    expect(namedIn(`Note over API: ${example} | ${POD} | Runtime-)Kubelet: container exits`)).toEqual([id]);
  },
);

test.each([
  `${POD} | Scheduler->>Scheduler: filter out nodes with disk pressure | ${BIND}`,
  `${POD} | Scheduler->>Scheduler: filter out unschedulable nodes | ${BIND}`,
  `${POD} | Scheduler->>Scheduler: preempt a Pod if needed | ${BIND}`,
  `${POD} | Scheduler->>Scheduler: choose a node with no memory pressure | ${BIND}`,
  'kubectl->>API: mark the node unschedulable | kubectl->>API: evict Pod | Kubelet->>Runtime: stop container',
  'kubectl->>API: evict Pod | opt the budget is not violated | Kubelet->>Runtime: stop container | end',
  'kubectl->>API: delete Pod | Note over Kubelet: SIGKILL once the grace period expires | Kubelet->>API: delete Pod',
  `title Recreate vs rolling update | ${IMAGE} | ${CREATE}`,
  `title Rollout and rollback | ${IMAGE} | ${CREATE}`,
  `${POD} | Note over Scheduler: add a node later | ${BIND}`,
])('nothing is named by %s', (arrows) => {
  expect(namedIn(arrows)).toEqual([]);
});

test.each([
  [`${POD} | Scheduler->>API: Unschedulable | kubectl->>API: delete Pod`, ['', 'oversized', '']],
  [`${POD} | opt no node fits | Scheduler->>API: update status | end | ${BIND}`, ['', 'oversized', '']],
  [
    `${POD} | Scheduler->>API: Unschedulable | Note over API: a node joins | ${BIND}`,
    ['', 'oversized', 'oversized,room'],
  ],
  [`kubectl->>API: 回滚 Deployment | ${CREATE}`, ['rollback', 'rollback']],
  [`${IMAGE} | ${CREATE} | kubectl->>API: rollout undo | ${CREATE}`, ['', '', 'rollback', 'rollback']],
  [`kubectl->>API: create Deployment (strategy: Recreate) | ${IMAGE}`, ['recreate', 'recreate']],
  [`${IMAGE} | Note over API: strategy is Recreate | ${CREATE}`, ['recreate', 'recreate']],
])('the situations of the arrows in %s', (arrows, scopes) => {
  expect(scopesOf(arrows)).toEqual(scopes);
});

test.each([
  ['Kubelet->>API: Pod is not ready', 'update status (pods, not ready)'],
  ['Kubelet->>API: update status: Ready=False', 'update status (pods, not ready)'],
  ['Kubelet->>API: report Pod no longer healthy', 'update status (pods, not ready)'],
  ['Kubelet->>API: Pod is ready', 'update status (pods, Running)'],
  ['Scheduler->>API: set PodScheduled=False', 'update status (pods, Pending)'],
  ['Scheduler->>API: set PodScheduled=True', 'bind (pods)'],
  ['Scheduler->>API: bind the unscheduled Pod', 'bind (pods)'],
  ['Scheduler->>API: POST pods/binding', 'bind (pods)'],
  ['API-)Kubelet: Pod web-abc is terminating', 'watch (pods'],
  ['Scheduler->>API: Pod is not scheduled', 'not in the vocabulary'],
  ['Kubelet->>API: Pod is not running', 'not in the vocabulary'],
  ['Deployment controller->>API: update status: Available=False', 'not in the vocabulary'],
  ['API->>ReplicaSet controller: Pod is not ready', 'not in the vocabulary'],
  ['API->>Scheduler: new unscheduled Pod', 'watch (pods, ADDED'],
])('"%s" is read as "%s"', (arrow, reading) => {
  expect(contractOf(`${POD} | ${arrow}`).readings!.at(-1)!.text.slice(0, reading.length)).toBe(reading);
});

test('a situation that is named in a par holds below it', () => {
  const arrows = `par | Kubelet->>API: set Node condition MemoryPressure | and | Kubelet->>Runtime: stop container | end | ${BIND}`;
  expect(scopesOf(arrows)).toEqual(['pressure', 'pressure']);
});

test('SIGKILL is outside the trace below the stop, and unread above it', () => {
  const [kill, stop] = ['Kubelet->>Container: SIGKILL', 'Kubelet->>Container: SIGTERM'];
  expect(contractOf(`kubectl->>API: delete Pod | ${stop} | ${kill}`).readings![2]!.text).toMatch(/^not checked/);
  expect(contractOf(`kubectl->>API: delete Pod | ${kill} | ${stop}`).readings![1]!.text).toMatch(
    /^not in the vocabulary/,
  );
});
