/** Decides which objects each message of a diagram is about, and which messages race. */
import type { ArrowPlan } from '../compile/arrow-plans.ts';
import { pairsOf } from '../ordering/order.ts';
import type { Contract, ContractMessage, Node } from '../types.ts';
import { mapChildren } from '../walk-term.ts';
import { kindOf } from './labels.ts';
import { has, lastOnNode, type Meaning } from './meanings.ts';
import { anyOf } from './phrases.ts';
import type { Action, FlowStep } from './types.ts';

/** The contract with runs that follow objects. */
export function withFlow(contract: Contract, meanings: readonly Meaning[], plans: readonly ArrowPlan[]): Contract {
  const byArrow: FlowStep[] = [];
  for (const meaning of meanings) {
    const cause = meaning.cause && plans[meaning.cause.arrow.index]?.messages[0];
    byArrow.push({ ...stepOf(meaning, meanings.slice(0, byArrow.length), byArrow), cause });
  }
  const steps = contract.messages.flatMap(({ drawn }) => byArrow[drawn] ?? []);
  const start = contract.messages.find(({ index }) => steps[index]?.isStanding !== true);
  const first = start && meanings[start.drawn];
  // The pod of the first arrow is known, so only the other pods can be several.
  const known = first?.noun === 'pods' ? byArrow[first.arrow.index]?.objects : undefined;
  const ofPods = steps.filter(({ resource, objects }) => resource === 'pods' && objects !== known);
  const isOnePod = new Set(ofPods.map(({ objects }) => objects)).size < 2;
  return {
    ...contract,
    key: [],
    instance: 'key',
    bridged: [],
    term: withSingleIterations(contract.term),
    messages: contract.messages.map((one) => (one === start ? withOwner(one, meanings) : one)),
    unordered: [...contract.unordered, ...races(contract.messages, steps)],
    flow: { steps, start: start?.index, isForEachPod: isOnePod && !meanings.some((one) => isRepeat(one, meanings)) },
  };
}

/** A run passes through a loop once. The other iterations are runs of other objects, or retries. */
const withSingleIterations = (node: Node): Node =>
  node.kind === 'loop'
    ? {
        kind: 'loop',
        body: withSingleIterations(node.body),
        min: Math.min(node.min, 1),
        max: 1,
        fragment: node.fragment,
        keyed: false,
      }
    : mapChildren(node, withSingleIterations);

function stepOf(meaning: Meaning, above: readonly Meaning[], steps: readonly FlowStep[]): FlowStep {
  const { action, noun, change, call, from } = meaning;
  const ofCall = call && steps[call.arrow.index];
  if (ofCall !== undefined) return { objects: ofCall.objects, isStanding: ofCall.isStanding === true };
  return {
    action,
    change,
    resource: noun === 'other' || action === undefined ? undefined : noun,
    objects: objectsOf(meaning, above, steps),
    isOfAnother: action === 'create' || isRepeat(meaning, above),
    isInput: (from.role === 'user' && kindOf(meaning) !== 'standing') || change === 'crash',
    isStanding: kindOf(meaning) === 'standing',
    changesPod: changesPod(meaning),
    isOptional: OPTIONAL.some((applies) => applies(meaning, above)),
  };
}

const changesPod = (one: Meaning): boolean =>
  one.noun === 'pods' &&
  one.cause === undefined &&
  (has([one], 'persist') || ['write', 'runtime'].includes(String(kindOf(one))));

const isLike = (one: Meaning, other: Meaning): boolean =>
  (['action', 'noun', 'change', 'phase', 'route'] as const).every((field) => one[field] === other[field]);

/** Whether the arrow does to a further object what an earlier arrow did. */
const isRepeat = (meaning: Meaning, all: readonly Meaning[]): boolean =>
  has([meaning], 'create', 'delete', 'bind') && all.slice(0, meaning.arrow.index).some((one) => isLike(one, meaning));

const isCause = (one: Meaning): boolean =>
  one.from.role === 'user' || one.change === 'crash' || kindOf(one) === 'write';

/** The arrows that a correct run may lack. One that no run has is reported as not reached. */
const OPTIONAL: readonly ((meaning: Meaning, above: readonly Meaning[]) => boolean)[] = [
  ({ words }) => /\b(if|unless|optional\w*)\b/.test(words),
  // A read may be answered from a cache, and a watch may be older than the trace.
  (meaning) => meaning.to.role !== 'etcd' && has([meaning], 'get', 'list', 'open watch'),
  // "Create pod 2" is an example, and a run may have fewer pods. An exact copy of an arrow says that it happens twice.
  (meaning, above) =>
    meaning.cause === undefined &&
    above.some((one) => isLike(one, meaning) && (one !== above.at(-1) || !isCopy(one, meaning))),
  // A rollout creates its ReplicaSet with the first pods, and may need no more.
  ({ change }, above) => change === 'scale-up' && has(above, 'set image'),
  // Only some kubelets report the status of a container that has ended.
  (meaning, above) =>
    meaning.action === 'update status' &&
    meaning.phase !== 'Running' &&
    has(lastOnNode(above), 'stop container', 'remove container', 'container exits'),
  // The arrow may depend on a request or a failure that is not checked.
  (_, above) => above.some(isUnknownCause),
  // Whether a pod is replaced depends on why it went away, which this diagram does not draw.
  (meaning, above) => meaning.action === 'create' && !above.some((one) => isCause(one) || one.watchType === 'ADDED'),
];

