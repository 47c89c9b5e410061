/** Recognizes the diagrams that only an audit log can check, so that no flow of pods is checked in their place. */
import type { Contract } from '../../../core/contract/types.ts';
import { findRequest } from '../../../core/contract/patterns/request-line.ts';
import type { Diagram } from '../../../core/diagram/index.ts';
import { nounOfLabel, wordsOf } from './names.ts';

const API_SERVER = /\b(api ?server|kubernetes|k8s)\b/;
const OTHER_CONTROLLER =
  /\b(operator|reconciler)\b|\b(job|(stateful|daemon) ?set|endpoints?( ?slice)?|namespace) controller\b/;
const OF_CONTROLLER = /\b(finalizers?|config ?maps?|stateful ?sets?|custom resource)\b/;
const FOLLOWED: readonly unknown[] = ['pods', 'replicasets', 'deployments', 'nodes'];

/** Whether a controller that the reference lacks reacts to the first arrow, whose sender asks for no pod or workload. */
export function isAboutOtherKinds({ participants, messages }: Diagram): boolean {
  const nameOf = (id: unknown): string => wordsOf(participants.find((one) => one.id === id)?.label ?? '');
  const requests = messages.filter(({ to }) => API_SERVER.test(nameOf(to)));
  const isOfOpener = ({ from }: Diagram['messages'][number]): boolean =>
    from === messages[0]?.from || nameOf(from) === 'kubectl';
  const opening = messages.filter(isOfOpener).filter(({ from }, at) => at === 0 || !API_SERVER.test(nameOf(from)));
  if (opening.some(({ text }) => FOLLOWED.includes(nounOfLabel(text)))) return false;
  const reaction = requests.find((one) => !isOfOpener(one) && nameOf(one.from) !== 'etcd');
  const own = requests.filter(({ from, text }) => from === reaction?.from && findRequest(text) === null);
  return own.some(({ from, text }) => OTHER_CONTROLLER.test(nameOf(from)) || OF_CONTROLLER.test(wordsOf(text)));
}

const UNPLAYABLE =
  'asdrawn cannot play this diagram, because its scenarios have only pods, ReplicaSets and Deployments; check it against an audit log, with --trace (see docs/kubernetes/operators.md)';

/** The contract without runs. */
export function asUnplayable(contract: Contract): Contract {
  const steps = contract.messages.map(() => ({ objects: 'old' as const }));
  return { ...contract, readings: [], flow: { steps, start: undefined, isForEachPod: false, unplayable: UNPLAYABLE } };
}
