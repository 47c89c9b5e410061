// Starts the services, asks for twelve quotes, and stops the services.
import assert from 'node:assert/strict';
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';

const services = ['quotes', 'pricing', 'notifier', 'mailer'].map((name) =>
  fork('service.mjs', { env: { ...process.env, OTEL_SERVICE_NAME: name } }).on('exit', (code) => assert.equal(code, 0)),
);
await Promise.all(services.map((service) => once(service, 'message')));
const url = `http://127.0.0.1:${process.env.QUOTES_PORT}`;

/** @param {number} index */
async function askForQuote(index) {
  const skus = Array.from({ length: 1 + (index % 3) }, (_, at) => `sku${(index * 2 + at * 5) % 13}`);
  assert.equal((await fetch(`${url}/quotes`, { method: 'POST', body: JSON.stringify(skus) })).status, 201);
}

for (const first of [0, 4, 8]) await Promise.all([fetch(`${url}/healthz`), ...[0, 1, 2, 3].map((at) => askForQuote(first + at))]);
await sleep(1000);
for (const service of services) service.disconnect();
