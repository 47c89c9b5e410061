/** Under a fault, a message may be sent again, to any member. The monitor gets each message once, as it first arrived. */
import { groupsOf } from '../../base/collections/index.ts';
import { describesError } from '../../base/words/index.ts';
import { callsOfReply, enclosingOperands, errorBranches, type Contract } from '../../contract/index.ts';
import type { SourcedEvent, TraceEvent } from '../../trace/index.ts';
import { drawnAsIn } from '../matching/drawn-kinds.ts';
import { withMembers } from '../matching/members.ts';
import { isUnsuccessful } from '../matching/outcome.ts';
import { perContract } from '../matching/per-contract.ts';
import { withUsedTexts } from '../matching/used-texts.ts';
import { fanOutsOf, messageAt } from '../monitor/members/layout.ts';
import { ValueReader } from '../values/event-values.ts';
import { deliveredEvent, offer } from '../values/first-delivery.ts';
import { listOf } from '../values/in-memory.ts';
import { surveyOf } from '../values/survey.ts';

/** Later stages copy events, so an event is known by its place. */
export const placeOf = ({ source, line, event }: SourcedEvent): string => `${source} ${line} ${event.seq}`;

/** A trace without its repeats. */
export interface Attempts {
  readonly events: readonly SourcedEvent[];
  /** By the place of each of those events: all its sends, as they were recorded. */
  readonly sends: ReadonlyMap<string, readonly SourcedEvent[]>;
}

interface Send {
  readonly recorded: SourcedEvent;
  /** With one name for the members that may stand in for each other. */
  readonly sourced: SourcedEvent;
  readonly messages: readonly number[];
  /** The values that say which run it is in, and what it is about. */
  readonly values: readonly unknown[];
}

/** An event that may be one of several equal arrows, or of several passes, is left to `explainRun`. */
export function attemptsIn(drawn: Contract, recorded: readonly SourcedEvent[]): Attempts {
  const contract = withUsedTexts(withMembers(drawn, recorded), recorded);
  const all = sendsOf(drawn, contract, recorded);
  const sends = all.filter((send, at) => !isRetriedError(contract, send, all.slice(at + 1)));
  const hasOwnPass = passTest(contract, sends);
  const groups = groupsOf(sends, (send) => (isSentOnce(contract, send) || hasOwnPass(send) ? identityOf(send) : send));
  const events = groups.map(firstDelivery);
  const ids = new Map(groups.flatMap((own, at) => own.map(({ sourced }) => [sourced.event.id, events[at]?.event.id])));
  return {
    events: events.map((one) => ({ ...one, event: withLinks(one.event, ids) })),
    sends: new Map(groups.map((own) => [placeOf(own[0].recorded), own.map((send) => send.recorded)])),
  };
}

function sendsOf(drawn: Contract, contract: Contract, events: readonly SourcedEvent[]): readonly Send[] {
  const reader = surveyOf(drawn, listOf(events))?.reader ?? new ValueReader(drawn, contract, () => false);
  const drawnAs = drawnAsIn(contract);
  const standIns = standInsOf(contract);
  const nameOf = (node: string): string => standIns.get(node) ?? node;
  return events.map((recorded) => {
    const { from, to, traceId } = recorded.event;
    const { messages, values } = reader.read(recorded.event);
    return {
      recorded,
      sourced: { ...recorded, event: { ...recorded.event, from: nameOf(from), to: nameOf(to) } },
      messages: messages.filter((message) => messageAt(contract, message).entry === undefined),
      values: [traceId, ...drawnAs(recorded.event).values, ...values],
    };
  });
}

/** Outside a fan-out, another member may take over a run. */
function standInsOf(contract: Contract): ReadonlyMap<string, string> {
  const fannedOut = fanOutsOf(contract).flatMap(({ lifeline }) => contract.lifelines[lifeline]?.members ?? []);
  return new Map(
    contract.lifelines.flatMap(({ members = [] }) =>
      members.filter((member) => !fannedOut.includes(member)).map((member) => [member, String(members[0])] as const),
    ),
  );
}

const identityOf = ({ sourced: { event }, messages, values }: Send): string =>
  JSON.stringify([event.from, event.to, event.status, messages, values]);

