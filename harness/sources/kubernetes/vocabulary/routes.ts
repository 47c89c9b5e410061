/** The messages of each route. A route is `sender>receiver`, by role, or `sender>self`. */
import type { Action } from '../../../core/contract/flow-types.ts';
import { foldName } from '../../../core/contract/patterns/names.ts';
import { CONNECTIONS } from './connections.ts';
import type { Component } from './names.ts';
import type { Topic, Verb } from './verbs.ts';

/** What an arrow means, or why it is outside the trace. */
export interface Reading {
  readonly action?: Action;
  readonly reason?: string;
}

/** By verb, or by verb and topic. The first topic of a label that has a row decides, and otherwise the verb alone. */
type Messages = Readonly<Partial<Record<Verb | `${Verb} ${Topic}`, Action | Reading>>>;

/** What two kinds of participant say to each other. */
export interface Route {
  readonly messages: Readonly<Partial<Record<string, Action | Reading>>>;
  /** For any other label, which is otherwise unread. */
  readonly otherwise?: Reading;
  /** Offered for a label that is unread. docs/kubernetes/vocabulary.md lists them. */
  readonly examples: readonly string[];
}

/** Why most self-arrows are not checked. */
export const INTERNAL = 'it is a step inside one component';

const route = (messages: Messages, ...examples: string[]): Route => ({ messages, examples });
const outside = (reason: string, messages: Messages = {}): Route => ({ messages, otherwise: { reason }, examples: [] });

/** A label that has no reading. */
export const UNREAD: Reading = {};

const OF_NODES = { reason: 'the flows of nodes are not followed' };
const INSPECTION = { reason: 'it only inspects the cluster' };
const POLLED = { reason: 'the user learns this by polling' };

/** Any client may be drawn with any of these. The trace shows whether it makes the request. */
const WRITES: Messages = {
  create: 'create',
  'create eviction': 'evict',
  apply: 'create',
  run: 'create',
  'is manifest': 'create',
  update: 'update',
  scale: 'scale',
  'update replicas': 'scale',
  'is replicas': 'scale',
  delete: 'delete',
  stop: 'delete',
  'update marker': 'delete',
  'report deletion': 'delete',
  'is marker': 'delete',
  evict: 'evict',
  maintain: OF_NODES,
};

const REQUESTS: Messages = {
  ...WRITES,
  bind: 'bind',
  'update status': 'update status',
  'store status': 'update status',
  'report status': 'update status',
  'is status': 'update status',
  get: 'get',
  'get several': 'list',
  list: 'list',
  watch: 'watch',
};

const ROLLOUTS: Messages = {
  upgrade: 'set image',
  'update image': 'set image',
  'update rollout': 'set image',
  'apply rollout': 'set image',
  'start rollout': 'set image',
  'is rollout': 'set image',
};

const BINDINGS: Messages = {
  bind: 'bind',
  'create node': 'bind',
  'update node': 'bind',
  'store node': 'bind',
  'report node': 'bind',
  'select node': 'bind',
  'is node': 'bind',
};

const OF_USER = route(
  { ...REQUESTS, ...ROLLOUTS, get: INSPECTION, watch: INSPECTION, wait: INSPECTION },
  ...['create Pod', 'update Deployment', 'scale down', 'set image', 'delete Pod', 'evict Pod'],
);

const OF_CONTROLLER = route(
  REQUESTS,
  ...['create Pod', 'scale down', 'delete Pod', 'update status', 'list Pods', 'watch Pods'],
);

const OF_SCHEDULER = route(
  {
    ...REQUESTS,
    ...BINDINGS,
    'create object': 'create',
    'update refusal': 'update status',
    'report refusal': 'update status',
    'is refusal': 'update status',
  },
  ...['bind Pod to a node', 'get Pod', 'watch Pods'],
);

/** A kubelet changes nothing but the status of a pod, until it deletes it. */
const OF_KUBELET = route(
  {
    ...REQUESTS,
    update: 'update status',
    store: 'update status',
    report: 'update status',
    exit: 'update status',
    evict: 'update status',
    'create past': 'update status',
    'stop status': 'update status',
    'report ending': 'update status',
  },
  ...['update status', 'delete Pod', 'get Pod', 'watch Pods'],
);

/** The verb of an event says what changed, and the request above it says the same. */
const EVENTS: Messages = {
  watch: 'watch',
  notify: 'watch',
  update: 'watch',
  delete: 'watch',
  stop: 'watch',
  evict: 'watch',
  bind: 'watch',
  scale: 'watch',
  report: 'watch',
  'update command': UNREAD,
  'delete command': UNREAD,
  'create object': 'watch',
  'create event': 'watch',
  'is object': 'watch',
  'is event': 'watch',
  'is status': 'watch',
  'is replicas': 'watch',
  'is marker': 'watch',
  'is node': 'watch',
  maintain: OF_NODES,
};

const TO_WATCHER = route(EVENTS, 'watch event', 'Pod is ready');
/** An order from the API server is the event on which the kubelet acts. */
const TO_KUBELET = route(
  { ...EVENTS, 'start object': 'watch', 'run object': 'watch', 'apply object': 'watch' },
  'watch event',
);

const TO_STORE = route(
  {
    store: 'persist',
    create: 'persist',
    update: 'persist',
    report: 'persist',
    bind: 'persist',
    scale: 'persist',
    'is object': 'persist',
    'is status': 'persist',
    'is replicas': 'persist',
    'is marker': 'persist',
    'is node': 'persist',
    'delete marker': 'persist',
    delete: 'remove',
    get: 'load',
    list: 'load',
    maintain: OF_NODES,
  },
  ...['persist Pod', 'remove Pod', 'read Pod'],
);

