// Gives each example of the pages on the vocabulary and on situations the test that `npm test` would give it in `specs`.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { checkFolder, loadFolder, type FolderResult } from './testing/check-folder.ts';

const folder = mkdtempSync(join(tmpdir(), 'asdrawn-vocabulary-'));
const examples = ['vocabulary', 'situations']
  .flatMap((page) => readFileSync(`docs/kubernetes/${page}.md`, 'utf8').match(/(?<=```arrows\n)[^`]+/g)!)
  .flatMap((block) => block.split('\n\n'))
  .map((text, index) => ({ text, claim: text.slice(2, text.indexOf('\n')), file: join(folder, `${index}.mmd`) }));
let result: FolderResult;

beforeAll(async () => {
  for (const { file, text } of examples) writeFileSync(file, text.replace(/.*/, 'sequenceDiagram'));
  result = await checkFolder(await loadFolder(folder), { html: join(folder, '.html'), randomCount: 1 });
});

afterAll(() => {
  rmSync(folder, { recursive: true });
});

test.each(examples)('example $# $claim', ({ file, claim }) => {
  expect(result.failures.get(file)).toMatch(claim.startsWith('passes') ? /^$/ : /✗ violates/);
});
