import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { buildSync } from 'esbuild';
import { BUILT_CLI } from '../../testing/cli/built-cli.ts';

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'asdrawn-'));
});
afterEach(() => {
  rmSync(folder, { recursive: true });
});

async function until(isTrue: () => boolean): Promise<void> {
  while (!isTrue()) await delay(10);
}

function start(...args: string[]) {
  const child = spawn(process.execPath, args, { cwd: folder, env: { ...process.env, ASDRAWN_GRACE_SECONDS: '0.05' } });
  const run = { child, closed: once(child, 'close'), said: '' };
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => (run.said += String(chunk)));
  return run;
}

/** Runs a script that may require the modules of this folder. Its `block()` never returns to the event loop. */
function startScript(script: string) {
  const contents = `const ready = () => require('fs').writeSync(2, 'ready\\n');
const block = () => { ready(); Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0); };
${script}`;
  const outfile = join(folder, 'script.cjs');
  buildSync({ stdin: { contents, resolveDir: import.meta.dirname }, bundle: true, platform: 'node', outfile });
  return start(outfile);
}

test('init keeps its page and blames no test, although the tests ignore the signal', async () => {
  writeFileSync(join(folder, 'till.mjs'), 'export class Till { async hold() {} async charge() {} }');
  writeFileSync(
    join(folder, 'shop.mjs'),
    'export async function buy(till) {\n  await till.hold();\n  await till.charge();\n}',
  );
  writeFileSync(
    join(folder, 'test.mjs'),
    `import fs from 'node:fs';
import { buy } from './shop.mjs';
import { Till } from './till.mjs';
await buy(new Till());
if (fs.existsSync('docs')) {
  process.on('SIGINT', () => {});
  setInterval(() => fs.writeFileSync('ready', ''), 20);
}`,
  );
  const run = start(BUILT_CLI, 'init', '--', 'node', 'test.mjs');
  await until(() => existsSync(join(folder, 'ready')));
  run.child.kill('SIGINT');
  expect(await run.closed).toEqual([130, null]);
  expect(run.said).toMatch(/set up the gate.\n.*so it was killed\nasdrawn: interrupted.*\n$/u);
  expect(readFileSync(join(folder, 'docs/flows.md'), 'utf8')).toContain('charge()');
  expect(readdirSync(folder).filter((name) => name.includes('asdrawn'))).toEqual([]);
}, 60_000);

test.each([
  ['SIGINT', 'interruptible(() => killable(block))'],
  ['SIGTERM', 'interruptible(() => killable(() => {})).then(block)'],
] as const)('%s ends the synchronous work of %s, and its temporary folder goes', async (signal, work) => {
  mkdirSync(join(folder, 'a $b'));
  const run = startScript(`const { interruptible, killable } = require('./interrupt.ts');
require('../../processes/guard.ts').removedOnKill('a $b');
${work}`);
  await until(() => run.said !== '');
  run.child.kill(signal);
  expect(await run.closed).toEqual([null, signal]);
  await until(() => !existsSync(join(folder, 'a $b')));
});

test('a system that never stops does not keep asdrawn alive', async () => {
  const run = startScript(`setInterval(() => {}, 1000);
require('./interrupt.ts').interruptibleWithDeadline({ err: console.error }, () => new Promise(ready));`);
  await until(() => run.said !== '');
  run.child.kill('SIGTERM');
  expect(await run.closed).toEqual([143, null]);
  expect(run.said).toContain('the system did not stop within 0.05 s');
});

test('progress lines go on during synchronous work', async () => {
  const run =
    startScript(`require('../output/heartbeat.ts').startHeartbeat(['init'], { firstMs: 5, maxMs: 20 })('drawing');
block();`);
  await until(() => run.said.split('drawing\n').length > 2);
  run.child.kill();
  await run.closed;
  expect(run.said).toMatch(/^still running after \d+ s: drawing$/mu);
});
