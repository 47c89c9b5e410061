/** Chooses the events of a run: for each message, the first event about the run's objects that the order allows. */
import {
  messagesIn,
  mustPrecede,
  type Contract,
  type ContractException,
  type Flow,
  type FlowStep,
  type Node,
} from '../../../diagrams/contract/index.ts';
import { groupBy } from '../../../base/collections/index.ts';
import type { MatchedEvent } from '../matching/matcher.ts';
import { KINDS, type Episode, type Fact, type Names } from './history.ts';

/** An event that a run may choose. Only that of a reply or a standing message may lack a fact. */
export interface Candidate {
  readonly matched: MatchedEvent;
  readonly fact: Fact | undefined;
}

/** A run, as far as it has been followed. */
export interface FlowRun {
  readonly first: Candidate;
  readonly episode: Episode;
  readonly objects: Readonly<Record<FlowStep['objects'], Names>>;
  /** By message. */
  readonly chosen: ReadonlyMap<number, Candidate>;
  /** The messages that it may lack, each with the reason, which is empty if it needs no mention. */
  readonly excused: ReadonlyMap<number, string>;
  /** The number of messages that are missing or out of order. */
  readonly faults: number;
  /** Set once it has ended early, to the reason. */
  readonly stop?: string;
}

/** What the runs of one diagram choose from. */
export interface Search {
  readonly contract: Contract;
  readonly flow: Flow;
  readonly candidatesOf: (message: number, run: FlowRun) => readonly Candidate[];
  readonly exceptionsOf: (run: FlowRun) => readonly ContractException[];
  readonly isUnordered: (earlier: number, later: number) => boolean;
}

/** Follows a run through a part of the diagram. It splits into several where an arrow is about each of several pods. */
export function follow(node: Node, run: FlowRun, search: Search): readonly FlowRun[] {
  const inTurn = (nodes: readonly Node[]): readonly FlowRun[] =>
    nodes.reduce<readonly FlowRun[]>((runs, next) => runs.flatMap((one) => follow(next, one, search)), [run]);
  if (node.kind === 'message') return followMessage(node.message, run, search);
  if (node.kind === 'seq') return inTurn(node.items);
  if (node.kind === 'par') return inTurn(node.operands);
  if (node.kind === 'concurrent') return inTurn(node.loops);
  if (node.kind === 'alt') return followBranch(node.operands, node.optional, run, search);
  if (node.kind === 'opt') return followBranch([node.body], true, run, search);
  if (node.kind !== 'break') return follow(node.body, run, search);
  return followBranch([node.body], true, run, search).map((one) => (one === run ? run : { ...one, stop: '' }));
}

/** A condition is not checked, so a run takes the branch that fits best, and an optional one only if all of it happened. */
function followBranch(
  branches: readonly Node[],
  isOptional: boolean,
  run: FlowRun,
  search: Search,
): readonly FlowRun[] {
  const faultsOf = (runs: readonly FlowRun[]): number => Math.min(...runs.map(({ faults }) => faults));
  const lengthOf = (runs: readonly FlowRun[]): number => Math.max(...runs.map(({ chosen }) => chosen.size));
  const starting = branches.find((branch) => messagesIn(branch).some((message) => message === search.flow.start));
  if (starting !== undefined) return follow(starting, run, search);
  const [best = [run]] = branches
    .map((branch) => follow(branch, run, search))
    .sort((one, other) => faultsOf(one) - faultsOf(other) || lengthOf(other) - lengthOf(one));
  const isWhole = ({ faults, stop, chosen }: FlowRun): boolean =>
    faults === run.faults && stop === undefined && chosen.size > run.chosen.size;
  return isOptional ? [...new Set(best.map((one) => (isWhole(one) ? one : run)))] : best;
}

function followMessage(message: number, run: FlowRun, search: Search): readonly FlowRun[] {
  const { flow } = search;
  const step = flow.steps[message] ?? { objects: 'old' };
  if (run.stop !== undefined) return [excuse(run, message, run.stop)];
  if (message === flow.start) return [choose(run, message, run.first, step)];
  return (flow.isForEachPod ? forEachNewPod(step, run) : [run]).flatMap((one) => advance(message, step, one, search));
}

/** If the creation of pods is not drawn, each still gets a run. Otherwise a pod without any drawn event would pass. */
function forEachNewPod({ action, resource, objects, isStanding }: FlowStep, run: FlowRun): readonly FlowRun[] {
  const { pod, replicaset } = run.objects.new;
  if (pod !== undefined || resource !== 'pods' || objects !== 'new' || action === 'create' || isStanding === true)
    return [run];
  const pods = run.episode.createdPods.filter((names) => [undefined, names.replicaset].includes(replicaset));
  return pods.length === 0 ? [run] : pods.map((names) => ({ ...run, objects: { ...run.objects, new: names } }));
}

function advance(message: number, step: FlowStep, run: FlowRun, search: Search): readonly FlowRun[] {
  const { flow } = search;
  const own = search.candidatesOf(message, run).filter((one) => isOwn(one, step, run));
  const inOrder = own.filter((one) => isInOrder(message, one, run, search));
  if (inOrder.length > 0) return representatives(inOrder, step, flow).map((one) => choose(run, message, one, step));
  const early = own.at(-1);
  const faulty = { ...run, faults: run.faults + 1 };
  return [
    withoutMessage(message, step, run, search) ?? (early === undefined ? faulty : choose(faulty, message, early, step)),
  ];
}

