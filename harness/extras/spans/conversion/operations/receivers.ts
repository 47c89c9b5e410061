/** Interprets a client span that has several server spans. */
import { http } from '../../conventions/index.ts';
import type { Span } from '../../../../sources/span-files/span.ts';
import { timeSlice } from './batches.ts';
import { isMessageEnd, isSameService, type SpanNode, type SpanTree } from './span-tree.ts';

const TARGET_KEY = /^(?:url\.|http\.(?:url|target|path)$)/u;

/** Drops the server spans of a transport, and gives each redirect or retry its own part of the client span. */
export function separateAttempts({ nodes }: SpanTree): void {
  for (const client of nodes) {
    if (client.role !== 'client' || client.receivers.length < 2) continue;
    client.receivers.sort((one, other) => one.span.startMs - other.span.startMs);
    const attempts = client.receivers.filter((receiver) => !isTransport(receiver, client));
    for (const receiver of client.receivers) if (!attempts.includes(receiver)) ignoreTransport(receiver);
    client.receivers = attempts;
    if (attempts.length < 2 || !attempts.slice(0, -1).every(isRedirectOrRefusal)) continue;
    for (const [index, receiver] of attempts.entries())
      receiver.senders = [
        { ...client, attemptOf: client.span.spanId, span: attemptOf(client.span, index, attempts.length) },
      ];
  }
}

const statusOf = ({ span }: SpanNode): number => Number(span.attributes['http.response.status_code']);
const pathOf = (node: SpanNode | undefined): string => String(node?.span.attributes['url.path']).replace(/\/$/u, '');
const isRedirectOrRefusal = (receiver: SpanNode): boolean => statusOf(receiver) >= 300;

/** The HTTP request that carried a higher-level one, or a redirect that only adds or removes a trailing slash. */
function isTransport(receiver: SpanNode, { receivers, convention }: SpanNode): boolean {
  if (receiver.convention !== http) return false;
  if (convention !== http)
    return receivers.some((one) => one.convention === convention && isSameService(one, receiver));
  const last = receivers.at(-1);
  return receiver !== last && Math.floor(statusOf(receiver) / 100) === 3 && pathOf(receiver) === pathOf(last);
}

/**
 * Ignores a server span that only carried another request, and a proxy's spans for it, which would otherwise look like
 * a request of their own. Other calls below it are kept.
 */
function ignoreTransport(receiver: SpanNode): void {
  const found = [receiver];
  for (const node of found) {
    if (node.role === 'client' || node.role === 'server' || node === receiver) node.role = 'ignored';
    if (Math.floor(statusOf(receiver) / 100) !== 3) return;
    found.push(...node.children.filter((child) => !isMessageEnd(child) || statusOf(child) === statusOf(receiver)));
  }
}

/**
 * The part of a client span that stands for one attempt. The recorded span has the URL of only one attempt, and the
 * outcome of the last.
 */
function attemptOf(span: Span, index: number, count: number): Span {
  const isLast = index === count - 1;
  const kept = Object.entries(span.attributes).filter(
    ([key]) => !TARGET_KEY.test(key) && (isLast || !key.endsWith('status_code')),
  );
  const status = isLast ? span.status : 'ok';
  return { ...span, ...timeSlice(span, index, count), attributes: Object.fromEntries(kept), status };
}
