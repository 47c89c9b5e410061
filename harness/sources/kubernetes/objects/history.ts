/** Reads from a control plane's trace which objects each event is about, and what it changed. */
import { getOrCompute } from '../../../core/base/collections/index.ts';
import { foldName, type Change } from '../../../core/contract/index.ts';
import type { Attribute, SourcedEvent, Trace } from '../../../core/trace/index.ts';
import { exchangesOf, type Exchange, type Values } from './exchanges.ts';

/** Each kind owns objects of the next. */
export const KINDS = ['deployment', 'replicaset', 'pod'] as const;

/** The names of an object and its owners. */
export type Names = Readonly<Partial<Record<(typeof KINDS)[number], string>>>;

/** The time from an outside change of a family at rest until the next such change. */
export interface Episode {
  /** Why its flows may end early. */
  excuse?: string;
  /** It may have the events of several changes from outside, because one came before the family was at rest. */
  isMixed?: boolean;
  /** A container crashed, and so may have been restarted. */
  hasCrash?: boolean;
  /** The components that had a failure or lost their state, each with the pod that this concerned. */
  readonly setbacks: Set<string>;
  /** A ReplicaSet was created, which is the last step for a workload with 0 replicas. */
  hasNewReplicaSet?: boolean;
  /** The workload returned to the image of an existing ReplicaSet. */
  isRollback?: boolean;
  /** The desired count of the workload before and after the user's request. */
  replicas?: { readonly before: number; readonly desired: number; readonly isDeletion: boolean } | undefined;
  readonly runningBefore: number;
  /** The most pods that ran at one time. */
  runningMax: number;
  readonly createdPods: Names[];
  /** The pods that got a final phase before any deletion. A kubelet also reports one during every graceful deletion. */
  readonly endedPods: Set<string | undefined>;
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

type PodState = 'starting' | 'running' | 'crashed' | 'stopping' | 'ended' | 'gone';

interface Pod {
  readonly state: PodState;
  readonly values: Values;
  readonly since: Episode;
}

interface Family {
  episode: Episode;
  readonly specs: Map<string, Values>;
  readonly pods: Map<string, Pod>;
  /** The pods that something has happened to since their creation, other than their start. */
  readonly disturbedPods: Set<string | undefined>;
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
    pods: new Map(),
    disturbedPods: new Set(),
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
  return {
    family: root,
    names,
    uid,
    container,
    episode,
    isFailed,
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
  recordPod(exchange, family, isCrash);
  return isCrash ? 'crash' : POD_CHANGES.find(([, fits]) => fits(exchange, family.episode))?.[0];
}

/** The special cases of a pod's events that a label can ask for. */
const POD_CHANGES: readonly (readonly [Change, (exchange: Exchange, episode: Episode) => boolean])[] = [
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

/** The kubelet may clean up after a removed pod when the next episode has begun. */
function episodeOf({ pods, episode }: Family, names: Names): Episode {
  const pod = pods.get(String(names.pod));
  return pod?.state === 'gone' ? pod.since : episode;
}

const newEpisode = (runningBefore: number): Episode => ({
  runningBefore,
  runningMax: runningBefore,
  createdPods: [],
  endedPods: new Set(),
  setbacks: new Set(),
  active: new Set(),
});

function disturb(family: Family, spec: Values = {}): void {
  // Nothing shows when the last finalizer is gone.
  const isHeld = family.episode.excuse === HELD;
  if (!isHeld && hasReachedPods(family) && isAtRest(family, spec)) family.episode = newEpisode(family.runningCount);
  else family.episode.isMixed = true;
  if (isHeld) return;
  if (family.episode.isMixed === true) family.episode.excuse = 'another change overlapped it';
  if (spec.paused === true) family.episode.excuse = 'the Deployment was paused';
}

/** Only pods show that a workload's change is over. The trace lacks most of a template, so any change may need some. */
const hasReachedPods = ({ specs, episode }: Family): boolean =>
  specs.size === 0 || episode.active.size > 0 || endsWithoutPods(episode);

const endsWithoutPods = ({ replicas, hasNewReplicaSet, isMixed }: Episode): boolean =>
  replicas?.desired === 0 && hasNewReplicaSet === true && isMixed !== true;

/** Whether exactly the desired pods run. */
function isAtRest({ pods, specs }: Family, spec: Values): boolean {
  const present = [...pods.values()].filter(({ state }) => !['ended', 'gone'].includes(state));
  const isCurrent = ({ image = spec.image }: Values): boolean => image === (spec.image ?? image);
  const owners = [...specs.values()].filter(({ replicaset }) =>
    present.some(({ values }) => values.replicaset === replicaset),
  );
  return (
    [spec, ...owners].every(({ desired = present.length }) => desired === present.length) &&
    present.every(({ state, values }) => state === 'running' && isCurrent(values))
  );
}

function recordSpec(
  { text, values }: Exchange,
  { specs, episode }: Family,
  keys: readonly string[],
): Change | undefined {
  if (!WRITE.test(text) || text.includes('/status ')) return undefined;
  const key = String(keys.at(-1));
  const before = specs.get(key) ?? {};
  const after = text.includes(' DELETE ') ? { desired: 0 } : { ...before, ...values };
  const change = changeBetween(before, after);
  if (change === 'image') episode.isRollback = [...specs.values()].some(({ image }) => image === after.image);
  specs.set(key, after);
  if (/ POST \S+\/replicasets /.test(text)) episode.hasNewReplicaSet = true;
  if (text.startsWith('user>')) recordRequest(episode, before, { ...after, isDeletion: text.includes(' DELETE ') });
  return change;
}

function recordRequest(episode: Episode, before: Values, after: Values & { readonly isDeletion: boolean }): void {
  if (isIdle(before, after)) episode.excuse ??= 'the workload needed no pod';
  const desired = numberOf(after.desired);
  episode.replicas =
    desired === undefined ? undefined : { before: Number(before.desired ?? 0), desired, isDeletion: after.isDeletion };
}

const isIdle = ({ desired = 0 }: Values, after: Values): boolean =>
  after.paused === true || (desired === 0 && after.desired === 0);

function changeBetween(before: Values, after: Values): Change | undefined {
  if (Number(after.desired) > Number(before.desired)) return 'scale-up';
  if (Number(after.desired) < Number(before.desired)) return 'scale-down';
  return (before.image ?? after.image) === after.image ? undefined : 'image';
}

/** The state that an event gives a pod. The first row that fits applies. */
const POD_STATES: readonly (readonly [PodState, (exchange: Exchange, before: PodState | undefined) => boolean])[] = [
  ['starting', ({ text }) => POD_CREATION.test(text)],
  ['gone', ({ text }, before) => before === 'gone' || /DELETE \/registry|^kubelet>\w+ DELETE /.test(text)],
  ['gone', ({ text, values }) => text.includes(' DELETE ') && values.grace === 0],
  ['stopping', ({ text }, before) => before === 'stopping' || / DELETE |\/eviction /.test(text)],
  ['ended', ({ values }, before) => before === 'ended' || ['Failed', 'Succeeded'].includes(String(values.phase))],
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

function recordPod(exchange: Exchange, family: Family, isCrash: boolean): void {
  const { pods, episode } = family;
  const { text, values } = exchange;
  if (!isCrash && ![WRITE, START].some((pattern) => pattern.test(text))) return;
  const before = pods.get(String(values.pod));
  const state = POD_STATES.find(([, fits]) => fits(exchange, before?.state))?.[0] ?? 'starting';
  addToEpisode(episode, exchange, before?.state);
  noteDisturbance(family, exchange, state);
  if (state === 'ended') episode.endedPods.add(String(values.pod));
  if (state !== before?.state)
    pods.set(String(values.pod), { state, values: { ...before?.values, ...values }, since: episode });
  family.runningCount += Number(state === 'running') - Number(before?.state === 'running');
  episode.runningMax = Math.max(episode.runningMax, family.runningCount);
}

function noteDisturbance({ disturbedPods }: Family, { text, values }: Exchange, state: PodState): void {
  // A name may be used again.
  if (POD_CREATION.test(text)) disturbedPods.delete(String(values.pod));
  else if (isFromOutside(text) || !['starting', 'running'].includes(state)) disturbedPods.add(String(values.pod));
}

function addToEpisode(episode: Episode, { text, values }: Exchange, before: PodState | undefined): void {
  if (POD_CREATION.test(text)) episode.createdPods.push(namesIn(values));
  if (POD_CREATION.test(text) && values.node !== undefined) episode.excuse ??= 'a pod was created on its node';
  if (before !== 'ended') episode.active.add(String(values.replicaset));
  if ([undefined, 'starting'].includes(before) && text.includes(' DELETE '))
    episode.excuse ??= 'a pod was deleted before it ran';
}
