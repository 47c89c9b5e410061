/** Says of each event of a run whether the diagram must draw it, and which earlier event it goes with. */
import { groupsOf } from '../../../core/base/collections/index.ts';
import {
  callsOfReply,
  type Contract,
  type ContractException,
  type ContractMessage,
  type Flow,
  type FlowStep,
} from '../../../core/contract/index.ts';
import type { MatchedEvent } from '../../../core/checker/matching/matcher.ts';
import type { Link, RunEvent } from '../../../core/checker/monitor/source-run.ts';
import { isOwnPod, originOf, type ObjectEvent, type RunObjects } from './run-objects.ts';
import { standingOf } from './run-situations.ts';

/** The events that belong to no object. */
export interface OtherEvents {
  readonly repliesTo: (call: MatchedEvent, message: number) => readonly MatchedEvent[];
  /** The first event of a message that may have happened at any time. */
  readonly standingOf: (message: number) => readonly MatchedEvent[];
}

/** An event as one of the messages that it may be. */
interface Claim {
  readonly matched: MatchedEvent;
  readonly message: number;
  readonly doubt?: RunEvent['doubt'];
  readonly link?: Link | undefined;
  /** An overlapping change may have done what is drawn below the reply, before the reply was sent. */
  readonly doubtOfReply?: RunEvent['doubt'];
}

/** The run, with the exceptions that its events trigger. */
export interface TriggeredRun extends RunObjects {
  readonly exceptions: readonly ContractException[];
  /** Those that concern its old objects, and its new ones. */
  readonly exceptionsOf: (side: FlowStep['objects']) => readonly ContractException[];
}

/** The events of a run, in trace order. */
export function eventsOfRun(contract: Contract, flow: Flow, run: TriggeredRun, others: OtherEvents): RunEvent[] {
  const claims: (readonly Claim[])[] = [];
  const replyClaims = (message: number, replyOf: number): readonly Claim[] =>
    (claims[replyOf] ?? []).flatMap(({ matched: call, doubtOfReply: doubt }) =>
      others
        .repliesTo(call, message)
        .map((matched) => ({ matched, message, doubt, link: { event: call.index, message: replyOf } })),
    );
  const claimsOf = (drawn: ContractMessage, step: FlowStep): readonly Claim[] => {
    const message = drawn.index;
    if (standingOf(run, step) !== 'checked') return [];
    if (drawn.replyOf !== undefined) return callsOfReply(drawn).flatMap((call) => replyClaims(message, call));
    if (step.isStanding === true)
      return others.standingOf(message).map((matched) => ({ matched, message, doubt: 'maybe-undrawn' }));
    return objectClaims(flow, run, message, step);
  };
  for (const message of contract.messages.filter(({ entry }) => entry === undefined))
    claims[message.index] = claimsOf(message, flow.steps[message.index] ?? { objects: 'old' });
  return groupsOf(claims.flat(), ({ matched }) => matched.index)
    .map((own) => merge(contract, own))
    .sort((one, other) => one.index - other.index);
}

function objectClaims(flow: Flow, run: TriggeredRun, message: number, step: FlowStep): readonly Claim[] {
  const linked = (run.events.get(message) ?? []).flatMap((event) =>
    linksOf(event, run, message, step).map((link) => ({ event, link })),
  );
  const first = linked.find(({ event }) => !event.fact.isFailed && isOfOwnContainer(event, run))?.event;
  return linked.map(({ event, link }) => {
    const subject = { ...event, flow, run, message, step, isFirst: event === first };
    const [doubt] = event.matched === run.first.matched ? [] : (DOUBTS.find(([, applies]) => applies(subject)) ?? []);
    const isMixed = event.fact.episode.isMixed === true && !isOfOwnPod(subject);
    return { matched: event.matched, message, doubt, link, doubtOfReply: isMixed ? 'maybe-undrawn' : undefined };
  });
}

/** One link, or `undefined` if the event needs none. Empty if it goes with no event of the run. */
function linksOf({ fact }: ObjectEvent, run: RunObjects, message: number, step: FlowStep): (Link | undefined)[] {
  const causes = run.events.get(step.cause) ?? [];
  // A request that was refused is neither stored nor delivered.
  if (causes.length > 0 && causes.every((cause) => Number(cause.fact.status) >= 400)) return [];
  const isOwnRequest = requestTest(fact, causes);
  if (isOwnRequest === undefined) return [undefined];
  return causes
    .filter(isOwnRequest)
    .slice(0, 1)
    .map(({ matched }) => ({ event: matched.index, message: step.cause ?? message }));
}

/** Recognizes the request that an event stores or delivers. Undefined if the trace does not show it. */
function requestTest(
  fact: ObjectEvent['fact'],
  causes: readonly ObjectEvent[],
): ((cause: ObjectEvent) => boolean) | undefined {
  // A write and a watch event have the revision of their request.
  if (fact.revision !== undefined && causes.some((cause) => cause.fact.revision !== undefined))
    return (cause) => cause.fact.revision === fact.revision;
  const { requests } = fact;
  if (requests === undefined || causes.length === 0) return undefined;
  return (cause) => requests.includes(cause.matched.index);
}

interface Subject extends ObjectEvent {
  readonly flow: Flow;
  readonly run: TriggeredRun;
  readonly message: number;
  readonly step: FlowStep;
  /** It is the first successful event of this message. */
  readonly isFirst: boolean;
}

