/** Decides which lifeline stands for a participant that recorded no spans. */
import type { ContractMessage } from '../../../../core/contract/index.ts';
import { conventionOf, grpcStatusOf } from '../../../../core/operations/index.ts';
import type { SourcedEvent, SpanEnd, SpanFacts, TraceEvent } from '../../../../core/trace/index.ts';
import { IN_FULL } from '../../../../core/checker/matching/label-rule.ts';
import { hasContent, tracedName, type ArrowIndex } from '../../../../core/checker/planning/arrow-index.ts';
import { fitOf } from './best-fits.ts';
import { isFromBrowser, isRedirect } from './http-clients.ts';
import { guessServers } from './unnamed-servers.ts';

/** How the lifelines appear in the spans. */
export interface Presence {
  /** Lifelines that recorded spans. */
  readonly instrumented: ReadonlySet<number | null>;
  /** Lifelines that another participant's spans name as their peer. */
  readonly named: ReadonlySet<number | null>;
  /** The messages to a `named` lifeline that match only events whose peer has another name. */
  readonly underOtherNames: ReadonlySet<number>;
  /** Lifelines that recorded a request that they received, and lifelines that replied with a redirect. */
  readonly servers: ReadonlySet<number | null>;
  readonly redirecting: ReadonlySet<number | null>;
  /** Servers that an HTTP capture saw only through their clients, so their own outgoing calls were not recorded. */
  readonly unrecorded: ReadonlySet<number | null>;
  /** By the name of a server that is not in the diagram: the lifeline that it is assumed to be (see `guessServers`). */
  readonly guessedServers: ReadonlyMap<string, number>;
  /** Some events come from HTTP exchanges, which have headers and bodies but may not name their caller. */
  readonly hasExchanges: boolean;
}

/** The traced names of an event's participants. */
export interface Resolved {
  readonly from: string;
  readonly to: string;
  /**
   * Set if a peer was identified only by the label of the event: all lifelines that have a matching arrow. The first
   * was chosen.
   */
  readonly assumed?: readonly number[];
}

/** Finds out for each lifeline whether it recorded spans, or is only named in the spans of others. */
export function presenceOf(index: ArrowIndex, events: readonly SourcedEvent[]): Presence {
  const [instrumented, named] = [new Set<number>(), new Set<number>()];
  const guessedServers = guessServers(index, events);
  const nameOf = (name: string): string => tracedName(index, guessedServers.get(name)) ?? name;
  const add = (name: string, { aliases }: SpanEnd): void => {
    const known = aliases === undefined ? name : [name, ...aliases].find((one) => index.lifelinesNamed(one).length > 0);
    for (const lifeline of index.lifelinesNamed(known ?? name))
      (aliases === undefined ? instrumented : named).add(lifeline);
  };
  const [servers, redirecting, unrecorded] = [new Set<number>(), new Set<number>(), new Set<number>()];
  const [byName, byLabel] = [new Set<ContractMessage>(), new Set<ContractMessage>()];
  let hasExchanges = false;
  for (const { event } of events) {
    if (event.span === undefined) continue;
    if (event.kind === 'reply') {
      if (isRedirect(event)) for (const lifeline of index.lifelinesNamed(nameOf(event.from))) redirecting.add(lifeline);
      continue;
    }
    hasExchanges ||= event.span.isExchange === true;
    if (event.kind === 'call' && event.span.receiver.aliases === undefined)
      for (const lifeline of index.lifelinesNamed(nameOf(event.to))) servers.add(lifeline);
    if (event.span.isServerUnrecorded === true)
      for (const lifeline of index.lifelinesNamed(nameOf(event.to))) unrecorded.add(lifeline);
    const { aliases } = event.span.receiver;
    const peer = aliases && [event.to, ...aliases].find((name) => index.lifelinesNamed(name).length > 0);
    for (const message of aliases === undefined ? [] : index.matching(event, event.from, peer ?? null))
      (peer === undefined ? byLabel : byName).add(message);
    add(nameOf(event.from), event.span.sender);
    // A tool or an agent (a component) is called inside its caller's process, so the call has no separate server span.
    // The one span still shows what the component did, so the component counts as instrumented.
    if (conventionOf(event.span).peer !== 'component') add(nameOf(event.to), event.span.receiver);
    else for (const lifeline of index.lifelinesNamed(event.to)) instrumented.add(lifeline);
  }
  const others = [...byLabel].filter((message) => !byName.has(message) && named.has(message.to ?? -1));
  const underOtherNames = new Set(others.map((message) => message.index));
  return { instrumented, named, underOtherNames, servers, redirecting, unrecorded, guessedServers, hasExchanges };
}

