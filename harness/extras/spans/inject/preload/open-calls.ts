/** The client spans that are open in this process, and the writes that send them. */
import type { Socket } from 'node:net';
import { basename } from 'node:path';
import { firstText } from '../../../../core/operations/index.ts';
import { normalizeAttributes } from '../../conventions/index.ts';
import { peerPortOf, shapeOfSpan } from '../shapes.ts';
import type { CallShape } from '../types.ts';
import { findWords, wordsOf } from '../wire-words.ts';
import { SPAN_KIND, type SdkSpan } from './tracer-hook.ts';
import { elapsedMs, setTimeout } from './real-time.ts';

/** Some clients never end a span. Beyond this many, the oldest is forgotten. */
const OPEN_CALLS_MAX = 1000;
/** A publish that waits for no confirmation ends its span before it is written. */
const LATE_WRITE_MS = 5000;

/** What a span says about its call. */
interface Description extends CallShape {
  /** The database or messaging system. */
  readonly system: string | undefined;
  readonly port: number | undefined;
  /** What the call's bytes must contain. */
  readonly words: readonly string[];
}

export class OpenCall {
  readonly span: SdkSpan;
  readonly traceId: string;
  readonly spanId: string;
  readonly startMs = elapsedMs();
  /** The connection that it was written to. */
  socket: Socket | undefined;
  hasEnded = false;
  /** A client span inside this one, such as the driver's inside the ORM's, is the one that writes. */
  isWrapper = false;
  #description: Description | undefined;

  constructor(span: SdkSpan) {
    this.span = span;
    ({ traceId: this.traceId, spanId: this.spanId } = span.spanContext());
  }

  /** Read on first use, because instrumentations add attributes after they start the span. */
  get description(): Description {
    return (this.#description ??= describe(this.span, this.spanId));
  }
}

/** The environment comes first, because some SDKs read it only after the first spans have started. */
export function serviceOf(span: SdkSpan | undefined): string {
  const { OTEL_SERVICE_NAME, OTEL_RESOURCE_ATTRIBUTES = '' } = process.env;
  const named = OTEL_SERVICE_NAME || /(?:^|,)\s*service\.name=([^,]+)/u.exec(OTEL_RESOURCE_ATTRIBUTES)?.[1];
  return named ?? String(span?.resource.attributes['service.name'] ?? basename(process.argv[1] ?? 'node'));
}

function describe(span: SdkSpan, spanId: string): Description {
  const attributes = normalizeAttributes(span.attributes);
  const { protocol, label } = shapeOfSpan(attributes, span.name, span.kind === SPAN_KIND.producer);
  const system = firstText(attributes, ['db.system.name', 'messaging.system']);
  // A message carries its span's ID in a header.
  const words = protocol === 'database' ? wordsOf(attributes) : protocol === 'messaging' ? [spanId] : [];
  return { service: serviceOf(span), protocol, label, system, port: peerPortOf(attributes), words };
}

/** A call, and the position of its verb in the bytes if they have one. */
export interface SentCall {
  readonly call: OpenCall;
  readonly verbAt: number | undefined;
}

export class OpenCalls {
  readonly #calls = new Map<string, OpenCall>();
  /** The call that started in the current synchronous run of code, if any. */
  #current: OpenCall | undefined;

  add(span: SdkSpan, onEnd: (call: OpenCall) => void): OpenCall {
    const call = new OpenCall(span);
    const parent = this.#calls.get(span.parentSpanContext?.spanId ?? span.parentSpanId ?? '');
    if (parent !== undefined && !/connect$/iu.test(span.name)) parent.isWrapper = true;
    if (this.#calls.size >= OPEN_CALLS_MAX) this.#calls.delete(this.#calls.keys().next().value ?? '');
    this.#calls.set(call.spanId, call);
    this.#current = call;
    void Promise.resolve().then(() => (this.#current = undefined));
    const { end } = span;
    span.end = (...args) => {
      call.hasEnded = true;
      onEnd(call);
      const forget = (): boolean => this.#calls.delete(call.spanId);
      if (span.kind === SPAN_KIND.producer && call.socket === undefined) setTimeout(forget, LATE_WRITE_MS).unref();
      else forget();
      return end.apply(span, args);
    };
    return call;
  }

  get(spanId: string): OpenCall | undefined {
    return this.#calls.get(spanId);
  }

  all(): OpenCall[] {
    return [...this.#calls.values()];
  }

  /** The unsent calls that a write to this socket may hold. */
  waitingFor({ remotePort }: Socket): OpenCall[] {
    return this.all().filter((call) => {
      if (call.socket !== undefined || call.isWrapper) return false;
      const { protocol, port, words } = call.description;
      if (port !== undefined && remotePort !== undefined && port !== remotePort) return false;
      return protocol === 'tcp' ? port === remotePort && port !== undefined : words.length > 0;
    });
  }

  /** Finds the waiting calls in a write, and marks them as sent. Equal calls are sent in the order in which they started. */
  take(waiting: readonly OpenCall[], socket: Socket, bytes: Buffer): readonly SentCall[] {
    const current = waiting.find((call) => call === this.#current);
    let text = bytes.toString('latin1').toLowerCase();
    const sent: SentCall[] = [];
    for (const call of current === undefined ? waiting : [current, ...waiting.filter((one) => one !== current)]) {
      const { words, protocol } = call.description;
      const range = words.length === 0 ? undefined : findWords(text, words);
      if (range === undefined) continue;
      sent.push({ call, verbAt: protocol === 'database' ? range.start : undefined });
      text = text.slice(0, range.start) + ' '.repeat(range.end - range.start) + text.slice(range.end);
    }
    // A prepared statement that the server already knows is sent without its text.
    const isPrepared = current?.description.protocol === 'database' && current.description.port !== undefined;
    const wordless = isPrepared || current?.description.protocol === 'tcp' ? current : waiting.find(isPlain);
    if (sent.length === 0 && wordless !== undefined) sent.push({ call: wordless, verbAt: undefined });
    for (const { call } of sent) {
      call.socket = socket;
      if (call.hasEnded) this.#calls.delete(call.spanId);
    }
    return sent.sort((a, b) => (a.verbAt ?? 0) - (b.verbAt ?? 0));
  }
}

/** Whether nothing is known about the call's protocol. */
export const isPlain = ({ description }: OpenCall): boolean => description.protocol === 'tcp';