const isOfOwnPod = ({ fact, run, step }: Subject): boolean => isOwnPod(run, step, fact.names.pod);

const isOfOwnContainer = ({ fact: { container } }: ObjectEvent, run: RunObjects): boolean =>
  (container ?? run.container) === run.container;

const isSingle = ({ fact, step }: Subject): boolean => fact.isOnce || step.statesPhase === true;

/** Whether the event is the drawn step in the life of the run's pod, whichever changes overlap. */
function isStepOfOwnPod(subject: Subject): boolean {
  if (!isOfOwnPod(subject) || subject.step.isInput === true) return false;
  return (subject.isFirst && isSingle(subject)) || (subject.fact.isOfPodStart && drawsPodStart(subject));
}

/** A status report or a watch event may also be drawn for a deletion. The pod's nearest step above it shows which. */
function drawsPodStart({ run, message }: Subject): boolean {
  const above = [...run.events].flatMap(([other = message, events]) => (other < message ? events : []));
  const steps = above.filter(({ fact }) => fact.isOnce && fact.names.pod === run.pod?.names.pod);
  return steps.at(-1)?.fact.isOfPodStart === true;
}

const isWrite = ({ action }: FlowStep): boolean => action === 'persist' || action === 'remove';

function isWriteOfOtherArrow({ fact: { revision }, step, run, flow }: Subject): boolean {
  const requests = flow.steps.filter(isWrite).flatMap(({ cause }) => run.events.get(cause) ?? []);
  const isFree = isWrite(step) && step.cause === undefined && revision !== undefined;
  return isFree && requests.some(({ fact }) => fact.revision === revision);
}

const isBelowAbsentPods = ({ fact: { episode }, flow, message }: Subject): boolean =>
  episode.replicas?.desired === 0 &&
  episode.active.size === 0 &&
  flow.steps.slice(0, message).some(({ resource, isStanding }) => resource === 'pods' && isStanding !== true);

/** The first row that applies gives the doubt. Without one, the event must have its place in the diagram. */
const DOUBTS: readonly (readonly [NonNullable<RunEvent['doubt']>, (subject: Subject) => boolean])[] = [
  // The diagram draws what a failed request was retried with, unless it draws the failure.
  ['maybe-undrawn', ({ fact }) => fact.isFailed],
  // "Bind pod 2" is about any further pod. Only the creation of such a pod must have its place.
  ['maybe-undrawn', (one) => one.step.isOfAnother === true && (one.step.action !== 'create' || isOfOwnPod(one))],
  ['maybe-undrawn', ({ run, message }) => run.exceptions.some(({ ignore }) => ignore?.includes(message))],
  ['maybe-undrawn', (one) => !isOfOwnContainer(one, one.run)],
  // A late watch event or read may belong to the next change.
  [
    'maybe-undrawn',
    ({ fact, run, step, isFirst }) => !(step.isInput && isFirst) && fact.episode !== originOf(run, step)?.fact.episode,
  ],
  // It stores or delivers a request that is not in the run.
  ['maybe-undrawn', ({ run, step }) => run.events.get(step.cause)?.length === 0],
  // A forced deletion removes the pod with the request itself, for which the diagram draws another write.
  ['maybe-undrawn', isWriteOfOtherArrow],
  // Of overlapping changes, nothing records which one caused an event. But the life of one pod keeps its order.
  ['maybe-undrawn', (one) => one.fact.episode.isMixed === true && !isStepOfOwnPod(one)],
  // An overlapping change has deleted the pod already, so its container may stop before this request.
  ['maybe-undrawn', ({ fact }) => fact.episode.isMixed === true && fact.isSecondDeletion],
  // A workload without pods reports its status too, but not the one that is drawn below "Pod is ready".
  ['maybe-undrawn', (one) => !isSingle(one) && isBelowAbsentPods(one)],
  // A retry, or a further report of the same phase.
  ['maybe-undrawn', (one) => !one.isFirst && isSingle(one) && mayRepeat(one)],
  ['one-of-several', ({ step }) => step.isOfAnother === true],
  // After a setback, a component may take another branch than at its first attempt.
  ['one-of-several', ({ fact }) => fact.mayBeRetry],
  // A restart makes some of the calls that a creation or a deletion makes.
  ['one-of-several', ({ fact: { episode } }) => episode.isMixed === true && episode.hasCrash === true],
  ['one-of-several', (one) => !isSingle(one)],
];

const mayRepeat = ({ fact, run, message }: Subject): boolean =>
  !fact.isOnce || fact.mayBeRetry || run.exceptions.some(({ repeat }) => repeat.includes(message));

const BY_CERTAINTY: readonly RunEvent['doubt'][] = [undefined, 'one-of-several', 'maybe-undrawn'];

/** One event with all its messages. It is as certain as the most certain of them. */
function merge({ messages }: Contract, claims: readonly [Claim, ...Claim[]]): RunEvent {
  const [{ matched }] = claims;
  const isClaimed = (one: number): boolean =>
    claims.some(({ message }) => message === (messages[one]?.entry?.of ?? one));
  const links = new Map(claims.flatMap(({ message, link }) => (link === undefined ? [] : [[message, link]])));
  return {
    ...matched,
    messages: matched.messages.filter(isClaimed),
    wrongStatus: matched.wrongStatus.filter(isClaimed),
    doubt: BY_CERTAINTY.find((doubt) => claims.some((claim) => claim.doubt === doubt)),
    links,
  };
}
