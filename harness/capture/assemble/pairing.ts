/** Finds the views that show the same exchange, by the connection on which it travelled. No header is added for this. */
import type { View } from './collector.ts';

/** The views of one exchange, from its caller through any proxy to its server. */
export type Chain = readonly [View, ...View[]];

/** Returns the chains in the order in which they started. */
export function pairViews(views: Iterable<View>): readonly Chain[] {
  const sorted = [...views].sort((a, b) => a.request.timeMs - b.request.timeMs);
  const waiting = new Map<string, { readonly sender: View; readonly chain: View[] }[]>();
  const chains: Chain[] = [];
  for (const view of sorted) {
    const { role, ports, timeMs } = view.request;
    const queue = role === 'client' ? [] : (waiting.get(keyOf(view, ports)) ?? []);
    // A sender that already has its response was answered by a server that we did not record.
    while ((queue[0]?.sender.response?.timeMs ?? Infinity) < timeMs) queue.shift();
    let chain = queue.shift()?.chain;
    if (chain === undefined) chains.push((chain = [view]) as [View]);
    else chain.push(view);
    if (view.sent === undefined) continue;
    const key = keyOf(view, view.sent.ports);
    waiting.set(key, [...(waiting.get(key) ?? []), { sender: view, chain }]);
  }
  return chains;
}

/** A Unix socket has no ports, so the request's headers and the start of its body must tell its callers apart. */
function keyOf({ request, sent, flows }: View, ports: string | undefined): string {
  const target = request.url.replace(/^\w+:\/\/[^/]*/, '');
  if (ports !== undefined) return `${ports} ${request.method} ${target}`;
  const body = Buffer.concat(flows.client.chunks.map(({ bytes }) => bytes)).toString('latin1', 0, 1024);
  return [request.method, target, ...(sent?.headers ?? request.headers), body].join('\n');
}
