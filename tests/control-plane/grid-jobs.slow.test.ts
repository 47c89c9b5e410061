// A simulated grid that plays its scenarios in other processes.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';

const ROOT = join(import.meta.dirname, '../..');
const folder = mkdtempSync(join(tmpdir(), 'asdrawn-jobs-'));
afterAll(() => {
  rmSync(folder, { recursive: true });
});

/** The reference, which notes the job of each start. */
const SYSTEM = `
import { appendFileSync } from 'node:fs';
import { system as reference } from ${JSON.stringify(join(ROOT, 'reference-impl/simulation/index.ts'))};
export const system = { ...reference, start(...args) {
  appendFileSync(process.env.STARTS, (process.env.ASDRAWN_JOB ?? 'own') + '\\n');
  return reference.start(...args);
} };`;

function playWith(cores: number) {
  const [system, starts] = [join(folder, 'system.mjs'), join(folder, `starts-${cores}`)];
  writeFileSync(system, SYSTEM);
  const preload = `data:text/javascript,process.getBuiltinModule('os').availableParallelism = () => ${cores}`;
  const args = ['conformance', 'specs/create-pod', 'specs/pod-scheduling', '--grid', '--json', '--system', system];
  const env = { ...process.env, STARTS: starts, NODE_OPTIONS: `--import="${preload}"` };
  const { status, stdout } = spawnSync('node', ['dist/asdrawn.js', ...args], { cwd: ROOT, env, encoding: 'utf8' });
  return { status, stdout, jobs: [...new Set(readFileSync(starts, 'utf8').trim().split('\n'))].sort() };
}

test('one core and three cores give the same verdict', () => {
  const [one, three] = [playWith(1), playWith(3)];
  expect(one).toMatchObject({ status: 0, jobs: ['own'] });
  expect(three).toEqual({ ...one, jobs: ['1', '2', 'own'] });
}, 240_000);
