// Runs `npm run test:specs` in a copy of the repository, where the store of plays is filled before each edit.
import { spawnSync } from 'node:child_process';
import {
  appendFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import type * as Bundler from './testing/bundle.ts';

const SOURCES = ['harness', 'reference-impl', 'specs', 'tests/specs/testing'];
const SETTINGS = ['jest.config.ts', 'package.json', 'package-lock.json', 'tsconfig.json'];
const CREATE = 'kubectl->>API server: create Pod';
const START = 'Kubelet->>Runtime: start container';
const RUNNING = 'Kubelet->>API server: update status to Running';
const FAILURE = /The diagram differs from what the reference control plane does.*out of order/s;

const root = mkdtempSync(join(tmpdir(), 'asdrawn-edit-loop-'));
const store = join(root, 'node_modules/.cache/asdrawn-plays');

function draw(...arrows: string[]): void {
  writeFileSync(join(root, 'drafts/start-pod.mmd'), ['sequenceDiagram', ...arrows].join('\n'));
}

function testSpecs(): { status: number | null; stderr: string } {
  const env = { ...process.env, ASDRAWN_SPECS: 'drafts', ASDRAWN_SCHEDULES: '0', ASDRAWN_GRID: undefined };
  const args = ['run', '-s', 'test:specs', '--', `--cacheDirectory=${join(root, '.jest')}`, '-t', 'start-pod'];
  const { status, stderr } = spawnSync('npm', args, { cwd: root, env, encoding: 'utf8' });
  return { status, stderr };
}

beforeAll(() => {
  for (const path of [...SOURCES, ...SETTINGS])
    cpSync(path, join(root, path), { recursive: true, filter: (source) => !source.endsWith('testdata') });
  for (const folder of ['drafts', 'node_modules']) mkdirSync(join(root, folder));
  // The copy has a store of its own.
  for (const name of readdirSync('node_modules').filter((one) => one !== '.cache'))
    symlinkSync(resolve('node_modules', name), join(root, 'node_modules', name));
  draw(CREATE, START, RUNNING);
  expect(testSpecs()).toEqual({ status: 0, stderr: expect.stringContaining('1 diagram: 1 conforms') });
});

afterAll(() => {
  rmSync(root, { recursive: true });
});

test('the diagrams need no build of the CLI', () => {
  expect(existsSync(join(root, 'dist'))).toBe(false);
});

test('an edit that makes the diagram false fails', () => {
  draw(CREATE, RUNNING, START);
  expect(testSpecs()).toEqual({ status: 1, stderr: expect.stringMatching(FAILURE) });
});

test('an edit to the reference that makes the diagram false fails', () => {
  draw(CREATE, START, RUNNING);
  expect(readdirSync(store).length).toBeGreaterThan(20);
  const file = join(root, 'reference-impl/kubelet/pod-worker.ts');
  writeFileSync(file, readFileSync(file, 'utf8').replace("this.#options.mutants.has('status-before-start')", '!$&'));
  expect(testSpecs()).toEqual({ status: 1, stderr: expect.stringMatching(FAILURE) });
});

test('the version of the plays changes with the lock file, and a damaged bundle is built again', async () => {
  const { bundleOf } = (await import(join(root, 'tests/specs/testing/bundle.ts'))) as typeof Bundler;
  writeFileSync(join(root, 'tests/specs/testing/small.ts'), 'export const answer = 42;');
  const first = await bundleOf('small.ts');
  writeFileSync(first.url, '');
  expect((await bundleOf('small.ts')).version).toBe(first.version);
  expect(readFileSync(first.url, 'utf8')).toContain('answer = 42');
  appendFileSync(join(root, 'package-lock.json'), '\n');
  expect((await bundleOf('small.ts')).version).not.toBe(first.version);
});
