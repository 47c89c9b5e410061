// An ordinary integration test. It checks only the responses, so it passes with either planted bug.
import assert from 'node:assert/strict';
import { startShop } from './shop.mjs';

const cases = [
  { order: { items: 1 }, status: 201 },
  { order: { items: 2, card: 'declined' }, status: 402 },
  { order: { items: 5, delayMs: 200 }, status: 201 },
];

const shop = await startShop('0');
try {
  for (const { order, status } of cases) {
    const response = await fetch(`${shop.url}/checkout`, { method: 'POST', body: JSON.stringify(order) });
    assert.equal(response.status, status);
  }
  console.log(`${cases.length} integration tests passed`);
} finally {
  await shop.stop();
}
