// A hub that waits only 300 ms for its peers, or a peer.
import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';

const [port, node, urls] = process.argv.slice(2);
const log = (event, peer, msg, runId) => console.log(JSON.stringify({ node, event, peer, msg, runId }));

async function poll(url, at, runId) {
  log('send', `peer-${at + 1}`, 'Poll', runId);
  await fetch(`${url}/${runId}`);
  log('recv', `peer-${at + 1}`, 'Polled', runId);
}

createServer(async (request, response) => {
  const runId = request.url.slice(1);
  const [peer, call, reply] = urls ? ['client', 'Ask', 'Answer'] : ['hub', 'Poll', 'Polled'];
  log('recv', peer, call, runId);
  const polls = (urls?.split(',') ?? []).map((url, at) => poll(url, at, runId));
  await Promise.race([Promise.all(polls), sleep(300)]);
  log('send', peer, reply, runId);
  response.end();
}).listen(Number(port), '127.0.0.1', () => console.log('listening'));
