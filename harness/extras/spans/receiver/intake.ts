import { createHash, timingSafeEqual } from 'node:crypto';
import type { Readable } from 'node:stream';
import {
  decodeOtlpJson,
  exceedsJsonValues,
  loadProtobuf,
  MalformedSpans,
  parseJson,
  SharingParsers,
  type Span,
} from '../../../sources/span-files/index.ts';
import { inflate } from './inflate.ts';
import { DECODERS_MAX, limitsOf, type Limits } from './limits.ts';
import { tooLarge, type Refusal } from './refusal.ts';
import { TraceIdSearch } from './trace-id-search.ts';
import { Uploads, type Body } from './uploads.ts';

/** What a receiver does with requests, whatever their transport. */
export interface IntakeOptions {
  /**
   * Receives the valid spans of a request, and the request as OTLP/JSON. The request is acknowledged when this returns.
   * Return `'full'` to refuse it with a retryable error.
   */
  readonly onSpans: (spans: readonly Span[], document: unknown) => unknown;
  /** Called when spans are lost for good. `spans` is their number, or null if the entire request was unreadable. */
  readonly onRejected?: (reason: string, spans: number | null) => void;
  /** Called with the IDs of the traces that have lost spans, as far as they can be found in the rejected request. */
  readonly onDamaged?: (traceIds: readonly string[]) => void;
  /** The largest request, before and after decompression. Default: 64 MiB, as OTLP recommends, or a 32nd of a small heap. */
  readonly requestBytesMax?: number | undefined;
  /** The most JSON values or protobuf fields in a request. Default: one for every 16 bytes of the largest request. */
  readonly valuesMax?: number | undefined;
  /** The most bytes of all request bodies in memory. Default: 256 MiB, or twice the largest request. */
  readonly uploadBytesMax?: number | undefined;
  /** If set, requests need the header `Authorization: Bearer TOKEN`. */
  readonly token?: string | undefined;
  /** Spans with equal attributes share one frozen object. The `document` of `onSpans` is then not plain OTLP/JSON. */
  readonly shareAttributes?: boolean | undefined;
}

export type Encoding = 'json' | 'protobuf';

export type ExportResult = { readonly kind: 'accepted'; readonly response: object } | Refusal;

/** A request body without the transport's framing. */
export interface Message extends Body {
  readonly encoding: Encoding;
  readonly isCompressed: boolean;
}

/** How a transport wraps its messages. */
export interface Framing {
  /** The length that the headers or the first bytes announce, or 0. */
  readonly declaredBytes: (start: Buffer) => number;
  readonly unwrap: (body: Body) => Message;
}

/** Counters of a receiver's traffic. */
export interface ReceiverCounts {
  /** Decoded trace requests. */
  requests: number;
  /** Requests with metrics or logs, which are acknowledged and discarded. */
  otherSignals: number;
  /** POST requests to a path that OTLP does not define. */
  unknownPaths: number;
  unauthorized: number;
}

/** The source name of received spans. Their line is the number of their request. */
export const RECEIVER_SOURCE = '<otlp>';

/** Reads, decodes and counts export requests. */
export class Intake {
  readonly counts: ReceiverCounts = { requests: 0, otherSignals: 0, unknownPaths: 0, unauthorized: 0 };
  /** When the last trace request ended, by `performance.now()`. */
  lastActiveMs = 0;
  readonly #options: IntakeOptions;
  readonly #limits: Limits;
  readonly #uploads: Uploads;
  readonly #waitingToDecode: (() => void)[] = [];
  #decoding = 0;
  #sharing: SharingParsers | undefined;
  #active = 0;

  constructor(options: IntakeOptions) {
    this.#options = options;
    this.#limits = limitsOf(options);
    this.#uploads = new Uploads(this.#limits);
  }

  get isBusy(): boolean {
    return this.#active > 0;
  }

