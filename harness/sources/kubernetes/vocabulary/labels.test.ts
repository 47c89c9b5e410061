import { readFileSync } from 'node:fs';
import { expect, test } from '@jest/globals';
import { readDocument } from '../../../notations/index.ts';
import { compileContract } from '../../index.ts';
import { explainContract } from '../../../checking/explain/index.ts';
import { ROUTES } from './routes.ts';

test.each([
  ['kubectl->>kube-apiserver: kubectl create deploy web --image=web:v2', 'create (deployments)'],
  ['ControllerManager->>API: Create 3 pods', 'create (pods)'],
  ['DeploymentController->>API: scale RS from 3 to 2', 'scale (replicasets, scale-down)'],
  ['User->>API: create (DELETE /api/v1/pods/web)', 'delete (pods)'],
  ['kubelet->>containerd: RunPodSandbox, PullImage, StartContainer', 'pull image, start container'],
  ['kubectl->>API: create a Service for the pods', 'not checked: only pods'],
  ['kubectl->>API: Create Workload', 'not checked: only pods'],
  ['kubectl->>API: delete the PodDisruptionBudget', 'not checked: only pods'],
  ['kubectl->>API: Create Nginx Pod', 'create (pods)'],
  ['kubectl->>API: Create ReplicaSet', 'create (replicasets)'],
  ['kubelet->>API: update Node status', 'not checked: only pods'],
  ['ReplicaSetController->>API: create or delete Pods', 'not in the vocabulary'],
  ['kubelet->>Docker: does not restart it', 'not in the vocabulary'],
])('`explain` reads "%s" as "%s"', (arrow, reading) => {
  const [diagram] = readDocument(`sequenceDiagram\n${arrow}\n`, 'flow.mmd').value;
  const contract = compileContract(diagram!, [], { vocabulary: true }).value;
  expect(explainContract(contract)).toContain(`line 2  ${diagram!.messages[0]!.text}: ${reading}`);
});

function readingOf(arrow: string): string | undefined {
  const [diagram] = readDocument(`sequenceDiagram\nUser->>API: create Pod\n${arrow}\n`, 'flow.mmd').value;
  return compileContract(diagram!, [], { vocabulary: true }).value.readings?.at(-1)?.text;
}

test.each([
  ['API->>Scheduler', 'frobnicate Pod', 'send Pod', 'watch'],
  ['API->>Scheduler', 'frobnicate the new Pod (Pending)', 'a new Pod (no node yet)', 'watch'],
  ['API->>Scheduler', 'Pod rejected', 'Pod created', 'watch'],
  ['API->>Scheduler', 'Pod web is rejected', 'Pod web is pending', 'watch'],
  ['API->>Scheduler', 'Pod: explode', 'Pod: my-app-1', 'watch'],
  ['API->>Scheduler', 'start Pod', 'Pod needs scheduling', 'watch'],
  ['API->>Scheduler', 're-encrypt Pod', 're-schedule Pod', 'watch'],
  ['API->>Scheduler', '拒绝 Pod', 'Pod ✅', 'watch'],
  ['API->>Kubelet', 'hide the assigned Pod', 'start the assigned Pod', 'watch'],
  ['API->>Kubelet', 'Pod is not deleted', 'Pod is deleted', 'watch'],
  ['Scheduler->>API', 'cancel the watch', 'open a watch', 'watch'],
  ['Scheduler->>API', 'clear nodeName', 'set nodeName', 'bind'],
  ['Kubelet->>API', 'forge status', 'status: Running, IP 10.0.0.1', 'update status'],
  ['Controller->>API', 'count replicas', 'replicas = 3', 'scale'],
  ['Controller->>API', 'prevent deletion', 'gracefully delete it', 'delete'],
  ['User->>API', 'lint the manifest', 'lint & submit the manifest', 'create'],
  ['API->>etcd', 'compare desired state', 'desired state', 'persist'],
  ['API->>etcd', 'undo delete', 'finally delete', 'remove'],
  ['etcd->>API', 'refuse the change', 'change event', 'report change'],
  ['Kubelet->>Runtime', 'abort the pull', 'CRI: image pull', 'pull image'],
])('%s: "%s" has no reading, but "%s" is "%s"', (ends, unknown, known, action) => {
  expect(readingOf(`${ends}: ${unknown}`)).toMatch(/^not in the vocabulary/);
  expect(readingOf(`${ends}: ${known}`)?.split(' (')[0]).toBe(action);
});

test('the manual lists every phrase that is offered', () => {
  const manual = readFileSync('docs/kubernetes/vocabulary.md', 'utf8');
  const examples = [...ROUTES.values()].flatMap((route) => route.examples);
  expect(examples.filter((example) => !manual.includes(`\`${example}\``))).toEqual([]);
});

test.each([
  ['Kubelet->>API: update status with the Pod IP', ['with the Pod IP']],
  ['Kubelet->>API: update status to Running', []],
  ['Kubelet->>API: report that the Pod is ready', []],
  ['Kubelet->>API: update status with 5 replicas', ['with 5 replicas']],
  ['Kubelet->>Docker: start container as root', ['as root']],
  ['Kubelet->>Docker: start the privileged container', ['privileged']],
  ['Scheduler->>API: bind Pod to a node', []],
  ['Scheduler->>API: bind Pod to the emptiest node', ['to the emptiest node']],
  ['Scheduler->>API: POST /api/v1/namespaces/default/pods/web/binding', []],
  ['API->>Scheduler: watch event: new Pod', []],
  ['kubectl->>API: create Deployment with 3 replicas', []],
  ['kubectl->>API: delete Pod --force', []],
])('the words of "%s" that are not read are %j', (arrow, unread) => {
  const [diagram] = readDocument(`sequenceDiagram\nUser->>API: create Pod\n${arrow}\n`, 'flow.mmd').value;
  expect(compileContract(diagram!, [], { vocabulary: true }).value.readings?.at(-1)?.unread ?? []).toEqual(unread);
});
