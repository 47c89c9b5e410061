/** Says what each participant of a diagram is, from its name. */
import type { Lifeline } from '../../../core/contract/types.ts';
import { componentOf, wordsOf, type Component } from '../vocabulary/index.ts';
import type { Inventory, Kind } from './inventory.ts';
import { kindIn, mentionsIn, tokensOf } from './nouns.ts';

/** A participant. A `component` belongs to Kubernetes, and a `controller` does not. An `object` is named by its kind. */
export interface Party {
  readonly role: 'api' | 'user' | 'component' | 'controller' | 'object' | 'other';
  readonly lifeline: Lifeline;
  /** The kind in its name, or the one that it works on. */
  readonly kind: Kind | undefined;
  /** What the vocabulary for pods takes it for. */
  readonly component: Component;
}

/** A name without the text in its brackets. */
export const plainName = (label: string): string => label.replace(/(?<=\S) *\(.*/, '');

const API = /\bapi ?server\b|kubeapi|^(kube|k8s|kubernetes|cluster|api|control plane)( api| cluster)?$/;
const CONTROLLER = /(operator|controllers?|ctrl|reconciler|manager|provisioner|kopf)\b/;
const OF_KUBERNETES =
  /^(kube |k8s |kubernetes )?(scheduler|kubelet|controller manager|kcm|garbage collect\w+|gc|hpa)\b|^(kube|k8s|kubernetes) controllers?$/;

/** An operator is a program here, unless it is drawn as an actor. */
export function partyOf(lifeline: Lifeline, inventory: Inventory): Party {
  const component = componentOf(lifeline);
  const words = wordsOf(plainName(lifeline.label));
  const isOfPods = ['scheduler', 'kubelet'].includes(component.role);
  const kind = kindIn(isOfPods ? 'pods' : words, inventory);
  const facts = { lifeline, component, kind, words, inventory };
  return { lifeline, component, kind, role: ROLES.find(([, fits]) => fits(facts))?.[0] ?? 'other' };
}

type Facts = Omit<Party, 'role'> & { readonly words: string; readonly inventory: Inventory };

/** The kinds for which the controller manager has a controller of the same name. */
const CONTROLLED =
  /^(deployment|replicaset|stateful ?set|sts|daemon ?set|job|cron ?job|endpoints?( ?slice)?|namespace|service ?account) (controller|ctrl)$/;

/** The first row that fits applies. */
const ROLES: readonly (readonly [Party['role'], (facts: Facts) => boolean])[] = [
  ['api', ({ words }) => API.test(words)],
  ['user', ({ lifeline }) => lifeline.isActor === true],
  ['component', ({ words }) => OF_KUBERNETES.test(words) || CONTROLLED.test(words)],
  ['controller', ({ words }) => CONTROLLER.test(words)],
  ['user', ({ component, words }) => component.role === 'user' || /\b(tests?|team|dba|customer|owner)\b/.test(words)],
  ['object', ({ words, inventory }) => endsWithKind(words.replace(/ (cr|(custom )?resource)$/, ''), inventory)],
];

function endsWithKind(words: string, inventory: Inventory): boolean {
  const tokens = tokensOf(words);
  return mentionsIn(tokens, inventory).some(({ end }) => end >= tokens.length);
}