/** Resolves the participants of a non-reply event: by name, then by alias, then by the arrow that it matches. */
export function resolveParticipants(
  index: ArrowIndex,
  presence: Presence,
  event: TraceEvent,
  span: SpanFacts,
): Resolved {
  const { peer, peerNaming } = conventionOf(span);
  const isService = peer === 'service';
  const nameOf = (name: string, { aliases }: SpanEnd): string | undefined =>
    tracedName(index, presence.guessedServers.get(name)) ??
    (index.lifelinesNamed(name).length > 0
      ? name
      : aliases?.find((alias) =>
          index.lifelinesNamed(alias).some((one) => isService || !presence.instrumented.has(one)),
        ));
  const from = nameOf(event.from, span.sender);
  const to = preferMapped(index, event, from, nameOf(event.to, span.receiver));
  if (from !== undefined && to === undefined && span.receiver.aliases !== undefined && peerNaming !== 'exact') {
    const lifelines = endsOf(index.matching(event, from, null).filter(hasContent), 'to');
    const unknown = lifelines.filter((one) => isUnknown(index, presence, one) && mayBe(index, one, event));
    // A call to a bare address may have reached an instrumented service whose span was lost.
    const isAnonymous = isService && (peerNaming === 'logical' || span.receiver.aliases.length === 0);
    const others = lifelines.filter((one) => presence.instrumented.has(one) || mayBe(index, one, event));
    const likely = unknown.length > 0 || !isAnonymous ? unknown : others;
    const assumed = likely.length > 0 ? likely : receiversByLabel(index, presence, event, from);
    return { from, to: tracedName(index, assumed[0]) ?? event.to, assumed };
  }
  if (to === undefined) return { from: from ?? event.from, to: event.to };
  if (from !== undefined) {
    const isUndrawn = presence.redirecting.size > 0 && index.matching(event, from, to).length === 0;
    return { from: (isUndrawn ? tracedName(index, redirectorOf(index, presence, event, to)) : undefined) ?? from, to };
  }
  if (peer === 'broker' && span.sender.aliases !== undefined) {
    const assumed = endsOf(index.matching(event, null, to), 'from').filter(
      (one) => isUnknown(index, presence, one) && !isMapped(index, one),
    );
    return { from: tracedName(index, assumed[0]) ?? event.from, to, assumed };
  }
  const isRoot = event.parent === undefined && (span.receiver.aliases === undefined || peer === 'broker');
  const caller = isRoot ? callerOf(index, presence, event, to) : undefined;
  const isOther = span.sender.aliases === undefined && caller !== undefined && isMapped(index, caller);
  return { from: (isOther ? undefined : tracedName(index, caller)) ?? event.from, to };
}

/**
 * The receivers of the arrows that name an event's operation in full, where its peer has none of the diagram's names:
 * a person, the sender itself, or an untraced participant whose calls under its known name match other arrows.
 */
function receiversByLabel(index: ArrowIndex, presence: Presence, event: TraceEvent, from: string): number[] {
  const isStore = conventionOf(event.span).peer === 'store';
  const arrows = index.matching(event, from, null).filter((message) => {
    const { to, match } = message;
    if (to === null || (match.template === undefined && fitOf(index.contract, message, event)?.rank !== IN_FULL))
      return false;
    if (to === message.from) return match.template === undefined;
    if (presence.instrumented.has(to) || isMapped(index, to)) return false;
    if (index.contract.lifelines[to]?.isActor === true) return !isStore;
    // A store that names its system is not another store.
    return (
      presence.underOtherNames.has(message.index) && (!isStore || event.span?.receiver.aliases?.[0] === 'database')
    );
  });
  return endsOf(arrows, 'to');
}

/** Whether the binding gives the traced names of a lifeline. */
export const isMapped = ({ contract }: ArrowIndex, lifeline: number): boolean =>
  contract.lifelines[lifeline]?.isMapped === true;

/**
 * A peer's names may fit two participants. If `to` has no matching arrow, but another of those names has one and is
 * mapped by the binding, returns that name.
 */
