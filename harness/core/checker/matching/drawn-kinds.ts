/** Lets the diagram say which events are replies, if the trace does not. */
import { callsOfReply, memberParameter, type Contract, type ContractMessage } from '../../contract/index.ts';
import { inferKinds, type DrawnAs, type SourcedEvent, type TraceEvent } from '../../trace/index.ts';
import { callsRepliedTo } from './compiled-message.ts';
import { TraceMatcher, type Candidate } from './matcher.ts';
import { withMembers } from './members.ts';
import { perContract } from './per-contract.ts';
import { hasBoundText, repeatsText } from './reply-texts.ts';
import { parameterReaders } from './selectors.ts';
import { namesStatusCode } from './status.ts';
import { withUsedTexts } from './used-texts.ts';

/** The trace with the kinds that its events have in this diagram. Recorded kinds stay. */
export function withDrawnKinds<T extends { readonly events: readonly SourcedEvent[] }>(
  contract: Contract,
  trace: T,
): T {
  if (!trace.events.some(({ event }) => event.isKindInferred)) return trace;
  return {
    ...trace,
    events: inferKinds(trace.events, drawnAsIn(withUsedTexts(withMembers(contract, trace.events), trace.events))),
  };
}

/** The names of `DrawnAs.values`: the key, the placeholders that have one value in a run, and the members that attributes name. */
export const sharedNamesOf = perContract(({ key, placeholders = [], lifelines }): readonly string[] => [
  ...new Set([...key, ...placeholders.map(({ name }) => name)]),
  ...lifelines.filter(({ group }) => group?.expression !== undefined).map(memberParameter),
]);

/** Returns what the diagram says about an event. The contract must know which of its texts the trace uses. */
export function drawnAsIn(contract: Contract): (event: TraceEvent) => DrawnAs {
  const matcher = new TraceMatcher(contract, { hasParents: false });
  return (event) => {
    const named = matcher.candidates({ ...event, kind: 'call' });
    const requests = named.map(({ message }) => message).filter(({ kind }) => kind !== 'reply');
    const reply: TraceEvent = { ...event, kind: 'reply' };
    // A solid arrow back may be a callback with a reply of its own, so it stays a request if its text fits.
    const replies = matcher
      .candidates(reply)
      .filter(({ message }) => isNamedBy(contract, message, reply) && !requests.includes(message));
    const request = requests.every((message) => isOneWay(contract, message)) ? 'async' : 'call';
    return {
      request: requests.length > 0 ? request : undefined,
      calls: requests.filter((message) => isAnswered(contract, message)).map(({ index }) => index),
      repliesTo: replies.flatMap(({ message }) => callsRepliedTo(message, reply) ?? []),
      awaitsText: requests.length > 0 && requests.every(({ index }) => callsAwaitingText(contract).has(index)),
      values: sharedValuesOf(contract, event, [...named, ...replies]),
    };
  };
}

const isNamedBy = (contract: Contract, message: ContractMessage, reply: TraceEvent): boolean =>
  message.kind !== 'reply' || repeatsText(contract, message, reply) || namesStatusCode(message.match.status, reply);

const isOneWay = (contract: Contract, { kind, oneWay, drawn, from, to }: ContractMessage): boolean =>
  kind === 'send' && (oneWay === true || from === to || contract.drawn[drawn]?.style === 'dashed');

const isAnswered = ({ messages }: Contract, { kind, index }: ContractMessage): boolean =>
  kind === 'call' || messages.some(({ match }) => match.orReply?.calls?.includes(index));

/** The calls whose replies all have a text that the trace uses, or that the binding gives. */
const callsAwaitingText = perContract(({ messages }): ReadonlySet<number> => {
  const inProse = messages.filter((one) => one.match.usedAs === undefined && !hasBoundText(one)).flatMap(callsOfReply);
  return new Set(messages.flatMap(callsOfReply).filter((call) => !inProse.includes(call)));
});

function sharedValuesOf(contract: Contract, event: TraceEvent, candidates: readonly Candidate[]): DrawnAs['values'] {
  return sharedNamesOf(contract).map((name) => {
    const own = parameterReaders(contract).find((parameter) => parameter.name === name);
    return own?.read(event) ?? candidates.find(({ captures }) => captures.has(name))?.captures.get(name);
  });
}
