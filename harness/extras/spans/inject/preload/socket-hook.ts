/**
 * Intercepts the writes of outgoing connections, and injects faults there. This is below every client library and its
 * instrumentation, so a client span includes the fault, and above TLS, so the bytes are readable.
 */
import { Socket } from 'node:net';
import { INJECTED } from '../types.ts';
import { setImmediate, setTimeout } from './real-time.ts';

/** After the first bytes of a lost reply, the callee gets this long to finish. */
const LOST_REPLY_MS = 25;

type Done = (error?: Error | null) => void;
type Chunks = readonly { readonly chunk: Buffer | string; readonly encoding: BufferEncoding }[];

/** A write that has not reached the connection. A listener calls either `send` or `drop`. */
export interface Write {
  readonly socket: Socket;
  /** Returns a copy of the written bytes, or of the first `sizeMax` of them. */
  readonly bytes: (sizeMax?: number) => Buffer;
  /** Sends the write, or other bytes in its place. */
  readonly send: (bytes?: Buffer) => void;
  /** Reports success without sending. Later writes to the socket are dropped too. */
  readonly drop: () => void;
}

/** Where a socket leads: `host` as the application named it, or `path` for a Unix socket. */
export interface Destination {
  readonly host?: string | undefined;
  readonly path?: string | undefined;
}

const destinations = new WeakMap<Socket, Destination>();
const muted = new WeakSet<Socket>();

export const destinationOf = (socket: Socket): Destination => destinations.get(socket) ?? {};

export function onWrite(listener: (write: Write) => void): void {
  const { prototype } = Socket;
  /* oxlint-disable typescript/unbound-method -- They are called with `call` and `apply`. */
  const { connect, _write: write, _writev: writev } = prototype;
  /* oxlint-enable typescript/unbound-method */
  prototype.connect = function (this: Socket, ...args: unknown[]) {
    const [first, second] = args.flat();
    const byPosition = typeof first === 'string' && Number.isNaN(Number(first)) ? { path: first } : { host: second };
    const { host, path } = (typeof first === 'object' ? (first ?? {}) : byPosition) as Record<string, unknown>;
    destinations.set(this, { host: textOf(host), path: textOf(path) });
    muted.delete(this);
    return Reflect.apply(connect, this, args) as Socket;
  };
  const intercept = (socket: Socket, chunks: Chunks, done: Done, proceed: () => void): void => {
    if (muted.has(socket)) done();
    else if (!isOutgoing(socket) || socket.destroyed) proceed();
    else if (socket.connecting)
      whenSettled(socket, () => {
        intercept(socket, chunks, done, proceed);
      });
    else
      listener({
        socket,
        bytes: (sizeMax) => bytesOf(chunks, sizeMax),
        send: (bytes) => {
          if (bytes === undefined) proceed();
          else write.call(socket, bytes, 'buffer' as BufferEncoding, done);
        },
        drop: () => {
          muted.add(socket);
          done();
        },
      });
  };
  prototype._write = function (chunk: Buffer | string, encoding, done) {
    intercept(this, [{ chunk, encoding }], done, () => {
      write.call(this, chunk, encoding, done);
    });
  };
  prototype._writev = function (chunks, done) {
    intercept(this, chunks, done, () => writev?.call(this, chunks, done));
  };
}

const textOf = (value: unknown): string | undefined => (typeof value === 'string' && value !== '' ? value : undefined);

/** TLS that is started on an open connection, as database clients do, never calls `connect`. */
const isOutgoing = (socket: Socket): boolean =>
  destinations.has(socket) || ('encrypted' in socket && Reflect.get(socket, 'server') == null);

function whenSettled(socket: Socket, action: () => void): void {
  const settle = (): void => {
    socket.off('connect', settle).off('close', settle);
    action();
  };
  socket.on('connect', settle).on('close', settle);
}

function bytesOf(chunks: Chunks, sizeMax = Infinity): Buffer {
  const parts: Uint8Array[] = [];
  let size = 0;
  for (const { chunk, encoding } of chunks) {
    if (size >= sizeMax) break;
    const part =
      typeof chunk === 'string' ? Buffer.from(chunk.slice(0, sizeMax), encoding) : chunk.subarray(0, sizeMax);
    parts.push(part);
    size += part.length;
  }
  return Buffer.concat(parts);
}

/** The error that Node gives for a failed connection. */
export const networkError = (code: 'ECONNREFUSED' | 'ECONNRESET'): Error => {
  const syscall = code === 'ECONNREFUSED' ? 'connect' : 'read';
  return Object.assign(new Error(`${syscall} ${code} (${INJECTED})`), { code, syscall });
};

/** Drops the write and fails its connection. */
export function failConnection({ socket, drop }: Write, error: Error, onReset?: () => void): void {
  drop();
  setImmediate(() => {
    onReset?.();
    socket.destroy(error);
  });
}

/** Hides the socket's incoming bytes from its client, and resets it once the reply has come. */
export function loseReply(socket: Socket, onReset?: () => void): void {
  let isClosing = false;
  const push = socket.push.bind(socket);
  socket.push = (chunk: Buffer | null) => {
    // The client sends its body only after this interim reply.
    if (chunk?.toString('latin1', 0, 13) === 'HTTP/1.1 100 ') return push(chunk);
    if (!isClosing)
      setTimeout(() => {
        onReset?.();
        Reflect.deleteProperty(socket, 'push');
        socket.destroy(networkError('ECONNRESET'));
      }, LOST_REPLY_MS);
    isClosing = true;
    return true;
  };
}
