/** Reads from a control plane's trace which objects each event is about, and what it changed. */
import { getOrCompute } from '../../../core/base/collections/index.ts';
import { foldName, type Change } from '../../../core/contract/index.ts';
import type { Attribute, SourcedEvent, Trace } from '../../../core/trace/index.ts';
import { POD_ENDED, SITUATIONS, type Sign } from '../situations/index.ts';
import { exchangesOf, type Exchange, type Values } from './exchanges.ts';

/** Each kind owns objects of the next. */
export const KINDS = ['deployment', 'replicaset', 'pod'] as const;

/** The names of an object and its owners. */
export type Names = Readonly<Partial<Record<(typeof KINDS)[number], string>>>;

/** The time from an outside change of a family at rest until the next such change. */
export interface Episode {
  /** Why any of its flows may end early. */
  excuse?: string;
  /** It may have the events of several changes from outside, because one came before the family was at rest. */
  isMixed?: boolean;
  /** Its Deployment was paused when it began, or when a further change came. */
  isPaused?: boolean;
  /** A container crashed, and so may have been restarted. */
  hasCrash?: boolean;
  /** The components that had a failure or lost their state, each with the pod that this concerned. */
  readonly setbacks: Set<string>;
  /** A ReplicaSet was created, which is the last step for a workload with 0 replicas. */
  hasNewReplicaSet?: boolean;
  /** What the latest request did to the pod template. */
  rollout?: Sign['rollout'];
  /** The workload returned to the template of an existing ReplicaSet. */
  isRollback?: boolean;
  /** A write says whether a pod is ready. */
  recordsReadiness?: boolean;
  /** The situations that it shows, by ID, each with the pods that it happened to. */
  readonly situations: Map<string, Set<string | undefined>>;
  /** The desired count of the workload before and after the user's request. */
  replicas?: { readonly before: number; readonly desired: number; readonly isDeletion: boolean } | undefined;
  readonly runningBefore: number;
  /** The most pods that ran at one time. */
  runningMax: number;
  readonly createdPods: Names[];
  /** By pod: why it may lack steps. */
  readonly podExcuses: Map<string | undefined, string>;
  /** By pod: the index of its creation (`new`), and of the first request to delete it (`old`). */
  readonly decidedAt: Readonly<Record<'old' | 'new', Map<string | undefined, number>>>;
  /** The ReplicaSets whose pods were written. */
  readonly active: Set<string | undefined>;
}

/** What is known about a request or message. */
export interface Fact {
  /** Identifies the topmost owner. It and its dependents are a family. */
  readonly family: string;
  readonly names: Names;
  readonly uid: Attribute | undefined;
  readonly container: Attribute | undefined;
  readonly episode: Episode;
  readonly isFailed: boolean;
  readonly status: number | undefined;
  /** It writes that its pod is not ready. */
  readonly isUnready: boolean;
  /** It is made once for an object, unlike a read, a watch event or a report of state. */
  readonly isOnce: boolean;
  /** It asks to delete a pod that is already being deleted. A kubelet's last request does not count. */
  readonly isSecondDeletion: boolean;
  /** Its pod has not been updated, deleted or ended so far, so only that pod's creation can have caused it. */
  readonly isOfPodStart: boolean;
  /** Its sender has had a setback, so it may repeat what it did. */
  readonly mayBeRetry: boolean;
  readonly change: Change | undefined;
  /** The store's revision that it wrote or delivers. */
  readonly revision: Attribute | undefined;
  /** The desired count that it writes. */
  readonly desired: number | undefined;
  /** How many pods its sender found missing. Negative if there were too many. */
  readonly shortfall: number | undefined;
}

/** A pod is `waiting` if the scheduler has found no node for it. */
type PodState = 'starting' | 'waiting' | 'running' | 'crashed' | 'stopping' | 'ended' | 'gone';

interface Pod {
  readonly state: PodState;
  readonly values: Values;
  readonly since: Episode;
}

interface Family {
  episode: Episode;
  readonly specs: Map<string, Values>;
  /** By the key of a spec: the generation that its controller has reported on. NaN before the first report. */
  readonly observed: Map<string, number>;
  readonly pods: Map<string, Pod>;
  /** The pods that something has happened to since their creation, other than their start. */
  readonly disturbedPods: Set<string | undefined>;
  /** By pod: the episode in which it began to wait for a node. */
  readonly waitingSince: Map<string | undefined, Episode>;
  runningCount: number;
  /** By pod and container name: the IDs of the containers that were created, in order. */
  readonly containers: Map<string, Attribute[]>;
}

