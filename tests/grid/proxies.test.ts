import { once } from 'node:events';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';
import { expect, test } from '@jest/globals';
import { Proxies } from '../../harness/grid/nodes/proxies.ts';
import { freePort, portsWithSockets } from '../../harness/processes/ports.ts';

const HOST = '127.0.0.1';

/** How the connection ends for a client that has sent its request and closed its own half. */
async function endForHalfClosed(answer: (socket: Socket, proxies: Proxies) => unknown): Promise<string> {
  const proxies = new Proxies();
  const server = createServer({ allowHalfOpen: true }, (socket) => {
    socket.on('error', () => undefined).on('end', () => answer(socket, proxies));
    socket.resume();
  });
  await once(server.listen(0, HOST), 'listening');
  const port = await freePort(portsWithSockets());
  const [from, to] = [
    { role: 'client', name: 'client' },
    { role: 'store', name: 'store' },
  ];
  const target = (server.address() as AddressInfo).port;
  try {
    await proxies.ask({ kind: 'open', cluster: 1, link: { from, to, number: '', port: port.number, target } });
    const client = connect(port.number, HOST).end('put\n').resume();
    return await once(client, 'end').then(() => 'end', String);
  } finally {
    await proxies.close();
    server.close();
    port.release();
  }
}

test('a half-closed client sees a reset as a failure, and an empty reply as an end', async () => {
  const disconnect = (_: Socket, proxies: Proxies) =>
    proxies.ask({ kind: 'strike', cluster: 1, fault: 'reset', nodes: ['store'], spared: [] });
  expect(await endForHalfClosed(disconnect)).toContain('ECONNRESET');
  expect(await endForHalfClosed((socket) => socket.end())).toBe('end');
});