/** Whether a run has this event only once, and its values say which run that is. */
function isSentOnce(contract: Contract, { messages: [message, other], values }: Send): boolean {
  if (message === undefined || other !== undefined) return false;
  return values.some((value) => value !== undefined) && !isInLoop(contract, messageAt(contract, message).drawn);
}

/**
 * Tests whether an event of a loop says which pass it is in, as `write(upload, chunk)` does. That is a value which no arrow
 * outside a loop has, and which changes from one request of a run to the next.
 */
function passTest(contract: Contract, sends: readonly Send[]): (send: Send) => boolean {
  const isLooped = ({ messages }: Send): boolean =>
    messages.some((one) => isInLoop(contract, messageAt(contract, one).drawn));
  const [outside, inside] = [sends.filter((one) => !isLooped(one)), sends.filter(isLooped)];
  const requests = inside.filter(({ messages }) => messages.join() === inside[0]?.messages.join());
  const isOwn = (at: number): boolean => outside.every(({ values }) => values[at] === undefined);
  const runOf = ({ values }: Send): string => JSON.stringify(values.filter((_, at) => !isOwn(at)));
  const changes = (at: number): boolean =>
    groupsOf(requests, runOf).some((own) => new Set(own.map(({ values }) => values[at])).size > 1);
  const counters = [...(requests[0]?.values.keys() ?? [])].filter((at) => isOwn(at) && changes(at));
  return ({ messages, values }) => messages.length === 1 && counters.some((at) => values[at] !== undefined);
}

/** Whether one member may do this arrow several times in a run. A fan-out has one pass for each member. */
export function isInLoop(contract: Contract, arrow: number): boolean {
  const fanOuts = fanOutsOf(contract).map(({ fragment }) => fragment);
  return enclosingOperands(contract.fragments ?? [])(arrow).some(
    ({ fragment, at }) => fragment.kind === 'loop' && !fanOuts.includes(at.fragment),
  );
}

/** An arrow that every run has is no error, even if its label is `Invalidated`. */
export function isDrawnError(contract: Contract, arrow: number): boolean {
  const { branches, around } = errorBranchesOf(contract);
  return (
    branches.has(arrow) ||
    (Number(around.get(arrow)?.length) > 0 && describesError(String(contract.drawn[arrow]?.text)))
  );
}

const errorBranchesOf = perContract(errorBranches);

/** A drawn error is no outcome of its run if its call is sent again, unless a loop draws that. */
function isRetriedError(contract: Contract, error: Send, later: readonly Send[]): boolean {
  const replies = error.messages.map((message) => messageAt(contract, message));
  const isError = replies.every(({ drawn }) => isDrawnError(contract, drawn));
  const calls = replies.filter(({ drawn }) => !isInLoop(contract, drawn)).flatMap(callsOfReply);
  const isRetry = ({ messages, sourced, values }: Send): boolean =>
    messages.some((message) => calls.includes(message)) &&
    sourced.event.to === error.sourced.event.from &&
    haveOneRun(values, error.values);
  return (isError || hasFailedStatus(error.sourced.event)) && later.some(isRetry);
}

const hasFailedStatus = (event: TraceEvent): boolean => isUnsuccessful({ ...event, kind: 'reply' });

/** They share a value, and differ in none. */
function haveOneRun(one: Send['values'], other: Send['values']): boolean {
  const shared = [...one.keys()].filter((at) => one[at] !== undefined && other[at] !== undefined);
  return shared.length > 0 && shared.every((at) => one[at] === other[at]);
}

function firstDelivery(sends: readonly Send[]): SourcedEvent {
  const list = listOf(sends.map(({ sourced }) => sourced));
  const delivery = { sent: 0, received: 0 };
  for (let at = 1; at < list.size; at++) offer(list, delivery, at);
  return deliveredEvent(list, delivery);
}

/** A reply to a resend is a reply to its first send. */
function withLinks(event: TraceEvent, ids: ReadonlyMap<string | undefined, string | undefined>): TraceEvent {
  const links = (['replyTo', 'parent'] as const).filter((link) => event[link] !== undefined);
  return { ...event, ...Object.fromEntries(links.map((link) => [link, ids.get(event[link]) ?? event[link]])) };
}
