import { serve } from './http.mjs';

/** One entry for each charge. A request that repeats an idempotency key adds none. */
const charged = new Set();

serve({
  'POST /charges': ({ card }, { 'idempotency-key': key = Symbol() }) => {
    if (card === 'declined') return 402;
    charged.add(key);
    return 201;
  },
});
