/** Finds the arrows that a trace source cannot record. */
import { callsOfReply, type ContractMessage } from '../../../../core/contract/index.ts';
import type { Unobservable } from '../../../../core/checker/planning/unobservable.ts';
import type { ArrowIndex } from '../../../../core/checker/planning/arrow-index.ts';
import type { Observations } from '../observations.ts';
import { isMapped } from '../fitting/participants.ts';

const ACKNOWLEDGEMENT = /^\W*(?:$|(?:basic\.)?n?ack|ok\b|confirm|commit|accepted|published|queued|enqueued|offset)/iu;
const POLL = /^\W*(?:subscribe|poll|consume|fetch|pull|receive|listen|read|dequeue)/iu;
const BROKER_PROTOCOL = 'polls and acknowledgements between a service and its broker are not recorded as messages';

/** The messages that spans cannot record, by message index. A message that any event matches is always observable. */
export function unobservableInSpans(index: ArrowIndex, seen: Observations): Map<number, Unobservable> {
  const found = new Map<number, Unobservable>();
  if (seen.instrumented.size === 0) return found;
  for (const message of index.messages) {
    const hiddenCall = callsOfReply(message)
      .map((call) => found.get(call))
      .find((why) => why !== undefined);
    // A reply below an `alt` cannot be required if the call of one branch is hidden.
    if (hiddenCall !== undefined && message.otherCalls !== undefined) found.set(message.index, hiddenCall);
    if (seen.matched.has(message.index) || found.has(message.index)) continue;
    const why =
      message.replyOf === undefined
        ? unlessUnmapped(ofRequest(message, index, seen), message, index, seen)
        : ofReply(message, hiddenCall, index, seen);
    if (why !== undefined) found.set(message.index, why);
  }
  return found;
}

const textOf = ({ contract }: ArrowIndex, { drawn }: ContractMessage): string => contract.drawn[drawn]?.text ?? '';
const isActor = ({ contract }: ArrowIndex, lifeline: number | null): boolean =>
  contract.lifelines[lifeline ?? -1]?.isActor === true;

function ofReply(
  message: ContractMessage,
  call: Unobservable | undefined,
  index: ArrowIndex,
  seen: Observations,
): Unobservable | undefined {
  if (call !== undefined) return call.keepsReply === true ? undefined : { ...call, mayBeLost: false };
  if (message.from === message.to) return { reason: 'an internal span has no reply' };
  return seen.published.has(message.replyOf ?? -1) && ACKNOWLEDGEMENT.test(textOf(index, message))
    ? { reason: BROKER_PROTOCOL }
    : undefined;
}

function ofRequest(message: ContractMessage, index: ArrowIndex, seen: Observations): Unobservable | undefined {
  const { from, to, drawn, match } = message;
  if (from === null || to === null) return undefined;
  // A HAR file would have this request of its client, even if it has no other request to that server.
  const isArchived = seen.hasOnlyArchives && match.template !== undefined && isClient(from, index, seen);
  if (from !== to && !seen.instrumented.has(from) && !seen.instrumented.has(to))
    return isArchived && !seen.misdirected.has(message.index) ? undefined : withoutObserver(message, index, seen);
  if (seen.hasOnlyBrowsers && isBehindServer(message, index, seen)) return BEHIND_SERVER;
  // An arrow with a binding entry or a request line, such as `GET /orders`, is meant to be in the trace, so its absence
  // is not excused.
  const isBound = index.contract.bound?.includes(drawn) === true;
  if (seen.unrecorded.has(from) && !seen.servers.has(to) && isBehindServer(message, index, seen))
    return isBound || isMapped(index, to) ? { ...NO_REQUEST, silent: to } : BEHIND_CAPTURE;
  if (isBound || match.template !== undefined) return undefined;
  if (from === to) return { reason: seen.hasOnlyExchanges ? ONLY_HTTP : 'no internal span has this name' };
  if (seen.hasOnlyExchanges && isOutsideRecording(to, index, seen))
    return { reason: ONLY_HTTP, mayBeLost: mayBeServer(to, index) };
  const text = textOf(index, message);
  if (TRANSACTION_CONTROL.test(text) && !seen.instrumented.has(to) && !seen.brokers.has(to))
    return recordsTransactions(from, index, seen) ? undefined : UNRECORDED_TRANSACTIONS;
  if (seen.brokers.has(to) && POLL.test(text))
    return { reason: BROKER_PROTOCOL, keepsReply: !/^\W*subscribe/iu.test(text) };
  if ((seen.brokers.has(to) || seen.brokers.has(from)) && BARE_ACKNOWLEDGEMENT.test(text))
    return { reason: BROKER_PROTOCOL };
  return isHumanAction(message, index, seen) ? HUMAN_ACTION : undefined;
}

const ONLY_HTTP = 'only HTTP exchanges were recorded';
const BEHIND_SERVER: Unobservable = { reason: 'a browser does not see the calls that servers make' };
const BEHIND_CAPTURE: Unobservable = {
  reason: 'the sender ran outside --capture, and the receiver has no --proxy',
};
const NO_REQUEST: Unobservable = {
  reason: 'the sender ran outside --capture, and no request to the receiver was recorded',
  fix: 'if the calls were made, give the receiver a --proxy, or mark these arrows `unobservable` in the binding',
};

const NOT_HTTP =
  /\b(?:database|cache|queue|broker|bus|postgres|mongo|redis|kafka|rabbit|disk|file ?system)|(?:db|sql|sqlite|mq)\b/iu;
const SERVERS_NAMED_MAX = 3;

