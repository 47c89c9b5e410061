// Starts a bank and a shop, and places one order. The shop retries a failed charge, and with BUG every charge.
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:http';

const post = (url) =>
  fetch(url, { method: 'POST' })
    .then(({ ok }) => ok)
    .catch(() => false);
const [name, bank] = process.argv.slice(2);

if (name === undefined) {
  const start = async (...args) => {
    const env = { ...process.env, OTEL_SERVICE_NAME: args[0] };
    return (await once(fork('http.mjs', args, { env }), 'message'))[0];
  };
  await post(`${await start('shop', await start('bank'))}/orders`);
  setTimeout(process.exit, 20);
} else {
  const server = createServer(async (request, response) => {
    const charge = () => post(`${bank}/charges`);
    const isPaid = name === 'bank' || ((await charge()) && !process.env.BUG) || (await charge());
    response.writeHead(isPaid ? 201 : 502).end();
  });
  server.listen(0, '127.0.0.1', () => process.send(`http://127.0.0.1:${server.address().port}`));
  process.on('disconnect', () => setTimeout(process.exit, 20));
}