const WRITE = /^\w+>apiserver (POST|PUT|PATCH|DELETE) /;
const USER_UPDATE = /^user>\w+ (PUT|PATCH) \S+\/pods\//;
const DELETION = /^(?!kubelet>)\w+>apiserver DELETE /;
const POD_CREATION = / POST \S+\/pods /;
/** A final deletion that only updates the object, or an update that removes it. */
const FINALIZER = /(DELETE \/apis\/|^kubelet>\w+ DELETE )\S+ PUT |(PUT|PATCH) \S+ DELETE /;
const HELD = 'a finalizer delayed a deletion';
/** The cause that `Episode.isMixed` stands for. */
export const OVERLAP = 'another change overlapped it';
const NO_NODE = /^scheduler>scheduler FailedScheduling/;
const START = / (StartContainer|docker run) /;
const CRASH = /^\w+>kubelet (ContainerDied|FoundExited)/;
const ONCE = /^\S+ ((POST|DELETE) \/api|PullImage|(Create|Start|Stop|Remove)Container|docker run|ContainerDied)/;
const SETBACK = /^\S+ (ConnectionFailed|FoundByList|FoundExited|FailedScheduling)/;

const OBJECT_REQUEST = /^[A-Z]+ \/(?:api|apis\/apps)\/v1\/(?:namespaces|pods|nodes)\b/;

/** Whether the trace has the events of docs/kubernetes/implementers.md, as an audit log does. */
export const isOfControlPlane = ({ events }: Trace): boolean =>
  events.some(
    ({ event }) => event.span === undefined && foldName(event.to) === 'apiserver' && OBJECT_REQUEST.test(event.label),
  );

const histories = new WeakMap<readonly SourcedEvent[], readonly (Fact | undefined)[]>();

/** By event index. A reply and an event without an object have no fact. */
export function historyOf(events: readonly SourcedEvent[]): readonly (Fact | undefined)[] {
  const families = new Map<string, Family>();
  const history =
    histories.get(events) ?? exchangesOf(events.map(({ event }) => event)).map((one) => one && record(one, families));
  histories.set(events, history);
  return history;
}

const namesIn = (values: Values): Names =>
  Object.fromEntries(KINDS.filter((kind) => kind in values).map((kind) => [kind, String(values[kind])]));

function record(exchange: Exchange, families: Map<string, Family>): Fact | undefined {
  const { values, text, isFailed } = exchange;
  const names = namesIn(values);
  const keys = Object.entries(names).map((name) => [values.namespace, ...name].join('/'));
  const [root] = keys;
  if (root === undefined || values.dryRun === true) return undefined;
  const family = getOrCompute(families, root, (): Family => ({
    episode: newEpisode(0),
    runningCount: 0,
    specs: new Map(),
    observed: new Map(),
    pods: new Map(),
    disturbedPods: new Set(),
    waitingSince: new Map(),
    containers: new Map(),
  }));
  if (!isFailed) noteAdoption(keys, families);
  if (isCleanUp(exchange, family)) return undefined;
  const pod = family.pods.get(String(names.pod));
  const change = isFailed ? undefined : applyTo(family, exchange, keys);
  // Nothing that a diagram draws is left to do for a pod that had ended before.
  if (pod?.state === 'ended' && pod.since !== family.episode) return undefined;
  const episode = episodeOf(family, names);
  const { uid, container, revision } = values;
  const mayBeRetry = noteSetback(episode, exchange);
  noteSituations(episode, names, {
    ...exchange,
    strategy: family.specs.get(root)?.strategy,
    states: [pod?.state, family.pods.get(String(names.pod))?.state],
    rollout: episode.rollout,
  });
  return {
    family: root,
    names,
    uid,
    container,
    episode,
    isFailed,
    status: exchange.status,
    isUnready: values.ready === false,
    isOnce: ONCE.test(text),
    isSecondDeletion: pod?.state === 'stopping' && DELETION.test(text),
    isOfPodStart: !family.disturbedPods.has(names.pod),
    mayBeRetry,
    change,
    revision,
    desired: numberOf(values.desired),
    shortfall: numberOf(Number(values.desired) - Number(values.current)),
  };
}

function noteSituations({ situations }: Episode, { pod }: Names, sign: Sign): void {
  for (const { id, evidence } of SITUATIONS)
    if (evidence?.isShownBy?.(sign) === true) getOrCompute(situations, id, () => new Set()).add(pod);
}

const numberOf = (value: Attribute | undefined): number | undefined =>
  Number.isFinite(Number(value)) ? Number(value) : undefined;