/** A person and a store get no HTTP requests. */
function mayBeServer(lifeline: number, index: ArrowIndex): boolean {
  const { id, label } = index.contract.lifelines[lifeline] ?? {};
  return !isActor(index, lifeline) && !NOT_HTTP.test(`${id} ${label}`);
}

/**
 * Refines the reason why a call is unobservable. If its receiver never appears but the caller reached servers that have
 * no lifeline, the receiver may be one of them, so the instance must not pass without the call.
 */
function unlessUnmapped(
  why: Unobservable | undefined,
  { from, to }: ContractMessage,
  index: ArrowIndex,
  seen: Observations,
): Unobservable | undefined {
  if ((why !== BEHIND_CAPTURE && why?.reason !== ONLY_HTTP) || from === null || to === null || from === to) return why;
  if (!mayBeServer(to, index) || isMapped(index, to) || !isOutsideRecording(to, index, seen)) return why;
  const label = index.contract.lifelines[to]?.label;
  const servers = [...seen.unmappedServers].flatMap(([name, callers]) => (callers.has(from) ? name : [])).sort();
  if (servers.length === 0) return why;
  const names =
    servers.slice(0, SERVERS_NAMED_MAX).join(' or ') + (servers.length > SERVERS_NAMED_MAX ? ' or others' : '');
  const entry = `${JSON.stringify(label)}: ${servers.length === 1 ? JSON.stringify(names) : 'NAME'}`;
  return {
    reason: `${label} may have been recorded as ${names}`,
    silent: to,
    fix: `run \`asdrawn bind\`, or add \`participants: { ${entry} }\` to the binding; if it was not recorded, mark these arrows \`unobservable\``,
  };
}

/** Whether a server sends this arrow to a backend, rather than to the client or as a redirect through the client. */
function isBehindServer(message: ContractMessage, index: ArrowIndex, seen: Observations): boolean {
  const { from, to, match } = message;
  const isRedirect = seen.redirecting.has(from) && /\bredirect|\b30[12378]\b/iu.test(textOf(index, message));
  const mayBeReply = match.orReply?.calls?.some((call) => seen.matched.has(call)) === true;
  return seen.servers.has(from) && from !== to && !isRedirect && !mayBeReply && !isClient(to, index, seen);
}

/** A participant that neither made nor received a recorded request, such as a database. */
const isOutsideRecording = (lifeline: number, index: ArrowIndex, seen: Observations): boolean =>
  !seen.instrumented.has(lifeline) && !seen.named.has(lifeline) && !isClient(lifeline, index, seen);

const isClient = (lifeline: number | null, index: ArrowIndex, seen: Observations): boolean =>
  !seen.servers.has(lifeline) && index.messages.some((one) => one.from === lifeline && seen.matched.has(one.index));

const TRANSACTION_CONTROL = /^\W*(?:begin|start(?= t)|commit|rollback)(?: (?:transaction|tx|txn))?\W*$/iu;
const UNRECORDED_TRANSACTIONS: Unobservable = { reason: 'the database driver records no span for it' };

/**
 * Whether the client's driver records transaction control. Many record only ordinary statements, but a driver that
 * recorded one `BEGIN` or `COMMIT` would record them all.
 */
const recordsTransactions = (client: number, index: ArrowIndex, seen: Observations): boolean =>
  index.messages.some(
    (one) => one.from === client && seen.matched.has(one.index) && TRANSACTION_CONTROL.test(textOf(index, one)),
  );

const BARE_ACKNOWLEDGEMENT =
  /^\W*(?:(?:basic\.)?n?ack(?:nowledge)?|commit|confirm|delete(?= ?message))(?: ?message| offsets?)?\W*$/iu;
const HUMAN_ACTION: Unobservable = { reason: 'spans do not record what a person does or sees' };

/** Whether an arrow shows something that a person does or sees, and cannot be a message whose label failed to match. */
function isHumanAction({ from, to, match, drawn }: ContractMessage, index: ArrowIndex, seen: Observations): boolean {
  const actor = seen.instrumented.has(from) ? to : from;
  if (!isActor(index, actor) || seen.instrumented.has(actor)) return false;
  const requests = index.messages.filter((one) => one.from === actor && seen.matched.has(one.index));
  if (actor === from) return requests.length > 0 || !seen.entered.has(to);
  const mayBeReply = match.orReply !== undefined || index.contract.drawn[drawn]?.style === 'dashed';
  return !mayBeReply || !requests.some((one) => one.to === from && one.kind === 'send');
}

/**
 * Explains an arrow whose sender and receiver both recorded no spans. Above the first arrow of a traced service that is
 * normal. Below it, a service failed to send its spans.
 */
function withoutObserver({ from, to, match }: ContractMessage, index: ArrowIndex, seen: Observations): Unobservable {
  const labelOf = (lifeline: number | null): string => index.contract.lifelines[lifeline ?? -1]?.label ?? '';
  const first = index.messages.findIndex((one) => seen.instrumented.has(one.from) || seen.instrumented.has(one.to));
  const isInFront = (lifeline: number | null): boolean =>
    !seen.brokers.has(lifeline) && index.messages.slice(0, first + 1).some((one) => one.from === lifeline);
  if (match.template === undefined) {
    if (isActor(index, from) || isActor(index, to)) return HUMAN_ACTION;
    if (isInFront(from) || isInFront(to)) return { reason: `neither ${labelOf(from)} nor ${labelOf(to)} sent spans` };
  }
  if (seen.hasOnlyExchanges && !isInFront(from)) return { reason: ONLY_HTTP };
  const silent = (isInFront(from) || seen.brokers.has(from) ? to : from) ?? -1;
  return { reason: `${labelOf(silent)} sent no spans`, silent };
}
