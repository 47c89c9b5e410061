import { fork } from 'node:child_process';

/** @typedef {{ url: string, stop: () => Promise<unknown> }} Running */

const BUGS = ['double-charge', 'race', 'unawaited-call', 'unawaited-write', 'unsafe-retry', 'ignored-error'];

/**
 * Starts the three services, each in its own process.
 * @param {string} port The port of the orders service; '0' picks a free one.
 * @param {{ DATABASE_URL?: string }} settings Subscriptions need a database.
 * @returns {Promise<Running>}
 */
export async function startShop(port, settings = {}) {
  const { BUG = '' } = process.env;
  if (!['', ...BUGS].includes(BUG)) throw new Error(`BUG must be one of: ${BUGS.join(', ')}`);
  const [inventory, payments] = await Promise.all([startService('inventory'), startService('payments')]);
  const orders = await startService('orders', {
    ...settings,
    PORT: port,
    INVENTORY_URL: inventory.url,
    PAYMENTS_URL: payments.url,
  });
  return { url: orders.url, stop: () => Promise.all([orders.stop(), inventory.stop(), payments.stop()]) };
}

/**
 * @param {string} name
 * @param {Record<string, string>} env
 * @returns {Promise<Running>}
 */
function startService(name, env = {}) {
  const child = fork(new URL(`${name}.mjs`, import.meta.url), {
    env: { ...process.env, OTEL_SERVICE_NAME: name, PORT: '0', ...env },
  });
  const exited = new Promise((resolve) => child.once('exit', resolve));
  const stop = () => {
    if (child.connected) child.disconnect();
    return exited;
  };
  return new Promise((resolve, reject) => {
    child.once('message', (/** @type {{ port: number }} */ { port }) => {
      resolve({ url: `http://127.0.0.1:${port}`, stop });
    });
    child.once('exit', () => {
      reject(new Error(`${name} did not start`));
    });
  });
}
