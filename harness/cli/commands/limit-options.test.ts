import { expect, test } from '@jest/globals';
import { check } from '../../checking/driver/index.ts';
import { readTraceText } from '../../core/trace/index.ts';
import { withFinding, type SpecVerdict } from '../../core/verdict/index.ts';
import { readDocument } from '../../notations/index.ts';
import { compileContract } from '../../sources/index.ts';
import { limitHints, limitOptions, type LimitFlags } from './limit-options.ts';

function checkThreeRuns(flags: LimitFlags): SpecVerdict {
  const [diagram] = readDocument('sequenceDiagram\nA-)B: start\nB-)C: report', 'spec.mmd').value;
  const events = ['t1', 't2', 't3'].flatMap((traceId) => [
    { from: 'A', to: 'B', kind: 'async', label: 'start', traceId },
    { from: 'B', to: 'C', kind: 'async', label: 'report', traceId },
  ]);
  const text = events.map((event) => JSON.stringify(event)).join('\n');
  return check(compileContract(diagram!, []).value, readTraceText(text, 'trace.ndjson').value, limitOptions(flags));
}

test.each<[string, LimitFlags]>([
  ['--max-states', { maxStates: 1 }],
  ['--max-instances', { maxInstances: 1 }],
  ['--max-runs', { maxRuns: 1 }],
])('the hint names %s if that limit was exceeded', (flag, flags) => {
  expect(limitHints([checkThreeRuns(flags)])).toEqual([`hint: a limit was exceeded; raise it with ${flag}\n`]);
});

test('a reason that only quotes the words of a limit gives no hint', () => {
  const verdict = withFinding(checkThreeRuns({}), { kind: 'ambiguous', text: '"limit exceeded: 3 runs" is unordered' });
  expect(limitHints([verdict])).toEqual([]);
});