/** Whether it removes a dead container that a later one has replaced. A kubelet may do so at any time. */
function isCleanUp({ text, values: { pod, uid, container, containerId } }: Exchange, { containers }: Family): boolean {
  if (containerId === undefined) return false;
  const created = getOrCompute(containers, [pod, uid, container].join('/'), (): Attribute[] => []);
  if (text.includes(' CreateContainer ')) created.push(containerId);
  return text.includes(' RemoveContainer ') && created.slice(0, -1).includes(containerId);
}

/** Updates the family's state, and returns what the event changed. */
function applyTo(family: Family, exchange: Exchange, keys: readonly string[]): Change | undefined {
  const { values, text } = exchange;
  const isCrash = CRASH.test(text) && isLive(family.pods.get(String(values.pod)), values);
  if (isCrash || isFromOutside(text)) disturb(family, family.specs.get(String(keys[0])));
  // An update of its image restarts a container.
  if (USER_UPDATE.test(text)) family.episode.setbacks.add(`kubelet ${values.pod}`);
  if (isCrash) family.episode.hasCrash = true;
  if (FINALIZER.test(text)) family.episode.excuse = HELD;
  if (values.pod === undefined) return recordSpec(exchange, family, keys);
  const before = family.pods.get(String(values.pod));
  recordPod(exchange, family, isCrash);
  return isCrash ? 'crash' : POD_CHANGES.find(([, fits]) => fits(exchange, family.episode, before))?.[0];
}

/** The special cases of a pod's events that a label can ask for. */
const POD_CHANGES: readonly (readonly [Change, (exchange: Exchange, episode: Episode, before?: Pod) => boolean])[] = [
  ['rebinding', ({ text }, _, before) => text.includes('/binding ') && before?.state === 'running'],
  ['forced', ({ text, values }) => /^user>\w+ DELETE /.test(text) && values.grace === 0],
  ['on its node', ({ text, values }) => POD_CREATION.test(text) && values.node !== undefined],
  ['restart', ({ text, values }, episode) => text.startsWith('kubelet>') && !isFirstStart(values, episode)],
];

const isFirstStart = ({ pod }: Values, { hasCrash, createdPods }: Episode): boolean =>
  hasCrash !== true && createdPods.some((created) => created.pod === pod);

/** Returns whether the sender had a setback before. All controllers run in one process, and so share theirs. */
function noteSetback({ setbacks }: Episode, { text, values, isFailed }: Exchange): boolean {
  const component = text.replace(/>.*/s, '').replace(/.*(controller|collector).*/, 'controllers');
  const hadSetback = [values.pod, undefined].some((pod) => setbacks.has(`${component} ${pod}`));
  if (isFailed || SETBACK.test(text)) setbacks.add(`${component} ${values.pod}`);
  return hadSetback;
}

/** The container of a deleted pod may exit after its name was used again. */
const isLive = (pod: Pod | undefined, { uid }: Values): boolean =>
  pod !== undefined &&
  ['starting', 'running', 'crashed'].includes(pod.state) &&
  (uid === undefined || uid === pod.values.uid);

/** A user's request, or the adoption or release of a pod, which moves it to another family. */
const isFromOutside = (text: string): boolean =>
  WRITE.test(text) && /^user>|^replicasetcontroller>\w+ PATCH \S+\/pods\//.test(text);

/** The later events of an adopted object are in its owner's family. */
function noteAdoption([, ...owned]: readonly string[], families: ReadonlyMap<string, Family>): void {
  for (const { episode } of owned.flatMap((key) => families.get(key) ?? [])) episode.excuse ??= 'its owner changed';
}

/** When the next episode has begun, the kubelet may clean up after a removed pod, and a waiting pod may get its node. */
function episodeOf({ pods, episode, waitingSince }: Family, names: Names): Episode {
  const pod = pods.get(String(names.pod));
  return pod?.state === 'gone' ? pod.since : (waitingSince.get(names.pod) ?? episode);
}

const newEpisode = (runningBefore: number): Episode => ({
  runningBefore,
  runningMax: runningBefore,
  createdPods: [],
  podExcuses: new Map(),
  decidedAt: { old: new Map(), new: new Map() },
  situations: new Map(),
  setbacks: new Set(),
  active: new Set(),
});

function disturb(family: Family, spec: Values = {}): void {
  // Nothing shows when the last finalizer is gone.
  const isHeld = family.episode.excuse === HELD;
  if (!isHeld && hasActed(family, spec) && isAtRest(family, spec)) family.episode = newEpisode(family.runningCount);
  else family.episode.isMixed = true;
  if (spec.paused === true) family.episode.isPaused = true;
}

