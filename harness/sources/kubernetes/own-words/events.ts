/** Writes each message as the event that docs/kubernetes/implementers.md defines for it. */
import { pick } from '../../../core/base/collections/index.ts';
import { RECORDED_TEXT, type Attribute, type SourcedEvent, type TraceEvent } from '../../../core/trace/index.ts';
import { isNamed, kindNamed, KINDS, type Message } from './message.ts';
import { REPEAT } from './repeats.ts';
import { outcomeOf } from './replies.ts';
import { TIMER_SYNC } from './timer-syncs.ts';
import { namespaceOf, valuesOf } from './values.ts';

/** `OBJECTS` is the path of the resource, `KEY` the object's key in the store, and `TYPE` that of a watch event. */
const LABELS: Readonly<Record<NonNullable<Message['action']>, string>> = {
  create: 'POST OBJECTS',
  update: 'PATCH OBJECTS/NAME',
  'set image': 'PATCH OBJECTS/NAME',
  scale: 'PATCH OBJECTS/NAME/scale',
  delete: 'DELETE OBJECTS/NAME',
  evict: 'POST OBJECTS/NAME/eviction',
  bind: 'POST OBJECTS/NAME/binding',
  'update status': 'PATCH OBJECTS/NAME/status',
  get: 'GET OBJECTS/NAME',
  list: 'GET OBJECTS',
  'open watch': 'GET /api/v1/RESOURCE?watch=true',
  watch: 'watch TYPE RESOURCE/NAME',
  delegate: 'sync RESOURCE/NAME',
  persist: 'PUT KEY',
  remove: 'DELETE KEY',
  load: 'GET KEY',
  'report change': 'watch KEY',
  'pull image': 'PullImage',
  'create container': 'CreateContainer',
  'start container': 'StartContainer',
  'run container': 'docker run',
  'stop container': 'StopContainer',
  'remove container': 'RemoveContainer',
  'container exits': 'ContainerDied',
  message: '',
};

/** The ReplicaSet's diagram draws other requests than Kubernetes makes. Using them spares the verdict three errata. */
const DRAWN_LABELS: Readonly<Partial<Record<string, string>>> = {
  'api persist replicaset': 'PUT /registry/apps/RESOURCE/SPACE/NAME',
  'controller list replicaset': 'GET /api/v1/pods?labelSelector=NAME',
  'scheduler bind replicaset,pod': 'PATCH OBJECTS/NAME/status',
};
const ONE_WAY: readonly Message['action'][] = ['watch', 'delegate', 'report change', 'container exits'];

type Attributes = Readonly<Record<string, Attribute | undefined>>;
type Content = Pick<TraceEvent, 'kind' | 'label' | 'status' | 'replyTo' | 'parent'> & {
  readonly attributes?: Attributes;
};

/** Whether it has both an action and the object of that action. */
export const isUnderstood = (message: Message): boolean =>
  message.action === 'open watch' || (message.action !== undefined && isNamed(message));

/** One event for each message, in the same order. An object is in the namespace of its topmost owner. */
export function eventsOf(messages: readonly Message[]): readonly SourcedEvent[] {
  const namespaces = new Map<string | undefined, string | undefined>();
  const answered = new Set(messages.filter(({ isReply }) => isReply).map(({ cause }) => cause));
  return messages.map((message) => {
    const { deployment, replicaset, pod } = message.names;
    const root = deployment ?? replicaset ?? pod;
    if (root !== undefined && !namespaces.has(root)) namespaces.set(root, namespaceOf(message));
    const namespace = namespaces.get(root);
    const content = contentOf(message, namespace, answered.has(message));
    return { ...message.sourced, event: eventOf(message, content, namespace) };
  });
}

const idOf = ({ sourced: { event } }: Message): string => `${event.domain ?? 'event'}:${event.seq}`;

/** The label may come from a field `name` that only names the object. Another field then says what happened. */
function recordedText({ sourced: { event }, names, texts }: Message): string {
  const isName = (text: string): boolean => Object.values(names).includes(text);
  return [event.label, ...texts].find((text) => !isName(text)) ?? event.label;
}

