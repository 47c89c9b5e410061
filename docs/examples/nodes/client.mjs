// node client.mjs STORE_URL ID: makes one write, and waits for its confirmation.
import { get } from 'node:http';

const [url, write] = process.argv.slice(2);
get(`${url}/${write}`, { agent: false }, (reply) => reply.resume());
