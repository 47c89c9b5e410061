import { expect, test } from '@jest/globals';
import { readDocument } from '../../../notations/index.ts';
import { compileContract } from '../../../sources/index.ts';
import { planCalls } from './plan.ts';
import { unitOf } from './source.ts';

const NAMES = ['place', 'pad', 'load'];

test.each([
  ['User->>Orders: place()\nOrders->>Store: load()', true, false],
  ['User->>Orders: place()\nOrders->>Store: reads the order', false, true],
  ['User->>Orders: place()\nOrders->>Bank: charge()', false, false],
  ['User->>Orders: place()\nOrders->>Store: gone()', false, false],
  ['Orders->>Store: load()', false, false],
])('all files are recorded, and entries are known if nothing is left to infer: %j', (arrows, isNamed, hasObjects) => {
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
  const plan = planCalls({ contracts: [compileContract(diagram!, []).value] }, '.', source);
  expect([plan.entries, plan.files.includes('text.js'), plan.objects.length > 0, plan.proseFiles]).toEqual([
    isNamed ? ['place', 'load'] : undefined,
    true,
    hasObjects,
    hasObjects ? ['orders.js', 'store.js'] : [],
  ]);
});

test('a request starts a run if a route is drawn', () => {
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
  expect(entries).toEqual(['']);
});