function preferMapped(
  index: ArrowIndex,
  event: TraceEvent,
  from: string | undefined,
  to: string | undefined,
): string | undefined {
  if (from === undefined || to === undefined) return to;
  const hasArrow = (name: string): boolean => index.matching(event, from, name).length > 0;
  const mapped = event.span?.receiver.aliases?.find(
    (alias) => alias !== to && index.lifelinesNamed(alias).some((one) => isMapped(index, one)) && hasArrow(alias),
  );
  return mapped === undefined || hasArrow(to) ? to : mapped;
}

const ADDRESS = /^(?:localhost|[\d.]+|\[?[\da-f]*:[\da-f:]*\]?)(?::(\d+))?$/iu;
/** Operating systems assign ports from this number on dynamically, so such a port differs from run to run. */
const EPHEMERAL_PORTS_FROM = 32_768;

/** Whether the receiver of a span event has an address but no host name. */
export const isBareAddress = ({ to, span }: TraceEvent): boolean => ADDRESS.test(span?.receiver.aliases?.at(-1) ?? to);

/**
 * Whether a call to a bare address got no answer. There is then no server span that could name the intended service.
 */
export const isUnreachable = (event: TraceEvent): boolean => isBareAddress(event) && hasNoAnswer(event);

const GRPC_UNAVAILABLE = 14;

const hasNoAnswer = ({ span, attributes = {} }: TraceEvent): boolean =>
  conventionOf(span).hasNoReply?.(attributes) === true || grpcStatusOf(attributes) === GRPC_UNAVAILABLE;

/**
 * Whether the event's receiver may be this lifeline, although it has none of the lifeline's names. If `participants`
 * maps the lifeline, that is possible only for a bare address with a changing port, or one that did not answer.
 */
function mayBe(index: ArrowIndex, lifeline: number, event: TraceEvent): boolean {
  if (!isMapped(index, lifeline)) return true;
  const names = index.contract.lifelines[lifeline]?.traced.map(({ name }) => name) ?? [];
  if (names.some((name) => Number(ADDRESS.exec(name)?.[1]) >= EPHEMERAL_PORTS_FROM)) return isBareAddress(event);
  return isUnreachable(event) && names.some((name) => !/[.:]/u.test(name));
}

/** The caller of a request that starts a trace: the lifeline that sends it in the diagram and recorded no spans. */
function callerOf(index: ArrowIndex, presence: Presence, event: TraceEvent, to: string): number | undefined {
  const { instrumented } = presence;
  const senders = endsOf(index.matching(event, null, to), 'from');
  const caller = senders.find((one) => !instrumented.has(one)) ?? redirectorOf(index, presence, event, to);
  if (caller !== undefined) return caller;
  const mayBeServer = event.span?.gap === 'missing-parent' || (isFromUnknownCaller(event) && !isFromBrowser(event));
  if (mayBeServer && senders.length > 0) return senders[0];
  // An unmatched request to the first traced service is attributed to the lifeline that calls that service in the
  // diagram. Both ends are then drawn, so the request is listed as unmatched traffic.
  const first = index.messages.find((message) => instrumented.has(message.to));
  return first === undefined || instrumented.has(first.from) || !index.lifelinesNamed(to).includes(first.to ?? -1)
    ? undefined
    : (first.from ?? undefined);
}

/** The server whose redirect the request may follow, if an arrow from it matches. `browser.ts` confirms that in each run. */
function redirectorOf(index: ArrowIndex, { redirecting }: Presence, event: TraceEvent, to: string): number | undefined {
  if (redirecting.size === 0 || event.parent !== undefined || event.span?.protocol !== 'http') return undefined;
  const arrows = index.matching(event, null, to).filter((one) => hasContent(one) && one.from !== one.to);
  return endsOf(arrows, 'from').find((one) => redirecting.has(one));
}

const isFromUnknownCaller = ({ span }: TraceEvent): boolean =>
  span?.isExchange === true && span.sender.aliases !== undefined;

const isUnknown = ({ contract }: ArrowIndex, { instrumented, named }: Presence, lifeline: number): boolean =>
  !instrumented.has(lifeline) && !named.has(lifeline) && contract.lifelines[lifeline]?.isActor !== true;

const endsOf = (messages: readonly ContractMessage[], end: 'from' | 'to'): number[] => [
  ...new Set(messages.flatMap((message) => message[end] ?? [])),
];
