import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from '@jest/globals';
import { CONFIG_SCHEMA, readConfig } from './index.ts';

test('the published schema is up to date', () => {
  const file = new URL('../../../specs/config.schema.json', import.meta.url);
  if (process.env['REWRITE'] !== undefined) writeFileSync(file, `${JSON.stringify(CONFIG_SCHEMA, null, 2)}\n`);
  expect(JSON.parse(readFileSync(file, 'utf8'))).toEqual(CONFIG_SCHEMA);
});

test('the examples in the manual form a valid config, and that for a control plane is one by itself', () => {
  const manual = readFileSync(new URL('../../../docs/reference/configuration.md', import.meta.url), 'utf8');
  const examples = [...manual.matchAll(/```yaml\n([^`]*)/g)].map(([, yaml = '']) => yaml);
  const [plane = ''] = examples.filter((yaml) => yaml.includes('conformance:'));
  expect(readConfig(plane, 'c').diagnostics).toEqual([]);
  const { value, diagnostics } = readConfig(examples.filter((yaml) => yaml !== plane).join(''), 'c');
  expect(diagnostics).toEqual([]);
  expect(value?.config.alternatives).toEqual([['docs/checkout.md#Paid', 'docs/checkout.md#Declined']]);
});

test.each([
  ['version: 1\nspecs: [a', 'CFG101', 2, 'invalid YAML'],
  ['version: 1\nspecs: *.md', 'CFG101', 2, 'quote values'],
  ['version: 1\nspec: docs', 'CFG102', 2, 'did you mean "specs"?'],
  ['version: 1\nreports:\n  pdf: a', 'CFG102', 3, 'valid keys: html'],
  ['', 'CFG103', 1, 'version: 1'],
  ['specs: docs', 'CFG103', 1, 'has no "version"'],
  ['version: 2', 'CFG103', 1, 'reads version 1'],
  ['version: 1\nminCoverage: 101', 'CFG103', 2, '0 to 100'],
  ['version: 1\nexpectedFailures:\n  - diagram: a.md', 'CFG103', 3, 'has no "reason"'],
  ['version: 1\nalternatives:\n  - a.md', 'CFG103', 3, 'Each group is a list'],
  ['version: 1\nreports:\n  traceUrl: "javascript:{traceId}"', 'CFG103', 3, 'http or https'],
  ['version: 1\ntrace: a\ncommand: b', 'CFG104', 3, 'both trace sources'],
])('%j gives %s on line %d', (text, code, line, says) => {
  const { value, diagnostics } = readConfig(text, 'c.yaml');
  expect(value).toBeNull();
  expect(diagnostics).toMatchObject([{ code, line, file: 'c.yaml' }]);
  expect(`${diagnostics[0]!.message} ${diagnostics[0]!.hint}`).toContain(says);
});
