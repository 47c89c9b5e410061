// node store.mjs PORT DIR [PEER]: a store over HTTP. MODE says how it keeps a write, and LOG makes it log.
import { appendFileSync, constants, fsync, fsyncSync, openSync, readFileSync, writeSync } from 'node:fs';
import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';

const [port, dir, peer] = process.argv.slice(2);
const { MODE = 'sync', LOG } = process.env;
const { O_APPEND, O_CREAT, O_DSYNC, O_WRONLY } = constants;
const file = `${dir}/data`;
const data = openSync(file, O_WRONLY | O_CREAT | O_APPEND | (MODE === 'dsync' ? O_DSYNC : 0));
const ids = MODE === 'memory' ? [] : readFileSync(file, 'utf8').split('\n').filter(Boolean);
const write = (id) => writeSync(data, `${id}\n`);
const log = (from, to, label, id) => LOG && console.log(JSON.stringify({ time: new Date(), from, to, label, id }));

/** The sync that has not begun yet. All writes before it wait for it. */
let nextSync;
const syncSoon = () =>
  (nextSync ??= sleep(20).then(() => {
    nextSync = undefined;
    return promisify(fsync)(data);
  }));

const copy = (id) => fetch(`${peer}/copy/${id}`, { method: 'POST' }).catch(() => {});

const MODES = {
  sync(id) {
    write(id);
    fsyncSync(data);
  },
  group(id) {
    write(id);
    return syncSoon();
  },
  'sync-first'(id) {
    fsyncSync(data);
    write(id);
  },
  async 'copy-meanwhile'(id) {
    write(id);
    await Promise.all([copy(id), sleep(100).then(syncSoon)]);
  },
  async 'copy-only'(id) {
    write(id);
    await copy(id);
    setTimeout(syncSoon, 200);
  },
  twice(id) {
    appendFileSync(file, `${id}\n${id}\n`);
  },
};

if (MODE === 'background') setInterval(() => fsync(data, () => {}), 5);

const ROUTES = {
  async put(id) {
    log('Client', 'Store', 'put', id);
    ids.push(id);
    await (MODES[MODE] ?? write)(id);
    log('Store', 'Client', 'stored', id);
    if (peer !== undefined && !MODE.startsWith('copy-')) copy(id);
    return 'stored';
  },
  copy(id) {
    log('Store', 'Copy', 'copy', id);
    ids.push(id);
  },
  get: (id) => ids.filter((one) => one === id).join(),
  take: () => ids.splice(0).join(),
};

createServer(async (request, response) => {
  const [, route, id] = request.url.split('/');
  response.end(await ROUTES[route](id));
}).listen(Number(port), '127.0.0.1');
