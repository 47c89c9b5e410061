// node peer.mjs NAME PORT DIR NAME=URL...: peers that log each other by ID, and refuse one that has other addresses for them.
// LEADER leads the first term, and peer-2 takes over from it. BUG is `same-term` or `never-serves`.
import { createHash } from 'node:crypto';
import { existsSync, writeFileSync } from 'node:fs';
import { createServer, get } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';

const [name = '', port = '', dir = '', ...list] = process.argv.slice(2);
const { BUG, LEADER = 'peer-3' } = process.env;
const urls = new Map(list.map((item) => item.split('=')));
const digest = (text) => createHash('sha1').update(text).digest('hex').slice(0, 12);
const log = (text) => console.log(`${new Date().toISOString()} ${text}`);
const joined = `${dir}/joined`;

/** The status, or 0 without an answer. */
const call = (peer, path) =>
  new Promise((resolve) => {
    const options = { agent: false, signal: AbortSignal.timeout(1500) };
    get(`${urls.get(peer)}/${path}`, options, (reply) => resolve(reply.resume().statusCode)).on('error', () =>
      resolve(0),
    );
  });

async function lead(term) {
  log(`elected in term ${term}`);
  const greet = async (peer) => {
    log(`sent hello to ${digest(peer)} in term ${term}`);
    if ((await call(peer, digest(list.join()))) !== 200) throw new Error('refused');
    log(`got welcome from ${digest(peer)} in term ${term}`);
  };
  const greetings = [...urls.keys()].filter((peer) => peer !== name).map(greet);
  await Promise.any(greetings).then(() => BUG === 'never-serves' || log(`serving in term ${term}`), String);
  await Promise.allSettled(greetings);
}

async function start() {
  for (const peer of urls.keys()) while ((await call(peer, 'ping')) === 0) await sleep(20);
  if (name === LEADER) await lead(1);
  writeFileSync(joined, '');
  log('joined');
  if (name !== 'peer-2') return;
  while ((await call(LEADER, 'ping')) !== 0) await sleep(100);
  await lead(BUG === 'same-term' ? 1 : 2);
}

log(`my ID is ${digest(name)}`);
createServer(({ url }, response) => {
  if (url !== '/ping') log('greeted');
  response.writeHead(url === `/${digest(list.join())}` ? 200 : 409).end();
}).listen(Number(port), '127.0.0.1', () => void (existsSync(joined) ? log('joined again') : start()));
