/**
 * The time that `--calls` adds to a Node test suite, and its memory for a million calls. Run `npm run build` first.
 * Vitest and appmap-node are installed in a temporary folder. `npm run bench -- calls-node jest` measures one part.
 */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import type { Figure } from './run.ts';

const CLI = join(import.meta.dirname, '../dist/asdrawn.js');
const MODULES = join(import.meta.dirname, '../node_modules');
const PACKAGES = ['vitest@3.2.4', 'appmap-node@2.27.0'];
const TEST_FILES = 10;
const TESTS_PER_FILE = 30;
const ROUNDS = 3;
const CALLS = 1_000_000;

/** The test command's own elapsed and CPU time, and the elapsed time of all that ran. */
interface Times {
  readonly suiteMs: number;
  readonly cpuMs: number;
  readonly totalMs: number;
}

const DIAGRAM = `sequenceDiagram
  Customer->>OrderController: POST /orders
  OrderController->>OrderService: place(order)
  OrderService->>OrderStore: find(id)
  OrderService->>OrderStore: save(order)
  OrderService->>Mailer: send(order)
  OrderController-->>Customer: 201`;

const SOURCES = {
  'src/order-store.mjs': `export class OrderStore {
    rows = new Map();
    async find(id) { return this.rows.get(id); }
    async save(order) { this.rows.set(order.id, order); }
  }`,
  'src/order-service.mjs': `export class OrderService {
    constructor(store, mailer) { this.store = store; this.mailer = mailer; }
    async place(order) {
      if (await this.store.find(order.id)) throw new Error('placed twice');
      await this.store.save(order);
      await this.mailer.send(order);
    }
  }`,
  'src/order-controller.mjs': `export class OrderController {
    constructor(service) { this.service = service; }
    create = async (request, response) => { await this.service.place(request.body); response.status(201).end(); };
  }`,
  'load.mmd': DIAGRAM.replace(/^.*Customer.*$/gm, ''),
  // An order is four calls.
  'load.test.mjs': `import { OrderService } from './src/order-service.mjs';
  import { OrderStore } from './src/order-store.mjs';
  const mailer = { async send() {} }, service = new OrderService(new OrderStore(), mailer);
  for (let count = 0; count < ${CALLS / 4}; count++) { await service.place({ id: count }); service.store.rows.clear(); }`,
  'peak.cjs': `process.on('exit', () => require('fs').writeFileSync(require('path').basename(process.argv[1]) + '.kb', String(process.resourceUsage().maxRSS)));`,
  // Times the test command alone, also when the CLI starts it.
  'timed.sh': `TIMEFORMAT='%R %U %S'; { time "$@" 2>&3; } 3>&2 2>suite.times`,
};

const TESTS = `import express from 'express';
import request from 'supertest';
import { OrderController } from '../src/order-controller.mjs';
import { OrderService } from '../src/order-service.mjs';
import { OrderStore } from '../src/order-store.mjs';
for (let id = 0; id < ${TESTS_PER_FILE}; id++)
  test('places order ' + id, async () => {
    const controller = new OrderController(new OrderService(new OrderStore(), { async send() {} }));
    const server = express().use(express.json()).post('/orders', controller.create).listen(0, '127.0.0.1');
    await new Promise((resolve) => server.once('listening', resolve));
    await request(server).post('/orders').send({ id }).expect(201);
    server.close();
  });`;

/** Each runner's first line of a test file, and its command. */
const RUNNERS: Readonly<Record<string, readonly [string, string]>> = {
  jest: ['', `node --experimental-vm-modules ${MODULES}/jest/bin/jest.js --runInBand test/`],
  vitest: ["import { test } from 'vitest';", 'node node_modules/vitest/vitest.mjs run --no-file-parallelism test/'],
  'node:test': ["import { test } from 'node:test';", 'node --test --test-concurrency 1 test/'],
};