/** Whether the controllers have acted on every change. Their status says so, if the trace has it and the templates. */
function hasActed(family: Family, { template, desired }: Values): boolean {
  const { specs, observed } = family;
  if ([...observed.values()].every(Number.isNaN)) return hasReachedPods(family);
  const isObserved = [...specs].every(([key, { generation }]) => generation === undefined || Number(generation) <= Number(observed.get(key)));
  return isObserved && ((template !== undefined && desired !== 0) || hasReachedPods(family));
}

/** Otherwise only pods show that a workload's change is over. The trace lacks most of a template, so any change may need some. */
const hasReachedPods = ({ specs, episode }: Family): boolean =>
  specs.size === 0 || episode.active.size > 0 || endsWithoutPods(episode);

const endsWithoutPods = ({ replicas, hasNewReplicaSet, isMixed }: Episode): boolean =>
  replicas?.desired === 0 && hasNewReplicaSet === true && isMixed !== true;

/** Whether exactly the desired pods run, or wait for a node. */
function isAtRest({ pods, specs }: Family, spec: Values): boolean {
  const present = [...pods.values()].filter(({ state }) => !['ended', 'gone'].includes(state));
  const isCurrent = ({ image = spec.image }: Values): boolean => image === (spec.image ?? image);
  const owners = [...specs.values()].filter(({ replicaset }) =>
    present.some(({ values }) => values.replicaset === replicaset),
  );
  return (
    [spec, ...owners].every(({ desired = present.length }) => desired === present.length) &&
    owners.every(({ template = spec.template }) => template === spec.template) &&
    present.every(({ state, values }) => ['running', 'waiting'].includes(state) && isCurrent(values))
  );
}

function recordSpec(
  { text, values }: Exchange,
  { specs, observed, episode }: Family,
  keys: readonly string[],
): Change | undefined {
  if (!WRITE.test(text)) return undefined;
  const key = String(keys.at(-1));
  if (values.generation !== undefined) observed.set(key, Number(values.observed));
  if (text.includes('/status ')) return undefined;
  const before = specs.get(key) ?? {};
  const after = text.includes(' DELETE ') ? { desired: 0 } : { ...before, ...values };
  const change = changeBetween(before, after);
  if (change === 'image') recordRollout(episode, [...specs.values()], before, after);
  specs.set(key, after);
  if (/ POST \S+\/replicasets /.test(text)) episode.hasNewReplicaSet = true;
  if (text.startsWith('user>')) recordRequest(episode, before, { ...after, isDeletion: text.includes(' DELETE ') });
  return change;
}

/** Without the hash of a template, its image stands for it. */
function recordRollout(episode: Episode, specs: readonly Values[], before: Values, after: Values): void {
  const field = after.template === undefined ? 'image' : 'template';
  const isEarlier = specs.some((spec) => spec[field] === after[field]);
  const isRestart = before.image === after.image;
  if (isEarlier) episode.isRollback = true;
  episode.rollout = isEarlier ? 'earlier' : isRestart ? 'restart' : 'new';
}

function recordRequest(episode: Episode, before: Values, after: Values & { readonly isDeletion: boolean }): void {
  if (after.paused === true) episode.isPaused = true;
  if (isIdle(before, after)) episode.excuse ??= 'the workload needed no pod';
  const desired = numberOf(after.desired);
  episode.replicas =
    desired === undefined ? undefined : { before: Number(before.desired ?? 0), desired, isDeletion: after.isDeletion };
}

const isIdle = ({ desired = 0 }: Values, after: Values): boolean =>
  desired === 0 && after.desired === 0;

function changeBetween(before: Values, after: Values): Change | undefined {
  if (Number(after.desired) > Number(before.desired)) return 'scale-up';
  if (Number(after.desired) < Number(before.desired)) return 'scale-down';
  const isSame = (field: 'image' | 'template'): boolean => (before[field] ?? after[field]) === after[field];
  return isSame('image') && isSame('template') ? undefined : 'image';
}

