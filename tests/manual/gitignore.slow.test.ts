import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { readGuide } from '../../harness/testing/cli/command-blocks.ts';

const SAVED = ['reports/fuzz/failures/shop/82e5bbdccd79.json', 'reports/fuzz/faults/82e5bbdccd79.json'];
const REPORTS = ['reports/asdrawn.html', 'reports/fuzz/index.html', 'reports/fuzz/trace.ndjson'];

const cwd = mkdtempSync(join(tmpdir(), 'asdrawn-gitignore-'));
afterAll(() => {
  rmSync(cwd, { recursive: true });
});

test.each([
  ['the CI guide', /(?<=```gitignore\n)[^`]+/.exec(readGuide('ci'))![0]],
  ['this repository', readFileSync('.gitignore', 'utf8')],
])('the .gitignore of %s ignores reports, but no saved failure', (_, rules) => {
  execFileSync('git', ['init', '-q'], { cwd });
  writeFileSync(join(cwd, '.gitignore'), rules);
  const ignored = execFileSync('git', ['check-ignore', ...SAVED, ...REPORTS], { cwd, encoding: 'utf8' });
  expect(ignored.trim().split('\n')).toEqual(REPORTS);
});
