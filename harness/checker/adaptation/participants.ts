/** Decides which lifeline stands for a participant that recorded no spans. */
import type { ContractMessage } from '../../contract/index.ts';
import { conventionOf } from '../../conventions/index.ts';
import type { SourcedEvent, SpanEnd, SpanFacts, TraceEvent } from '../../trace/index.ts';
import type { ArrowIndex } from './arrow-index.ts';

/** How the lifelines appear in the spans. */
export interface Presence {
  /** Lifelines that recorded spans. */
  readonly instrumented: ReadonlySet<number | null>;
  /** Lifelines that another participant's spans name as their peer. */
  readonly named: ReadonlySet<number | null>;
}

/** The traced names of an event's participants. */
export interface Resolved {
  readonly from: string;
  readonly to: string;
  /** The lifelines that a peer could be, if it was identified by the arrow's label alone. The first was chosen. */
  readonly assumed?: readonly number[];
}

/** Collects the presence of each lifeline. */
export function presenceOf(index: ArrowIndex, events: readonly SourcedEvent[]): Presence {
  const [instrumented, named] = [new Set<number>(), new Set<number>()];
  const add = (name: string, { aliases }: SpanEnd): void => {
    const known = aliases === undefined ? name : [name, ...aliases].find((one) => index.lifelinesNamed(one).length > 0);
    for (const lifeline of index.lifelinesNamed(known ?? name))
      (aliases === undefined ? instrumented : named).add(lifeline);
  };
  for (const { event } of events) {
    if (event.span === undefined || event.kind === 'reply') continue;
    add(event.from, event.span.sender);
    // The span of a tool or an agent is its own record of the call.
    if (conventionOf(event.span).peer !== 'component') add(event.to, event.span.receiver);
    else for (const lifeline of index.lifelinesNamed(event.to)) instrumented.add(lifeline);
  }
  return { instrumented, named };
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
    index.lifelinesNamed(name).length > 0
      ? name
      : aliases?.find((alias) =>
          index.lifelinesNamed(alias).some((one) => isService || !presence.instrumented.has(one)),
        );
  const [from, to] = [nameOf(event.from, span.sender), nameOf(event.to, span.receiver)];
  if (from !== undefined && to === undefined && span.receiver.aliases !== undefined && peerNaming !== 'exact') {
    const lifelines = endsOf(index.matching(event, from, null).filter(hasContent), 'to');
    const unknown = lifelines.filter((one) => isUnknown(index, presence, one));
    // A call to a bare address may have reached an instrumented service whose span was lost.
    const isAnonymous = isService && (peerNaming === 'logical' || span.receiver.aliases.length === 0);
    const assumed = unknown.length > 0 || !isAnonymous ? unknown : lifelines;
    return { from, to: tracedName(index, assumed[0]) ?? event.to, assumed };
  }
  if (from !== undefined || to === undefined) return { from: from ?? event.from, to: to ?? event.to };
  if (peer === 'broker' && span.sender.aliases !== undefined) {
    const assumed = endsOf(index.matching(event, null, to), 'from').filter((one) => isUnknown(index, presence, one));
    return { from: tracedName(index, assumed[0]) ?? event.from, to, assumed };
  }
  const isRoot = event.parent === undefined && (span.receiver.aliases === undefined || peer === 'broker');
  return { from: (isRoot ? tracedName(index, callerOf(index, presence, event, to)) : undefined) ?? event.from, to };
}

/** The caller of a root request is the lifeline without spans that sends it in the diagram. */
function callerOf(index: ArrowIndex, { instrumented }: Presence, event: TraceEvent, to: string): number | undefined {
  const senders = endsOf(index.matching(event, null, to), 'from');
  const caller = senders.find((one) => !instrumented.has(one));
  if (caller !== undefined) return caller;
  if (event.span?.gap === 'missing-parent' && senders.length > 0) return senders[0];
  // An unmatched request is attributed to the initiator, so that it is listed as unmatched traffic.
  const first = index.messages.find((message) => instrumented.has(message.to));
  return first === undefined || instrumented.has(first.from) || !index.lifelinesNamed(to).includes(first.to ?? -1)
    ? undefined
    : (first.from ?? undefined);
}

const isUnknown = ({ contract }: ArrowIndex, { instrumented, named }: Presence, lifeline: number): boolean =>
  !instrumented.has(lifeline) && !named.has(lifeline) && contract.lifelines[lifeline]?.isActor !== true;

/** Whether the arrow says which events it stands for. */
export const hasContent = ({ match }: ContractMessage): boolean =>
  (match.template ?? match.words ?? match.label ?? match.when) !== undefined;

const endsOf = (messages: readonly ContractMessage[], end: 'from' | 'to'): number[] => [
  ...new Set(messages.flatMap((message) => message[end] ?? [])),
];

/** The name that a lifeline has in events. */
export const tracedName = ({ contract }: ArrowIndex, lifeline: number | undefined): string | undefined =>
  contract.lifelines[lifeline ?? -1]?.traced.at(-1)?.name;
