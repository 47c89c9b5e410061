import { readFileSync } from 'node:fs';
import { describe, expect, test } from '@jest/globals';
import { check, compileContract, readBinding, readDocument } from '../../harness/index.ts';
import { readShorthand } from '../../harness/testing/index.ts';

/** An example without a diagram uses the one before it. */
const EXAMPLE = /```mermaid\n([^`]*)```|(?:```yaml\n([^`]*)```\n\n)?```trace\n([^`]*)```/g;

const EXECUTED_PAGES = [
  'semantics',
  'instances',
  'outcomes',
  'exceptions',
  'binding-examples',
  'node-names',
  'replicas',
  'values',
];

const read = (name: string) => readFileSync(`docs/reference/${name}.md`, 'utf8');

function examplesOf(page: string) {
  let diagram = '';
  return [...page.matchAll(EXAMPLE)].flatMap(({ 1: drawn, 2: binding = '{}', 3: traces, index }) => {
    diagram = drawn ?? diagram;
    return (traces?.split('\n\n') ?? []).map((trace) => {
      const [heading = '', ...events] = trace.split('\n');
      return { line: page.slice(0, index).split('\n').length, claim: heading.slice(2), diagram, binding, events };
    });
  });
}

function outcomeOf({ diagram, binding, events }: ReturnType<typeof examplesOf>[number]): string {
  const document = readDocument(diagram, 'example.mmd');
  const bindings = readBinding(binding, 'example.bindings.yaml');
  const contract = compileContract(document.value[0]!, bindings.value);
  const diagnostics = [document, bindings, contract].flatMap((result) => result.diagnostics);
  expect(diagnostics.filter(({ severity }) => severity === 'error')).toEqual([]);
  return check(contract.value, readShorthand(`begin\n${events.join('\n')}\nend`), { complete: true }).outcome;
}

describe.each(EXECUTED_PAGES)('%s.md', (name) => {
  test('has no code block outside its executed examples', () => {
    expect(read(name).replace(EXAMPLE, '')).not.toContain('```');
  });

  test.each(examplesOf(read(name)))('line $line $claim', (example) => {
    expect(outcomeOf(example)).toBe(example.claim.split(':')[0]);
  });
});

test.each(examplesOf(read('binding-examples')))('the binding at line $line changes the outcome', (example) => {
  expect(outcomeOf({ ...example, binding: '{}' })).not.toBe(outcomeOf(example));
});

test.each(examplesOf(read('matching')))('matching.md line $line $claim', (example) => {
  expect(outcomeOf(example)).toBe(example.claim.split(':')[0]);
});