/** The state that an event gives a pod. The first row that fits applies. */
const POD_STATES: readonly (readonly [PodState, (exchange: Exchange, before: PodState | undefined) => boolean])[] = [
  ['starting', ({ text }) => POD_CREATION.test(text)],
  ['gone', ({ text }, before) => before === 'gone' || /DELETE \/registry|^kubelet>\w+ DELETE /.test(text)],
  ['gone', ({ text, values }) => text.includes(' DELETE ') && values.grace === 0],
  ['stopping', ({ text }, before) => before === 'stopping' || / DELETE |\/eviction /.test(text)],
  ['ended', ({ values }, before) => before === 'ended' || ['Failed', 'Succeeded'].includes(String(values.phase))],
  ['waiting', ({ text }, before) => before !== 'running' && NO_NODE.test(text)],
  ['waiting', ({ text, values }, before) => (before === 'waiting' || isReportOfScheduler(text)) && isUnbound(text, values)],
  // A status that was in progress at the crash still says that the pod runs.
  ['starting', ({ text }) => START.test(text)],
  ['crashed', ({ text }, before) => before === 'crashed' || CRASH.test(text)],
  ['running', ({ values }) => values.phase === 'Running' && values.ready !== false],
  // Otherwise a control plane that records no phase would never be at rest, and every later change would be excused.
  [
    'running',
    ({ text, values }) =>
      /^kubelet>\w+ PATCH \S+\/status /.test(text) && values.ownText !== undefined && values.phase === undefined,
  ],
  ['running', ({ values }, before) => before === 'running' && values.phase === undefined],
];

const isReportOfScheduler = (text: string): boolean => /^scheduler>\w+ (PATCH|PUT) \S+\/status /.test(text);

/** A status without a phase or a node may be a binding, as the ReplicaSet's diagram draws it. */
const isUnbound = (text: string, { node, phase }: Values): boolean =>
  node === undefined && phase === 'Pending' && !text.includes('/binding ');

function recordPod(exchange: Exchange, family: Family, isCrash: boolean): void {
  const { pods, episode } = family;
  const { text, values } = exchange;
  if (!isCrash && ![WRITE, START, NO_NODE].some((pattern) => pattern.test(text))) return;
  const before = pods.get(String(values.pod));
  const state = POD_STATES.find(([, fits]) => fits(exchange, before?.state))?.[0] ?? 'starting';
  addToEpisode(episode, exchange, before?.state);
  noteExcuse(episode, exchange, [before?.state, state]);
  noteDisturbance(family, exchange, state);
  if (state !== before?.state)
    pods.set(String(values.pod), { state, values: { ...before?.values, ...values }, since: episode });
  family.runningCount += Number(state === 'running') - Number(before?.state === 'running');
  episode.runningMax = Math.max(episode.runningMax, family.runningCount);
}

function noteDisturbance(family: Family, { text, values }: Exchange, state: PodState): void {
  const { disturbedPods, waitingSince, episode } = family;
  const pod = String(values.pod);
  // A name may be used again.
  if (POD_CREATION.test(text)) disturbedPods.delete(pod);
  else if (isFromOutside(text) || !['starting', 'waiting', 'running'].includes(state)) disturbedPods.add(pod);
  if (disturbedPods.has(pod)) waitingSince.delete(pod);
  else if (state === 'waiting') getOrCompute(waitingSince, pod, () => episode);
}

function addToEpisode(episode: Episode, { index, text, values }: Exchange, before: PodState | undefined): void {
  if (POD_CREATION.test(text)) episode.decidedAt.new.set(String(values.pod), index);
  if (before !== 'stopping' && DELETION.test(text)) episode.decidedAt.old.set(String(values.pod), index);
  if (POD_CREATION.test(text)) episode.createdPods.push(namesIn(values));
  if (before !== 'ended') episode.active.add(String(values.replicaset));
  if (values.ready !== undefined) episode.recordsReadiness = true;
}

type Transition = readonly [before: PodState | undefined, after: PodState];

/** The events after which a pod may lack steps. The first cause counts. */
const POD_EXCUSES: readonly (readonly [string, (exchange: Exchange, states: Transition, episode: Episode) => boolean])[] = [
  // A kubelet also reports a final phase during every graceful deletion, but that pod is `stopping`.
  [POD_ENDED, (_, [, after]) => after === 'ended'],
  ['a pod was created on its node', ({ text, values }) => POD_CREATION.test(text) && values.node !== undefined],
  [
    'a pod was deleted before it ran',
    ({ text }, [before]) => [undefined, 'starting', 'waiting', 'crashed'].includes(before) && / DELETE |\/eviction /.test(text),
  ],
  [OVERLAP, ({ text }, [, after], { isMixed }) => isMixed === true && (after === 'crashed' || isUpdateFromOutside(text))],
];

const isUpdateFromOutside = (text: string): boolean => isFromOutside(text) && /^\S+ (PUT|PATCH) /.test(text);

function noteExcuse(episode: Episode, exchange: Exchange, states: Transition): void {
  const [reason] = POD_EXCUSES.find(([, applies]) => applies(exchange, states, episode)) ?? [];
  if (reason !== undefined) getOrCompute(episode.podExcuses, String(exchange.values.pod), () => reason);
}
