// Stands in for PostgreSQL, so that the example needs no server. It speaks the wire protocol and accepts only INSERT.
import { once } from 'node:events';
import { createServer } from 'node:net';

/** @type {(type: string, body?: string) => Buffer} */
const message = (type, body = '') => {
  const bytes = Buffer.from(`${type}\0\0\0\0${body}`);
  bytes.writeInt32BE(bytes.length - 1, 1);
  return bytes;
};
const READY = message('Z', 'I');
const WELCOME = [message('R', '\0\0\0\0'), READY];
const INSERTED = [message('1'), message('2'), message('n'), message('C', 'INSERT 0 1\0'), READY];
const REJECTED = [message('E', 'SERROR\0C42601\0Msyntax error\0\0'), READY];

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
  let reply = REJECTED;
  // Every message but the first starts with a byte for its type. Its length follows.
  let typeBytes = 0;
  socket.on('error', () => socket.destroy());
  socket.on('data', (chunk) => {
    pending = Buffer.concat([pending, chunk]);
    while (pending.length >= typeBytes + 4 && pending.length >= typeBytes + pending.readInt32BE(typeBytes)) {
      const end = typeBytes + pending.readInt32BE(typeBytes);
      const text = pending.toString('latin1', 0, end);
      // A query starts with Parse and ends with Sync.
      if (typeBytes === 0) socket.write(Buffer.concat(WELCOME));
      else if (text.startsWith('P')) reply = text.includes('\0INSERT ') ? INSERTED : REJECTED;
      else if (text.startsWith('S')) socket.write(Buffer.concat(reply));
      pending = pending.subarray(end);
      typeBytes = 1;
    }
  });
}
