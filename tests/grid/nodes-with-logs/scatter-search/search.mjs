// node search.mjs shard PORT | broker PORT SHARD,SHARD,... | client BROKER [TERM]
import net from 'node:net';
import readline from 'node:readline';
const [role, ...args] = process.argv.slice(2);
const BUG = process.env.BUG || '';
const log = (text) => console.log(`${new Date().toISOString()} INFO [${role}] ${text}`);

function serve(port, handle) {
  net
    .createServer((sock) => {
      sock.on('error', () => {});
      readline
        .createInterface({ input: sock })
        .on('error', () => {})
        .on('line', async (line) => {
          sock.end(JSON.stringify(await handle(JSON.parse(line))) + '\n');
        });
    })
    .listen(Number(port), '127.0.0.1', () => log(`listening on ${port}`));
}

function call(addr, body) {
  const [host, port] = addr.split(':');
  return new Promise((resolve, reject) => {
    const sock = net.connect(Number(port), host);
    sock.write(JSON.stringify(body) + '\n');
    readline
      .createInterface({ input: sock })
      .on('error', reject)
      .once('line', (l) => resolve(JSON.parse(l)));
  });
}
const sleep = (ms) => new Promise((r) => setTimeout(r, ms));

if (role === 'shard') {
  serve(args[0], async ({ id, term }) => {
    log(`query received req=${id} term=${term}`);
    await sleep(15 + Math.random() * 15); // index scan
    const hits = [`${term}-${args[0]}`];
    log(`sending hits req=${id} count=${hits.length}`);
    return { hits };
  });
} else if (role === 'broker') {
  const shards = args[1].split(',');
  const shared = { answered: 0 };
  serve(args[0], async ({ id, term }) => {
    log(`search received req=${id} term=${term}`);
    // fanout: a cap on open connections that forgets the remaining shards
    const targets = BUG === 'fanout' ? shards.slice(0, 3) : shards;
    // counter: one counter for all requests
    const state = BUG === 'counter' ? shared : {};
    state.answered = 0;
    const all = [];
    await new Promise((done) => {
      // deadline: gives up on stragglers and says nothing
      if (BUG === 'deadline') setTimeout(done, 120);
      for (const addr of targets) {
        log(`querying shard ${addr} req=${id}`);
        call(addr, { id, term }).then(
          ({ hits }) => {
            log(`got hits from ${addr} req=${id} count=${hits.length}`);
            all.push(...hits);
            if (++state.answered >= targets.length) done();
          },
          (err) => log(`shard ${addr} failed req=${id}: ${err.message}`),
        );
      }
    });
    const hits = [...all].sort();
    log(`merged req=${id} total=${hits.length}`);
    log(`sending results req=${id}`);
    return { hits };
  });
} else {
  const id = Math.random().toString(16).slice(2, 10);
  log(`searching req=${id}`);
  call(args[0], { id, term: args[1] || 'apple' }).then(({ hits }) => log(`got results req=${id} total=${hits.length}`));
}
