import { expect, test } from '@jest/globals';
import { readDocument } from '../../diagrams/dialects/index.ts';
import { compileContract } from '../../diagrams/contract/index.ts';
import { planCalls } from './plan.ts';
import { TEST_PATTERN, type CallRecord, type CodeRecord, type RecordingPlan } from './protocol.ts';
import { Pruning } from './pruning.ts';
import { unitOf } from './source.ts';

const CODES: Record<string, Partial<CodeRecord>> = {
  place: { file: 'orders.js' },
  total: { file: 'orders.js' },
  pad: { file: 'text.js', callerFile: 'format.js' },
  load: { file: 'store.js', callerFile: 'orders.js' },
  fetch: { library: 'got' },
};
const NAMES = Object.keys(CODES);
type Tree = readonly [name: string, ...children: Tree[]];

/** The kept calls as `name` or `parent>name`, with their numbers. All trees are in one test. */
function kept(trees: readonly Tree[], settings: Partial<RecordingPlan>): Record<string, number> {
  const plan = { root: '', folder: '', files: [], functions: ['place'], objects: [], callsMax: 9 };
  const pruning = new Pruning({ ...plan, testPattern: TEST_PATTERN, ...settings });
  for (const [id, name] of NAMES.entries()) pruning.addCode({ kind: 'code', id, name, ...CODES[name] });
  const calls: CallRecord[] = [];
  const add = ([name, ...children]: Tree, outer?: CallRecord): void => {
    const place = outer === undefined ? { test: 1 } : { parent: outer.id, root: outer.root ?? outer.id };
    const call: CallRecord = { kind: 'call', id: calls.length + 1, code: NAMES.indexOf(name), start: 0, ...place };
    calls.push(call);
    for (const child of children) add(child, call);
    pruning.addCall(call);
  };
  for (const tree of trees) add(tree);
  const counts: Record<string, number> = {};
  for (const call of calls.filter((one) => pruning.isKept(one))) {
    const key = [calls[(pruning.parentOf(call) ?? 0) - 1] ?? [], call].flat().map(({ code }) => NAMES[code!]);
    counts[key.join('>')] = (counts[key.join('>')] ?? 0) + 1;
  }
  return counts;
}

const times = (count: number, tree: Tree): Tree[] => Array.from({ length: count }, () => tree);
const BROAD = { repeatsMax: 20, participants: ['orders.js'] };

test('a utility is dropped from every run, and the calls inside it move up', () => {
  const trees = times(200, ['place', ['pad', ['pad', ['total']]], ['pad']]);
  expect(kept(trees, BROAD)).toEqual({ place: 200, 'place>total': 200 });
});

test.each<[string, Tree[], string, number]>([
  ['runs once in each run', times(900, ['place', ['pad']]), 'place>pad', 900],
  ['is rare', times(30, ['place', ...times(10, ['pad'])]), 'place>pad', 300],
  ['a participant calls', times(200, ['place', ...times(5, ['load'])]), 'place>load', 1000],
  ['calls a library', times(200, ['place', ...times(5, ['pad', ['fetch']])]), 'place>pad', 1000],
])('a function that %s is no utility', (_, trees, key, count) => {
  expect(kept(trees, BROAD)[key]).toBe(count);
});

test('if every arrow is named, a test keeps its first outermost call and those with a run', () => {
  const trees: Tree[] = [['load'], ['pad', ['total']], ['total', ['place', ['load'], ['fetch']]]];
  expect(kept(trees, { entries: ['place'] })).toEqual({ load: 1, total: 1, 'total>place': 1, 'place>load': 1 });
  expect(kept(trees, {})).toHaveProperty(['pad>total']);
});

test.each([
  ['User->>Orders: place()\nOrders->>Store: load()', true, false],
  ['User->>Orders: place()\nOrders->>Store: reads the order', false, true],
  ['User->>Orders: place()\nOrders->>Bank: charge()', false, false],
  ['User->>Orders: place()\nOrders->>Store: gone()', false, false],
  ['Orders->>Store: load()', false, false],
])('init records only the participants if nothing is left to infer: %j', (arrows, isNamed, hasObjects) => {
  const units = Object.entries({ orders: 'place', store: 'load', text: 'pad' }).map(([file, name]) =>
    unitOf(`${file}.js`, `function ${name}() {}`),
  );
  const source = {
    units,
    functions: new Set(NAMES),
    mentioned: new Set<string>(),
    hasOpenTelemetry: false,
    isCut: true,
  };
  const [diagram] = readDocument(`sequenceDiagram\n${arrows}`, 'd.mmd').value;
  const plan = planCalls({ contracts: [compileContract(diagram!, []).value], isForBinding: true }, '.', source);
  expect([plan.entries, plan.files.includes('text.js'), plan.objects.length > 0]).toEqual([
    isNamed ? ['place', 'load'] : undefined,
    !isNamed,
    hasObjects,
  ]);
});

test('a request starts a run only if a route is drawn', () => {
  const units = [unitOf('orders.js', 'function place() {}')];
  const source = {
    units,
    functions: new Set(NAMES),
    mentioned: new Set<string>(),
    hasOpenTelemetry: false,
    isCut: false,
  };
  const [diagram] = readDocument('sequenceDiagram\nUser->>Orders: POST /orders', 'd.mmd').value;
  const { entries } = planCalls({ contracts: [compileContract(diagram!, []).value] }, '.', source);
  // A call without a known code is a request.
  const trees = times(3, ['request', ['total']]);
  expect([entries, ['place']].map((names) => kept(trees, { entries: names })['>total'])).toEqual([3, 1]);
});
