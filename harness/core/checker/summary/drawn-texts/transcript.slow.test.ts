import { join } from 'node:path';
import { expect } from '@jest/globals';
import { check, checkStream } from '../../../../checking/driver/index.ts';
import { explainContract } from '../../../../checking/explain/index.ts';
import { createBatchChecker } from '../../../../large-traces/index.ts';
import { readDocument } from '../../../../notations/index.ts';
import { compileContract, verdictOfResult } from '../../../../sources/index.ts';
import { createResource, traceOfSpans, type Span } from '../../../../sources/span-files/index.ts';
import { readCalls, unitsIn } from '../../../../extras/calls/testing/call-shorthand.ts';
import { datadriven, readShorthand } from '../../../../testing/index.ts';
import { byteSourceOf, ndjsonOf } from '../../../../testing/generators/stream-cases.ts';
import { readBinding, scenariosOf, type Contract } from '../../../contract/index.ts';
import { readTraceText, type Trace } from '../../../trace/index.ts';
import { withDrawnNotes, type SpecVerdict } from '../../../verdict/index.ts';
import { mergeResults, type PartitionResult } from '../../index.ts';

/**
 * - `draw`: a Mermaid diagram without its header line, with `kubernetes` for the vocabulary. `bind`: its binding.
 * - `explain`: prints the sections on text.
 * - `native`, `plain`, `spans` and `calls` check a trace, and print the outcome and the unchecked texts. A streamed
 *   check and merged results must list the same.
 */
datadriven(join(import.meta.dirname, 'testdata'), () => {
  let [text, binding, vocabulary] = ['', '', false];
  return async ({ command, input, args }) => {
    if (command === 'draw') [text, binding, vocabulary] = [`sequenceDiagram\n${input}\n`, '', args.has('kubernetes')];
    if (command === 'bind') binding = input;
    if (command === 'draw' || command === 'bind') return '';
    const bindings = binding === '' ? [] : readBinding(binding, 'b.yaml').value;
    const diagram = scenariosOf(readDocument(text, 'd.mmd').value[0]!, bindings).value[0]!;
    const { value: contract, diagnostics } = compileContract(diagram, bindings, { vocabulary });
    expect(diagnostics.filter(({ severity }) => severity === 'error')).toEqual([]);
    if (command === 'explain')
      return explainContract(contract, diagram)
        .split('\n\n')
        .filter((section) => section.startsWith('text that'))
        .join('\n');
    const verdict = await VERDICTS[command]!(contract, input);
    const { uncheckedTexts = [] } = withDrawnNotes(verdict, diagram);
    return [verdict.outcome, ...uncheckedTexts.map((one) => `${one.line} ${one.kind} ${one.text}`)].join('\n');
  };
});

const VERDICTS: Record<string, (contract: Contract, input: string) => SpecVerdict | Promise<SpecVerdict>> = {
  native: (contract, input) => checkFile(contract, ndjsonOf(readShorthand(`begin\n${input}\nend`))),
  plain: checkFile,
  spans: (contract, input) => checkMerged(contract, traceOfSpans(input.split('\n').map(spanOf))),
  calls: (contract, input) => {
    const units = unitsIn(input);
    const facts = { units, functions: units.flatMap(({ functions }) => functions), absent: [], gaps: [] };
    return check(contract, readCalls(input, facts));
  },
};

async function checkFile(contract: Contract, text: string): Promise<SpecVerdict> {
  const verdict = check(contract, readTraceText(text, 'trace.ndjson').value, { complete: true });
  const { verdicts } = await checkStream([contract], byteSourceOf(text), { complete: true });
  expect(verdicts[0]!.uncheckedTexts).toEqual(verdict.uncheckedTexts);
  return verdict;
}

function checkMerged(contract: Contract, trace: Trace): SpecVerdict {
  const verdict = check(contract, trace, { complete: true });
  const stored = JSON.parse(JSON.stringify(createBatchChecker([contract]).check(trace)[0])) as PartitionResult;
  expect(verdictOfResult(contract, mergeResults(stored, stored)).uncheckedTexts).toEqual(verdict.uncheckedTexts);
  return verdict;
}

/** `SERVICE | KIND | NAME | ATTRIBUTES`. The first span is the parent of the others. */
function spanOf(line: string, at: number): Span {
  const [service, kind, name, attributes = '{}'] = line.split(' | ');
  return {
    ...{ traceId: 'a'.repeat(32), spanId: `${at + 1}`.repeat(16), ...(at > 0 && { parentSpanId: '1'.repeat(16) }) },
    ...{ name: name!, kind: kind as Span['kind'], startMs: 10 * at, endMs: at === 0 ? 1000 : 10 * at + 5 },
    ...{ status: 'unset', attributes: JSON.parse(attributes) as Span['attributes'], links: [], scope: '' },
    ...{ resource: createResource({ 'service.name': service! }), source: 'spans.json', line: at + 1 },
  };
}
