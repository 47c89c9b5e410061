// An ES module whose requests all go to its own server, although some sockets claim to lead elsewhere.
import { once } from 'node:events';
import { createServer, request } from 'node:http';
import { connect } from 'node:net';

const server = createServer((_, response) => response.end());
const { port } = (await once(server.listen(0, '127.0.0.1'), 'listening'), server.address());
let traces = 0;

async function send(path, { remoteAddress, isTraced = true } = {}) {
  const headers = isTraced ? { traceparent: `00-${String(++traces).padStart(32, '0')}-${'1'.repeat(16)}-01` } : {};
  const createConnection = () => {
    const socket = connect(port, '127.0.0.1');
    return remoteAddress ? Object.defineProperty(socket, 'remoteAddress', { value: remoteAddress }) : socket;
  };
  const [response] = await once(request({ path, headers, createConnection }).end(), 'response');
  console.log(`${path} ${response.resume().statusCode}`);
}

await send('/local');
await send('/remote', { remoteAddress: '192.0.2.1' });
await send('/allowed', { remoteAddress: '192.0.2.2' });
await send('http://example.invalid/proxied');
await send('/v1/traces');
await send('/untraced', { isTraced: false });
server.close();
