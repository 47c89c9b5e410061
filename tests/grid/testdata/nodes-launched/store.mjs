// With GIVES_UP=MEMBER:PASS, it waits only 1.5 s for that cache in that pass, and then goes on as if it had answered.
import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';

const [port, urls] = process.argv.slice(2);
const log = (event, peer, msg, write) => console.log(JSON.stringify({ node: 'store', event, peer, msg, write }));

async function invalidate(url, member, write, pass) {
  log('send', `cache-${member}`, 'Invalidate', write);
  const answered = fetch(`${url}/${write}/${pass}`).then(() => log('recv', `cache-${member}`, 'Invalidated', write));
  await (process.env.GIVES_UP === `${member}:${pass}` ? Promise.race([answered, sleep(1500)]) : answered);
}

async function put(write) {
  log('recv', 'client', 'Put', write);
  for (const pass of [1, 2, 3])
    await Promise.all(urls.split(',').map((url, at) => invalidate(url, at + 1, write, pass)));
  log('send', 'client', 'Stored', write);
}

createServer((request, response) => {
  void put(request.url.slice(1)).then(() => response.end());
}).listen(Number(port), '127.0.0.1');
