/** What the parts of the preload share. */
import type { Socket } from 'node:net';
import { normalizeAttributes } from '../../conventions/index.ts';
import type { Decider, Decision } from '../decider.ts';
import type { Peer } from '../guard.ts';
import { describeHttp, isExport, traceparentOf, type HttpHead } from '../http-call.ts';
import { shapeOfSpan } from '../shapes.ts';
import { Bystanders } from './bystanders.ts';
import { CAPTURE_VARIABLE, CapturedRequests, type CapturedIds } from './captured-requests.ts';
import { OpenCalls, serviceOf } from './open-calls.ts';
import { destinationOf } from './socket-hook.ts';
import { onSpanStart, SPAN_KIND, type SdkSpan } from './tracer-hook.ts';
import { epochMs } from './real-time.ts';

/** What is known of an HTTP/1 request from its connection. */
interface Connection {
  readonly clientPort: number | undefined;
  readonly captured: CapturedIds | undefined;
}

export class ProcessState {
  /** Undefined without `--capture`. */
  readonly captured: CapturedRequests | undefined;
  readonly calls = new OpenCalls();
  readonly bystanders: Bystanders;
  /** By local port, the hosts that connections reach through a forward proxy. */
  readonly tunnels = new Map<number | undefined, string>();
  readonly decider: Decider;
  #service = serviceOf(undefined);

  constructor(decider: Decider) {
    this.decider = decider;
    this.bystanders = new Bystanders(this.calls, decider);
    if (process.env[CAPTURE_VARIABLE] !== undefined) this.captured = new CapturedRequests(decider, () => this.#service);
    onSpanStart((span) => {
      this.#started(span);
    });
    process.on('uncaughtExceptionMonitor', (error) => {
      if (process.listenerCount('uncaughtException') > 0 || process.hasUncaughtExceptionCaptureCallback()) return;
      decider.note({ type: 'crash', service: this.#service, message: String(error), atMs: epochMs() });
    });
  }

  peerOf(socket: Socket): Peer {
    const tunnel = this.tunnels.get(socket.localPort);
    if (tunnel !== undefined) return { address: tunnel };
    const { host, path } = destinationOf(socket);
    if (path !== undefined) return { address: 'localhost' };
    const name = host ?? (Reflect.get(socket, 'servername') as unknown);
    return { address: socket.remoteAddress ?? 'an unknown host', name: typeof name === 'string' ? name : undefined };
  }

  /**
   * Decides the fault of an HTTP request. A request that no span or capture records gets none, since the result could
   * not be checked.
   */
  decideHttp(head: HttpHead, peer: Peer, connection?: Connection): Decision | undefined {
    if (isExport(head)) return undefined;
    const ids = traceparentOf(head) ?? this.#propagatedIn(head) ?? connection?.captured;
    if (ids === undefined) return undefined;
    const open = this.calls.get(ids.spanId);
    const clientPort = connection?.clientPort;
    return this.decider.decide(
      { ...describeHttp(head), ...ids, clientPort, service: open ? serviceOf(open.span) : this.#service },
      peer,
    );
  }

  /** B3, Jaeger and X-Ray headers also hold the span's ID. */
  #propagatedIn({ headers }: HttpHead): { requestId: string; spanId: string } | undefined {
    const text = Object.values(headers).join();
    const call = this.calls.all().find(({ spanId }) => text.includes(spanId));
    return call && { requestId: call.traceId, spanId: call.spanId };
  }

  #started(span: SdkSpan): void {
    this.#service = serviceOf(span);
    if (span.kind === SPAN_KIND.client || span.kind === SPAN_KIND.producer)
      this.calls.add(span, (call) => {
        this.bystanders.ended(call);
      });
    if (span.kind !== SPAN_KIND.server && span.kind !== SPAN_KIND.consumer) return;
    const { label } = shapeOfSpan(normalizeAttributes(span.attributes), span.name, false);
    this.decider.note({ type: 'entry', requestId: span.spanContext().traceId, entry: `${this.#service} ${label}` });
  }
}
