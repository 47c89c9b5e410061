import { setTimeout as sleep } from 'node:timers/promises';
import { call, serve } from './http.mjs';

const { BUG, INVENTORY_URL = '', PAYMENTS_URL = '', DATABASE_URL } = process.env;
let lastId = 1000;

serve({
  ...(DATABASE_URL !== undefined && { 'POST /subscriptions': (await import('./subscriptions.mjs')).subscribe }),
  'GET /healthz': () => 200,
  'POST /checkout': async (order) => {
    const reservation = `${INVENTORY_URL}/reservations/${++lastId}`;
    const reserved = call('PUT', reservation, order);
    // Planted bug: a bulk order assumes that 20 ms is enough to reserve the stock.
    if (BUG === 'race' && (order.items ?? 1) >= 3) await Promise.race([reserved, sleep(20)]);
    else if ((await reserved) !== 200) return 502;

    const status = await call('POST', `${PAYMENTS_URL}/charges`, order);
    // Planted bug: the card is charged again.
    if (BUG === 'double-charge' && status === 201) await call('POST', `${PAYMENTS_URL}/charges`, order);

    await reserved;
    if (status === 402) await call('DELETE', reservation, order);
    return status;
  },
});
