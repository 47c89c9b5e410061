/** Reads from a control plane's trace which objects each event is about, and what it changed. */
import { foldName, type Change } from '../../../core/contract/index.ts';
import type { Attribute, SourcedEvent, Trace } from '../../../core/trace/index.ts';
import { SITUATIONS, type Sign } from '../situations/index.ts';
import { exchangesOf, type Exchange, type Values } from './exchanges.ts';
import { HELD, namesIn, newEpisode, type Episode, type Family, type Names, type Pod } from './family.ts';
import { CRASH, DELETION, isFromOutside, POD_CREATION } from './patterns.ts';
import { recordPod } from './pods.ts';
import { disturb } from './rest.ts';
import { isUpdateWithSameCount, numberOf, recordSpec } from './specs.ts';
import { requestsOfWrites } from './write-requests.ts';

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
  /** A user updates its workload and leaves the count alone, as when adding an annotation. */
  readonly keepsCount: boolean;
  /** The store's revision that it wrote or delivers. */
  readonly revision: Attribute | undefined;
  /** For a write to the store: the indexes of the requests that it may belong to, if the trace has any. */
  readonly requests: readonly number[] | undefined;
  /** The desired count that it writes. */
  readonly desired: number | undefined;
  /** How many pods its sender found missing. Negative if there were too many. */
  readonly shortfall: number | undefined;
}

const USER_UPDATE = /^user>\w+ (PUT|PATCH) \S+\/pods\//;
/** A final deletion that only updates the object, or an update that removes it. */
const FINALIZER = /(DELETE \/apis\/|^kubelet>\w+ DELETE )\S+ PUT |(PUT|PATCH) \S+ DELETE /;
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
  return histories.getOrInsertComputed(events, () => {
    const families = new Map<string, Family>();
    const plain = events.map(({ event }) => event);
    const exchanges = exchangesOf(plain);
    const requests = requestsOfWrites(
      plain,
      exchanges.filter((one) => one !== undefined),
    );
    return exchanges.map((one) => one && record(one, families, requests.get(one.index)));
  });
}

function record(exchange: Exchange, families: Map<string, Family>, requests: Fact['requests']): Fact | undefined {
  const { values, text, isFailed } = exchange;
  const names = namesIn(values);
  const keys = Object.entries(names).map((name) => [values.namespace, ...name].join('/'));
  const [root] = keys;
  if (root === undefined || values.dryRun === true) return undefined;
  const family = families.getOrInsertComputed(root, (): Family => ({
    episode: newEpisode(0),
    runningCount: 0,
    specs: new Map(),
    observed: new Map(),
    pods: new Map(),
    disturbedPods: new Set(),
    crashedPods: new Set(),
    waitingSince: new Map(),
    containers: new Map(),
  }));
  if (!isFailed) noteAdoption(keys, families);
  if (isCleanUp(exchange, family)) return undefined;
  const pod = family.pods.get(String(names.pod));
  const keepsCount = isUpdateWithSameCount(exchange, family, keys);
  const change = isFailed ? undefined : applyTo(family, exchange, keys);
  // Nothing that a diagram draws is left to do for a pod that had ended before.
  if (pod?.state === 'ended' && pod.since !== family.episode) return undefined;
  const episode = episodeOf(family, names);
  const { uid, container, revision } = values;
  const mayBeRetry = noteSetback(episode, exchange);
  noteSituations(episode, names, {
    ...exchange,
    workload: { ...family.specs.get(root) },
    states: [pod?.state, family.pods.get(String(names.pod))?.state],
    episode,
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
    keepsCount,
    revision,
    requests,
    desired: numberOf(values.desired),
    shortfall: numberOf(Number(values.desired) - Number(values.current)),
  };
}

function noteSituations({ situations }: Episode, { pod }: Names, sign: Sign): void {
  for (const { id, evidence } of SITUATIONS)
    if (evidence?.isShownBy?.(sign) === true) situations.getOrInsertComputed(id, () => new Set()).add(pod);
}

/** Whether it removes a dead container that a later one has replaced. A kubelet may do so at any time. */
function isCleanUp({ text, values: { pod, uid, container, containerId } }: Exchange, { containers }: Family): boolean {
  if (containerId === undefined) return false;
  const created = containers.getOrInsertComputed([pod, uid, container].join('/'), (): Attribute[] => []);
  if (text.includes(' CreateContainer ')) created.push(containerId);
  return text.includes(' RemoveContainer ') && created.slice(0, -1).includes(containerId);
}

/** Updates the family's state, and returns what the event changed. */
function applyTo(family: Family, exchange: Exchange, keys: readonly string[]): Change | undefined {
  const { values, text } = exchange;
  const isCrash = CRASH.test(text) && isLive(family.pods.get(String(values.pod)), values);
  if (isCrash || startsChange(exchange, family.episode)) disturb(family, family.specs.get(String(keys[0])));
  // An update of its image restarts a container.
  if (USER_UPDATE.test(text)) family.episode.setbacks.add(`kubelet ${values.pod}`);
  if (isCrash) noteCrash(family, values);
  if (FINALIZER.test(text)) family.episode.excuse = HELD;
  if (values.pod === undefined) return recordSpec(exchange, family, keys);
  const before = family.pods.get(String(values.pod));
  recordPod(exchange, family, isCrash);
  return isCrash ? 'crash' : POD_CHANGES.find(([, fits]) => fits(exchange, family.episode, before))?.[0];
}

function noteCrash({ episode, crashedPods }: Family, { pod, uid = pod }: Values): void {
  episode.hasCrash = true;
  if (crashedPods.has(uid)) episode.isCrashLoop = true;
  crashedPods.add(uid);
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

/** The release of a pod whose labels the user has changed is a part of that change. So is the deletion of a lost pod. */
function startsChange({ text, values: { pod } }: Exchange, { setbacks, situations }: Episode): boolean {
  const isRelease = !text.startsWith('user>') && setbacks.has(`kubelet ${pod}`);
  const isOfLostPod = DELETION.test(text) && situations.get('lost')?.has(String(pod)) === true;
  return isFromOutside(text) && !isRelease && !isOfLostPod;
}

/** The later events of an adopted object are in its owner's family. */
function noteAdoption([, ...owned]: readonly string[], families: ReadonlyMap<string, Family>): void {
  for (const { episode } of owned.flatMap((key) => families.get(key) ?? [])) episode.excuse ??= 'its owner changed';
}

/** When the next episode has begun, the kubelet may clean up after a removed pod, and a waiting pod may get its node. */
function episodeOf({ pods, episode, waitingSince }: Family, names: Names): Episode {
  const pod = pods.get(String(names.pod));
  return pod?.state === 'gone' ? pod.since : (waitingSince.get(names.pod) ?? episode);
}
