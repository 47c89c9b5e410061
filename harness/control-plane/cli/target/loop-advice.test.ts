import { expect, test } from '@jest/globals';
import { check, compileContract, judgeRun, readBinding, readDocument, reporters } from '../../../index.ts';
import { readShorthand } from '../../../testing/index.ts';

const DIAGRAM = 'sequenceDiagram\nloop every second\nA->>B: tick\nB->>C: tock\nend\n';
const [TICK, TOCK] = ['A -> B tick job=j pod=a', 'B -> C tock job=j pod=a'];
const OVERLAP = [TICK, TICK, TOCK, TOCK];

function reportOf(events: readonly string[], binding: string, origin: { isBindingShipped?: true } = {}): string {
  const diagram = readDocument(DIAGRAM, 'd.mmd').value[0]!;
  const contract = compileContract(diagram, readBinding(binding, 'd.bindings.yaml').value).value;
  const verdict = check({ ...contract, ...origin }, readShorthand(['begin', ...events, 'end'].join('\n')));
  const text = reporters.find(({ name }) => name === 'text')!;
  return text.render({ run: judgeRun([verdict]), diagrams: [diagram], sources: new Map([['d.mmd', DIAGRAM]]) });
}

test.each([
  ['label the loop', ''],
  ['add to the binding', 'parameters: { job: job, pod: pod }\ninstance: job'],
])('the advice "%s" is not given for a diagram of the package', (advice, binding) => {
  expect(reportOf(OVERLAP, binding)).toContain(advice);
  const shipped = reportOf(OVERLAP, binding, { isBindingShipped: true });
  expect(shipped).toContain('had not finished');
  expect(shipped).not.toMatch(/overlap|in parallel/);
});

test('a parallel loop is not advised if it would fail too', () => {
  const report = reportOf([TICK, TICK, TOCK], '');
  expect(report).toContain('had not finished');
  expect(report).not.toContain('in parallel');
});
