/** The time that `--capture` adds to a request, with the client and the server both recorded. Run `npm run build` first. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Figure } from './run.ts';

const CLI = join(import.meta.dirname, '../dist/asdrawn.js');
const REQUESTS = 1500;
const WARM_UP = 500;
const ROUNDS = 3;

/** Sends requests one after the other, with 1 KB of JSON each way, and prints the milliseconds per request. */
const PROGRAM = `import http from 'node:http';
import { once } from 'node:events';
import { text } from 'node:stream/consumers';
const body = JSON.stringify({ items: Array.from({ length: 10 }, (_, id) => ({ id, note: 'x'.repeat(80) })) });
const options = { method: 'POST', headers: { 'content-type': 'application/json', authorization: 'Bearer abcdefgh12345678' } };
const server = http.createServer(async (request, response) => response.setHeader('content-type', 'application/json').end(await text(request)));
await once(server.listen(0, '127.0.0.1'), 'listening');
const url = 'http://127.0.0.1:' + server.address().port + '/orders';
const send = process.argv[2] === 'fetch'
  ? async () => (await fetch(url, { ...options, body })).text()
  : async () => text((await once(http.request(url, options).end(body), 'response'))[0]);
for (let count = 0; count < ${WARM_UP}; count++) await send();
const startMs = performance.now();
for (let count = 0; count < ${REQUESTS}; count++) await send();
console.error('request: ' + (performance.now() - startMs) / ${REQUESTS});
process.exit(0);`;

export function bench(): readonly Figure[] {
  const folder = mkdtempSync(join(tmpdir(), 'asdrawn-bench-'));
  try {
    writeFileSync(join(folder, 'load.test.mjs'), PROGRAM);
    writeFileSync(join(folder, 'order.mmd'), 'sequenceDiagram\nClient->>Shop: POST /orders\nShop-->>Client: 200\n');
    writeFileSync(join(folder, 'package.json'), '{"name":"shop"}');
    return ['http', 'fetch'].flatMap((client) => figuresOf(client, folder));
  } finally {
    rmSync(folder, { recursive: true });
  }
}

function figuresOf(client: string, folder: string): readonly Figure[] {
  const program = ['load.test.mjs', client];
  const check = [CLI, 'check', 'order.mmd', '--capture', '--quiet-period', '1ms', '--', process.execPath];
  const rounds = Array.from({ length: ROUNDS }, () => [time(program, folder), time([...check, ...program], folder)]);
  const best = (at: number, field: keyof Times): number =>
    Math.min(...rounds.map((round) => round[at]?.[field] ?? NaN));
  const [plainMs, capturedMs] = [best(0, 'requestMs'), best(1, 'requestMs')];
  return [
    { name: `${client}: added to a request`, value: capturedMs - plainMs, unit: 'ms', aim: 'at most 1' },
    { name: `${client}: a recorded request against a plain one`, value: capturedMs / plainMs, unit: 'x' },
    {
      name: `${client}: added to the whole run by recording and checking, per request`,
      value: (best(1, 'processMs') - best(0, 'processMs')) / (WARM_UP + REQUESTS),
      unit: 'ms',
    },
  ];
}

interface Times {
  readonly requestMs: number;
  readonly processMs: number;
}

function time(args: readonly string[], cwd: string): Times {
  const startMs = performance.now();
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd, encoding: 'utf8' });
  if (status !== 0) throw new Error(`the benchmark's run failed:\n${stdout}${stderr}`);
  return { requestMs: Number(/request: (\S+)/.exec(stderr)?.[1]), processMs: performance.now() - startMs };
}
