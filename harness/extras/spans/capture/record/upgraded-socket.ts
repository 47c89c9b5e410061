import type { Socket } from 'node:net';
import type { Sender } from './part.ts';
import { bytesOf, parseHead, type Recording } from './recording.ts';
import { before } from './wrap.ts';

const HEAD_BYTES_MAX = 1024 * 1024;

/** Records the bytes of a connection that has left HTTP. `local` is this process's end, and `head` has already arrived. */
export function recordUpgradedSocket(recording: Recording, socket: Socket, local: Sender, head: unknown): void {
  const remote = local === 'client' ? 'server' : 'client';
  // A server writes its reply to the handshake on the socket itself.
  let reply = local === 'server' ? Buffer.alloc(0) : undefined;
  const onWrite = (_: Socket, [chunk, encoding]: readonly unknown[]): void => {
    if (reply === undefined) {
      recording.data(local, chunk, encoding);
      return;
    }
    const bytes = Buffer.concat([reply, bytesOf(chunk, encoding) ?? Buffer.alloc(0)]);
    const end = bytes.indexOf('\r\n\r\n');
    reply = end < 0 ? bytes.subarray(0, HEAD_BYTES_MAX) : undefined;
    if (end < 0) return;
    const { status, headers } = parseHead(bytes.toString('latin1', 0, end));
    recording.response(status, headers);
    recording.data(local, bytes.subarray(end + 4));
  };
  recording.data(remote, head);
  before(socket, 'write', onWrite);
  before(socket, 'end', onWrite);
  before(socket, 'push', (_, [chunk]) => {
    recording.data(remote, chunk);
  });
  socket.once('close', () => {
    recording.end(reply === undefined ? undefined : 'ECONNRESET');
  });
}