const isCopy = (one: Meaning, other: Meaning): boolean =>
  one.words === other.words && one.arrow.from === other.arrow.from && one.arrow.to === other.arrow.to;

const FAILURE = anyOf('fail|failure|unhealthy|pressure|timeout|50\\d');
const INTERVENTION = anyOf(
  'delete|evict|drain|scale|replicas|kill|rollout|(create|apply) (\\w+ )?(pod|job|stateful|daemon)',
);

function isUnknownCause({ action, isBound, words, route, noun, reason }: Meaning): boolean {
  if (action !== undefined || isBound) return false;
  if (route === 'user>api' && reason === undefined) return true;
  return (
    FAILURE.test(words) ||
    (/^(user|other)>(api|workload|pod|node)/.test(route) && noun !== 'other' && INTERVENTION.test(words))
  );
}

const SIDES: Partial<Record<string, FlowStep['objects']>> = {
  create: 'new',
  bind: 'new',
  'scale-up': 'new',
  ADDED: 'new',
  delete: 'old',
  evict: 'old',
  remove: 'old',
  'scale-down': 'old',
  DELETED: 'old',
  'stop container': 'old',
};

const STARTING: readonly Action[] = ['pull image', 'create container', 'start container', 'run container'];

/** An arrow is about the objects of its cause, those that its action implies, or else those of its sender's last arrow. */
function objectsOf(meaning: Meaning, above: readonly Meaning[], steps: readonly FlowStep[]): FlowStep['objects'] {
  const { cause, action, change, watchType, arrow } = meaning;
  const [implied] = [change, watchType, action].flatMap((word) => SIDES[String(word)] ?? []);
  if (implied !== undefined) return implied;
  if (meaning.isTerminating === true) return 'old';
  const isStarting = has([meaning], ...STARTING) || meaning.phase === 'Running';
  if (isStarting && steps.some(({ objects }) => objects === 'new')) return 'new';
  const read = above.filter((one) => one.action !== undefined);
  const last = cause ?? read.findLast((one) => [one.arrow.from, one.arrow.to].includes(arrow.from)) ?? read.at(-1);
  return steps.find((_, at) => at === last?.arrow.index)?.objects ?? 'old';
}

/** A diagram in which an owner acts says nothing about objects that have no such owner. */
function withOwner(start: ContractMessage, meanings: readonly Meaning[]): ContractMessage {
  const first = meanings[start.drawn];
  if (first?.noun === 'deployments' || (first?.action === 'create' && first.from.role === 'user')) return start;
  const read = meanings.filter(({ action }) => action !== undefined);
  const owner = OWNERS.find(([, acts]) => read.some(acts))?.[0];
  if (owner === undefined) return start;
  const { when = 'true' } = start.match;
  return { ...start, match: { ...start.match, when: `has(k8s.${owner}.name) && (${when})`.replace(' && (true)', '') } };
}

const OWNERS: readonly (readonly [string, (meaning: Meaning) => boolean])[] = [
  ['deployment', ({ noun, from }) => [noun, from.watches].includes('deployments')],
  ['replicaset', ({ noun, route }) => noun === 'replicasets' || /^(controller|workload)>/.test(route)],
];

/** The API server sends a change to its watchers and to the writer in any order. */
function races(messages: readonly ContractMessage[], steps: readonly FlowStep[]): Contract['unordered'] {
  const indexes = messages.map(({ index }) => index);
  const isWatch = (index: number): boolean => steps[index]?.action === 'watch';
  const isNews = (index: number): boolean => isWatch(index) || messages[index]?.kind === 'reply';
  const isFanOut = ([one, other]: readonly (ContractMessage | undefined)[]): boolean =>
    one?.from === other?.from && one?.to !== other?.to;
  return pairsOf(indexes, indexes)
    .filter(([one, other]) => one < other)
    .filter(
      (pair) =>
        pair.some((index) => steps[index]?.isStanding === true) ||
        (pair.some((index) => steps[index]?.action === 'report change') &&
          pair.some((index) => messages[index]?.kind === 'reply')) ||
        (pair.some(isWatch) && pair.every(isNews) && isFanOut(pair.map((index) => messages[index]))),
    );
}
