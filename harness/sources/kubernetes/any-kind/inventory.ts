/** Lists the kinds and callers of an audit log. It has no order of steps, so no diagram is bent to fit it. */
import type { Attribute, Trace } from '../../../core/trace/index.ts';
import { CLIENT, EFFECTS, GROUP, KIND, STATES, stemOf, wordsIn } from '../audit/index.ts';

/** A kind of object, and what the log has of it. */
export interface Kind {
  /** The plural, as in a path. */
  readonly resource: string;
  readonly isCustom: boolean;
  /** The effects of its requests. Empty if the log has no request for it. */
  readonly effects: Set<string>;
  readonly states: Set<string>;
  hasBodies: boolean;
  /** Some body has `spec.replicas`. */
  hasReplicas?: true;
  /** The callers outside Kubernetes that create one, in the order in which they first do. */
  readonly creators: Set<string>;
}

/** A program that sends requests. */
export interface Caller {
  readonly name: string;
  readonly user: Attribute | undefined;
  /** Its sender in the trace, such as `Scheduler`. That is `User` for all but Kubernetes' own components. */
  readonly participant: string;
  /** Each is a resource and an effect, as in `pods create`. */
  readonly requests: Set<string>;
}

export interface Inventory {
  /** By the stem of each spelling. */
  readonly kinds: ReadonlyMap<string, Kind>;
  readonly callers: readonly Caller[];
}

/** Each plural with its usual abbreviations. */
const OWN_KINDS = `pods deployments replicasets,rs statefulsets,sts daemonsets jobs cronjobs controllerrevisions services,svc
  endpoints endpointslices ingresses ingressclasses networkpolicies,netpol configmaps,cm secrets namespaces nodes events leases
  persistentvolumeclaims,pvc persistentvolumes,pv storageclasses volumeattachments serviceaccounts,sa roles rolebindings
  clusterroles clusterrolebindings resourcequotas,quota limitranges horizontalpodautoscalers,hpa poddisruptionbudgets,pdb
  priorityclasses replicationcontrollers certificatesigningrequests,csr customresourcedefinitions,crd
  mutatingwebhookconfigurations validatingwebhookconfigurations`;

/** A kind that the log has no request for yet. */
export const newKind = (resource: string, isCustom: boolean): Kind => ({
  resource,
  isCustom,
  effects: new Set(),
  states: new Set(),
  hasBodies: false,
  creators: new Set(),
});

const REPLICAS = 'k8s.replicas.desired';

const inventories = new WeakMap<Trace, Inventory>();

/** The kinds are Kubernetes' own, and those that the log has. */
export const inventoryOf = (log: Trace): Inventory => inventories.getOrInsertComputed(log, () => collect(log));

function collect({ events }: Trace): Inventory {
  const kinds = ownKinds();
  const callers = new Map<string, Caller>();
  const seen = new Set<string>();
  for (const { event } of events) {
    const { attributes = {}, to, kind } = event;
    if (to !== 'ApiServer' || kind !== 'call' || !('k8s.resource' in attributes)) continue;
    const shape = ['k8s.resource', CLIENT, EFFECTS, STATES, REPLICAS].map((name) => attributes[name]).join();
    if (seen.has(shape)) continue;
    seen.add(shape);
    addKind(kinds, attributes);
    addCaller(callers, attributes);
  }
  return { kinds, callers: [...callers.values()] };
}

function ownKinds(): Map<string, Kind> {
  const entries = OWN_KINDS.split(/\s+/).flatMap((row) => {
    const kind = newKind(row.replace(/,.*/, ''), false);
    return row.split(',').map((spelling) => [stemOf(spelling), kind] as const);
  });
  return new Map(entries);
}

type Attributes = Readonly<Record<string, Attribute>>;

function addKind(kinds: Map<string, Kind>, attributes: Attributes): void {
  const resource = String(attributes['k8s.resource']);
  const kind = kinds.getOrInsertComputed(stemOf(resource), () => newKind(resource, GROUP in attributes));
  kinds.set(stemOf(String(attributes[KIND] ?? resource)), kind);
  for (const effect of wordsIn(attributes[EFFECTS])) kind.effects.add(effect);
  for (const state of wordsIn(attributes[STATES])) kind.states.add(state);
  if (attributes['k8s.caller'] === 'User' && wordsIn(attributes[EFFECTS]).includes('create'))
    kind.creators.add(String(attributes[CLIENT]));
  if (STATES in attributes) kind.hasBodies = true;
  if (REPLICAS in attributes) kind.hasReplicas = true;
}

function addCaller(callers: Map<string, Caller>, attributes: Attributes): void {
  const name = String(attributes[CLIENT]);
  const { requests } = callers.getOrInsertComputed(name, () => ({
    name,
    user: attributes['user.name'],
    participant: String(attributes['k8s.caller']),
    requests: new Set<string>(),
  }));
  for (const effect of wordsIn(attributes[EFFECTS])) requests.add([attributes['k8s.resource'], effect].join(' '));
}
