import { serve } from './http.mjs';

serve({
  'POST /charges': ({ card }) => (card === 'declined' ? 402 : 201),
});
