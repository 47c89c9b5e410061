import { createReadStream, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import {
  check,
  collectTrace,
  compileContract,
  firstBinding,
  openSpanSource,
  readBinding,
  readDocument,
} from '../../../index.ts';

const folder = join(import.meta.dirname, '../../../extras/spans/cli/testdata/badges');

async function load(name: string) {
  const source = await openSpanSource([{ name, read: () => createReadStream(join(folder, `${name}.jsonl.gz`)) }]);
  return (await collectTrace(source).finally(source.dispose)).value;
}

test('the binding for a Flask system passes other correct runs, and catches wrong IDs, a lost JOIN and an extra write', async () => {
  const diagram = readDocument(readFileSync(join(folder, 'prose.mmd'), 'utf8'), 'prose.mmd').value[0]!;
  const { text } = firstBinding(diagram, await load('good'));
  const contract = compileContract(diagram, readBinding(text, 'prose.bindings.yaml').value).value;
  const expected = {
    'good-retries': 'conforms',
    'good-timeout': 'conforms',
    'wrong-id': 'wrong-value',
    'wrong-id-in-check': 'wrong-value',
    'wrong-id-in-retry': 'wrong-value',
    'no-join': 'missing',
    'extra-delete': 'not-drawn',
  };
  const results: Record<string, string> = {};
  for (const name of Object.keys(expected)) {
    const { outcome, instances } = check(contract, await load(name));
    results[name] = instances.flatMap(({ violations }) => violations)[0]?.kind ?? outcome;
  }
  expect(results).toEqual(expected);
});
