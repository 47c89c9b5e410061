/** The usual names of Kubernetes components and resources. */
import { withSpacedWords } from '../../../core/base/words/index.ts';
import { foldName } from '../../../core/contract/patterns/names.ts';
import { plainLabel } from '../../../core/contract/patterns/spellings.ts';
import type { Lifeline, Selector } from '../../../core/contract/types.ts';
import type { Resource } from '../../../core/contract/flow-types.ts';
import { inEnglish } from './languages.ts';

/**
 * A `workload`, `pod` or `node` is an object that is drawn as a participant. Requests to it go to the API server. An
 * `other` is a real component that is not traced.
 */
type Role =
  | 'user'
  | 'api'
  | 'etcd'
  | 'scheduler'
  | 'controller'
  | 'kubelet'
  | 'runtime'
  | 'workload'
  | 'pod'
  | 'node'
  | 'other'
  | 'unknown';

/** What a participant stands for. `watches` and `manages` are the resources of its arrows that name none. */
export interface Component {
  readonly role: Role;
  readonly traced: readonly Selector[];
  readonly watches?: Resource;
  readonly manages?: Resource;
  /** For an object whose name says which side of a rollout it is on. */
  readonly age?: 'old' | 'new' | undefined;
}

const component = (role: Role, ...names: string[]): Component => ({ role, traced: names.map((name) => ({ name })) });

/** A participant that no trace of a control plane has. */
export const OTHER = component('other');

const OF_PODS = { watches: 'pods', manages: 'pods' } as const;

/** Controllers share the informers of the controller manager, which therefore receives their watch events. */
const REPLICASET_CONTROLLER: Component = {
  role: 'controller',
  traced: [{ name: 'ReplicaSetController' }, { name: 'ControllerManager', when: 'k8s.resource != "deployments"' }],
  watches: 'replicasets',
  manages: 'pods',
};
const DEPLOYMENT_CONTROLLER: Component = {
  role: 'controller',
  traced: [
    { name: 'DeploymentController' },
    { name: 'ControllerManager', when: 'k8s.resource == "pods" && has(k8s.watch.type)' },
  ],
  watches: 'deployments',
  manages: 'replicasets',
};

/** A controller that also stands for its objects in the API server. */
export const asWorkload = (controller: Component): Component => ({
  ...controller,
  role: 'workload',
  traced: [...controller.traced, { name: 'ApiServer' }],
});

/** The first row that fits a name applies. */
const COMPONENTS: readonly (readonly [RegExp, Component])[] = [
  [/\b(api ?server|apisrv)\b|^(kube |k8s |kubernetes )?(eviction )?api$/, component('api', 'ApiServer')],
  [/\betcd\b|^(data ?|cluster |state )?store$/, component('etcd', 'Etcd')],
  [/\bsched(uler)?\b/, { ...component('scheduler', 'Scheduler'), ...OF_PODS }],
  [/\bkubelets?\b/, { ...component('kubelet', 'Kubelet'), ...OF_PODS }],
  [/\b(runtime|containerd|dockerd?|cri|crio)\b(?! (hub|registry))/, component('runtime', 'Docker')],
  [/\b(registry|hub|cni|csi|proxy|webhooks?|admission|cloud|services?|informer|queue|init|sidecar|pause)\b/, OTHER],
  [
    /\b(garbage collect\w+|gc)\b/,
    { ...component('controller', 'GarbageCollector', 'ControllerManager'), manages: 'pods' },
  ],
  [
    /\b(controller (manager|mgr)|kcm)\b|^(kube |k8s )?controllers?$|\bdeployment\b.*\breplicaset controllers?/,
    component('controller', 'ControllerManager', 'DeploymentController', 'ReplicaSetController', 'GarbageCollector'),
  ],
  [/\b(replicaset|replication) (controller|ctrl)/, REPLICASET_CONTROLLER],
  [/\bdeploy(ment)? (controller|ctrl)/, DEPLOYMENT_CONTROLLER],
  [/\b(controller|ctrl|autoscaler|manager)\b/, OTHER],
  [
    /\b(hpa|vpa|(core)?dns|ingress|load balancer|lb|endpoints?|iptables|ipvs|network|storage|volumes?|pvc?|metrics)\b/,
    OTHER,
  ],
  [/\b(c ?advisor|pleg|runc|shim|oci|kernel|auth[nz]?|authen\w+|authori\w+|rbac|cache|reflector|git|github)\b/, OTHER],
  [/\b((stateful|daemon) ?set|(cron ?)?job|config ?map|secret)s?\b/, OTHER],
  [
    /\b(kubectl|user|you|dev|developer|client|admin|administrator|engineer|operator|ops|sre|cli|helm|ci)\b/,
    component('user', 'User'),
  ],
  [/\breplicasets?\b/, asWorkload(REPLICASET_CONTROLLER)],
  [/\bdeployments?\b/, asWorkload(DEPLOYMENT_CONTROLLER)],
  [/\b(pods?|containers?|app|application|process)\b/, { ...component('pod', 'Docker', 'ApiServer'), ...OF_PODS }],
  [/\b(nodes?|workers?)\b/, { ...component('node', 'Kubelet', 'ApiServer'), ...OF_PODS }],
];

