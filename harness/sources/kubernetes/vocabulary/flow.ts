/** Decides which objects each message of a diagram is about, and which messages race. */
import type { ArrowPlan } from '../../../core/contract/compile/arrow-plans.ts';
import { enclosingOperands, type PlacedOperand } from '../../../core/contract/drawn-operands.ts';
import type { Contract, ContractMessage } from '../../../core/contract/types.ts';
import { kindOf } from './actions.ts';
import { claimsOf, replicasOfDiagram } from './amounts.ts';
import { withLoopsOfRun, uncheckedGuards } from './fragments.ts';
import { labelReadings } from './label-readings.ts';
import { has, isLike, lastOnNode, type Meaning } from './meanings.ts';
import { chains, races } from './orders.ts';
import { PHASES } from './phrases.ts';
import type { Action, DrawnSituation, FlowStep } from '../../../core/contract/flow-types.ts';

/** What the vocabulary has read in a diagram. */
export interface DiagramReading {
  readonly meanings: readonly Meaning[];
  readonly situations: readonly DrawnSituation[];
}

/** The contract with runs that follow objects. */
export function withFlow(
  contract: Contract,
  { meanings, situations }: DiagramReading,
  plans: readonly ArrowPlan[],
): Contract {
  const around = enclosingOperands(contract.fragments ?? []);
  const messageOf = (meaning: Meaning | undefined): number | undefined =>
    meaning && plans[meaning.arrow.index]?.messages[0];
  const byArrow: FlowStep[] = [];
  for (const meaning of meanings) {
    const above = meanings.slice(0, byArrow.length);
    const { situations: own, rivals, hasAlternative } = meaning;
    const scope = { situations: own, rivals, hasAlternative };
    byArrow.push({ ...stepOf(meaning, above, byArrow, around), ...scope, cause: messageOf(meaning.cause) });
  }
  const start = contract.messages.find(({ drawn }) => byArrow[drawn]?.isStanding !== true);
  const inputs = meanings.filter(
    (one) => byArrow[one.arrow.index]?.isInput && (messageOf(one) ?? 0) > (start?.index ?? 0),
  );
  const inputOf = (drawn: number): Meaning | undefined =>
    inputs.findLast(({ arrow }) => arrow.drawn < drawn && isWithin(around(drawn), around(arrow.drawn)));
  const first = start && meanings[start.drawn];
  // The pod of the first arrow is known, so only the other pods can be several.
  const known = first?.noun === 'pods' ? byArrow[first.arrow.index]?.objects : undefined;
  const claims = meanings.map((one, at) => {
    const isOfKnownPod = one !== first && one.noun === 'pods' && byArrow[at]?.objects === known;
    const operands = around(one.arrow.drawn).filter(
      ({ fragment }) => !(isOfKnownPod && ['loop', 'par'].includes(fragment.kind)),
    );
    return claimsOf(one, { first, all: meanings, operands });
  });
  const steps = contract.messages.flatMap(({ drawn }) =>
    [byArrow[drawn] ?? []].flat().map((step) => ({ ...step, ...claims[drawn], input: messageOf(inputOf(drawn)) })),
  );
  const isOfOtherPod = ({ resource, objects }: FlowStep): boolean => resource === 'pods' && objects !== known;
  const isOnePod =
    new Set(steps.filter(isOfOtherPod).map(({ objects }) => objects)).size < 2 ||
    createsOrDeletes(byArrow, meanings, around);
  const ofOtherRuns = [...steps.entries()]
    .filter(([message, step]) => message === start?.index || step.isInput === true || isOfOtherPod(step))
    .map(([message]) => message);
  const { term, uncounted } = withLoopsOfRun(contract, steps, ofOtherRuns);
  return {
    ...contract,
    key: [],
    instance: 'key',
    runs: 'once',
    bridged: chains(contract.messages, steps),
    term,
    textReadings: labelReadings(contract, steps, uncounted),
    messages: contract.messages.map((one) => (one === start ? withOwner(one, meanings) : one)),
    unordered: [...contract.unordered, ...races(contract.messages, steps)],
    flow: {
      steps,
      start: start?.index,
      ...(situations.length > 0 && { situations }),
      isForEachPod: isOnePod && !meanings.some((one) => isRepeat(one, meanings)),
      replicas: first && replicasOfDiagram(first, meanings, steps),
      uncounted,
      unguarded: uncheckedGuards(contract, steps),
    },
  };
}

type Around = (arrow: number) => readonly PlacedOperand[];

