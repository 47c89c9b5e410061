// The reader's project in the Node guide: two services without tracing code, and a test that starts them.
const assert = require('node:assert/strict');
const { fork } = require('node:child_process');
const { once } = require('node:events');

async function start(name, env) {
  const child = fork(`${__dirname}/${name}.cjs`, { env: { ...process.env, OTEL_SERVICE_NAME: name, ...env } });
  const [port] = await once(child, 'message');
  return { child, url: `http://127.0.0.1:${port}` };
}

(async () => {
  const payments = await start('payments');
  const orders = await start('orders', { PAYMENTS_URL: payments.url });
  const response = await fetch(`${orders.url}/checkout`, { method: 'POST' });
  for (const { child } of [orders, payments]) child.disconnect();
  assert.equal(response.status, 201);
})();
