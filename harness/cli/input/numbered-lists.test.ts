import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { captureIo } from '../../testing/index.ts';
import { runProgram } from '../index.ts';

const folder = mkdtempSync(join(tmpdir(), 'lists-'));
afterAll(() => {
  rmSync(folder, { recursive: true });
});

async function explain(name: string, files: Record<string, string>): Promise<[number, string]> {
  for (const [file, text] of Object.entries(files)) writeFileSync(join(folder, file), text);
  const io = captureIo();
  return [await runProgram(io, ['explain', join(folder, name)], '0'), io.complained()];
}

test('a page with only a numbered list has no sequence diagram, however the list is numbered', async () => {
  const [code, err] = await explain('setup.md', { 'setup.md': '# Setup\n\n1. Install it\n2. Run it\n5. Enjoy\n' });
  expect(code).toBe(2);
  expect(err).toMatch(/DOC101 there is no sequence diagram[^]*list on line 3 .*asdrawn bind /);
  expect(err).not.toMatch(/CON106|STP/);
});

test('a list with a binding is checked as steps', async () => {
  const [, err] = await explain('pay.md', {
    'pay.md': '1. The app pays\n2. The shop ships\n',
    'pay.bindings.yaml': 'steps:\n  1: [App -> Shop: pay]\n',
  });
  expect(err).toContain('CON106 step 2 has no binding');
});