/** Whether old pods are drawn only as the alternative to creating pods. Unlike in a rollout, no run then has both. */
function createsOrDeletes(byArrow: readonly FlowStep[], meanings: readonly Meaning[], around: Around): boolean {
  const placesOf = (isMeant: (step: FlowStep) => boolean): readonly (readonly PlacedOperand[])[] =>
    meanings
      .filter(({ arrow }) => [byArrow[arrow.index] ?? []].flat().some((one) => one.resource === 'pods' && isMeant(one)))
      .map(({ arrow }) => around(arrow.drawn));
  const creations = placesOf(({ action }) => action === 'create');
  const ofOldPods = placesOf(({ objects, isStanding }) => objects === 'old' && isStanding !== true);
  return creations.length > 0 && ofOldPods.every((old) => creations.every((one) => areAlternatives(old, one)));
}

/** Whether an arrow is in every branch that another arrow is in. A `rect` or a loop is no branch. */
export const isWithin = (own: readonly PlacedOperand[], other: readonly PlacedOperand[]): boolean =>
  other.every(
    ({ fragment, operand }) => !BRANCHES.includes(fragment.kind) || own.some((one) => one.operand === operand),
  );

const BRANCHES: readonly string[] = ['alt', 'opt', 'break', 'par', 'critical'];

function stepOf(meaning: Meaning, all: readonly Meaning[], steps: readonly FlowStep[], around: Around): FlowStep {
  const { action, noun, change, call, from, to, arrow, refusal, isUnready } = meaning;
  const ofCall = call && steps[call.arrow.index];
  if (ofCall !== undefined) return { objects: ofCall.objects, isStanding: ofCall.isStanding === true };
  // An arrow in another branch of the same `alt` does not come before this one.
  const above = all.filter((one) => !areAlternatives(around(one.arrow.drawn), around(arrow.drawn)));
  // If its arrows were optional, a run could take a `break` without any event, and so skip all that follows.
  const isInBreak = around(arrow.drawn).some(({ fragment }) => fragment.kind === 'break');
  return {
    action,
    change,
    refusal,
    isUnready,
    isOfController: [from.role, to.role].some((role) => ['controller', 'workload'].includes(role)),
    resource: noun === 'other' || action === undefined ? undefined : noun,
    objects: objectsOf(meaning, all, steps),
    isOfAnother: isExample(meaning, above) || mayBeCreation(meaning, above),
    isInput: isInput(meaning),
    isStanding: kindOf(meaning) === 'standing',
    isReaction: isReaction(meaning, above),
    statesPhase: statesPhase(meaning, above),
    changesPod: changesPod(meaning),
    isOptional: !isInBreak && OPTIONAL.some((applies) => applies(meaning, above)),
  };
}

/** No component has to cause it: it is the user's request, a crash, or a request that happens to be refused. */
const isInput = (one: Meaning): boolean =>
  (one.from.role === 'user' && kindOf(one) !== 'standing') || one.change === 'crash' || one.refusal !== undefined;

const areAlternatives = (one: readonly PlacedOperand[], other: readonly PlacedOperand[]): boolean =>
  one.some(
    ({ fragment, operand }) =>
      fragment.kind === 'alt' && other.some((turn) => turn.fragment === fragment && turn.operand !== operand),
  );

const changesPod = (one: Meaning): boolean =>
  one.noun === 'pods' &&
  one.cause === undefined &&
  (has([one], 'persist') || ['write', 'runtime'].includes(String(kindOf(one))));

/** Whether the arrow does to a further object what an earlier arrow did. */
const isRepeat = (meaning: Meaning, all: readonly Meaning[]): boolean =>
  has([meaning], 'create', 'delete', 'bind') &&
  all.some((one) => one.arrow.index < meaning.arrow.index && isLike(one, meaning));

/** "Create pod 2" is about a further pod, and so is a second "pod is ready" below it. */
const isExample = (meaning: Meaning, above: readonly Meaning[]): boolean =>
  above.some((one) => isLike(one, meaning)) && [...above, meaning].some((one) => isRepeat(one, above));

/** A rollout creates its ReplicaSet with the first pods, which people draw as scaling it up. */
const mayBeCreation = ({ change }: Meaning, above: readonly Meaning[]): boolean =>
  change === 'scale-up' &&
  has(above, 'set image') &&
  !above.some((one) => one.noun === 'replicasets' && has([one], 'create'));

const isCause = (one: Meaning): boolean =>
  one.from.role === 'user' || one.change === 'crash' || kindOf(one) === 'write';

