import { createHash, timingSafeEqual } from 'node:crypto';
import { decodeOtlpJson, loadProtobuf, MalformedSpans, parseJson, type Span } from '../spans/index.ts';

/** What a receiver does with requests, whatever their transport. */
export interface IntakeOptions {
  /**
   * Receives the valid spans of a request, and the request as OTLP/JSON. The request is acknowledged when this returns.
   * Return `'full'` to refuse it with a retryable error.
   */
  readonly onSpans: (spans: readonly Span[], document: unknown) => unknown;
  /** Called when spans are lost for good. `spans` is their number, or null if the entire request was unreadable. */
  readonly onRejected?: (reason: string, spans: number | null) => void;
  /** The largest request, before and after decompression. Default: 64 MiB, as the OTLP specification recommends. */
  readonly requestBytesMax?: number | undefined;
  /** If set, requests need the header `Authorization: Bearer TOKEN`. */
  readonly token?: string | undefined;
}

export type Encoding = 'json' | 'protobuf';

export type ExportResult =
  | { readonly kind: 'accepted'; readonly response: object }
  | { readonly kind: 'malformed' | 'full'; readonly message: string };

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
export const REQUEST_TIMEOUT_MS = 30_000;
const REQUEST_BYTES_MAX = 64 * 1024 * 1024;
/** Request bodies read at the same time. Further requests wait, held back by the transport's flow control. */
const READERS_MAX = 32;

/** Admits, decodes and counts export requests. */
export class Intake {
  readonly counts: ReceiverCounts = { requests: 0, otherSignals: 0, unknownPaths: 0, unauthorized: 0 };
  readonly requestBytesMax: number;
  /** When the last trace request ended, by `performance.now()`. */
  lastActiveMs = 0;
  readonly #options: IntakeOptions;
  readonly #reading = new Set<() => void>();
  readonly #waiting = new Set<() => void>();

  constructor(options: IntakeOptions) {
    this.#options = options;
    this.requestBytesMax = options.requestBytesMax ?? REQUEST_BYTES_MAX;
  }

  get isBusy(): boolean {
    return this.#reading.size > 0;
  }

  authorize(header: unknown): boolean {
    const { token } = this.#options;
    if (token === undefined) return true;
    const given = /^Bearer +(.+)$/i.exec(String(header))?.[1];
    if (given !== undefined && timingSafeEqual(digestOf(given), digestOf(token))) return true;
    this.counts.unauthorized++;
    return false;
  }

  /** Calls `read` when the request may read its body. Call the returned function when the request ends. */
  admit(read: () => void): () => void {
    this.#waiting.add(read);
    this.#startWaiting();
    return () => {
      this.#waiting.delete(read);
      this.#reading.delete(read);
      this.lastActiveMs = performance.now();
      this.#startWaiting();
    };
  }

  /** Records that a trace request was lost. */
  reject(reason: string): void {
    this.#options.onRejected?.(`an OTLP request was rejected: ${reason}`, null);
  }

  async export(body: Buffer, encoding: Encoding): Promise<ExportResult> {
    try {
      const document = encoding === 'json' ? parseJson(body) : (await loadProtobuf()).otlpJsonOfProtobuf(body);
      const { spans, rejected } = decodeOtlpJson(document, { source: RECEIVER_SOURCE, line: this.counts.requests + 1 });
      this.counts.requests++;
      if ((await this.#options.onSpans(spans, document)) === 'full')
        return { kind: 'full', message: 'the receiver is full; retry later' };
      const [errorMessage] = rejected;
      if (errorMessage === undefined) return { kind: 'accepted', response: {} };
      this.#options.onRejected?.(errorMessage, rejected.length);
      return {
        kind: 'accepted',
        response: { partialSuccess: { rejectedSpans: String(rejected.length), errorMessage } },
      };
    } catch (error) {
      // No request may stop the receiver, so unexpected errors are also counted as lost spans.
      const message = error instanceof MalformedSpans ? error.message : String(error);
      this.reject(message);
      return { kind: 'malformed', message };
    }
  }

  #startWaiting(): void {
    for (const read of this.#waiting) {
      if (this.#reading.size >= READERS_MAX) return;
      this.#waiting.delete(read);
      this.#reading.add(read);
      read();
    }
  }
}

const digestOf = (text: string): Buffer => createHash('sha256').update(text).digest();
