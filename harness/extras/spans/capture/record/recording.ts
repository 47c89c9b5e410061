/** Turns what one process observes of an exchange into parts. */
import type { Socket } from 'node:net';
import { headerOf, isStream, type RawHeaders, type RequestPart, type Sender, type Sink } from './part.ts';

/** Each direction of an event stream or a WebSocket may be this many times as long as a body. */
export const STREAM_LIMIT_FACTOR = 16;
/** A shorter write to a stream counts as this long, because recording it takes as much time. */
const STREAM_WRITE_BYTES_MIN = 128;
/** The bodies of static assets are not recorded: no pattern reads them, and a browser test loads megabytes of them. */
const ASSET_TYPE = /^(?:image|audio|video|font)\/|^text\/css|^\w+\/(?:javascript|wasm)\b/i;

// Saved now, because tests may replace these with fakes after the preload has run.
const nanoseconds = process.hrtime.bigint.bind(process.hrtime);
const { random } = Math;

/** The machine's monotonic clock, in milliseconds. */
export const nowMs = (): number => Number(nanoseconds() / 1000n) / 1000;

const randomHex = (): string =>
  Math.floor((1 + random()) * 2 ** 32)
    .toString(16)
    .slice(1);

/** 16 random hexadecimal digits. */
export const newId = (): string => randomHex() + randomHex();

/** Where recordings go, and how much of a body they keep. */
export interface Output {
  readonly sink: Sink;
  readonly bodyBytesMax: number;
}

/** One process's view of one exchange. */
export class Recording {
  readonly id = newId();
  readonly role: RequestPart['role'];
  readonly cause: string | undefined;
  hasResponse = false;
  readonly #output: Output;
  /** The bytes that may still be recorded, or null when no more are. */
  readonly #room: Record<Sender, number | null>;
  #writeBytesMin = 0;
  #ending: 'complete' | 'failed' | undefined;

  constructor(output: Output, request: Omit<RequestPart, 'kind' | 'id' | 'timeMs'>) {
    this.role = request.role;
    this.cause = request.cause;
    this.#output = output;
    this.#room = { client: output.bodyBytesMax, server: output.bodyBytesMax };
    output.sink({ kind: 'request', id: this.id, timeMs: nowMs(), ...request });
  }

  /** Records the connection on which the request leaves, once it is open. */
  sent(socket: Socket, headers?: RawHeaders): void {
    const send = (): void => {
      this.#output.sink({ kind: 'sent', id: this.id, ports: portsOf(socket.localPort, socket.remotePort), headers });
    };
    if (socket.connecting) socket.once('connect', send);
    else send();
  }

  response(status: number, headers: RawHeaders): void {
    // A server's `end` writes the headers if it has not done so yet.
    if (this.#ending === 'failed') return;
    this.hasResponse = true;
    const { sink, bodyBytesMax } = this.#output;
    if (isStream({ status, headers })) {
      this.#writeBytesMin = STREAM_WRITE_BYTES_MIN;
      this.#room.server = bodyBytesMax * STREAM_LIMIT_FACTOR;
      if (status === 101) this.#room.client = this.#room.server;
    } else if (ASSET_TYPE.test(headerOf(headers, 'content-type') ?? '')) this.#room.server = null;
    sink({ kind: 'response', id: this.id, timeMs: nowMs(), status, headers });
  }

  /** Takes the arguments of a stream's `write`, `end` or `push`, and ignores any that are not data. */
  data(from: Sender, chunk: unknown, encoding?: unknown): void {
    const room = this.#room[from];
    // A server may answer before it has read the request's body.
    if (room === null || (this.#ending !== undefined && from === 'server')) return;
    const bytes = bytesOf(chunk, encoding, room + 1);
    if (bytes === undefined || bytes.length === 0) return;
    const isCut = bytes.length > room || undefined;
    this.#room[from] = isCut ? null : Math.max(0, room - Math.max(bytes.length, this.#writeBytesMin));
    this.#output.sink({ kind: 'data', id: this.id, timeMs: nowMs(), from, isCut }, bytes.subarray(0, room));
  }

  /** Ends the recording. Later calls have no effect. */
  end(error?: string): void {
    if (this.#ending !== undefined) return;
    this.#ending = error === undefined ? 'complete' : 'failed';
    this.#output.sink({ kind: 'end', id: this.id, timeMs: nowMs(), error });
  }
}

/** Identifies a connection from either end. Undefined for a Unix socket. */
export const portsOf = (client: number | undefined, server: number | undefined): string | undefined =>
  client === undefined || server === undefined ? undefined : `${client}:${server}`;

/** Names an error by its code, as OpenTelemetry's `error.type` does. Its message could contain a credential. */
export function errorTypeOf(error: unknown): string {
  const { code, name } = Object(error) as { code?: unknown; name?: unknown };
  return typeof code === 'string' ? code : typeof name === 'string' ? name : 'Error';
}

/** Reads the first line and the headers of an HTTP/1 message. */
export function parseHead(head: string): { readonly status: number; readonly headers: RawHeaders } {
  const [first = '', ...lines] = head.split('\r\n');
  const headers: string[] = [];
  for (const line of lines) {
    const colon = line.indexOf(':');
    if (colon > 0) headers.push(line.slice(0, colon), line.slice(colon + 1).trim());
  }
  return { status: Number(first.split(' ')[1]), headers };
}

/**
 * The bytes of a written chunk. A long string is shortened before it is encoded, but never to fewer than `bytesMin`
 * bytes.
 */
export function bytesOf(chunk: unknown, encoding: unknown, bytesMin = Infinity): Buffer | undefined {
  if (ArrayBuffer.isView(chunk)) return Buffer.from(chunk.buffer, chunk.byteOffset, chunk.byteLength);
  if (typeof chunk !== 'string') return undefined;
  const known = typeof encoding === 'string' && Buffer.isEncoding(encoding) ? encoding : 'utf8';
  return Buffer.from(chunk.slice(0, 2 * bytesMin), known);
}

/** Reads headers that are given as text, as a list of names and values, or as an object. */
export function rawHeadersOf(headers: unknown): RawHeaders {
  if (typeof headers === 'string') return parseHead(`\r\n${headers}`).headers;
  const list: readonly unknown[] = Array.isArray(headers) ? headers : Object.entries(Object(headers) as object).flat();
  const textOf = (item: unknown): string => (Buffer.isBuffer(item) ? item.toString('latin1') : String(item));
  const raw: string[] = [];
  for (let at = 0; at < list.length; at += 2)
    for (const value of [list[at + 1]].flat()) raw.push(textOf(list[at]), textOf(value));
  return raw;
}
