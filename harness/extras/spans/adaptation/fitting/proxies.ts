/** Leaves out the proxies, gateways and sidecars that the diagram does not show. */
import { conventionOf, mergeAttributes } from '../../../../core/operations/index.ts';
import type { SpanEnd, SpanFacts, TraceEvent } from '../../../../core/trace/index.ts';
import { rewritten, withParent, type FittedEvent, type FittingPass } from './drawing.ts';
import type { Drawing } from '../../../../core/checker/planning/drawing.ts';
import { forwardedCalls } from './forwarding.ts';

type SpanEvent = TraceEvent & { readonly span: SpanFacts };

const isServiceCall = (event: TraceEvent | undefined): event is SpanEvent =>
  event?.kind === 'call' && event.span !== undefined && conventionOf(event.span).peer === 'service';

/** Joins each call to an undrawn proxy with the call that forwards it, and their replies likewise. */
export const collapseProxies: FittingPass = (drawing, events) => {
  const isCandidate = ({ event }: FittedEvent): boolean =>
    isServiceCall(event) && event.parent !== undefined && isUndrawnHop(drawing, event);
  if (!events.some(isCandidate)) return events;
  const children = Map.groupBy(events, ({ event }) => event.parent);
  const replies = new Map(events.map((sourced) => [sourced.event.replyTo, sourced]));
  /** The new form of each event, or null if it is left out. */
  const changes = new Map<FittedEvent | undefined, TraceEvent | null>();
  const current = (sourced: FittedEvent | undefined): TraceEvent | undefined => changes.get(sourced) ?? sourced?.event;
  for (const request of events) {
    const outer = current(request);
    if (!isServiceCall(outer) || outer.id === undefined) continue;
    const nested = children.get(outer.id) ?? [];
    const forwarded = forwardedCalls(outer, nested.map(({ event }) => event).filter(isServiceCall));
    const [last, outerReply] = [forwarded.at(-1), replies.get(outer.id)];
    if (last === undefined || (outer.span.sender.aliases && last.span.receiver.aliases)) continue;
    const hasOwnCalls = nested.some(({ event }) => event.kind !== 'self' && !forwarded.some((one) => one === event));
    const isSidecar =
      isMeshSidecar(drawing, outer) ||
      drawing.isSameParticipant(outer.from, outer.to) ||
      drawing.isSameParticipant(last.from, last.to);
    if (drawing.nameOf([outer.to]) !== undefined && (!isSidecar || hasOwnCalls)) continue;
    for (const sourced of nested) {
      const inner = forwarded.find((one) => one === sourced.event);
      if (inner === undefined) {
        if (!hasOwnCalls) changes.set(sourced, null);
        continue;
      }
      const reply = replies.get(inner.id);
      changes.set(sourced, joinCalls(outer, inner));
      if (reply !== undefined) changes.set(reply, joinReplies(outer, current(outerReply), reply.event, inner === last));
    }
    // If the proxy also made calls of its own, such as an authorization check, the request to it is kept as their
    // parent.
    if (!hasOwnCalls) changes.set(request, null).set(outerReply, null);
  }
  if (changes.size === 0) return events;
  return events
    .filter((sourced) => changes.get(sourced) !== null)
    .map((sourced) => {
      const event = changes.get(sourced);
      return event ? rewritten(sourced, event) : sourced;
    });
};

/**
 * Whether the call goes to the caller's own sidecar, which a service mesh names `service.namespace`, and has no arrow.
 * A diagram may show the sidecar for incoming requests only.
 */
const isMeshSidecar = ({ hasArrow }: Drawing, call: TraceEvent): boolean =>
  call.to.startsWith(`${call.from}.`) && !hasArrow(call, call.from, call.to);

const isUndrawnHop = ({ nameOf, isSameParticipant }: Drawing, { from, to }: TraceEvent): boolean =>
  nameOf([from]) === undefined || isSameParticipant(from, to);

/**
 * Joins the call to a proxy and the forwarded call. The result has the labels of both, since the proxy may rewrite the
 * path.
 */
function joinCalls(outer: SpanEvent, inner: SpanEvent): TraceEvent {
  const { sender, startsTrace = false, gap, within, proxies = [] } = outer.span;
  const labels = new Set([...inner.span.labels, outer.label, ...outer.span.labels]);
  return {
    ...withParent(inner, outer.parent),
    from: outer.from,
    time: outer.time ?? sender.tickMs,
    attributes: mergeAttributes(outer.attributes ?? {}, inner.attributes ?? {}),
    span: {
      ...inner.span,
      ...joinEnds(sender, inner.span.receiver),
      labels: [...labels],
      startsTrace,
      gap: gap ?? inner.span.gap,
      within,
      hasBorrowedTimes: outer.span.hasBorrowedTimes,
      proxies: [...proxies, outer.to],
    },
  };
}

/**
 * Joins the server's reply (`inner`) and the proxy's (`outer`). For the last attempt, the result has the status that
 * the caller saw, which may be the proxy's own 504.
 */
function joinReplies(call: SpanEvent, outer: TraceEvent | undefined, inner: TraceEvent, isLast: boolean): TraceEvent {
  if (inner.span === undefined || outer?.span === undefined) return inner;
  const isSame = outer.label === inner.label || (outer.span.protocol !== inner.span.protocol && !outer.span.failed);
  const seen = isLast && !isSame ? outer : inner;
  const { from, replyTo = '', time = inner.span.sender.tickMs } = inner;
  const ends = joinEnds(inner.span.sender, isLast ? outer.span.receiver : call.span.sender);
  return { ...seen, from, to: call.from, replyTo, time, span: { ...(seen.span ?? inner.span), ...ends } };
}

/**
 * The two ends of a joined message. An end that recorded no span had the proxy's clock, and gets the other end's
 * instead.
 */
const joinEnds = (sender: SpanEnd, receiver: SpanEnd): Pick<SpanFacts, 'sender' | 'receiver'> => ({
  sender: sender.aliases === undefined ? sender : { ...receiver, aliases: sender.aliases },
  receiver: receiver.aliases === undefined ? receiver : { ...sender, aliases: receiver.aliases },
});
