/** The events of a control plane about one pod, and a diagram in prose that the vocabulary reads. */
import { check, readTraceText, type Attribute } from '../../../../harness/index.ts';
import { arrowsOf, contractOf, ENTRY, valueOf, type Arrow, type Wording } from '../diagram.ts';
import { stepsOf, type Step } from '../run.ts';
import type { Form, Meaning, RunChecker } from '../types.ts';
import { messagesOf, nativeText, type Message } from './events.ts';
import { resultOf } from './result.ts';

/** An arrow as people draw it, and the label and further attributes of its event. */
interface Counterpart {
  readonly from: string;
  readonly to: string;
  readonly prose: string;
  readonly label: string;
  readonly attributes?: Readonly<Record<string, Attribute>>;
}

const PODS = '/api/v1/namespaces/default/pods';
const POD = { 'k8s.namespace.name': 'default', 'k8s.resource': 'pods', 'k8s.pod.name': 'web' };
const ON_NODE = { from: 'Kubelet', to: 'Runtime' };

/** By the name of an arrow in the table. The first five happen once in the life of a pod. */
const COUNTERPARTS: Readonly<Record<string, Counterpart>> = {
  [ENTRY]: { from: 'kubectl', to: 'ApiServer', prose: 'create Pod', label: `POST ${PODS}` },
  charge: { from: 'Scheduler', to: 'ApiServer', prose: 'bind Pod to a node', label: `POST ${PODS}/web/binding` },
  reserve: { ...ON_NODE, prose: 'pull image', label: 'PullImage' },
  pack: { ...ON_NODE, prose: 'create container', label: 'CreateContainer' },
  ship: { ...ON_NODE, prose: 'start container', label: 'StartContainer' },
  book: { from: 'ApiServer', to: 'etcd', prose: 'persist Pod', label: 'PUT /registry/pods/default/web' },
  lookup: { from: 'Kubelet', to: 'ApiServer', prose: 'get Pod', label: `GET ${PODS}/web` },
  report: {
    from: 'Kubelet',
    to: 'ApiServer',
    prose: 'update status to Running',
    label: `PATCH ${PODS}/web/status`,
    attributes: { 'k8s.pod.phase': 'Running' },
  },
  inform: { from: 'Kubelet', to: 'ApiServer', prose: 'update status', label: `PATCH ${PODS}/web/status` },
  announce: {
    from: 'ApiServer',
    to: 'Scheduler',
    prose: 'watch event',
    label: 'ADDED',
    attributes: { 'k8s.watch.type': 'ADDED' },
  },
};

/** The names in the trace, where they differ from those in the diagram. */
const TRACED_NAMES: Readonly<Record<string, string>> = {
  kubectl: 'User',
  Runtime: 'Docker',
  etcd: 'Etcd',
};

/** Tells the kubelet of the pod. That orders its requests after the creation, as the shop's are after the entry. */
const DELIVERY: Message = { from: 'ApiServer', to: 'Kubelet', kind: 'async', label: 'ADDED' };

/** Runs follow the objects. */
export const kubernetesWithoutBinding: Form = {
  name: 'Kubernetes without a binding',
  checkerOf: (meaning) => podCheckerOf(meaning, wordingOf(meaning)),
};

/** Runs are instances with the pod's name as their key. */
export const kubernetesWithInstance: Form = {
  name: 'Kubernetes with an instance key',
  checkerOf(meaning) {
    const binding = 'vocabulary: kubernetes\nparameters: { pod: k8s.pod.name }\ninstance: pod';
    return podCheckerOf(meaning, { ...wordingOf(meaning), binding });
  },
};

function podCheckerOf(meaning: Meaning, wording: Wording): RunChecker {
  const contract = contractOf(meaning, wording, { vocabulary: true });
  return (run) => {
    const steps = stepsOf(meaning, run).map((step) => tracedStep(step, wording));
    // The API server replies to the creation at once, and the other components then act on their own.
    const creation = steps.slice(0, 1).map((step) => ({ ...step, end: step.start + 1 }));
    const messages = [...messagesOf(creation), DELIVERY, ...messagesOf(steps.slice(1))].map(withAttributes);
    return resultOf(check(contract, valueOf(readTraceText(nativeText(messages), 'trace.ndjson'))));
  };
}

/** A reply or a self-arrow keeps its label, and its participants are those of the other arrows. */
function wordingOf(meaning: Meaning): Wording {
  const names = new Map(arrowsOf(meaning).flatMap(participantPairsOf));
  const participant = (name: string): string => names.get(name) ?? name;
  return {
    participant,
    belowEntry: 'ApiServer->Kubelet: watch event',
    arrow(arrow) {
      const own = { from: participant(arrow.from), to: participant(arrow.to), prose: arrow.label };
      const { from, to, prose } = COUNTERPARTS[arrow.name] ?? own;
      return { ...arrow, from, to, label: prose };
    },
  };
}

function participantPairsOf({ name, from, to }: Arrow): (readonly [string, string])[] {
  const counterpart = COUNTERPARTS[name];
  if (counterpart === undefined) return [];
  return [
    [from, counterpart.from],
    [to, counterpart.to],
  ];
}

function tracedStep(step: Step, wording: Wording): Step {
  const arrow = wording.arrow(step.arrow);
  const [from = '', to = ''] = [arrow.from, arrow.to].map((name) => TRACED_NAMES[name] ?? name);
  const label = COUNTERPARTS[arrow.name]?.label ?? arrow.label;
  return { ...step, arrow: { ...arrow, from, to, label }, parent: step.parent === 0 ? undefined : step.parent };
}

function withAttributes(message: Message): Message {
  const counterpart = Object.values(COUNTERPARTS).find(({ label }) => label === message.label);
  return { ...message, attributes: { ...POD, ...counterpart?.attributes } };
}