  authorize(header: unknown): boolean {
    const { token } = this.#options;
    if (token === undefined) return true;
    const given = /^Bearer +(.+)$/i.exec(String(header))?.[1];
    if (given !== undefined && timingSafeEqual(digestOf(given), digestOf(token))) return true;
    this.counts.unauthorized++;
    return false;
  }

  /** Handles a trace request. The receiver is busy until `reply` has sent the response. */
  async receive(source: Readable, framing: Framing, reply: (result: ExportResult) => Promise<unknown>): Promise<void> {
    this.#active++;
    try {
      await reply(
        await this.#uploads.read(source, framing.declaredBytes, (body) => this.#inTurn(framing.unwrap(body))),
      );
    } finally {
      this.#active--;
      this.lastActiveMs = performance.now();
    }
  }

  async #inTurn(message: Message): Promise<ExportResult> {
    if (this.#decoding < DECODERS_MAX) this.#decoding++;
    else await new Promise<void>((resolve) => this.#waitingToDecode.push(resolve));
    try {
      return await this.#export(message);
    } finally {
      const next = this.#waitingToDecode.shift();
      if (next === undefined) this.#decoding--;
      else next();
    }
  }

  async #export({ bytes, refusal, encoding, isCompressed }: Message): Promise<ExportResult> {
    const content = isCompressed ? await inflate(bytes, this.#limits.requestBytesMax) : bytes;
    // Drop the trace IDs of the earlier refusal, because they were searched for in the compressed bytes.
    const earlier = isCompressed && refusal !== undefined ? { ...refusal, traceIds: undefined } : refusal;
    if ('kind' in content) return this.#reject({ ...(earlier ?? content), traceIds: content.traceIds }, bytes);
    if (earlier !== undefined) return this.#reject(earlier, content);
    try {
      const { valuesMax } = this.#limits;
      const protobuf = encoding === 'protobuf' ? await loadProtobuf() : undefined;
      if ((protobuf?.exceedsProtobufFields ?? exceedsJsonValues)(content, valuesMax))
        return this.#reject(tooLarge(`${valuesMax} values`), content);
      const sharing = this.#options.shareAttributes === true ? (this.#sharing ??= new SharingParsers()) : undefined;
      if (protobuf === undefined) return await this.#deliver(sharing?.parseJson(content) ?? parseJson(content));
      return await this.#deliver((sharing?.protobufParser(protobuf) ?? protobuf.otlpJsonOfProtobuf)(content));
    } catch (error) {
      // No request may stop the receiver, so unexpected errors are also counted as lost spans.
      const message = error instanceof MalformedSpans ? error.message : String(error);
      return this.#reject({ kind: 'malformed', message }, content);
    }
  }

  async #deliver(document: unknown): Promise<ExportResult> {
    const origin = { source: RECEIVER_SOURCE, line: this.counts.requests + 1 };
    const { spans, rejected, damagedTraceIds = [] } = decodeOtlpJson(document, origin);
    this.counts.requests++;
    if ((await this.#options.onSpans(spans, document)) === 'full')
      return { kind: 'full', message: 'the receiver is full; retry later' };
    const [errorMessage] = rejected;
    if (errorMessage === undefined) return { kind: 'accepted', response: {} };
    this.#options.onRejected?.(errorMessage, rejected.length);
    this.#options.onDamaged?.(damagedTraceIds);
    return { kind: 'accepted', response: { partialSuccess: { rejectedSpans: String(rejected.length), errorMessage } } };
  }

  /** Records that a trace request was lost. */
  #reject(refusal: Refusal, content: Buffer): Refusal {
    this.#options.onRejected?.(`an OTLP request was rejected: ${refusal.message}`, null);
    this.#options.onDamaged?.([...(refusal.traceIds ?? new TraceIdSearch().add(content).found)]);
    return refusal;
  }
}

const digestOf = (text: string): Buffer => createHash('sha256').update(text).digest();