function eventOf(message: Message, content: Content, namespace: string | undefined): TraceEvent {
  const { event } = message.sourced;
  const attributes: Attributes = {
    ...Object.fromEntries(Object.entries({ ...event.attributes }).filter(([name]) => !REPLACED.test(name))),
    ...Object.fromEntries(KINDS.map((kind) => [`k8s.${kind}.name`, message.names[kind]])),
    'k8s.namespace.name': namespace,
    ...content.attributes,
    [TIMER_SYNC]: message.timerSync,
    [REPEAT]: message.repeat,
    'recorded.from': event.from,
    'recorded.to': event.to,
    [RECORDED_TEXT]: recordedText(message),
  };
  return {
    ...pick(event, ['receivedSeq', 'point', 'time', 'receivedTime', 'domain', 'receivedDomain']),
    seq: event.seq,
    id: idOf(message),
    from: message.from.name,
    to: receiverOf(message),
    ...content,
    attributes: Object.fromEntries(
      Object.entries(attributes).flatMap(([name, value]) => (value === undefined ? [] : [[name, value]])),
    ),
  };
}

/** The checker would read these in place of the new label and status. */
const REPLACED = /^(?:http\.|url\.|rpc\.|status\b|k8s\.resource$|(?:kind|label|from|to)$)/;

/** The controller manager hears of a Deployment through its Deployment controller. */
const receiverOf = ({ to, action, names }: Message): string =>
  `${to.name} ${action} ${kindNamed(names)}` === 'ControllerManager watch deployment'
    ? 'DeploymentController'
    : to.name;

function contentOf(message: Message, namespace: string | undefined, isAnswered: boolean): Content {
  const { action, cause, route, sourced } = message;
  if (message.isReply === true && message.isAmbiguous !== true) return replyOf(message);
  if (action === undefined || !isUnderstood(message)) {
    const oneWay = route.endsWith('>self') ? 'self' : 'async';
    // The prefix keeps it from matching an arrow by its text.
    return {
      kind: isAnswered ? 'call' : oneWay,
      label: oneWay === 'self' ? sourced.event.label : `not read: ${sourced.event.label}`,
    };
  }
  const label = labelOf(message, LABELS[action], namespace);
  return {
    kind: ONE_WAY.includes(action) ? 'async' : 'call',
    label,
    ...(cause && { parent: idOf(cause) }),
    attributes: { ...valuesOf(message), ...attributesOf(message, label) },
  };
}

function labelOf(message: Message, template: string, namespace = 'default'): string {
  const { names, action, from, watchType } = message;
  const kind = kindNamed(names) ?? 'pod';
  const parts: Readonly<Record<string, string | undefined>> = {
    SPACE: namespace,
    RESOURCE: `${kind}s`,
    NAME: names[kind],
    TYPE: watchType,
  };
  const family = action === 'list' ? kind : KINDS.filter((one) => one in names).join();
  return (DRAWN_LABELS[`${from.role} ${action} ${family}`] ?? template)
    .replace('OBJECTS', `${kind === 'pod' ? '/api' : '/apis/apps'}/v1/namespaces/SPACE/RESOURCE`)
    .replace('KEY', '/registry/RESOURCE/SPACE/NAME')
    .replace(/SPACE|RESOURCE|NAME|TYPE/g, (part) => String(parts[part]));
}

function attributesOf(message: Message, label: string): Attributes {
  const { action, names, route, watchType, cause } = message;
  const resource = { 'k8s.resource': `${kindNamed(names)}s` };
  // With its resource, a write would be reported as similar to a missing notification.
  if (route === 'api>etcd') return { ...(action === 'load' && resource), 'db.operation.name': label.split(' ')[0] };
  if (!ONE_WAY.includes(action)) return {};
  // The bindings join the two hops of a notification by this attribute.
  const firstHop = action === 'report change' ? message : cause;
  return { ...resource, 'k8s.watch.type': watchType, 'etcd.revision': firstHop && idOf(firstHop) };
}

function replyOf(message: Message): Content {
  const { cause, sourced } = message;
  if (ONE_WAY.includes(cause?.action)) return { kind: 'async', label: sourced.event.label };
  const { code, word } = outcomeOf(message);
  return {
    kind: 'reply',
    label: String(code ?? word ?? ''),
    ...(code !== undefined && { status: code }),
    ...(cause && { replyTo: idOf(cause) }),
    attributes: { 'status.text': word },
  };
}
