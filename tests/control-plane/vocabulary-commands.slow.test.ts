import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { runProgram } from '../../harness/cli/index.ts';
import { captureIo } from '../../harness/testing/index.ts';
import { toNdjson } from '../../harness/core/trace/index.ts';
import { simulate } from '../specs/testing/simulation.ts';

const TRUE = readFileSync('specs/lifecycle/restart.mmd', 'utf8');
const FALSE = TRUE.replace('API->>etcd', 'Kubelet->>etcd');
const scratch = mkdtempSync(join(tmpdir(), 'asdrawn-'));
const trace = join(scratch, 'trace.ndjson');
beforeAll(async () => {
  const played = await simulate([
    { do: 'create', kind: 'deployment', name: 'web', replicas: 1 },
    { do: 'settle' },
    { do: 'fault', fault: 'container-exit', ms: 5000, skip: 0 },
    { do: 'evict', kind: 'deployment', name: 'web' },
    { do: 'wait', ms: 6000 },
    { do: 'settle' },
  ]);
  writeFileSync(trace, toNdjson(played));
});
afterAll(() => {
  rmSync(scratch, { recursive: true });
});

function diagramFile(text: string): string {
  const file = join(mkdtempSync(join(scratch, 'docs-')), 'restart.mmd');
  writeFileSync(file, text);
  return file;
}

async function cli(...args: string[]) {
  const io = captureIo();
  const code = await runProgram(io, [...args, '--trace', trace], '0');
  return { code, out: io.printed(), err: io.complained() };
}

test.each([
  ['true', TRUE, 0, 'up to date'],
  ['false', FALSE, 1, 'edit it by hand'],
])('review and update agree with check on a %s diagram in Kubernetes prose', async (_, text, code, says) => {
  const file = diagramFile(text);
  expect(await cli('check', file)).toMatchObject({ code });
  expect(JSON.parse((await cli('review', file, '--json')).out)).toMatchObject({ exitCode: code });
  expect(await cli('update', file, '--write')).toEqual({ code, out: '', err: expect.stringContaining(says) });
  expect(readdirSync(dirname(file))).toEqual(['restart.mmd']);
  expect(readFileSync(file, 'utf8')).toBe(text);
});

test('an answer for one arrow keeps the vocabulary for the others', async () => {
  const file = diagramFile(`${TRUE}    Kubelet->>Runtime: ponder\n`);
  expect(await cli('review', file, '--answer', `${TRUE.split('\n').length}=0`)).toMatchObject({ code: 0 });
  expect(readFileSync(file.replace('.mmd', '.bindings.yaml'), 'utf8')).toMatch(/vocabulary: kubernetes[^]*ponder/);
  expect(await cli('check', file)).toMatchObject({ code: 0 });
});
