// node client.mjs URL: makes one request, and ends well whatever the answer is.
import { get } from 'node:http';

get(String(process.argv[2]), { agent: false }, (reply) => reply.resume()).on('error', () => undefined);
