/** Says what each arrow claims about replicas, by its label and the fragments around it. */
import type { PlacedOperand } from '../../../core/contract/drawn-operands.ts';
import type { FlowStep, ObjectCount, ReplicaCounts } from '../../../core/contract/flow-types.ts';
import { kindOf } from './actions.ts';
import { balanceIn } from './guards.ts';
import { arrowsOfRequest, has, isLike, type Meaning } from './meanings.ts';
import {
  boundsIn,
  differenceIn,
  hasUnreadAmount,
  isForEachPod,
  replicasIn,
  runningIn,
  targetIn,
  timesOf,
} from './numbers.ts';

/** The count that an arrow gives a workload. `delete Pod (replicas=3)` names that of the pod's owner. */
function replicasOf(meaning: Meaning): ReplicaCounts | undefined {
  const { noun, words, action, cause, text } = meaning;
  const requests = action === 'watch' ? [cause ?? []].flat() : [meaning];
  const namesCount =
    noun === 'pods'
      ? has([meaning], 'create', 'delete', 'evict') && /replicas \d/.test(words)
      : has(requests, 'create', 'scale', 'set image', 'update', 'delete', 'persist');
  return namesCount ? replicasIn(text) : undefined;
}

/** In the status of one pod, `2/2 ready` counts its containers. */
const runningOf = (meaning: Meaning): number | undefined =>
  has([meaning], 'update status', 'watch', 'persist') &&
  (meaning.noun !== 'pods' || /\b(pods|replicas)\b/.test(meaning.words))
    ? runningIn(meaning.text)
    : undefined;

/** The counts that a diagram is about. The steps of a rollout have counts of their own, so only its first arrow tells. */
export function replicasOfDiagram(
  first: Meaning,
  all: readonly Meaning[],
  steps: readonly FlowStep[],
): ReplicaCounts | undefined {
  const own = arrowsOfRequest(first, all);
  const [named] = (first.change === 'image' ? [first] : own).flatMap((one) => replicasOf(one) ?? []);
  if (named === undefined || first.action !== 'scale') return named && { desired: named.desired };
  const [before] = [
    ...own.flatMap(({ text }) => replicasIn(text)?.before ?? []),
    ...steps.filter(({ input }) => input === undefined).flatMap((step) => impliedBefore(step, named.desired)),
  ];
  return { desired: named.desired, before };
}

const SIGNS: Readonly<Partial<Record<string, number>>> = { 'create pods': -1, 'delete pods': 1 };

/** `scale to 5` above `create 2 Pods` began with 3. */
function impliedBefore({ action, resource, count }: FlowStep, desired: number): readonly number[] {
  if (count?.per !== 'change' || (count.max ?? count.min) !== count.min) return [];
  const before = desired + Number(SIGNS[`${action} ${resource}`]) * count.min;
  return before >= 0 ? [before] : [];
}

/** Where an arrow stands in its diagram. */
export interface Surroundings {
  readonly first: Meaning | undefined;
  readonly all: readonly Meaning[];
  readonly operands: readonly PlacedOperand[];
}

/** What an arrow and the fragments around it claim about the number of replicas. */
export function claimsOf(meaning: Meaning, around: Surroundings): Partial<FlowStep> {
  if (meaning.from.role === 'user')
    return { replicas: replicasOfRequest(meaning, around), difference: differenceIn(meaning.text) };
  const labels = around.operands.filter(({ fragment }) => fragment.kind !== 'rect').map(({ operand }) => operand.text);
  const changesCount = meaning.noun === 'pods' && has([meaning], 'create', 'delete');
  return {
    count: isCountable(meaning) ? countOf(meaning, around) : undefined,
    desired: changesCount ? targetIn(meaning.text) : replicasOf(meaning)?.desired,
    running: runningOf(meaning),
    guard: changesCount ? labels.flatMap((label) => balanceIn(label) ?? [])[0] : undefined,
  };
}

/** `scale to 5` below `create Deployment (replicas=3)` scales from 3. */
function replicasOfRequest(meaning: Meaning, { all }: Surroundings): ReplicaCounts | undefined {
  const requests = all.slice(0, meaning.arrow.index).filter(({ from }) => from.role === 'user');
  const earlier = requests.flatMap((one) => replicasOf(one)?.desired ?? []).at(-1);
  const step = (differenceIn(meaning.text) ?? 0) * (meaning.change === 'scale-down' ? -1 : 1);
  const { desired = earlier === undefined ? undefined : earlier + step, before = earlier } = replicasOf(meaning) ?? {};
  return desired === undefined ? undefined : { desired, before };
}

/** It happens once to an object, or stores or delivers what happens once to a pod. */
const isCountable = (meaning: Meaning): boolean =>
  kindOf(meaning) === 'runtime' ||
  has([meaning], 'create', 'delete', 'evict', 'bind') ||
  (meaning.noun === 'pods' && boundsIn(meaning.text) !== undefined && isOfCountedChange(meaning));

const isOfCountedChange = ({ cause, watchType }: Meaning): boolean =>
  watchType === 'ADDED' || has([cause ?? []].flat(), 'create', 'bind');

const isRepeated = ({ fragment, operand }: PlacedOperand): boolean =>
  fragment.kind === 'loop' || (fragment.kind === 'par' && isForEachPod(operand.text));

function countOf(meaning: Meaning, { first, all, operands }: Surroundings): ObjectCount | undefined {
  const loops = operands.filter(isRepeated).map(({ operand }) => operand.text);
  const uncounted = loops.filter((label) => timesOf(label) === undefined);
  // The `3 replicas` of a new ReplicaSet are its desired count.
  const own = boundsIn(
    meaning.noun === 'pods' ? meaning.text : meaning.text.replace(/(replica|pod)s?\b(?! ?set)/gi, '-'),
  );
  const per = unitOf(meaning, first, uncounted);
  if (own === undefined && per === 'change' && uncounted.length === loops.length) return undefined;
  const [min = 1, max = 1] = own ?? [];
  const times = loops.reduce((product, label) => product * (timesOf(label) ?? 1), 1);
  // One step of a rollout, one iteration, one watcher's share or one of several such arrows need not be all that happens.
  const isPart = [
    first?.change === 'image' && own !== undefined,
    !uncounted.every(isForEachPod),
    meaning.action === 'watch',
    arrowsOfRequest(meaning, all).some((one) => one !== meaning && isLike(one, meaning) && one.cause === meaning.cause),
  ].includes(true);
  return { min: min * times, max: isPart || max === Infinity ? null : max * times, per };
}

function unitOf({ words, text }: Meaning, first: Meaning | undefined, loops: readonly string[]): ObjectCount['per'] {
  // A run follows one container of its pod, and does not count the others.
  const isOfContainers = first?.noun === 'pods' && words.includes('containers') && boundsIn(text) !== undefined;
  if (isOfContainers || [text, ...loops].some(hasUnreadAmount)) return 'unread';
  if (
    /^(delete|remove|terminate|evict|recreate)s? (all|every) (of )?(the |its |existing )*(pod|replica)s?$/.test(words)
  )
    return 'pod';
  return /\b(per|for (each|every)) (\w+ )?replica\b/.test(words) || loops.some(isForEachPod)
    ? 'affected pod'
    : 'change';
}
