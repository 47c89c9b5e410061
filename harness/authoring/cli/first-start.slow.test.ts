import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { BUILT_CLI } from '../../testing/cli/built-cli.ts';

const cwd = mkdtempSync(join(tmpdir(), 'asdrawn-first-start-'));
afterAll(() => {
  rmSync(cwd, { recursive: true });
});

const run = (args: string[], BUG = '') =>
  spawnSync(process.execPath, [BUILT_CLI, ...args], { cwd, encoding: 'utf8', env: { ...process.env, BUG } });

test('init gives the Node example a gate that passes, and fails on a bug', () => {
  cpSync(join(import.meta.dirname, '../../../docs/examples/calls-node'), cwd, { recursive: true });
  expect(run(['init', '--', 'node', '--test'])).toMatchObject({ status: 0 });
  expect(run(['check'])).toMatchObject({ status: 0 });
  expect(run(['check'], 'unawaited-charge')).toMatchObject({ status: 1 });
});
