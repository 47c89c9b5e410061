/** Completes each label from the arrows around it: `write` stores the request above it, and a watch delivers it. */
import { operandsAround } from '../../../core/contract/arrows/drawing.ts';
import { kindOf } from './actions.ts';
import type { Label, Meaning } from './label-types.ts';
import { isRequestOfUser } from './mentions.ts';
import type { Noun } from './names.ts';
import { withNegation } from './negations.ts';
import { anyOf, DELETION_WORDS, PHASES } from './phrases.ts';
import { qualifierOf } from './qualifiers.ts';
import { INTERNAL } from './routes.ts';
import { inSituation } from './special-cases.ts';
import type { Action, Change } from '../../../core/contract/flow-types.ts';

export type { Meaning };

interface Context {
  readonly above: readonly Meaning[];
  readonly below: readonly Label[];
}

type Rule = (label: Label, context: Context) => Partial<Meaning>;

const RULES: Partial<Record<Action, Rule>> = {
  create: (label, context) => ({ ...applied(label, context), ...otherKind(label) }),
  delete: otherKind,
  update: applied,
  scale: scaled,
  'set image': () => ({ noun: 'deployments', change: 'image' }),
  evict: () => ({ noun: 'pods' }),
  bind: (label, { above }) => (isOfEarlierPod(label, above) ? { change: 'rebinding' } : {}),
  'update status': reported,
  persist: (label, context) =>
    isDrawnTwice(label, context) ? { action: undefined, reason: INTERNAL } : stored(label, context),
  remove: (label, { above }) => ({ noun: label.noun ?? lastWrite(above)?.noun }),
  load: (label, { above }) => ({ noun: label.noun ?? above.at(-1)?.noun }),
  'report change': (label, { above }) => causedBy(label.noun, above),
  watch: watched,
  'stop container': (label, { above }) => (isKill(label, above) ? { action: undefined, reason: KILLED } : {}),
  'container exits': (_, { above }) => ({ noun: 'pods', change: has(above, 'stop container') ? undefined : 'crash' }),
};

/** The meaning of each arrow. One with an action always has a resource. */
export function meaningsOf(labels: readonly Label[]): readonly Meaning[] {
  const above: Meaning[] = [];
  for (const [at, label] of labels.entries()) {
    const context = { above: above.filter((one) => !areInSiblingBranches(one, label)), below: labels.slice(at + 1) };
    const meaning = { ...label, ...(label.action && RULES[label.action]?.(label, context)) };
    const noun = meaning.noun ?? impliedNoun(label, context);
    above.push(
      label.action === undefined
        ? withoutEarlyKill(label, context)
        : inSituation(withNegation(qualified({ ...meaning, noun }))),
    );
  }
  return above;
}

function qualified(meaning: Meaning): Meaning {
  const { words, change } = qualifierOf(meaning) ?? {};
  if (words === undefined) return meaning;
  return change === undefined ? { ...meaning, action: undefined, unfollowed: words } : { ...meaning, change };
}

/** The arrows from the user's request at or above this arrow to the next such request. */
export function arrowsOfRequest(meaning: Meaning, all: readonly Meaning[]): readonly Meaning[] {
  const starts = all.filter(isRequestOfUser).map(({ arrow }) => arrow.index);
  const { index } = meaning.arrow;
  return all.slice(
    starts.findLast((at) => at <= index),
    starts.find((at) => at > index),
  );
}

/** An arrow in another branch of the same `alt` or `par` is not the cause of this one. */
function areInSiblingBranches(one: Label, other: Label): boolean {
  const branches = operandsAround(other.arrow);
  return [...operandsAround(one.arrow)].some(([fragment, operand]) => (branches.get(fragment) ?? operand) !== operand);
}

/** Whether one of the arrows has one of the actions. */
export const has = (labels: readonly Label[], ...actions: readonly Action[]): boolean =>
  labels.some(({ action }) => actions.some((one) => one === action));

/** Whether two arrows say the same, perhaps about different objects. */
export const isLike = (one: Meaning, other: Meaning): boolean =>
  (['action', 'noun', 'change', 'phase', 'route'] as const).every((field) => one[field] === other[field]);

