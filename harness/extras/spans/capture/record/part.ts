/**
 * The parts that a recording process reports: the start of a request, a piece of its body, its end and so on. Each part
 * is sent as soon as it is known, so a killed process loses nothing. Times are on the machine's monotonic clock, which
 * all processes share.
 */

/** Header names and values in turn, as in Node's `rawHeaders`. */
export type RawHeaders = readonly string[];

/** Which side of an exchange sent some data. */
export type Sender = 'client' | 'server';

/** A Node process that loaded the preload. Its worker threads send none. */
export interface ProcessPart {
  readonly kind: 'process';
  readonly pid: number;
  readonly parentPid: number;
  readonly folder: string;
  /** The script and its arguments. */
  readonly argv: readonly string[];
}

/** A server. All servers with one request listener count as one. */
export interface ServerPart {
  readonly kind: 'server';
  readonly id: string;
  readonly timeMs: number;
  /** The stack trace of its creation. */
  readonly stack: string;
}

/** The start of one process's record of an exchange. */
export interface RequestPart {
  readonly kind: 'request';
  /** 16 hexadecimal digits, which become a span ID. */
  readonly id: string;
  readonly timeMs: number;
  readonly role: 'client' | 'server' | 'proxy';
  readonly method: string;
  readonly url: string;
  readonly headers: RawHeaders;
  readonly pid?: number | undefined;
  /** `OTEL_SERVICE_NAME`, or the name that a proxy gives its target. */
  readonly service?: string | undefined;
  /** For a client, the ID of the request that its process was handling. */
  readonly cause?: string | undefined;
  /** For a server, the ID of its `ServerPart`. */
  readonly server?: string | undefined;
  /** The client's and the server's port of the connection on which the request arrived. */
  readonly ports?: string | undefined;
}

/** The request left on a connection. */
export interface SentPart {
  readonly kind: 'sent';
  readonly id: string;
  readonly ports?: string | undefined;
  /** Replaces the headers, which instrumentation may have added to. */
  readonly headers?: RawHeaders | undefined;
}

export interface ResponsePart {
  readonly kind: 'response';
  readonly id: string;
  readonly timeMs: number;
  readonly status: number;
  readonly headers: RawHeaders;
}

/** Comes with bytes of a body or a WebSocket, as they were on the wire but without chunked encoding. */
interface DataPart {
  readonly kind: 'data';
  readonly id: string;
  readonly timeMs: number;
  readonly from: Sender;
  /** The limit was reached, and no more bytes are sent. */
  readonly isCut?: boolean | undefined;
}

export interface EndPart {
  readonly kind: 'end';
  readonly id: string;
  readonly timeMs: number;
  readonly error?: string | undefined;
}

/** Something happened that cannot be recorded. With an `id`, it was a call that was made for that request. */
interface GapPart {
  readonly kind: 'gap';
  readonly id?: string | undefined;
  readonly reason: string;
  readonly path?: string | undefined;
}

export type Part = ProcessPart | ServerPart | RequestPart | SentPart | ResponsePart | DataPart | EndPart | GapPart;

/** Takes a part. It must copy the bytes if it keeps them. */
export type Sink = (part: Part, bytes?: Uint8Array) => void;

/** The values of a header, joined by commas. `name` is in lowercase. */
export function headerOf(headers: RawHeaders, name: string): string | undefined {
  let value: string | undefined;
  for (let at = 0; at < headers.length; at += 2)
    if (headers[at]?.toLowerCase() === name)
      value = `${value === undefined ? '' : `${value}, `}${headers[at + 1] ?? ''}`;
  return value;
}

/** True for a response that goes on as server-sent events or WebSocket frames. */
export const isStream = ({ status, headers }: Pick<ResponsePart, 'status' | 'headers'>): boolean =>
  status === 101 || /^text\/event-stream\b/i.test(headerOf(headers, 'content-type') ?? '');
