/** The model of an HTTP exchange, which HAR files and live captures are read into. It still holds credentials. */
import type { StatedGap } from '../../../core/trace/index.ts';

export type { StatedGap };

/** The default limit on the recorded part of one body or stream message. */
export const BODY_BYTES_MAX = 1024 * 1024;

/** Headers in their recorded order and case. A name may repeat. */
export type Headers = readonly (readonly [name: string, value: string])[];

/** A body after its `Content-Encoding` was removed. */
export interface Body {
  /** The content as text. Empty for binary content. */
  readonly text: string;
  /** `cut`: `text` is only the start of the body. `removed`: there was a body, but it was not recorded. */
  readonly loss?: 'cut' | 'removed' | undefined;
}

/** The request of an exchange. */
interface ExchangeRequest {
  readonly method: string;
  /** An absolute URL. */
  readonly url: string;
  readonly headers: Headers;
  readonly body?: Body | undefined;
}

/** The response of an exchange. */
interface ExchangeResponse {
  readonly status: number;
  readonly headers: Headers;
  /** For an event stream without `Exchange.messages`, the events are read from this text. */
  readonly body?: Body | undefined;
  /** When the headers arrived. Default: `Exchange.endMs`. */
  readonly startMs?: number | undefined;
}

/** A server-sent event, or a text or binary WebSocket message. */
export interface StreamMessage {
  readonly from: 'client' | 'server';
  readonly timeMs: number;
  /** Present if its time is unknown: it came between `timeMs` and this time. */
  readonly latestMs?: number | undefined;
  /** The `event` field of a server-sent event. */
  readonly event?: string | undefined;
  /** The `id` field of a server-sent event. */
  readonly id?: string | undefined;
  readonly data: Body;
}

/** One request and its response. Times are milliseconds since the epoch, with fractions. */
export interface Exchange {
  readonly request: ExchangeRequest;
  /** Undefined if no response came. */
  readonly response?: ExchangeResponse | undefined;
  /** Why the response is missing or incomplete, such as `ECONNRESET`. */
  readonly error?: string | undefined;
  readonly startMs: number;
  /** When the response ended or the exchange failed. For an open stream, the last time it was observed. */
  readonly endMs: number;
  /** The events of an event stream, or the messages of a WebSocket, in order. */
  readonly messages?: readonly StreamMessage[] | undefined;
  /** The service that sent the request. Default: unknown, which events show as `(external)`. */
  readonly caller?: string | undefined;
  /** The service that received the request. Default: the URL's host. */
  readonly callee?: string | undefined;
  /** The ends whose names the recorder made up. */
  readonly guessedNames?: readonly ('caller' | 'callee')[] | undefined;
  /** What the recorder could not see around this exchange. */
  readonly gaps?: readonly StatedGap[] | undefined;
  /** 32 hexadecimal digits. Default: from the `traceparent` header, or else a new trace. */
  readonly traceId?: string | undefined;
  /** 16 hexadecimal digits. The exchanges that this one caused have it as their `parentSpanId`. */
  readonly spanId?: string | undefined;
  /** The ID of the caller's own span, if there is a `caller`. */
  readonly clientSpanId?: string | undefined;
  /** The `spanId` of the exchange that the caller was handling. */
  readonly parentSpanId?: string | undefined;
}

/** The first value of a header, by its lowercase name. */
export const headerOf = (headers: Headers, name: string): string | undefined =>
  headers.find(([other]) => other.length === name.length && other.toLowerCase() === name)?.[1];
