// Gives the README's diagram the test that `npm test` would give it in `specs`.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { checkFolder, loadFolder } from './testing/check-folder.ts';

const [diagram = '', output = ''] = readFileSync('README.md', 'utf8').match(/(?<=```text\n)[^`]+(?=\n```)/g) ?? [];
const folder = mkdtempSync(join(tmpdir(), 'asdrawn-readme-'));

afterAll(() => {
  rmSync(folder, { recursive: true });
});

test("the README's diagram fails as shown, also inside an opt, and passes with its last two lines swapped", async () => {
  writeFileSync(join(folder, 'start-pod.mmd'), diagram);
  writeFileSync(join(folder, 'swapped.mmd'), diagram.replace(/(.+)\n(.+)$/, '$2\n$1'));
  writeFileSync(join(folder, 'start-pod2.mmd'), diagram.replace(/.+\n.+$/, 'opt the pod starts\n$&\nend'));
  const { failures } = await checkFolder(await loadFolder(folder), { html: join(folder, '.html'), randomCount: 1 });
  const [shown, inOpt, ...others] = failures.values();

  expect(output).toContain('out of order');
  for (const line of output.split('\n')) expect(shown).toContain(line);
  expect(inOpt).toMatch(/> 6 \|.*start container +← out of order/);
  expect(others).toEqual(['', '']);
}, 120_000);
