// node client.mjs STORE_URL ID: makes one write, and waits for its confirmation.
import { getUntilAnswered } from './retry.mjs';

const [url, write] = process.argv.slice(2);
await getUntilAnswered(`${url}/${write}`);
