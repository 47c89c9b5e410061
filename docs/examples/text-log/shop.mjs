// A small shop with an ordinary log. `node shop.mjs > shop.log` handles three overlapping orders.
// With `--bug`, it does not wait for the card check of a large order, and ships before it captures the payment.
import { setTimeout as sleep } from 'node:timers/promises';

const hasBug = process.argv.includes('--bug');

/** @param {string} message */
function log(message) {
  console.log(`${new Date().toISOString().slice(11, 23)} INFO ${message}`);
}

/** @param {number} orderId @param {number} amount */
async function pay(orderId, amount) {
  await sleep(amount > 100 ? 30 : 5);
  log(`calling capture orderId=${orderId} amount=${amount}`);
}

/** @param {number} orderId @param {number} amount */
async function checkout(orderId, amount) {
  await sleep(4 * orderId);
  log(`order received orderId=${orderId}`);
  await sleep(5);
  log(`calling reserve orderId=${orderId}`);
  const payment = pay(orderId, amount);
  await (hasBug ? Promise.race([payment, sleep(15)]) : payment);
  log(`calling ship orderId=${orderId}`);
}

log('shop is ready');
await Promise.all([checkout(1, 20), checkout(2, 500), checkout(3, 45)]);
log('cache cleaned entries=3');
