/** The grid creates pods and workloads, so it must not be aimed at any other kind of system. */
import type { LoadedSpec } from '../../../cli/input/specs.ts';
import { foldName } from '../../../core/contract/index.ts';
import { needsVocabulary } from '../../../sources/index.ts';

/** What to say if no diagram is about a control plane. */
export const NO_CONTROL_PLANE = {
  message: '--grid creates pods and workloads, but no diagram is about a Kubernetes control plane; nothing was sent',
  hint: 'to vary the replicas and timing of another system, list its nodes in the config; see docs/guides/nodes.md',
};

/** Whether the diagram has the words of Kubernetes, or its binding leads to an API server. */
export function isAboutControlPlane({ diagram, contract }: LoadedSpec): boolean {
  if (contract.isOfControlPlane === true || needsVocabulary(diagram)) return true;
  const names = contract.lifelines.flatMap(({ traced }) => traced.map(({ name }) => foldName(name)));
  return contract.binding !== null && names.includes('apiserver');
}
