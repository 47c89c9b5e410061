// Runs the shop on $PORT until it is stopped.
import { startShop } from './shop.mjs';

const shop = await startShop(process.env['PORT'] ?? '0');
console.log(`shop listening on ${shop.url}`);
for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => void shop.stop());
