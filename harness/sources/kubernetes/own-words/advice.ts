/** Says what to record for the arrows whose text does not show which events they need. */
import type { Contract } from '../../../core/contract/index.ts';
import type { SpecVerdict } from '../../../core/verdict/index.ts';
import { isNotification, routedMessages, type Routed } from '../vocabulary/index.ts';
import type { Message } from './message.ts';
import { POD_WATCHERS } from './repeats.ts';

interface Evidence {
  readonly verdict: SpecVerdict;
  /** Whether the trace has the action, on a route that begins with this text. */
  readonly has: (action: Message['action'], route?: string) => boolean;
}

/** Each piece of advice, and the drawn messages that it is for. */
const ADVICE: readonly (readonly [string, (drawn: Routed, evidence: Evidence) => boolean])[] = [
  [
    'a notification may pass through the API server; then also record its first hop, "watch event" from etcd to the API server, with the object. Or draw the arrow from ApiServer',
    ({ message }, { has }) => message.match.via !== undefined && has('watch', 'api>') && !has('report change'),
  ],
  [
    'no controller manager hands the change over; record its message to the controller, or remove this arrow and draw the notification to the controller',
    ({ from, to }, { has }) =>
      `${from}>${to}` === 'controllermanager>replicasetcontroller' && has('list', 'controller>') && !has('delegate'),
  ],
  [
    'record the request "watch pods" or "list pods" from this component to the API server; one at start-up is enough',
    ({ message, from }, { has, verdict }) =>
      String(message.pattern).endsWith('?watch') && verdict.isOfObjects !== true && !has('open watch', from),
  ],
  [
    'record "pull image" from the kubelet to the runtime, with the pod and a reply, before the container is created',
    ({ message }, { has }) =>
      message.pattern === 'PullImage' && (has('create container') || has('run container')) && !has('pull image'),
  ],
  [
    'the start is drawn as a call of its own; if "docker run" also starts the container, remove this arrow and its reply',
    ({ message: { pattern, match } }, { has }) =>
      pattern === 'StartContainer' && match.or === undefined && has('run container') && !has('start container'),
  ],
  [
    'if this component also finds pods on a timer, record "list pods" from it to the API server each time',
    (drawn, { verdict }) => isNotification(drawn) && POD_WATCHERS.includes(drawn.to) && isOvertaken(drawn, verdict),
  ],
];

const isOvertaken = ({ message }: Routed, { instances }: SpecVerdict): boolean =>
  instances.some(({ violations: [first] }) => first?.kind === 'out-of-order' && first.mustFollow === message.drawn);

/** For a verdict that violates. It covers all arrows at once, because the first violation hides the others. */
export function adviceTexts(verdict: SpecVerdict, contract: Contract, messages: readonly Message[]): readonly string[] {
  const has: Evidence['has'] = (action, route = '') =>
    messages.some((one) => one.action === action && one.route.startsWith(route));
  const routed = routedMessages(contract);
  return ADVICE.flatMap(([text, applies]) => {
    const arrows = routed.filter((one) => applies(one, { verdict, has })).map(({ message }) => message.drawn);
    const lines = contract.drawn.filter(({ index }) => arrows.includes(index)).map(({ line }) => line);
    return lines.length === 0 ? [] : `${lines.length === 1 ? 'line' : 'lines'} ${lines.join(', ')}: ${text}`;
  });
}
