/** Finds the views that show the same exchange, without a header that was added for the purpose. */
import type { View } from './collector.ts';

/** The views of one exchange, from its caller through any proxy to its server. */
export type Chain = readonly [View, ...View[]];

type KeyOf = (view: View, ports: string | undefined) => string | undefined;

const targetOf = ({ request }: View): string => `${request.method} ${request.url.replace(/^\w+:\/\/[^/]*/, '')}`;

const byConnection: KeyOf = (view, ports) => (ports === undefined ? undefined : `${ports} ${targetOf(view)}`);

/** Pairs views by the request's content, for Unix sockets, which have no ports, and TCP relays, which change them. */
const byContent: KeyOf = (view) => {
  const body = Buffer.concat(view.flows.client.chunks.map(({ bytes }) => bytes)).toString('latin1', 0, 1024);
  const head = (view.sent?.headers ?? view.request.headers).join('\n');
  // undici adds these two after it has reported the headers.
  return [targetOf(view), head.replace(/\n(?:content-length|transfer-encoding)\n.*/gi, ''), body].join('\n');
};

/** Returns the chains in the order in which they started. */
export function pairViews(views: Iterable<View>): readonly Chain[] {
  const sorted = [...views].sort((a, b) => a.request.timeMs - b.request.timeMs);
  const receiverOf = new Map<View, View>();
  pair(sorted, byConnection, receiverOf);
  // Proxies are left out: one both receives and sends, so it could be paired with an equal request from another client.
  pair(
    sorted.filter(({ request }) => request.role !== 'proxy'),
    byContent,
    receiverOf,
  );
  // Before version 7, undici does not report the connection of an HTTP/2 request.
  pair(
    sorted.filter(
      ({ request, sent }) => request.role === 'server' || (request.role === 'client' && sent === undefined),
    ),
    targetOf,
    receiverOf,
  );
  const chainOf = (view: View): Chain => {
    const receiver = receiverOf.get(view);
    return receiver === undefined ? [view] : [view, ...chainOf(receiver)];
  };
  const received = new Set(receiverOf.values());
  return sorted.filter((view) => !received.has(view)).map(chainOf);
}

/** Pairs each receiving view that has no sender yet with the earliest sending view that has the same key. */
function pair(sorted: readonly View[], keyOf: KeyOf, receiverOf: Map<View, View>): void {
  const received = new Set(receiverOf.values());
  const waiting = new Map<string | undefined, View[]>();
  for (const view of sorted) {
    const { role, ports, timeMs } = view.request;
    const queue = role === 'client' || received.has(view) ? [] : (waiting.get(keyOf(view, ports)) ?? []);
    // A sender that already has its response was answered by a server that we did not record.
    while ((queue[0]?.response?.timeMs ?? Infinity) < timeMs) queue.shift();
    // A sender that has failed may never have reached a server, so its retry is preferred.
    const stillWaiting = queue.findIndex(({ end }) => (end?.timeMs ?? Infinity) >= timeMs);
    const [sender] = queue.splice(stillWaiting, 1);
    if (sender !== undefined) receiverOf.set(sender, view);
    const hasLeft = view.sent !== undefined || (role === 'client' && view.response !== undefined);
    const key = hasLeft && !receiverOf.has(view) ? keyOf(view, view.sent?.ports) : undefined;
    if (key === undefined) continue;
    const senders = waiting.get(key) ?? [];
    senders.push(view);
    waiting.set(key, senders);
  }
}
