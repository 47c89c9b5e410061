import { setTimeout as sleep } from 'node:timers/promises';
import { serve } from './http.mjs';

serve({
  // `delayMs` simulates a slow warehouse.
  'PUT /reservations': ({ delayMs = 0 }) => sleep(delayMs, 200),
  'DELETE /reservations': () => 204,
  'POST /deliveries': () => 201,
});
