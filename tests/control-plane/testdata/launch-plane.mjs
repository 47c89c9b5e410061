// Starts express-plane.mjs beside a child process: launch-plane.mjs HABIT PORT PID_FILE
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';

const [habit, port, pidFile] = process.argv.slice(2);
const child = spawn(process.execPath, ['-e', 'setInterval(() => {}, 1000)'], { stdio: 'ignore' });
appendFileSync(pidFile, `${process.pid}\n${child.pid}\n`);
console.log('loading the state');

const serve = () => import('./express-plane.mjs');

const HABITS = {
  plain: serve,
  /** The port is closed at first, and then answers 503 for a while. */
  async slow() {
    await sleep(1000);
    const server = createServer((_, response) => response.writeHead(503).end()).listen(port, '127.0.0.1');
    await sleep(1000);
    await once(server.close(), 'close');
    await serve();
  },
  dies() {
    console.error('\u001b[31mpanic:\u001b[0m no disk\n::error::forged');
    process.exit(7);
  },
  crashes() {
    createServer(({ method }, response) => (method === 'POST' ? HABITS.dies() : response.end('[]'))).listen(
      port,
      '127.0.0.1',
    );
  },
  deaf: () => undefined,
  stubborn() {
    process.on('SIGTERM', () => undefined);
    return serve();
  },
  buggy() {
    process.env.BUG = 'bind-not-stored';
    return serve();
  },
};

Object.assign(process.env, { PORT: port, JITTER_MS: '0' });
await HABITS[habit]();
