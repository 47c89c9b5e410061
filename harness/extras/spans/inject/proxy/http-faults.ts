/** Faults for the requests that pass through an HTTP proxy. */
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ProxiedCall } from '../../capture/index.ts';
import type { Decider, NewCall } from '../decider.ts';
import { describeHttp, isExport, traceparentOf, UNAVAILABLE_BODY } from '../http-call.ts';

export async function handleRequest(call: ProxiedCall, decider: Decider): Promise<void> {
  const { target, request, response, spanId, forward } = call;
  const { socket } = request;
  const head = { method: request.method ?? 'GET', target: request.url ?? '/', headers: request.headers };
  if (isExport(head)) return forward();
  const described: NewCall = {
    ...describeHttp(head),
    ...(traceparentOf(head) ?? { requestId: randomUUID(), spanId, serverPort: socket.localPort }),
    ...(response === undefined && { kinds: ['delay', 'refuse'], limit: 'a WebSocket can only be delayed or refused' }),
    service: target.variable,
  };
  const fault = decider.decide(described, { address: new URL(target.url).hostname });
  if (fault === undefined) return forward();
  if (fault.kind === 'delay') {
    await sleep(fault.delayMs, null, { ref: false });
    if (!socket.destroyed) await forward();
  } else if (fault.kind === 'unavailable') {
    request.resume();
    response?.writeHead(503, { 'content-type': 'application/json' }).end(UNAVAILABLE_BODY);
  } else {
    if (fault.kind === 'lose-reply') await forward({ discardsReply: true });
    if (!socket.destroyed) socket.resetAndDestroy();
  }
}
