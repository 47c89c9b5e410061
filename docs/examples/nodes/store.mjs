// node store.mjs PORT CACHE_URLS: confirms a write once every cache has dropped its copy.
// BUG=count forgets the fourth cache, BUG=slow waits only 150 ms, and BUG=overlap mixes up two writes.
import { createServer, get } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';

const [port, urls = ''] = process.argv.slice(2);
const { BUG } = process.env;
const caches = urls.split(',').slice(0, BUG === 'count' ? 3 : undefined);

/** @type {(event: string, peer: string, msg: string, write: string) => void} */
const log = (event, peer, msg, write) => console.log(JSON.stringify({ node: 'store', event, peer, msg, write }));

/** @type {(url: string, at: number, write: string) => Promise<void>} */
async function invalidate(url, at, write) {
  log('send', `cache-${at + 1}`, 'Invalidate', write);
  await new Promise((resolve) => get(`${url}/${write}`, { agent: false }, (reply) => resolve(reply.resume())));
  log('recv', `cache-${at + 1}`, 'Invalidated', write);
}

/** @type {Promise<unknown> | undefined} */
let pending;

/** @type {(write: string) => Promise<void>} */
async function put(write) {
  log('recv', 'client', 'Put', write);
  const own = Promise.all(caches.map((url, at) => invalidate(url, at, write)));
  pending ??= own.finally(() => (pending = undefined));
  if (BUG === 'slow') await Promise.race([own, sleep(150)]);
  else await (BUG === 'overlap' ? pending : own);
  log('send', 'client', 'Stored', write);
}

createServer((request, response) => {
  void put(String(request.url).slice(1)).then(() => response.end());
}).listen(Number(port), '127.0.0.1');
