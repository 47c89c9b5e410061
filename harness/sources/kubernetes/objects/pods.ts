/** Follows the state of each pod, and notes why it may lack steps. */
import { POD_ENDED } from '../situations/index.ts';
import type { Exchange, Values } from './exchanges.ts';
import { namesIn, OVERLAP, type Episode, type Family, type PodState } from './family.ts';
import { CRASH, DELETION, isFromOutside, POD_CREATION, START, WRITE } from './patterns.ts';

const NO_NODE = /^scheduler>scheduler FailedScheduling/;

/** The state that an event gives a pod. The first row that fits applies. */
const POD_STATES: readonly (readonly [PodState, (exchange: Exchange, before: PodState | undefined) => boolean])[] = [
  ['starting', ({ text }) => POD_CREATION.test(text)],
  ['gone', ({ text }, before) => before === 'gone' || /DELETE \/registry|^kubelet>\w+ DELETE /.test(text)],
  ['gone', ({ text, values }) => text.includes(' DELETE ') && values.grace === 0],
  ['stopping', ({ text }, before) => before === 'stopping' || / DELETE |\/eviction /.test(text)],
  ['ended', ({ values }, before) => before === 'ended' || ['Failed', 'Succeeded'].includes(String(values.phase))],
  ['waiting', ({ text }, before) => before !== 'running' && NO_NODE.test(text)],
  [
    'waiting',
    ({ text, values }, before) => (before === 'waiting' || isReportOfScheduler(text)) && isUnbound(text, values),
  ],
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
  [
    'running',
    ({ values }, before) => before === 'running' && [undefined, 'Unknown'].includes(values.phase?.toString()),
  ],
];

const isReportOfScheduler = (text: string): boolean => /^scheduler>\w+ (PATCH|PUT) \S+\/status /.test(text);

/** A status without a phase or a node may be a binding, as the ReplicaSet's diagram draws it. */
const isUnbound = (text: string, { node, phase }: Values): boolean =>
  node === undefined && phase === 'Pending' && !text.includes('/binding ');

export function recordPod(exchange: Exchange, family: Family, isCrash: boolean): void {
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
  else if (state === 'waiting') waitingSince.getOrInsertComputed(pod, () => episode);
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
const POD_EXCUSES: readonly (readonly [
  string,
  (exchange: Exchange, states: Transition, episode: Episode) => boolean,
])[] = [
  // A kubelet also reports a final phase during every graceful deletion, but that pod is `stopping`.
  [POD_ENDED, (_, [, after]) => after === 'ended'],
  ['a pod was created on its node', ({ text, values }) => POD_CREATION.test(text) && values.node !== undefined],
  [
    'a pod was deleted before it ran',
    ({ text }, [before]) =>
      [undefined, 'starting', 'waiting', 'crashed'].includes(before) && / DELETE |\/eviction /.test(text),
  ],
  // A pod that has its final phase is removed by any further deletion.
  [
    'another client removed the pod',
    ({ text }, [before, after]) => `${before} ${after}` === 'stopping gone' && DELETION.test(text),
  ],
  [
    OVERLAP,
    ({ text }, [, after], { isMixed }) => isMixed === true && (after === 'crashed' || isUpdateFromOutside(text)),
  ],
];

const isUpdateFromOutside = (text: string): boolean => isFromOutside(text) && /^\S+ (PUT|PATCH) /.test(text);

function noteExcuse(episode: Episode, exchange: Exchange, states: Transition): void {
  const [reason] = POD_EXCUSES.find(([, applies]) => applies(exchange, states, episode)) ?? [];
  if (reason !== undefined) episode.podExcuses.getOrInsertComputed(String(exchange.values.pod), () => reason);
}
