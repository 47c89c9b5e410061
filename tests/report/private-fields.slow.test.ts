/** A model wrote the systems in `private-fields/` before it read the manual, with private values in fields that are not drawn. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { inCopyOf, runIn } from '../../harness/testing/cli/cases.ts';

const PRIVATE = /tok_[A-Z]|mail\.example|\b[456]\d{15}\b|Gooseberry|Quince|Tamarind|Marzipan|Pumpernickel/;

test.each([
  ['login', 'log'],
  ['rails', 'log'],
  ['redeem', 'csv'],
  ['ship', 'log'],
  ['shop', 'jsonl'],
])('the outputs for %s have none of its private values', async (name, ending) => {
  await inCopyOf(join(import.meta.dirname, 'private-fields', name), async (copy) => {
    const result = join(copy, 'result.json');
    const args = ['check', 'd.mmd', '--trace', `bad.${ending}`, '--no-config', '--save-result', result];
    const { code, output } = await runIn(copy, args);
    expect(code).toBe(1);
    expect(readFileSync(join(copy, `bad.${ending}`), 'utf8')).toMatch(PRIVATE);
    const json = await runIn(copy, [...args, '--json']);
    expect([output, readFileSync(result, 'utf8'), json.output].join()).not.toMatch(PRIVATE);
  });
});
