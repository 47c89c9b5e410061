// BUG=race npx asdrawn fuzz checkout.md --system fuzz.mjs
import assert from 'node:assert/strict';
import { startShop } from './shop.mjs';

/** @type {Awaited<ReturnType<typeof startShop>> | undefined} */
let shop;

export const system = {
  name: 'shop',

  /** @param {typeof import('fast-check')} fc */
  scenarios: (fc) =>
    fc.record({
      items: fc.integer({ min: 1, max: 8 }),
      card: fc.constantFrom('valid', 'declined'),
      delayMs: fc.constantFrom(0, 100, 200),
    }),

  // The services inherit the OTEL_* variables that point to asdrawn's receiver.
  async start() {
    shop = await startShop('0');
  },

  /** @param {{ items: number, card: string, delayMs: number }} order */
  async play(order) {
    assert.ok(shop);
    const response = await fetch(`${shop.url}/checkout`, { method: 'POST', body: JSON.stringify(order) });
    assert.equal(response.status, order.card === 'declined' ? 402 : 201);
  },

  stop: () => shop?.stop(),
};
