// node client.mjs PORT setup | node client.mjs PORT RUN
import { connect } from 'node:net';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';

const [port, run] = process.argv.slice(2);

async function request(subject, body, timeout) {
  const socket = connect(port, '127.0.0.1');
  socket.setTimeout(timeout, () => socket.end());
  const inbox = `_INBOX.${process.pid}`;
  for await (const line of createInterface(socket)) {
    if (line.startsWith('INFO')) {
      socket.write('CONNECT {"verbose":false}\r\n');
      socket.write(`SUB ${inbox} 1\r\nPUB ${subject} ${inbox} ${body.length}\r\n${body}\r\n`);
    } else if (line.startsWith('{')) {
      socket.end();
      return JSON.parse(line);
    }
  }
  return { error: 'no reply' };
}

async function create(stream) {
  while ((await request(`$JS.API.STREAM.CREATE.${stream.name}`, JSON.stringify(stream), 1000)).error) await sleep(200);
}

if (run === 'setup') {
  // Unsafe: one replica, which is copied to all servers by an asynchronous mirror.
  const unsafe = process.env.UNSAFE === '1';
  await create({ name: 'ORDERS', subjects: ['orders.*'], num_replicas: unsafe ? 1 : 3 });
  if (unsafe) await create({ name: 'COPY', mirror: { name: 'ORDERS' }, num_replicas: 3 });
} else {
  const { error } = await request('orders.new', run, 15000);
  if (error) throw new Error(JSON.stringify(error));
}
