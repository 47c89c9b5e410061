// node node.mjs front|back PORT BACK_URLS: a small system that is correct, unless its environment says otherwise.
// With WAY and AFTER, the node goes wrong in that way after so many requests, and writes the file `went-wrong`.
import { writeFileSync } from 'node:fs';
import { createServer, get } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';

const [node = '', port = '', urls = ''] = process.argv.slice(2);
const { WAY, AFTER = '0' } = process.env;
const backs = urls.split(',');
const events = [];
let served = 0;

const call = (url) =>
  new Promise((resolve) => get(url, { agent: false }, (reply) => resolve(reply.resume())).on('error', resolve));

/** Tries again whenever a reply takes 150 ms. */
const untilInTime = async (attempt) => (await Promise.race([attempt(), sleep(150)])) ?? untilInTime(attempt);

function logger(job, way) {
  return (event, peer, msg, more) => {
    const times = way === 'stops logging' ? 0 : way === 'repeats' && event === 'send' ? 2 : 1;
    for (let time = 0; time < times; time++) {
      events.push({ node, event, peer, msg, job, ...more });
      console.log(JSON.stringify(events.at(-1)));
    }
  };
}

async function front(job, log, way) {
  const [ticket, at] = [way === 'counts down' ? 1000 - served : served, served % backs.length];
  const back = backs.length > 1 ? `back-${at + 1}` : 'back';
  log('recv', 'client', 'Ask');
  const work = () => (log('send', back, 'Work'), call(`${backs[at]}/${job}`));
  const done = (way === 'retries' ? untilInTime(work) : work()).then(() => log('recv', back, 'Done'));
  await (way === 'is impatient' ? Promise.race([done, sleep(1000)]) : done);
  log('send', 'client', 'Answer', { ticket });
  if (way === 'repeats late') setTimeout(() => log('send', 'client', 'Answer', { ticket }), 700);
}

function back(_, log) {
  log('recv', 'front', 'Work');
  log('send', 'front', 'Done');
}

/** It has pages of three events, and no content while it has none. It does not know the parameter `after`. */
function serveTrace(url, response) {
  if (url.includes('after=')) return void response.end('null');
  const from = Number(url.split('=')[1] ?? 0);
  if (events.length > from + 3) response.setHeader('link', `</trace?from=${from + 3}>; rel="next"`);
  response
    .writeHead(events.length === 0 ? 204 : 200)
    .end(JSON.stringify(events.slice(from, from + 3).map((one, at) => ({ ...one, seq: from + at + 1 }))));
}

async function serve(job, response) {
  const way = ++served > Number(AFTER) ? WAY : undefined;
  if (way !== undefined) writeFileSync('went-wrong', '');
  if (way === 'exits') process.exit(9);
  if (way !== 'hangs' && way !== 'does nothing') await (node === 'front' ? front : back)(job, logger(job, way), way);
  if (way !== 'hangs') response.end();
}

createServer(({ url = '' }, response) => {
  if (url.startsWith('/trace')) serveTrace(url, response);
  else void serve(url.slice(1), response);
}).listen(Number(port), '127.0.0.1', () => {
  if (WAY === 'polls') setInterval(() => void call(`${backs[0]}/trace`), 50);
  if (WAY === 'complains') console.log(JSON.stringify({ node, event: 'send', peer: 'client', msg: 'Panic' }));
});
