// Stands in for PostgreSQL, so that the example needs no server. It speaks the wire protocol and accepts every statement.
import { once } from 'node:events';
import { createServer } from 'node:net';

/** @type {(type: string, body?: string) => Buffer} */
const message = (type, body = '') => {
  const bytes = Buffer.from(`${type}\0\0\0\0${body}`);
  bytes.writeInt32BE(bytes.length - 1, 1);
  return bytes;
};
const DONE = message('C', 'INSERT 0 1\0');
const READY = message('Z', 'I');
const WELCOME = Buffer.concat([message('R', '\0\0\0\0'), READY]);

/**
 * The replies to Parse, Bind, Describe, Execute, Sync and Query.
 * @type {Record<string, Buffer[]>}
 */
const REPLIES = { P: [message('1')], B: [message('2')], D: [message('n')], E: [DONE], S: [READY], Q: [DONE, READY] };

/** @returns {Promise<{ url: string, stop: () => void }>} */
export async function startDatabase() {
  const server = createServer({ noDelay: true }, serveConnection).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
  return { url: `postgres://shop@127.0.0.1:${port}/shop?sslmode=disable`, stop: () => void server.close() };
}

/** @param {import('node:net').Socket} socket */
function serveConnection(socket) {
  let pending = Buffer.alloc(0);
  // Every message but the first starts with a byte for its type. Its length follows.
  let typeBytes = 0;
  socket.on('error', () => socket.destroy());
  socket.on('data', (chunk) => {
    pending = Buffer.concat([pending, chunk]);
    while (pending.length >= typeBytes + 4 && pending.length >= typeBytes + pending.readInt32BE(typeBytes)) {
      socket.write(typeBytes === 0 ? WELCOME : Buffer.concat(REPLIES[pending.toString('latin1', 0, 1)] ?? []));
      pending = pending.subarray(typeBytes + pending.readInt32BE(typeBytes));
      typeBytes = 1;
    }
  });
}
