/** Finds the callers of an audit log that a participant stands for. */
import { groupsOf } from '../../../core/base/collections/index.ts';
import { foldName } from '../../../core/contract/patterns/names.ts';
import { stemOf } from '../audit/index.ts';
import { writesOf, type ReadArrow } from './arrows.ts';
import type { Caller, Inventory } from './inventory.ts';
import type { Request } from './labels.ts';
import { plainName, type Party } from './parties.ts';

/** The callers of one participant. */
export interface Cast {
  readonly callers: readonly Caller[];
  /** Set if they were not found by their name. */
  readonly isAssumed?: true;
}

export type Casts = ReadonlyMap<Party, Cast>;

const EFFECTS: Partial<Record<Request['verb'], readonly string[]>> = {
  apply: ['create', 'update'],
  'create or change': ['create', 'spec'],
  wait: ['status'],
};

/** The effects of which a request must have one. */
export const effectsOf = ({ verb }: Request): readonly string[] => EFFECTS[verb] ?? [verb];

/** Whether the log has such a request of this caller. */
export const sends = ({ requests }: Caller, request: Request): boolean =>
  effectsOf(request).some((effect) => requests.has([request.kind?.resource, effect].join(' ')));

/** Whether a caller is a component of Kubernetes, other than the API server. */
export const isComponent = ({ participant }: Caller): boolean => !['User', 'ApiServerLoopback'].includes(participant);

/** The callers of each participant. In envtest, the test and the operator are often one caller. */
export function castsOf(parties: readonly Party[], arrows: readonly ReadArrow[], { callers }: Inventory): Casts {
  const writesBy = (party: Party): readonly Request[] => arrows.filter(({ from }) => from === party).flatMap(writesOf);
  const programs = parties.filter(({ role }) => !['user', 'api'].includes(role));
  const free = callers.filter((caller) => !programs.some((party) => isNamed(caller, party)));
  const [tester] = creatorsOfSubject(arrows);
  const casts = new Map<Party, Cast>();
  for (const party of programs) {
    const named = callers.filter((caller) => isNamed(caller, party));
    const isKnown = named.length > 0 || party.lifeline.isMapped === true;
    casts.set(party, isKnown ? { callers: named } : assume(party, writesBy(party), free, tester));
  }
  const outsiders = callers.filter(({ participant }) => participant === 'User');
  const others = outsiders.filter((caller) => ![...casts.values()].some((cast) => cast.callers.includes(caller)));
  for (const party of parties.filter(({ role }) => role === 'user')) {
    const isApart = writesBy(party).some((request) => others.some((caller) => sends(caller, request)));
    casts.set(party, { callers: isApart ? others : outsiders });
  }
  return casts;
}

/** The callers that create objects of the kind that the runs are about. The first of them is the user, or a test. */
export function creatorsOfSubject(arrows: readonly ReadArrow[]): readonly string[] {
  const kinds = arrows.flatMap((one) =>
    writesOf(one).flatMap(({ verb, kind }) => (one.from.role === 'user' || /status|finalizer/.test(verb) ? kind : [])),
  );
  return [...((kinds.find((kind) => kind?.isCustom) ?? kinds[0])?.creators ?? [])];
}

const ROLE_WORDS = /^(kube(?!let|ctl)(rnetes)?|k8s|generic)|(operator|controller|ctrl|reconciler|manager|sa)+$/g;
const ABBREVIATIONS: ReadonlyMap<string, string> = new Map([
  ['gc', 'garbagecollector'],
  ['sts', 'statefulset'],
  ['hpa', 'horizontalpodautoscaler'],
]);

/** `Website Operator`, `WebsiteReconciler` and `website-controller-manager` have the same core. */
function coreOf(name: string): string {
  const core = foldName(plainName(name)).replace(ROLE_WORDS, '');
  return core === '' ? foldName(name) : stemOf(ABBREVIATIONS.get(core) ?? core);
}

const ALL_CONTROLLERS = /controller.?manager|^kcm|controllers$/i;

function isNamed(caller: Caller, { lifeline, role }: Party): boolean {
  const names = lifeline.traced.map(({ name }) => name);
  if (lifeline.isMapped === true) return names.some((name) => foldName(name) === foldName(caller.name));
  if (role === 'object') return false;
  if (role === 'component' && ALL_CONTROLLERS.test(lifeline.label))
    return /Controller|Collector/.test(caller.participant);
  return names.some((name) => [caller.name, caller.participant].map(coreOf).includes(coreOf(name)));
}

/**
 * The one account that sends most of the drawn writes. It may have several user agents, as a kopf operator does. In
 * envtest, the test has that account too, so it counts apart, and loses a tie.
 */
function assume(party: Party, writes: readonly Request[], free: readonly Caller[], tester: string | undefined): Cast {
  const candidates = free.filter((one) => mayPlay(one, party, writes) && writes.some((request) => sends(one, request)));
  const accounts = groupsOf(candidates, ({ name, user }) => name === tester || user).map((callers) => ({
    callers,
    count: writes.filter((request) => callers.some((one) => sends(one, request))).length,
  }));
  const most = Math.max(...accounts.map(({ count }) => count));
  const best = accounts.filter(({ count }) => count === most);
  const [one, other] = best.length > 1 ? best.filter(({ callers }) => callers[0].name !== tester) : best;
  return one === undefined || other !== undefined ? { callers: [] } : { callers: one.callers, isAssumed: true };
}

/** Kubebuilder calls every operator the controller manager. */
export const mayBeOperator = ({ role, lifeline }: Party): boolean =>
  !['component', 'user'].includes(role) || /^controller.?manager$/i.test(lifeline.label);

/** A test may write the status that a missing component of Kubernetes would write, but it does none of its other work. */
function mayPlay({ name, participant }: Caller, party: Party, writes: readonly Request[]): boolean {
  if (participant !== 'User') return /^controller$/i.test(party.lifeline.label) && participant.includes('Controller');
  if (mayBeOperator(party)) return name !== 'kubectl';
  return writes.every(({ verb, kind }) => verb === 'status' && kind?.isCustom === false);
}
