// Ordinary tests of the successful case. They pass with every planted bug.
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { startDatabase } from './database.mjs';
import { startShop } from './shop.mjs';

const database = await startDatabase();
const shop = await startShop('0', { DATABASE_URL: database.url });
after(async () => {
  await shop.stop();
  database.stop();
});

for (const items of [1, 2, 3, 6])
  void test(`a customer can subscribe to ${items} items`, async () => {
    const response = await fetch(`${shop.url}/subscriptions`, { method: 'POST', body: JSON.stringify({ items }) });
    assert.equal(response.status, 201);
  });