/** The arrows that a correct run may lack. One that no run has is reported as not reached. */
const OPTIONAL: readonly ((meaning: Meaning, above: readonly Meaning[]) => boolean)[] = [
  // A read may be answered from a cache, and a watch may be older than the trace.
  (meaning) => meaning.to.role !== 'etcd' && has([meaning], 'get', 'list', 'open watch'),
  // "Create pod 2" is an example, and a run may have fewer pods. An exact copy of an arrow says that it happens twice.
  (meaning, above) =>
    meaning.cause === undefined && above.some((one) => isLike(one, meaning) && !isSecondCopy(one, meaning, above)),
  // A rollout creates its ReplicaSet with the first pods, and may need no more.
  ({ change }, above) => change === 'scale-up' && has(above, 'set image'),
  // Only some kubelets report the status of a container that has ended.
  (meaning, above) =>
    meaning.action === 'update status' &&
    meaning.phase !== 'Running' &&
    has(lastOnNode(above), 'stop container', 'remove container', 'container exits'),
  (meaning, above) => meaning.situations === undefined && isReaction(meaning, above),
  // An arrow on no route is reported once, and not by every run.
  ({ action }) => action === 'message',
];

/** A copy directly below, or a copy of a runtime call while the container has not been stopped. */
function isSecondCopy(one: Meaning, meaning: Meaning, above: readonly Meaning[]): boolean {
  const isCopy =
    one.words === meaning.words && one.arrow.from === meaning.arrow.from && one.arrow.to === meaning.arrow.to;
  const isInOneLife = kindOf(meaning) === 'runtime' && !has(above.slice(above.indexOf(one) + 1), 'stop container');
  return isCopy && (one === above.at(-1) || isInOneLife);
}

/** Whether a pod is replaced, or a stopped container restarted, depends on a cause that this diagram does not draw. */
function isReaction(meaning: Meaning, above: readonly Meaning[]): boolean {
  const isRestart = (has([meaning], ...STARTING) || meaning.phase === 'Running') && has(above, 'stop container');
  return (meaning.action === 'create' || isRestart) && !above.some((one) => isCause(one) || one.watchType === 'ADDED');
}

/** The label names the phase, or the container is started in the same branch. */
const statesPhase = (meaning: Meaning, above: readonly Meaning[]): boolean =>
  meaning.action === 'update status' &&
  meaning.phase !== undefined &&
  (PHASES.some(([named]) => named.test(meaning.words)) ||
    lastOnNode(above).some(({ arrow }) => JSON.stringify(arrow.within) === JSON.stringify(meaning.arrow.within)));

const SIDES: Partial<Record<string, FlowStep['objects']>> = {
  create: 'new',
  bind: 'new',
  rebinding: 'old',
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
  const { cause, action, change, watchType, arrow, side } = meaning;
  const [implied = side] = [change, watchType, action].flatMap((word) => SIDES[String(word)] ?? []);
  if (implied !== undefined) return implied;
  if (meaning.isTerminating === true) return 'old';
  // Whatever a message outside the topology says, the scheduler hears of new pods, even below a deletion.
  if (action === 'message' && meaning.to.role === 'scheduler') return 'new';
  const isStarting = has([meaning], ...STARTING) || meaning.phase === 'Running';
  if (isStarting && steps.some(({ objects }) => objects === 'new')) return 'new';
  const read = above.filter((one) => one.action !== undefined);
  const last = cause ?? read.findLast((one) => [one.arrow.from, one.arrow.to].includes(arrow.from)) ?? read.at(-1);
  return steps.find((_, at) => at === last?.arrow.index)?.objects ?? 'old';
}

/** A diagram in which an owner acts says nothing about objects that have no such owner, unless its first arrow says so. */
function withOwner(start: ContractMessage, meanings: readonly Meaning[]): ContractMessage {
  const condition = ownerCondition(meanings[start.drawn], meanings);
  if (condition === undefined) return start;
  const { when = 'true' } = start.match;
  return { ...start, match: { ...start.match, when: `${condition} && (${when})`.replace(' && (true)', '') } };
}

const BARE = /\b(stand ?alone|bare|naked|unmanaged|unowned|ownerless|(without|no) (an? )?(owner|controller))/;

function ownerCondition(first: Meaning | undefined, meanings: readonly Meaning[]): string | undefined {
  if (first?.noun === 'deployments' || (first?.action === 'create' && first.from.role === 'user')) return undefined;
  if (BARE.test(String(first?.words))) return '!has(k8s.replicaset.name) && !has(k8s.deployment.name)';
  const read = meanings.filter(({ action }) => action !== undefined);
  const owner = OWNERS.find(([, acts]) => read.some(acts))?.[0];
  return owner && `has(k8s.${owner}.name)`;
}

const OWNERS: readonly (readonly [string, (meaning: Meaning) => boolean])[] = [
  ['deployment', ({ noun, from }) => [noun, from.watches].includes('deployments')],
  ['replicaset', ({ noun, route }) => noun === 'replicasets' || /^(controller|workload)>/.test(route)],
];