/** The first event of each pod, or else of a ReplicaSet whose pods were affected. */
function representatives(candidates: readonly Candidate[], step: FlowStep, flow: Flow): readonly Candidate[] {
  if (flow.isForEachPod && step.resource === 'pods' && step.isStanding !== true)
    return [...groupBy(candidates, ({ fact }) => fact?.names.pod).values()].flatMap((own) => own.slice(0, 1));
  const active = candidates.filter(({ fact }) => fact?.episode.active.has(fact.names.replicaset));
  return [...active, ...candidates].slice(0, 1);
}

/** The objects that an event for this step must be about, as far as the run knows them. */
function knownObjects({ objects, isOfAnother, resource }: FlowStep, run: FlowRun): Names {
  const depth = isOfAnother === true ? KINDS.findIndex((kind) => `${kind}s` === resource) : KINDS.length;
  return Object.fromEntries(KINDS.slice(0, depth).map((kind) => [kind, run.objects[objects][kind]]));
}

/** An object joins a run only in the run's episode. A later episode has its own cause. */
function isOwn(candidate: Candidate, step: FlowStep, run: FlowRun): boolean {
  const { fact, matched } = candidate;
  if ([...run.chosen.values()].some((one) => one.matched === matched)) return false;
  if (fact === undefined || step.isStanding === true) return true;
  const known = knownObjects(step, run);
  const mayJoin = fact.episode === run.episode || step.isInput === true;
  const fits = (kind: keyof Names): boolean => (known[kind] === undefined ? mayJoin : known[kind] === fact.names[kind]);
  const isInTime = mayJoin || (step.changesPod !== true && matched.index > run.first.matched.index);
  return isInTime && KINDS.filter((kind) => kind in fact.names).every(fits) && hasCause(fact, step, run);
}

/** A write and a watch event have the revision of their request. */
function hasCause({ revision }: Fact, { cause }: FlowStep, { chosen }: FlowRun): boolean {
  const written = cause === undefined ? undefined : chosen.get(cause)?.fact?.revision;
  return written === undefined || revision === undefined || written === revision;
}

function isInOrder(
  message: number,
  candidate: Candidate,
  run: FlowRun,
  { contract, flow, isUnordered }: Search,
): boolean {
  const later = contract.messages[message];
  if (later === undefined || flow.steps[message]?.isStanding === true) return true;
  if (candidate.matched.index < run.first.matched.index) return false;
  return [...run.chosen].every(([index, chosen]) => {
    const earlier = contract.messages[index] ?? later;
    if (isUnordered(index, message) || !mustPrecede(contract.order, earlier, later)) return true;
    const shared = [later.from, later.to].filter((end) => [earlier.from, earlier.to].includes(end));
    return shared.every((end) => positionOf(chosen, end === earlier.to) < positionOf(candidate, end === later.to));
  });
}

function positionOf({ matched }: Candidate, isReceipt: boolean): number {
  const { seq, receivedSeq = seq } = matched.sourced.event;
  return isReceipt ? receivedSeq : seq;
}

function choose(run: FlowRun, message: number, candidate: Candidate, step: FlowStep): FlowRun {
  const { fact, matched } = candidate;
  const chosen = new Map(run.chosen).set(message, candidate);
  if (fact === undefined || step.isStanding === true)
    return { ...run, chosen, faults: run.faults + Number(matched.wrongStatus.includes(message)) };
  const objects = { ...run.objects, [step.objects]: { ...knownObjects(step, run), ...fact.names } };
  return { ...run, chosen, objects, episode: step.isInput === true ? fact.episode : run.episode };
}

const excuse = (run: FlowRun, message: number, reason: string): FlowRun => ({
  ...run,
  excused: new Map(run.excused).set(message, reason),
});

/** The run without this message, if something allows that. */
function withoutMessage(message: number, step: FlowStep, run: FlowRun, search: Search): FlowRun | undefined {
  const origin = search.contract.messages[message]?.replyOf ?? step.cause;
  const stopped = (stop: string): FlowRun => ({ ...excuse(run, message, stop), stop });
  if (step.isInput === true) return stopped('');
  if (step.isOptional === true || [...run.excused.keys()].some((one) => one === origin))
    return excuse(run, message, '');
  const exceptions = search.exceptionsOf(run);
  const omission = exceptions.find(({ omit }) => omit.includes(message))?.reason ?? reuseOf(step, run);
  if (omission !== undefined) return excuse(run, message, omission);
  const reason = run.episode.excuse ?? exceptions.find(({ stop }) => stop)?.reason;
  return reason === undefined ? undefined : stopped(reason);
}

const reuseOf = ({ action, resource }: FlowStep, { episode }: FlowRun): string | undefined =>
  action === 'create' && resource === 'replicasets' && episode.isRollback === true
    ? 'an earlier ReplicaSet was used again'
    : undefined;
