// The orders service's handler for subscriptions. Its four planted bugs show only when a call is late or fails.
import { randomUUID } from 'node:crypto';
import { createRequire } from 'node:module';
import { setTimeout as sleep } from 'node:timers/promises';
import { call } from './http.mjs';

/** @typedef {import('./http.mjs').Order} Order */

const { BUG, INVENTORY_URL = '', PAYMENTS_URL = '', DATABASE_URL } = process.env;
// `require` lets the instrumentation patch the module without a loader hook.
/** @type {(name: 'pg') => typeof import('pg')} */
const require = createRequire(import.meta.url);
const database = new (require('pg').Pool)({ connectionString: DATABASE_URL }).on('error', console.error);

/** Stands for work that usually takes longer than a call, and so hides a missing `await`. */
const slowWork = () => sleep(200);

/**
 * @param {Order} order
 * @returns {Promise<number>} The HTTP status.
 */
export async function subscribe(order) {
  const id = randomUUID();
  try {
    const reserved = succeed(call('PUT', `${INVENTORY_URL}/reservations/${id}`, order));
    if (BUG === 'unawaited-call') reserved.catch(console.error);
    else await reserved;
    await slowWork();

    await charge(id, order);

    const stored = database.query('INSERT INTO subscriptions (id, items) VALUES ($1, $2)', [id, order.items]);
    if (BUG === 'unawaited-write') stored.catch(console.error);
    else await stored;
    await slowWork();

    const scheduled = succeed(call('POST', `${INVENTORY_URL}/deliveries`, order));
    await (BUG === 'ignored-error' ? scheduled.catch(console.error) : scheduled);
    return 201;
  } catch {
    return 502;
  }
}

/**
 * Retries once. The key lets the payments service recognize a charge that it has already made.
 * @param {string} id
 * @param {Order} order
 */
function charge(id, order) {
  const headers = BUG === 'unsafe-retry' ? {} : { 'idempotency-key': id };
  const attempt = () => succeed(call('POST', `${PAYMENTS_URL}/charges`, order, headers));
  return attempt().catch(attempt);
}

/** @param {Promise<number>} reply */
async function succeed(reply) {
  const status = await reply;
  if (status >= 400) throw new Error(`the call returned ${status}`);
}
