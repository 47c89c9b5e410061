import { readFileSync } from 'node:fs';
import { expect, test } from '@jest/globals';
import { readDocument } from '../../dialects/index.ts';
import { compileContract, explainContract } from '../index.ts';
import { PHRASES } from './phrases.ts';

test.each([
  ['kubectl->>kube-apiserver: kubectl create deploy web --image=web:v2', 'create (deployments)'],
  ['ControllerManager->>API: Create 3 pods', 'create (pods)'],
  ['DeploymentController->>API: scale RS from 3 to 2', 'scale (replicasets, scale-down)'],
  ['User->>API: create (DELETE /api/v1/pods/web)', 'delete (pods)'],
  ['kubelet->>containerd: RunPodSandbox, PullImage, StartContainer', 'pull image, start container'],
  ['kubectl->>API: create a Service for the pods', 'not checked: only pods'],
  ['kubelet->>API: update Node status', 'not checked: only pods'],
  ['ReplicaSetController->>API: create or delete Pods', 'not in the vocabulary'],
  ['kubelet->>Docker: does not restart it', 'not in the vocabulary'],
])('`explain` reads "%s" as "%s"', (arrow, reading) => {
  const [diagram] = readDocument(`sequenceDiagram\n${arrow}\n`, 'flow.mmd').value;
  const contract = compileContract(diagram!, [], { vocabulary: true }).value;
  expect(explainContract(contract)).toContain(`line 2  ${diagram!.messages[0]!.text}: ${reading}`);
});

test('the manual lists every phrase that is offered', () => {
  const manual = readFileSync('docs/kubernetes/vocabulary.md', 'utf8');
  const examples = PHRASES.flatMap(({ example }) => example ?? []);
  expect(examples.filter((example) => !manual.includes(`\`${example}\``))).toEqual([]);
});
