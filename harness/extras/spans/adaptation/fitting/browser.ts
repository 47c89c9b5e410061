/**
 * Rewrites the requests of one run to the way that diagrams show a browser: a redirect as one arrow between two
 * servers, a page as an arrow from a server, and a chain of redirects as one request with one reply.
 */
import { foldName, readStatusRule, type ContractMessage } from '../../../../core/contract/index.ts';
import type { TraceEvent } from '../../../../core/trace/index.ts';
import { maxOccurrences } from '../../../../core/checker/matching/reply-limits.ts';
import { statusFits } from '../../../../core/checker/matching/status.ts';
import { arrowIndexOf, type ArrowIndex } from '../../../../core/checker/planning/arrow-index.ts';
import type { Batch, Draft } from '../batch.ts';
import { isFromBrowser, isPageRequest, isRedirect } from './http-clients.ts';

/** A request that starts a trace. */
interface Visit {
  readonly call: Draft;
  readonly reply: Draft | undefined;
  /** The real sender of the request, under the diagram's name if the diagram has one. */
  readonly client: string;
  /** The diagram shows the request as an arrow from the server that redirected the client. */
  isRedirected: boolean;
}

/** Maps a draft to its replacement, or to null if it is to be removed. */
type Edits = Map<Draft, Draft | null>;

/** Returns the rewritten events of one run. `drafts` must be sorted by the start time of their traces. */
export function fitBrowser({ plan }: Batch, drafts: readonly Draft[]): readonly Draft[] {
  const index = arrowIndexOf(plan.contract);
  const isServer = (name: string): boolean =>
    index.lifelinesNamed(name).some((lifeline) => plan.spans?.servers.has(lifeline) === true);
  const edits: Edits = new Map();
  for (const visits of visitsByClient(index, drafts, isServer)) {
    confirmRedirects(visits);
    for (const at of visits.keys()) deferReply(index, { visits, at, drafts }, edits);
    showPages(index, visits, edits, plan.streamed);
  }
  if (edits.size === 0) return drafts;
  return drafts.flatMap((draft) => (edits.has(draft) ? (edits.get(draft) ?? []) : [draft]));
}

/**
 * Groups the requests that start a trace by client. A request that `redirectorOf` attributed to a server still counts
 * as the client's, unless the server may have made it itself.
 */
function visitsByClient(index: ArrowIndex, drafts: readonly Draft[], isServer: (name: string) => boolean): Visit[][] {
  const replies = new Map(drafts.flatMap((draft) => (draft.event.kind === 'reply' ? [[draft.cause, draft]] : [])));
  const roots = drafts.filter(
    ({ event: { kind, span }, cause }) =>
      kind === 'call' && !cause && !span.isHousekeeping && span.stream !== 'message',
  );
  // A server may have its client's user agent. Its own calls are those that start while it handles a request.
  const isNested = ({ event, original }: Draft): boolean => {
    const { from, span } = event;
    if (span.isExchange !== true || from === original.event.from || !isServer(from) || isFromBrowser(event))
      return false;
    const isOpen = (outer: Draft): boolean =>
      outer.event.span.receiver.tickMs <= span.sender.tickMs && span.sender.tickMs < (outer.returnedMs ?? 0);
    return roots.some(
      (outer) => isSameName(outer.event.to, from) && isOpen(outer) && !isRedirect(replies.get(outer)?.event),
    );
  };
  const calls = roots.filter((call) => !isNested(call));
  const clientOf = ({ original: { event } }: Draft): string =>
    `${event.from} ${String(event.attributes?.['user_agent.original'] ?? '')}`;
  return [...new Set(calls.map(clientOf))].flatMap((key) => {
    const own = calls.filter((call) => clientOf(call) === key);
    const direct = own.filter(({ event, original }) => !isServer(event.from) || event.from === original.event.from);
    const [first] = own;
    if (first === undefined) return [];
    const isServerCall = direct.length === 0 && first.event.span.isExchange === true && !isFromBrowser(first.event);
    if (isServerCall) return [];
    const drawn = direct.find(({ event }) => index.lifelinesNamed(event.from).length > 0);
    const client = drawn?.event.from ?? first.original.event.from;
    return [own.map((call) => ({ call, reply: replies.get(call), client, isRedirected: !direct.includes(call) }))];
  });
}

/**
 * Undoes each assumed redirect that the run does not confirm. The client's latest request to another server must have
 * gone to the assumed sender and got a redirect. A browser needs no redirect, since it also follows forms and scripts.
 */
function confirmRedirects(visits: readonly Visit[]): void {
  for (const [at, visit] of visits.entries()) {
    const { call, reply, client, isRedirected } = visit;
    if (!isRedirected) continue;
    const latest = visits.slice(0, at).findLast((one) => one.call.event.to !== call.event.to);
    const isSentOn = latest !== undefined && (isFromBrowser(call.event) || isRedirect(latest.reply?.event));
    if (latest !== undefined && !(isSentOn && isSameName(latest.call.event.to, call.event.from))) {
      visit.isRedirected = false;
      call.event.from = client;
      call.messages = [];
      if (reply !== undefined) reply.messages = [];
    }
    if (reply?.messages.length === 0) reply.event.to = client;
  }
}

const isSameName = (one: string, other: string): boolean => foldName(one) === foldName(other);