const CONTAINERS: Messages = {
  create: 'create container',
  start: 'start container',
  run: 'run container',
  stop: 'stop container',
};

const POLLS = { reason: 'the kubelet learns this by polling' };

const TO_RUNTIME = route(
  {
    ...CONTAINERS,
    pull: 'pull image',
    restart: 'run container',
    delete: 'remove container',
    'delete container': 'remove container',
    'delete image': UNREAD,
    get: POLLS,
    list: POLLS,
  },
  ...['pull image', 'create container', 'start container', 'run container', 'stop container', 'remove container'],
);

/** A self-arrow that does the work of the scheduler or of a kubelet is checked, and found missing. */
const PLACING: Messages = { 'bind placement': 'bind', 'select placement': 'bind' };
const LAUNCHING: Messages = { 'start launch': 'start container', 'run launch': 'start container' };

/** A diagram without the runtime draws its calls as self-arrows. */
const ON_NODE = outside(INTERNAL, {
  ...PLACING,
  'pull image': 'pull image',
  'create container': 'create container',
  'create object': 'create container',
  'start container': 'start container',
  'start object': 'start container',
  'run container': 'run container',
  'run object': 'run container',
  'restart container': 'run container',
  'restart object': 'run container',
  'stop container': 'stop container',
  'stop object': 'stop container',
});

const FROM_RUNTIME = route(
  {
    exit: 'container exits',
    'stop container': 'container exits',
    'report ending': 'container exits',
    'notify ending': 'container exits',
    'report status': POLLS,
    'is status': POLLS,
  },
  'container exits',
);
const IN_CONTAINER = outside(INTERNAL, { exit: 'container exits' });
const TO_USER = route({ 'is status': POLLED, 'is past': POLLED, 'report status': POLLED, 'upgrade status': POLLED });
const TO_OBJECT = route({ ...WRITES, ...ROLLOUTS }, 'create Pod', 'scale down', 'delete Pod');
const UNTRACED = 'a control plane does not record this participant';

/** An arrow between components that never talk is false, whatever its label. */
const NO_ROUTE: Route = { messages: {}, otherwise: { action: 'message' }, examples: [] };

/** A key may list several senders or receivers. */
const TABLE: Readonly<Record<string, Route>> = {
  'user>api': OF_USER,
  'user>user': outside("it happens on the user's machine"),
  'controller,workload>api': OF_CONTROLLER,
  'scheduler>api': OF_SCHEDULER,
  'kubelet,node>api': OF_KUBELET,
  'api>scheduler,controller,workload': TO_WATCHER,
  'api>kubelet,node': TO_KUBELET,
  'api,workload>user': TO_USER,
  'api>etcd': TO_STORE,
  'api>self': outside(INTERNAL, { ...PLACING, ...LAUNCHING, store: 'persist' }),
  'controller>self': outside(INTERNAL, { ...PLACING, ...LAUNCHING }),
  'scheduler>self': outside(INTERNAL, LAUNCHING),
  'etcd>api': route(
    { watch: 'report change', notify: 'report change', 'is event': 'report change', 'update event': 'report change' },
    'watch event',
  ),
  'kubelet,node>runtime,pod': TO_RUNTIME,
  'kubelet,node>self': ON_NODE,
  'runtime,pod>kubelet,node': FROM_RUNTIME,
  'runtime,pod>self': IN_CONTAINER,
  'runtime,pod>runtime,pod': outside(INTERNAL),
  'controller>controller': outside(INTERNAL),
  'user,controller,workload>workload,pod': TO_OBJECT,
  'scheduler>pod,node': route(BINDINGS, 'bind Pod to a node'),
  'pod>controller,workload': route({ 'is status': 'watch', 'report status': 'watch' }, 'Pod is ready'),
  // A component that is not traced still cannot do another's work.
  'other>etcd': NO_ROUTE,
  'other>runtime': outside(UNTRACED, CONTAINERS),
  'other>api': outside(UNTRACED, { bind: 'bind' }),
};

/** By `sender>receiver`. */
export const ROUTES: ReadonlyMap<string, Route> = new Map(
  Object.entries(TABLE).flatMap(([key, own]) => {
    const [senders = [], receivers = []] = key.split('>').map((roles) => roles.split(','));
    return senders.flatMap((from) => receivers.map((to) => [`${from}>${to}`, own] as const));
  }),
);

/** The route of an arrow. `key` is `sender>receiver`. */
export function routeOf(key: string, from: Component, to: Component): Route {
  if (key.includes('unknown')) return route({});
  if (key.includes('other')) return ROUTES.get(key) ?? outside(UNTRACED);
  if (!areConnected(from, to)) return NO_ROUTE;
  return ROUTES.get(key) ?? (key.endsWith('>self') ? outside(INTERNAL) : route({}));
}

/** A name with a condition stands in for the component in some events only. */
const namesOf = ({ traced }: Component): readonly string[] =>
  traced.filter(({ when }) => when === undefined).map(({ name }) => foldName(name));

const areConnected = (from: Component, to: Component): boolean =>
  namesOf(from).some((one) =>
    namesOf(to).some((other) => one === other || CONNECTIONS.includes([one, other].sort().join(' - '))),
  );
