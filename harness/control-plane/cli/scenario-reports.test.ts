import { readFileSync } from 'node:fs';
import { describe, expect, test } from '@jest/globals';
import { Ajv } from 'ajv';
import { check, compileContract, readBinding, readDocument } from '../../index.ts';
import { reporters, type ReportInput } from '../../report/index.ts';
import { readShorthand } from '../../testing/index.ts';
import { judgeRun, specWithMissingEvidence, type RunVerdict } from '../../core/verdict/index.ts';
import { failedInvariant, scenarioLines, scenarioView } from './scenario-view.ts';

const SOURCE = 'sequenceDiagram\nA->>B: first\nA->>B: second\n';
const [diagram] = readDocument(SOURCE, 'd.mmd').value;
const contract = compileContract(diagram!, readBinding('{}', 'd.bindings.yaml').value).value;
const SCENARIO = {
  name: 'test',
  start: { latencyMs: { 'kubelet.watch': 40 } },
  steps: [
    { do: 'fault', fault: 'restart', component: 'kubelet', skip: 2 },
    { do: 'create', kind: 'pod', name: 'web' },
  ],
};

/** `decisive` is the index of the event that breaks the invariant. */
function inputFor(labels: string[], decisive?: number, more: Partial<RunVerdict> = {}): ReportInput {
  const trace = readShorthand(['begin', ...labels.map((label) => `A -> B  ${label}`), 'end'].join('\n'));
  const events = decisive === undefined ? {} : { events: [trace.events[decisive]!.event] };
  const failedInvariants = [
    failedInvariant({ name: 'bound-once', message: 'pod <web> was bound twice', ...events }, trace),
  ];
  const run = judgeRun([check(contract, trace, { complete: true })]);
  return {
    run: { ...run, outcome: 'violates', exitCode: 1, failedInvariants, ...more },
    diagrams: [diagram!],
    sources: new Map([['d.mmd', SOURCE]]),
    scenario: scenarioView(SCENARIO, 'shrunk in 3 more runs'),
  };
}

const render = (format: string, input: ReportInput) => reporters.find(({ name }) => name === format)!.render(input);
const firstLine = (input: ReportInput) => render('text', input).split('\n')[0];

describe('a failed invariant in a run whose diagrams conform', () => {
  const input = inputFor(['first', 'second'], 1, { notChecked: [{ name: 'no-orphans', needs: ['owner.name'] }] });

  test('is the first and the last thing in the terminal', () => {
    const lines = render('text', input).trimEnd().split('\n');
    expect(lines.slice(0, 3)).toEqual([
      '✗ failed invariant bound-once: pod <web> was bound twice',
      expect.stringMatching(/Required: No pod/),
      expect.stringMatching(/✗ .*:3 +A → B +second/),
    ]);
    expect(lines.slice(-2)).toEqual([
      'not checked: no-orphans, which needs owner.name',
      '✗ violates: invariant bound-once failed; 1 diagram: 1 conforms (exit code 1)',
    ]);
  });

  test.each(reporters.map(({ name }) => name))('is named in the %s report', (format) => {
    expect(render(format, input)).toMatch(/bound-once[^]*was bound twice|was bound twice[^]*bound-once/);
  });

  test('fails the JUnit report, and is valid JSON by the schema', () => {
    expect(render('junit', input)).toMatch(
      /<testsuite name="invariants" tests="2" failures="1" errors="0" skipped="1"/,
    );
    const schema = JSON.parse(readFileSync('specs/verdict.schema.json', 'utf8')) as object;
    expect(new Ajv({ strict: false }).validate(schema, JSON.parse(render('json', input)))).toBe(true);
  });

  test('is page content in the HTML, with the steps and the faults', () => {
    const page = render('html', input);
    expect(page).toMatch(/<h2 id="cause">[^]*pod &lt;web&gt; was bound twice[^]*<tr class="decisive">/);
    expect(page).toMatch(/<li class="fault warn">\s*<code>fault restart kubelet skip=2<\/code><p>the kubelet crashes/);
    expect(page).toMatch(/<dt>Latencies<\/dt>\s*<dd>kubelet.watch 40 ms/);
  });
});