interface Position {
  readonly visits: readonly Visit[];
  readonly at: number;
  readonly drafts: readonly Draft[];
}

/**
 * If a drawn request was answered with a redirect, uses a later response as its reply: the first from the same server
 * that has the drawn status and follows the steps drawn above the reply.
 */
function deferReply(index: ArrowIndex, { visits, at, drafts }: Position, edits: Edits): void {
  const { call, reply } = visits[at] ?? {};
  if (call === undefined || reply === undefined || reply.messages.length === 0 || !isRedirect(reply.event)) return;
  const rest = visits.slice(at + 1);
  const isSameServer = (visit: Visit): boolean => visit.call.event.to === call.event.to;
  const next = rest.findIndex((visit) => isSameServer(visit) && isDrawnRequest(visit));
  const following = next < 0 ? rest : rest.slice(0, next);
  const isAboveReply = ({ index: one }: ContractMessage): boolean =>
    one > (call.messages[0]?.index ?? -1) && reply.messages.every((message) => one < message.index);
  const busy = new Set(drafts.flatMap((draft) => (draft.messages.some(isAboveReply) ? draft.event.traceId : [])));
  const lastBusy = following.findLastIndex((visit) => busy.has(visit.call.event.traceId));
  const fits = ({ event }: Draft): boolean =>
    index.replying(event, call.messages).some(({ match }) => statusFits(match, event));
  if (lastBusy < 0 && fits(reply)) return;
  const last = following
    .slice(Math.max(0, lastBusy))
    .find((visit) => isSameServer(visit) && visit.reply && (fits(visit.reply) || !isRedirect(visit.reply.event)));
  if (last?.reply === undefined || last.reply.messages.length > 0) return;
  const event = { ...last.reply.event, to: call.event.from, replyTo: call.event.id ?? '' };
  edits.set(reply, null);
  edits.set(last.reply, { ...last.reply, event, cause: call, messages: index.replying(event, call.messages) });
  // Nests the later requests to this server in the drawn request, so that the server's work for them counts as handling
  // it.
  for (const visit of following.slice(0, following.indexOf(last) + 1).filter(isSameServer))
    visit.call.event.parent = call.event.id ?? '';
}

const isDrawnRequest = ({ call, isRedirected }: Visit): boolean => !isRedirected && call.messages.length > 0;

/**
 * Turns the response to an undrawn request into a one-way message (a page), if an arrow from that server to the client
 * matches it.
 */
function showPages(index: ArrowIndex, visits: readonly Visit[], edits: Edits, streamed: readonly number[] = []): void {
  const counts = new Map<string, number>();
  for (const { call, reply, client } of visits) {
    if (reply === undefined || reply.messages.length > 0 || edits.has(reply)) continue;
    const { replyTo = '', ...response } = reply.event;
    const span = { ...response.span, labels: call.event.span.labels };
    const page = { ...response, kind: 'async' as const, id: `${replyTo}-page`, label: call.event.label, span };
    const hasRoom = (messages: readonly ContractMessage[]): boolean => {
      const indexes = messages.map((message) => message.index);
      return (counts.get(indexes.join()) ?? 0) < maxOccurrences(index.contract.term, new Set(indexes));
    };
    page.to = receiverOf(index, page, client);
    const unbound = proseArrowsFor(index, page, reply.event).find(
      (message) => !streamed.includes(message.index) && hasRoom([message]),
    );
    if (unbound?.match.label !== undefined) span.labels = [...span.labels, unbound.match.label];
    const messages = (response.status ?? 0) < 400 ? index.matching(page).filter(({ kind }) => kind === 'send') : [];
    // A client may load a page again, so responses beyond the number of matching arrows are not turned into messages.
    if (messages.length === 0 || !hasRoom(messages)) continue;
    const key = messages.map((message) => message.index).join();
    counts.set(key, (counts.get(key) ?? 0) + 1);
    edits.set(reply, { ...reply, event: page, cause: undefined, messages });
  }
}

/**
 * The name of a page's receiver. A browser that made no drawn request has no lifeline yet, so it takes the name of the
 * actor that the page's arrow leads to.
 */
function receiverOf(index: ArrowIndex, page: TraceEvent, client: string): string {
  if (index.lifelinesNamed(client).length > 0) return client;
  const [arrow] = index.matching(page, page.from, null).filter(({ from, to }) => from !== to);
  const receiver = index.contract.lifelines[arrow?.to ?? -1];
  return receiver?.isActor === true ? (receiver.traced.at(-1)?.name ?? client) : client;
}

/**
 * The arrows without a binding entry that a page matches. Such an arrow matches any HTML page, unless its text names
 * another status.
 */
function proseArrowsFor(index: ArrowIndex, page: TraceEvent, reply: TraceEvent): ContractMessage[] {
  const { bound = [], drawn } = index.contract;
  if (!isPageRequest(page) || isRedirect(reply)) return [];
  const [senders, receivers] = [index.lifelinesNamed(page.from), index.lifelinesNamed(page.to)];
  return index.messages.filter(({ kind, from, to, drawn: arrow }) => {
    if (kind !== 'send' || !senders.includes(from ?? -1) || !receivers.includes(to ?? -1)) return false;
    const status = readStatusRule(drawn[arrow]?.text ?? '');
    return !bound.includes(arrow) && (status === undefined || statusFits({ status, inside: { kind: 'free' } }, reply));
  });
}