const lastWrite = (above: readonly Meaning[], noun?: Noun): Meaning | undefined =>
  above.findLast((one) => kindOf(one) === 'write' && (noun ?? one.noun) === one.noun);

function causedBy(noun: Noun | undefined, above: readonly Meaning[]): Pick<Meaning, 'noun' | 'cause'> {
  const cause = lastWrite(above, noun);
  return { cause, noun: noun ?? cause?.noun };
}

/** `SIGKILL` is outside the trace only as the end of a stop. Above the stop, it is unread. */
function withoutEarlyKill(label: Label, { above, below }: Context): Meaning {
  const isEarly = /\bsigkill\b/.test(label.words) && !has(above, 'stop container') && has(below, 'stop container');
  return isEarly ? { ...label, reason: undefined, unfollowed: 'SIGKILL before the container is stopped' } : label;
}

const KILLED = 'the runtime kills the container within the call that stops it';

/** `force kill` below `stop container` is the end of that call's grace period. */
const isKill = ({ words }: Label, above: readonly Meaning[]): boolean =>
  /kill|\bforc/.test(words) && lastOnNode(above).some((one) => one.action === 'stop container' && one.words !== words);

const EARLIER_POD = /\b(existing|old|evicted|deleted|failed|running) pod\b|\b(re ?bind|move|migrate)s?\b/;

/** `bind the same Pod` claims a second binding, unless it follows the creation of a pod that has had none. */
const isOfEarlierPod = ({ words }: Label, above: readonly Meaning[]): boolean =>
  EARLIER_POD.test(words) ||
  (/\bsame pod\b/.test(words) &&
    above.findLast((one) => has([one], 'create', 'bind', 'delete', 'evict'))?.action !== 'create');

const isOfController = ({ from }: Label): boolean => ['controller', 'workload'].includes(from.role);

/** A request without a resource is about what its participants manage, or else what is stored next. */
function impliedNoun({ from, to }: Label, { below }: Context): Noun {
  const storedNext = below.find(({ action }) => action !== undefined);
  const named = to.watches ?? from.manages ?? (storedNext?.action === 'persist' ? storedNext.noun : undefined);
  return named ?? (from.role === 'user' && below.some(isOfController) ? 'deployments' : 'pods');
}

/** The first row that fits applies. A rollback scales the old ReplicaSet up, so only the first two rows apply to it. */
const DIRECTIONS: readonly (readonly [RegExp, Change])[] = [
  [anyOf('down|decrease|reduce|fewer|scale in|zero|(to|replicas) 0'), 'scale-down'],
  [anyOf('up(?! to \\d)|increase|more|scale out'), 'scale-up'],
  [anyOf('old|replicaset v1'), 'scale-down'],
  [anyOf('up|new|replicaset v2'), 'scale-up'],
];

/** The direction that an arrow states, in words or as two counts such as `3 → 2`. */
function directionOf({ words, text: label, to, situations = [] }: Label): Change | undefined {
  const [, before, after] = /\b(\d+) ?(?:→|-+>|=>|to) ?(\d+)/.exec(label) ?? [];
  if (before !== undefined) return Number(after) < Number(before) ? 'scale-down' : 'scale-up';
  const text = `${to.age ?? ''} ${words}`;
  const rows = situations.includes('rollback') ? DIRECTIONS.slice(0, 2) : DIRECTIONS;
  return rows.find(([pattern]) => pattern.test(text))?.[1];
}

const EFFECTS: Partial<Record<Action, Change>> = { create: 'scale-up', delete: 'scale-down' };

/** What the controllers are drawn to do, up to the user's next request. */
function effectsIn(below: readonly Label[]): readonly Change[] {
  const next = below.find(isRequestOfUser);
  return below
    .slice(0, next && below.indexOf(next))
    .filter(isOfController)
    .flatMap((one) => (one.action === 'scale' ? directionOf(one) : one.action && EFFECTS[one.action]) ?? []);
}

/** `kubectl apply` is a rollout if pods are then both added and removed, and an update is scaling if only one happens. */
function applied(label: Label, context: Context): Partial<Meaning> {
  const noun = label.noun ?? impliedNoun(label, context);
  if (label.from.role !== 'user' || noun !== 'deployments' || /\b(create|post)/.test(label.words)) return {};
  const effects = new Set(effectsIn(context.below));
  if (effects.size < 2 && label.action === 'create') return {};
  if (effects.size === 2 || addsReplicaSet(context.below)) return { action: 'set image', change: 'image' };
  return effects.size === 0 ? {} : { action: 'scale', change: [...effects][0] };
}

