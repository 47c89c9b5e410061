/** Finds the spans that recorded a call. */
import { normalizeAttributes } from '../conventions/index.ts';
import type { Span } from '../../../sources/span-files/index.ts';
import type { CallRecord } from './ledger.ts';
import { peerPortOf, shapeOfSpan } from './shapes.ts';
import type { FaultAction } from './types.ts';

/** Some SDKs round a span's start to a millisecond, as the ledger does. */
const TOLERANCE_MS = 2;

const isOutgoing = ({ kind }: Span): boolean => kind === 'client' || kind === 'producer';

export class SpanIndex {
  /** By span ID alone, because a capture may move a span into its caller's trace. */
  readonly #byId: ReadonlyMap<string | undefined, Span>;
  readonly #children: ReadonlyMap<string | undefined, readonly Span[]>;
  /** Client spans by their start. */
  readonly #outgoing: readonly Span[];
  readonly #longestMs: number;
  readonly #taken = new Set<Span>();

  constructor(spans: readonly Span[]) {
    this.#byId = new Map(spans.map((span) => [span.spanId, span]));
    this.#children = Map.groupBy(spans, ({ parentSpanId }) => parentSpanId);
    this.#outgoing = spans.filter(isOutgoing).sort((a, b) => a.startMs - b.startMs);
    this.#longestMs = this.#outgoing.reduce((longest, span) => Math.max(longest, span.endMs - span.startMs), 0);
  }

  get(spanId: string | undefined): Span | undefined {
    return this.#byId.get(spanId);
  }

  /** The call's client span. Without a span ID, concurrent calls can leave several candidates, the likeliest first. */
  candidates(call: CallRecord, fault: FaultAction | undefined): readonly Span[] {
    if (call.spanId !== undefined || call.protocol === 'http') {
      // An SDK may send no trace context. Then its span is the only one that is open to the proxy's port.
      const open =
        call.serverPort === undefined ? [] : this.#openAt(call.atMs).filter(({ endMs }) => endMs > call.atMs);
      const senders = open.filter(({ attributes }) => peerPortOf(normalizeAttributes(attributes)) === call.serverPort);
      return senders.length === 1 ? senders : [this.#byId.get(call.spanId) ?? []].flat();
    }
    const fitting = this.#openAt(call.atMs).filter((span) => fits(span, call));
    const affected = fault === undefined ? [] : fitting.filter((span) => showsFault(span, call, fault));
    const found = (affected.length > 0 ? affected : fitting).sort(
      (a, b) => Number(this.#taken.has(a)) - Number(this.#taken.has(b)),
    );
    if (found[0] !== undefined) this.#taken.add(found[0]);
    return found;
  }

  /** The calls through a TCP proxy that failed while this one had its connection reset. They may have shared it. */
  failedWith({ serverPort, atMs }: CallRecord, span: Span | undefined): readonly Span[] {
    if (serverPort === undefined) return [];
    return [...this.#openAt(atMs), ...this.#openAt(span?.endMs ?? atMs)].filter(
      ({ status, attributes }) => status === 'error' && peerPortOf(normalizeAttributes(attributes)) === serverPort,
    );
  }

  /** The IDs of a client span, of the client spans around it, and of its server spans. */
  spanIdsAround(spanId: string): readonly string[] {
    const ids = new Set([spanId]);
    let span = this.#byId.get(spanId);
    while (span !== undefined) {
      span = this.#byId.get(span.parentSpanId);
      if (span === undefined || !isOutgoing(span) || ids.has(span.spanId)) break;
      ids.add(span.spanId);
    }
    const servers = this.#children.get(spanId)?.filter(({ kind }) => kind === 'server') ?? [];
    return [...ids, ...servers.map((server) => server.spanId)];
  }

  #openAt(atMs: number): Span[] {
    let [low, high] = [0, this.#outgoing.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.#outgoing[middle]?.startMs ?? 0) <= atMs + TOLERANCE_MS) low = middle + 1;
      else high = middle;
    }
    const open: Span[] = [];
    for (let index = low - 1; index >= 0; index--) {
      const span = this.#outgoing[index];
      if (span === undefined || span.startMs + this.#longestMs + TOLERANCE_MS < atMs) break;
      if (span.endMs + TOLERANCE_MS >= atMs) open.push(span);
    }
    return open.reverse();
  }
}

function fits(span: Span, call: CallRecord): boolean {
  const attributes = normalizeAttributes(span.attributes);
  const port = peerPortOf(attributes);
  if (port !== undefined && call.serverPort !== undefined && port !== call.serverPort) return false;
  const { protocol, label } = shapeOfSpan(attributes, span.name, span.kind === 'producer');
  if (call.protocol === 'tcp') return port !== undefined;
  if (protocol !== call.protocol) return false;
  // A span may hide the key of a cache command.
  return label === call.label || (protocol === 'database' && label === call.label.split(' ')[0]);
}

const showsFault = (span: Span, call: CallRecord, fault: FaultAction): boolean =>
  fault.kind === 'delay' ? span.endMs + TOLERANCE_MS >= call.atMs + fault.delayMs : span.status === 'error';