test('the earliest wrong event is the cause, and a wrong final state comes last', () => {
  const labels = ['noise', 'second', 'first', 'noise'];
  expect(firstLine(inputFor(labels, 0))).toContain('failed invariant');
  expect(firstLine(inputFor(labels, 3))).toMatch(
    /failed diagram d.mmd:3: .*"second" \(A → B\) sent before "first" \(A → B\)/,
  );
  expect(firstLine(inputFor(['first']))).toMatch(/failed diagram d.mmd:3: .*"second" \(A → B\) is missing/);
});

test.each([
  [['A -> B  pull  call=1', 'A -> B  create  call=2', 'B -> A  200  reply=1'], '"create" sent before "pull" completed'],
  [['A -> B  create  call=2', 'A -> B  pull  call=1', 'B -> A  200  reply=1'], '"create" sent too early'],
])('the messages of one step are named by their labels: %j', (events, title) => {
  const [steps] = readDocument('1. A starts the container.\n2. A reports it.\n', 'steps.md').value;
  const binding = 'steps:\n  1: [A -> B: pull, B --> A: status < 300, A -> B: create]\n  2: [A -> B: done]';
  const compiled = compileContract(steps!, readBinding(binding, 'steps.bindings.yaml').value).value;
  const trace = readShorthand(['begin', ...events, 'A -> B  done', 'end'].join('\n'));
  const run = judgeRun([check(compiled, trace, { complete: true })]);
  expect(firstLine({ ...inputFor([]), run })).toContain(`${title}, within "A starts the container."`);
});

test('the scenario of a custom system is shown by field, without its secrets', () => {
  const scenario = { items: [1, 2], password: 'hunter2', user: { token: 'hunter2' } };
  expect(scenarioView(scenario, '').settings[0]).toEqual(['items', '[1,2]']);
  expect(JSON.stringify([scenarioView(scenario, ''), scenarioLines(scenario)])).not.toContain('hunter2');
});

test('a stuck scenario does not list the traffic that no arrow draws as a suspect', () => {
  const input = inputFor(['first', 'noise', 'second']);
  const specs = input.run.specs.map((spec) => specWithMissingEvidence(spec, 'it is unfinished'));
  const text = (more: Partial<RunVerdict>) => render('text', { ...input, run: { ...judgeRun(specs), ...more } });
  expect(text({})).toContain('A → B: noise');
  expect(text({ stuck: 'two pods' })).not.toContain('A → B: noise');
});

test('a pass names the step that the trace cannot show, and does not count an untested invariant as held', () => {
  const [steps] = readDocument('1. A types.\n2. A reports it.\n', 'steps.md').value;
  const binding = 'steps:\n  1: { unobservable: it is local }\n  2: { drawn: A reports it., show: [A -> B: done] }';
  const compiled = compileContract(steps!, readBinding(binding, 'steps.bindings.yaml').value).value;
  const run = judgeRun([check(compiled, readShorthand('begin\nA -> B  done\nend'), { complete: true })]);
  const scenario = { ...scenarioView(SCENARIO, 'test'), held: ['a', 'b', 'c'], untested: ['c'] };
  const text = render('text', { ...inputFor([]), run, scenario });
  expect(text).toContain('1 of 2 steps checked; the flow ran once; the trace cannot show step 1 (it is local)');
  expect(text).toMatch(/hold +2 invariants, .*; 1 more was not put to the test \(try --fuzz 20\)/);
});

test('a pass blames an unknown label on the vocabulary, and names its diagram', () => {
  const { run } = inputFor(['first', 'second']);
  const [spec] = run.specs;
  const unread = { ...spec!.arrows[1]!, status: 'unobservable', reason: 'needs review' } as const;
  const specs = [
    {
      ...spec!,
      arrows: [spec!.arrows[0]!, unread],
      notes: [{ kind: 'accepted' as const, text: 'line 3 is not in the vocabulary' }],
    },
  ];
  const text = render('text', { ...inputFor([]), run: judgeRun(specs), scenario: scenarioView(SCENARIO, 'test') });
  expect(text).toContain('could not read line 3');
  expect(text).toContain('line 3 of d.mmd is not in the vocabulary');
  expect(text).not.toContain('the trace cannot show');
});