const BOTH_KINDS =
  /\b(replica ?sets?|rs) ?(and|then|[&+/→])( then)? ?(creates? |deletes? )?(its |the |\d+ )?pods?\b(?! template)/i;

/** A single controller writes one kind, so of `create ReplicaSet and Pods`, the other kind is the one to check. */
function otherKind({ text, from }: Label): Partial<Meaning> {
  if (from.watches === undefined || !BOTH_KINDS.test(text)) return {};
  return { noun: from.manages === 'pods' ? 'replicasets' : 'pods' };
}

const addsReplicaSet = (below: readonly Label[]): boolean =>
  below.some(({ action, noun }) => action === 'create' && noun === 'replicasets');

/** Server-side apply is a PATCH even if it creates the object, and may mention the replicas. */
const SERVER_SIDE_APPLY = /^patch (?!.*scale)/;

function scaled(label: Label, { above, below }: Context): Partial<Meaning> {
  const isOfDeployment = label.from.role === 'user' && ![label.noun, label.to.watches].includes('replicasets');
  if (isOfDeployment && SERVER_SIDE_APPLY.test(label.words) && addsReplicaSet(below))
    return { action: 'create', noun: 'deployments' };
  const [effect, ...others] = new Set(effectsIn(below));
  // Outside a rollout, a request above both a creation and a deletion may be either kind of scaling.
  const implied = !has(above, 'set image') && others.length > 0 ? undefined : effect;
  return { noun: isOfDeployment ? 'deployments' : 'replicasets', change: directionOf(label) ?? implied };
}

const phaseRow = ({ words }: Label): (typeof PHASES)[number] | undefined => PHASES.find(([named]) => named.test(words));

const statedPhase = (label: Label, noun: Noun | undefined): string | undefined =>
  noun === 'pods' && !DELETION_WORDS.test(label.words) ? phaseRow(label)?.[1] : undefined;

/** A status without a phase is `Running` if the container was just started. */
function reported(label: Label, { above }: Context): Partial<Meaning> {
  const noun = label.noun ?? (/status (to )?running/.test(label.words) ? 'pods' : label.from.watches);
  if (noun !== 'pods') return { noun: noun ?? above.find(({ action }) => action !== undefined)?.noun };
  const sinceRequest = above.slice(above.findLastIndex(isRequestOfUser) + 1);
  const isStarted = has(lastOnNode(sinceRequest), 'create container', 'start container', 'run container');
  const [, phase] = phaseRow(label) ?? [null, isStarted ? 'Running' : undefined];
  return { noun, phase: isStarted && isRestart(above) ? undefined : phase };
}

/** The latest arrow about the container, if there is one. */
export const lastOnNode = (above: readonly Meaning[]): readonly Meaning[] =>
  above.filter((one) => kindOf(one) === 'runtime' || one.action === 'container exits').slice(-1);

/** A pod stays `Running` while its container restarts, so the patch of its status has no phase. */
const isRestart = (above: readonly Meaning[]): boolean =>
  above.findLast((one) => has([one], 'create', 'container exits'))?.change === 'crash';

/** A self-arrow stands for the write only in a diagram without etcd. */
const isDrawnTwice = ({ route }: Label, { above, below }: Context): boolean =>
  route === 'api>self' && [...above, ...below].some(({ to }) => to.role === 'etcd');

function stored(label: Label, { above }: Context): Partial<Meaning> {
  const request = above.findLast(({ to, call }) => to.role === 'api' && call === undefined);
  if (label.noun === undefined && request?.noun === 'other') return { action: undefined, reason: request.reason };
  const { cause, noun } = causedBy(label.noun, above);
  if (cause === undefined || above.some((one) => one.cause === cause && kindOf(one) === 'store'))
    return { noun, phase: phaseRow(label)?.[1], ...(DELETION_WORDS.test(label.words) && { isTerminating: true }) };
  const isRemoval = removesAtOnce(cause) && !label.words.includes('deletion timestamp');
  return { cause, noun, action: isRemoval ? 'remove' : 'persist', phase: statedPhase(label, noun) };
}

