/** Says which arrows may be absent from a run, and why. */
import { groupsOf } from '../../../core/base/collections/index.ts';
import type { Contract, Flow, FlowStep } from '../../../core/contract/index.ts';
import type { Excuse, RunEvent } from '../../../core/checker/monitor/source-run.ts';
import { NO_ROOM, REUSED, situationOf } from '../situations/index.ts';
import { OVERLAP, type Episode } from './family.ts';
import type { TriggeredRun } from './run-events.ts';
import { isOwnPod, originOf } from './run-objects.ts';
import { standingOf } from './run-situations.ts';

/** By message. A reply, a write and a watch event may be absent together with their request. */
export function excusesOf(
  contract: Contract,
  flow: Flow,
  run: TriggeredRun,
  events: readonly RunEvent[],
): ReadonlyMap<number, Excuse> {
  const { messages } = contract;
  const present = presentIn(contract, events);
  const excuses = new Map<number, Excuse>();
  for (const [message, step] of flow.steps.entries()) {
    if (present.has(message)) continue;
    const isDependent =
      message === flow.start || messages[message]?.replyOf !== undefined || isCertainWrite(step, flow);
    const reason = isDependent ? reasonOfDependent(run, step) : reasonFor(run, message, step);
    const unless = messages[message]?.replyOf ?? step.cause ?? -1;
    const inherited = excuses.get(unless);
    if (reason !== undefined) excuses.set(message, { reason });
    else if (inherited !== undefined) excuses.set(message, { ...inherited, unless });
  }
  return excuses;
}

/**
 * The messages that no iteration of a loop can lack, because none has more events. With an excuse, `status, start` would
 * pass `loop start, status` as two iterations that each lack one arrow.
 */
function presentIn({ messages }: Contract, events: readonly RunEvent[]): ReadonlySet<number> {
  const certain = events
    .filter(({ doubt }) => doubt === undefined)
    .map((event) => [...new Set(event.messages.map((one) => messages[one]?.entry?.of ?? one))]);
  const mostEvents = Math.max(0, ...groupsOf(certain.flat(), (message) => message).map(({ length }) => length));
  const unambiguous = groupsOf(certain.filter(({ length }) => length === 1).flat(), (message) => message);
  return new Set(unambiguous.filter(({ length }) => length === mostEvents).flat());
}

/** A request has its write, unless it is an update that may change nothing. */
function isCertainWrite({ action, cause }: FlowStep, { steps }: Flow): boolean {
  const request = steps.find((_, message) => message === cause);
  if (request === undefined || !['persist', 'remove'].includes(String(action))) return false;
  return ['create', 'bind'].includes(String(request.action)) || (request.change ?? request.refusal) !== undefined;
}

/** A reply or a write has only the excuse of its request, unless the run does not get that far. */
const reasonOfDependent = (run: TriggeredRun, step: FlowStep): string | undefined =>
  originOf(run, step) === undefined || standingOf(run, step) === 'outside' ? '' : undefined;

/** A message of a run that lacks it. */
interface Absence {
  readonly run: TriggeredRun;
  readonly message: number;
  readonly step: FlowStep;
  readonly episode: Episode;
  /** The pod that the message is about, if the run has it. */
  readonly pod: string | undefined;
}

function reasonFor(run: TriggeredRun, message: number, step: FlowStep): string | undefined {
  const episode = originOf(run, step)?.fact.episode;
  // No user has to make a further request, and no container has to crash.
  const isOutstanding = step.isInput === true && run.events.get(message)?.length === 0;
  if (episode === undefined || isOutstanding) return '';
  const standing = standingOf(run, step);
  if (standing !== 'checked') return standing === 'outside' ? '' : undefined;
  const pod = step.resource === 'pods' && step.isOfAnother !== true ? run.objects[step.objects].pod : undefined;
  const drawn = (step.situations ?? []).map((id) => situationOf(id).evidence?.explains);
  return CAUSES.map((cause) => cause({ run, message, step, episode, pod })).find(
    (reason) => reason !== undefined && !drawn.includes(reason),
  );
}

/** Each gives its reason if it can make the message needless. The first counts, and an empty one needs no mention. */
const CAUSES: readonly ((absence: Absence) => string | undefined)[] = [
  ({ step }) => (step.isOptional === true ? '' : undefined),
  ({ step, episode }) => (step.isUnready === true && episode.recordsReadiness !== true ? '' : undefined),
  ({ run, message, step }) => run.exceptionsOf(step.objects).find(({ omit }) => omit.includes(message))?.reason,
  ({ step, episode }) => (isCreationOfReplicaSet(step) && episode.isRollback === true ? REUSED : undefined),
  ({ episode }) => episode.excuse,
  (absence) => (absence.episode.isPaused === true && isDecision(absence) ? 'the Deployment was paused' : undefined),
  (absence) => (absence.episode.isMixed === true && isDecision(absence) ? OVERLAP : undefined),
  (absence) => (absence.episode.isMixed === true && followsSecondDeletion(absence) ? OVERLAP : undefined),
  ofPod,
  (absence) =>
    absence.run.exceptions.find(({ stop, reason }) => stop && (reason !== NO_ROOM || waitsForNode(absence)))?.reason,
];

/** A request to delete a pod that is already terminating changes nothing, so no watch event delivers it. */
function followsSecondDeletion({ run, step, pod }: Absence): boolean {
  const requests = (run.events.get(step.cause) ?? []).filter(({ fact }) => fact.names.pod === pod);
  return requests.length > 0 && requests.every(({ fact }) => fact.isSecondDeletion);
}

const isCreationOfReplicaSet = ({ action, resource }: FlowStep): boolean =>
  action === 'create' && resource === 'replicasets';

/**
 * Whether another change can make the message needless. That holds for what controllers do, and for the steps of any
 * pod but the run's first, because nothing records which change they are due to.
 */
function isDecision(absence: Absence): boolean {
  const { step } = absence;
  return step.isOfController === true || !isOfOwnPod(absence);
}

/** The message is about the run's first pod, whose creation or deletion came no earlier than the run's request. */
function isOfOwnPod({ run, step, episode, pod }: Absence): boolean {
  const origin = originOf(run, step);
  if (origin === undefined || !isOwnPod(run, step, pod)) return false;
  const decidedAt = episode.decidedAt[step.objects].get(pod) ?? -Infinity;
  return origin.fact.names.pod === pod ? !origin.fact.isSecondDeletion : decidedAt > origin.matched.index;
}

/** If the run does not have its pod, the arrow may be about any of them. */
function ofPod({ step, episode: { podExcuses }, pod }: Absence): string | undefined {
  if (step.resource !== 'pods' && step.action !== undefined) return undefined;
  return pod === undefined ? [...podExcuses.values()][0] : podExcuses.get(pod);
}

/** A pod without a node does not start. In a rollout, it also holds up the controllers. */
function waitsForNode(absence: Absence): boolean {
  const { step, episode, pod } = absence;
  if (episode.rollout !== undefined && isDecision(absence)) return true;
  const isOfStart = step.objects === 'new' && step.action !== 'create';
  return isOfStart && (pod === undefined || episode.situations.get('oversized')?.has(pod) === true);
}
