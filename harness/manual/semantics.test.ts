import { readFileSync } from 'node:fs';
import { expect, test } from '@jest/globals';
import { check, compileContract, readBinding, readDocument } from '../index.ts';
import { readShorthand } from '../testing/index.ts';

const PAGE = readFileSync('docs/reference/semantics.md', 'utf8');
const EXAMPLE = /```mermaid\n([^`]*)```\n\n(?:```yaml\n([^`]*)```\n\n)?```trace\n([^`]*)```/g;

const cases = [...PAGE.matchAll(EXAMPLE)].flatMap(({ 1: diagram = '', 2: binding, 3: traces = '', index }) =>
  traces.split('\n\n').map((trace) => {
    const [heading = '', ...events] = trace.split('\n');
    return { line: PAGE.slice(0, index).split('\n').length, claim: heading.slice(2), diagram, binding, events };
  }),
);

test('every code block of the semantics page is part of an executed example', () => {
  expect(PAGE.replace(EXAMPLE, '')).not.toContain('```');
});

test.each(cases)('semantics.md:$line $claim', ({ claim, diagram, binding, events }) => {
  const document = readDocument(diagram, 'example.mmd');
  const bindings = readBinding(binding ?? '{}', 'example.bindings.yaml');
  const contract = compileContract(document.value[0]!, bindings.value);
  const diagnostics = [document, bindings, contract].flatMap((read) => read.diagnostics);
  expect(diagnostics.filter(({ severity }) => severity === 'error')).toEqual([]);
  const trace = readShorthand(`begin\n${events.join('\n')}\nend`);
  expect(check(contract.value, trace, { complete: true }).outcome).toBe(claim.split(':')[0]);
});