/** Only a pod is first marked for deletion. A workload is removed at once. */
const removesAtOnce = ({ action, noun, from, change }: Meaning): boolean =>
  action === 'delete' && (noun !== 'pods' || from.role === 'kubelet' || change === 'forced');

function watched(label: Label, context: Context): Partial<Meaning> {
  const isReversed = ['api', 'etcd'].includes(label.to.role);
  const watcher = isReversed ? label.from : label.to;
  // `new Deployment` is no event for a scheduler, but `new Deployment with pending Pods` is.
  const isOfPods = [label.from.watches, watcher.watches].includes('pods') && !namesOnlyWorkload(label);
  const { cause, noun = watcher.watches } = causedBy(
    isOfPods ? 'pods' : subjectOf(label),
    possibleCauses(label, context),
  );
  if (isReversed && opensWatch(label, context)) return { action: 'open watch', noun };
  const isOnNode = ['kubelet', 'node'].includes(watcher.role);
  return { isReversed, noun, ...deliveryOf({ ...label, noun }, cause, isOnNode) };
}

/** The ReplicaSet's diagram assigns a node by patching the pod's status. */
const isPlacement = ({ action, from, words }: Label): boolean =>
  action === 'bind' || (from.role === 'scheduler' && /\b(assign|bind)/.test(words));

/** The event on which a scheduler binds a pod is not that of a deletion, which may be drawn in between. */
function possibleCauses({ to, words }: Label, { above, below }: Context): readonly Meaning[] {
  const nextWrite = below.filter((one) => kindOf(one) === 'write').slice(0, 1);
  const leadsToBinding = to.role === 'scheduler' && nextWrite.some(isPlacement) && !DELETION_WORDS.test(words);
  return leadsToBinding ? above.filter((one) => !has([one], 'delete', 'evict')) : above;
}

/** `Current Pods: 0, desired: 3` is the state after the change above it, whichever kind that changed. */
const subjectOf = ({ words, noun }: Label): Noun | undefined =>
  /^(current|actual|desired) pod/.test(words) ? undefined : noun;

const namesOnlyWorkload = ({ noun, words }: Label): boolean =>
  noun !== undefined && !/\b(pod(?! template)|container|binding)/.test(words);

/** A watch is the request itself if its event is drawn too, or if it is drawn above the start of the flow. */
function opensWatch({ arrow }: Label, { above, below }: Context): boolean {
  const read = below.filter(({ action }) => action !== undefined);
  const next = read.find((one) => [one.arrow.from, one.arrow.to].includes(arrow.from));
  if (next?.action === 'watch' && next.arrow.to === arrow.from) return true;
  return lastWrite(above) === undefined && next !== read[0];
}

const ADDED = /\b(pod|replicaset|deployment|event|watch) added\b|^added\b/;

/** A pod that was just bound is new to its kubelet. */
function deliveryOf(label: Label, cause: Meaning | undefined, isOnNode: boolean): Partial<Meaning> {
  const causes = [cause ?? []].flat();
  if (has(causes, 'delete', 'evict')) return ADDED.test(label.words) ? { watchType: 'ADDED' } : { cause };
  if (DELETION_WORDS.test(label.words))
    return label.noun === 'pods' ? { isTerminating: true } : { watchType: 'DELETED' };
  const changes = causes.filter((one) => !isPlacement(one));
  if (has(changes, 'update status', 'update', 'scale', 'set image'))
    return { cause, phase: statedPhase(label, label.noun) };
  if (isOnNode) return { watchType: 'ADDED' };
  return eventWithoutRequest(label, causes);
}

function eventWithoutRequest(label: Label, causes: readonly Meaning[]): Partial<Meaning> {
  const phase = label.noun === 'pods' ? phaseRow(label)?.[1] : undefined;
  if (phase !== undefined && phase !== 'Pending') return { phase };
  if (causes.some(isPlacement)) return { cause: causes[0] };
  return anyOf('change|update|modified|status|ready').test(label.words) && causes.length === 0
    ? {}
    : { watchType: 'ADDED', cause: causes[0] };
}