export function bench(parts: readonly string[]): readonly Figure[] {
  const scratch = mkdtempSync(join(tmpdir(), 'asdrawn-bench-'));
  const folder = join(scratch, 'orders');
  const isChosen = (part: string): boolean => parts.length === 0 || parts.includes(part);
  try {
    writeFiles(folder, {
      ...SOURCES,
      'order.mmd': DIAGRAM,
      'package.json': '{"name":"orders","jest":{"transform":{}}}',
    });
    symlinkSync(MODULES, join(scratch, 'node_modules'));
    run(`npm install --ignore-scripts --prefer-offline --no-audit --no-fund ${PACKAGES.join(' ')}`, folder);
    const suites = Object.entries(RUNNERS).filter(([name]) => isChosen(name));
    return [
      ...suites.flatMap(([name, runner]) => suiteFigures(name, runner, folder)),
      ...(isChosen('memory') ? memoryFigures(folder) : []),
    ];
  } finally {
    rmSync(scratch, { recursive: true });
  }
}

function suiteFigures(name: string, [header, command]: readonly [string, string], folder: string): Figure[] {
  const paths = Array.from({ length: TEST_FILES }, (_, index) => `test/orders-${index}.test.mjs`);
  writeFiles(folder, Object.fromEntries(paths.map((path) => [path, `${header}\n${TESTS}`])));
  const prefixes = ['', `node ${CLI} check order.mmd --calls --`, 'node_modules/.bin/appmap-node'];
  const rounds = Array.from({ length: ROUNDS }, () =>
    prefixes.map((prefix) => time(`${prefix} bash timed.sh ${command}`, folder)),
  );
  const best = (at: number, field: keyof Times): number =>
    Math.min(...rounds.map((round) => round[at]?.[field] ?? NaN));
  return [
    { name: `${name}: the suite without recording`, value: best(0, 'suiteMs'), unit: 'ms' },
    { name: `${name}: recorded`, value: best(1, 'suiteMs') / best(0, 'suiteMs'), unit: 'x', aim: 'at most 1.2' },
    { name: `${name}: recorded, in CPU time`, value: best(1, 'cpuMs') / best(0, 'cpuMs'), unit: 'x' },
    { name: `${name}: appmap-node, in CPU time`, value: best(2, 'cpuMs') / best(0, 'cpuMs'), unit: 'x' },
    { name: `${name}: recorded and checked`, value: best(1, 'totalMs') / best(0, 'totalMs'), unit: 'x' },
    {
      name: `${name}: recorded by appmap-node (NaN if it fails)`,
      value: best(2, 'suiteMs') / best(0, 'suiteMs'),
      unit: 'x',
    },
  ];
}

function memoryFigures(folder: string): Figure[] {
  const { suiteMs, totalMs } = time(
    `node -r ./peak.cjs ${CLI} check load.mmd --calls -- bash timed.sh node -r ./peak.cjs load.test.mjs`,
    folder,
  );
  const read = (file: string): number => Number(readFileSync(join(folder, file), 'utf8'));
  return [
    {
      name: 'a million calls: peak memory of the recorded process',
      value: read('load.test.mjs.kb') / 1024,
      unit: 'MB',
      aim: 'under 500',
    },
    {
      name: 'a million calls: peak memory of the CLI',
      value: read('asdrawn.js.kb') / 1024,
      unit: 'MB',
      aim: 'under 500',
    },
    { name: 'a million calls: recording', value: suiteMs / 1000, unit: 's' },
    { name: 'a million calls: recording and checking', value: totalMs / 1000, unit: 's' },
  ];
}

/** The times are NaN if the command fails. */
function time(command: string, folder: string): Times {
  const startMs = performance.now();
  const hasPassed = run(command, folder);
  const totalMs = performance.now() - startMs;
  if (!hasPassed) return { suiteMs: NaN, cpuMs: NaN, totalMs: NaN };
  const [real = NaN, user = NaN, system = NaN] = readFileSync(join(folder, 'suite.times'), 'utf8')
    .split(' ')
    .map(Number);
  return { suiteMs: real * 1000, cpuMs: (user + system) * 1000, totalMs };
}

function run(command: string, cwd: string): boolean {
  const env = { ...process.env, APPMAP_TELEMETRY_DISABLED: 'true' };
  const { status, stdout, stderr } = spawnSync('bash', ['-c', command], {
    cwd,
    env,
    encoding: 'utf8',
    maxBuffer: 1 << 28,
  });
  if (status !== 0) console.error(`${command} exited with ${status}:\n${(stderr + stdout).slice(-600)}`);
  return status === 0;
}

function writeFiles(folder: string, files: Readonly<Record<string, string>>): void {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
}