/** The first words of a name that is written as one, such as `kubeapiserver`. */
const JOINED =
  /\bkube(?=api|sched|controller|proxy)|(deployment|replicaset|container)(?=controller|runtime)|controller(?=manager)|garbage(?=coll)/g;

/** The component that a participant's label names, or else its ID or traced name. An actor of any name is the user. */
export function componentOf({ label, traced, isActor }: Pick<Lifeline, 'label' | 'traced' | 'isActor'>): Component {
  const rows = [label, ...traced.map(({ name }) => name)]
    .map((name) => wordsOf(name).replace(JOINED, '$& ').replace(/ +/g, ' ').trim())
    .flatMap((name) => COMPONENTS.filter(([pattern]) => pattern.test(name)));
  const named = rows[0]?.[1] ?? (isActor === true ? component('user', 'User') : component('unknown'));
  return { ...named, age: ageIn(wordsOf(label)) };
}

/** The participant's name in docs/kubernetes/implementers.md, folded. Empty if it has none. */
export const usualNameOf = (lifeline: Lifeline): string => foldName(componentOf(lifeline).traced[0]?.name ?? '');

const AGES = [
  ['old', /\b(old|previous|v1)\b/],
  ['new', /\b(new|replacement|v2)\b/],
] as const;

const ageIn = (words: string): Component['age'] => AGES.find(([, pattern]) => pattern.test(words))?.[0];

/** The phrases are patterns with gaps, whose cost grows faster than the label. */
export const LABEL_LENGTH_MAX = 300;

/** A name or label as lower-case words with one space between them: `createRS()` is `create replicaset`. */
export const wordsOf = (text: string): string =>
  withSpacedWords(inEnglish(plainLabel(text.slice(0, LABEL_LENGTH_MAX))).replaceAll('\\n', ' '))
    .replace(/(?<=[a-z]{2})(?=\d)/g, ' ')
    .toLowerCase()
    .replace(/[^a-z\d]+/g, ' ')
    .replace(/\b(replica sets?|rs)\b/g, 'replicaset')
    .trim();

/** A resource that a label names. `other` is one that no run follows. */
export type Noun = Resource | 'nodes' | 'other';

const NOUNS: readonly (readonly [Noun, RegExp])[] = [
  ['deployments', /\bdeployments?\b(?! (s )?(pod|replicaset))|\bdeploy ya?ml|(?<=kubectl \w+ )deploy\b/],
  ['replicasets', /\breplicasets?\b(?! (s )?pod)/],
  ['pods', /\b(pods?(?! template)|podspecs?|containers?|bindings?|kubectl run)\b/],
  ['nodes', /(?<!\b(to|on|for|no|without) (\w+ )?)\bnodes?\b(?! (name|assign|bind|select))/],
  [
    'other',
    /\b(service|svc|endpoint|ingress|secret|config ?map|volume|pvc?|(cron)?job|(stateful|daemon) ?set|lease|hpa|crd?|custom resource|pdb|quota|heartbeat|metric|log|token|certificate)s?\b|(?<=(create|delete) )namespace|(?<=(create|record|emit|post) (an? )?)events?\b/,
  ],
];

/** The object of `create NetworkPolicy` is spelled as a kind of resource. */
const KIND = /^(?:[Cc]reate|[Dd]elete)s? (?:(?:an?|the|[Nn]ew) )*([A-Z][a-z]\w*)$/;
/** The kinds that runs follow, and the words that can stand for any of them. */
const FOLLOWED_KIND =
  /^(?:pod(?:spec|sandbox)?|deploy(?:ment)?|replica(?:set)?|container|sandbox|binding|eviction|node|request|event|object|resource|record|entry|manifest|replacement|app|application)s?$/i;

/** The resource of a label. A kind that the vocabulary lacks is not taken for a pod. */
export function nounOfLabel(text: string): Noun | undefined {
  const kind = KIND.exec(plainLabel(text.slice(0, LABEL_LENGTH_MAX)))?.[1];
  return kind === undefined || FOLLOWED_KIND.test(kind) ? nounIn(wordsOf(text)) : 'other';
}

/** The kinds that any component may write, beside its own work. */
const HOUSEKEEPING = /^(event|lease|heartbeat|metric|log|token|certificate|volume|pvc?|persistentvolume)/;

/** The plural of the kind that a label names, as in a path. Undefined if every component may write that kind. */
export function foreignKindOf(text: string): string | undefined {
  const [named] = NOUNS.filter(([noun]) => noun === 'other').flatMap(
    ([, pattern]) => pattern.exec(wordsOf(text)) ?? [],
  );
  const kind = foldName(KIND.exec(plainLabel(text))?.[1] ?? named ?? '');
  return kind === '' || HOUSEKEEPING.test(kind) ? undefined : kind.replace(/s?$/, 's');
}

/** The first resource that these words name. */
export function nounIn(words: string): Noun | undefined {
  const named = NOUNS.filter(([, pattern]) => pattern.test(words));
  return named.sort(([, one], [, other]) => words.search(one) - words.search(other))[0]?.[0];
}
