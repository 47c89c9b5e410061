// node store.mjs PORT CACHE_URLS [DIR]: confirms a write once every cache has dropped its copy.
// BUG=count forgets the fourth cache, BUG=slow waits only 150 ms, and BUG=overlap mixes up two writes.
// BUG=crash notes a write as done before it is, which only a restart shows.
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { devNull } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { logMessage } from './log.mjs';
import { getUntilAnswered } from './retry.mjs';

const [port, urls = '', dir] = process.argv.slice(2);
const { BUG } = process.env;
const caches = urls.split(',').slice(0, BUG === 'count' ? 3 : undefined);
const journal = dir === undefined ? devNull : join(dir, 'done');
const doneEarlier = existsSync(journal) ? readFileSync(journal, 'utf8').split('\n') : [];

/** @type {(event: string, peer: string, msg: string, write: string) => void} */
const log = (event, peer, msg, write) => logMessage('store', event, peer, msg, write);

/** @type {(url: string, at: number, write: string) => Promise<void>} */
async function invalidate(url, at, write) {
  await getUntilAnswered(`${url}/${write}`, () => log('send', `cache-${at + 1}`, 'Invalidate', write));
  log('recv', `cache-${at + 1}`, 'Invalidated', write);
}

/** @type {Promise<unknown> | undefined} */
let pending;

/** @type {(write: string) => Promise<void>} */
async function invalidateAll(write) {
  if (BUG === 'crash') appendFileSync(journal, `${write}\n`);
  const own = Promise.all(caches.map((url, at) => invalidate(url, at, write)));
  pending ??= own.finally(() => (pending = undefined));
  if (BUG === 'slow') await Promise.race([own, sleep(150)]);
  else await (BUG === 'overlap' ? pending : own);
  appendFileSync(journal, `${write}\n`);
}

/** @type {(write: string) => Promise<void>} */
async function put(write) {
  log('recv', 'client', 'Put', write);
  if (!doneEarlier.includes(write)) await invalidateAll(write);
  log('send', 'client', 'Stored', write);
}

createServer((request, response) => {
  void put(String(request.url).slice(1)).then(() => response.end());
}).listen(Number(port), '127.0.0.1');
