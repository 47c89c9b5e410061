import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { groupsOf } from '../../../core/base/collections/index.ts';
import { compileContract } from '../../../sources/index.ts';
import { readBinding } from '../../../core/contract/index.ts';
import { readDocument } from '../../../notations/index.ts';
import { readCalls, unitsIn } from '../testing/call-shorthand.ts';
import { readCall, writeCall, writeTests } from '../../spans/conventions/index.ts';
import type { Trace } from '../../../core/trace/index.ts';
import { check } from '../../../checking/driver/index.ts';

const ARROWS = 'U->>Shop: buy()\nShop->>Stock: hold()\nShop->>Till: charge()';
const SOURCE = 'Shop.buy Shop.later Stock.hold Till.charge Retry.run';

function verdictOf(trace: Trace, { arrows = ARROWS, binding = 'order: lifeline', lock = false } = {}) {
  const diagram = readDocument(`sequenceDiagram\nactor U\n${arrows}\n`, 'd.mmd').value[0]!;
  const { value, diagnostics } = compileContract(
    diagram,
    readBinding(binding, 'd.yaml').value,
    lock ? { lock: {} } : {},
  );
  expect(diagnostics.filter(({ severity }) => severity === 'error')).toEqual([]);
  return check(value, trace);
}

const traceOf = (outline: string, functions = ['buy', 'hold', 'charge']): Trace =>
  readCalls(outline, { units: unitsIn(SOURCE), functions, absent: [], gaps: [], isBroad: true });

describe('the limit on repeats', () => {
  const lacking = (inside: string) =>
    `test a\n  Shop.buy\n    Stock.hold\n    Till.charge\ntest b\n  Shop.buy${inside}\n    Till.charge`;

  test.each([' limited', '\n    Retry.run limited'])('makes a call unknown that it may have left out: %j', (inside) => {
    const verdict = verdictOf(traceOf(lacking(inside), ['buy', 'charge']));
    expect([verdict.outcome, JSON.stringify(verdict)]).toEqual([
      'conforms',
      expect.stringContaining('may lack their repeats'),
    ]);
  });

  test.each([
    ['the recording was made for it', lacking(' limited'), ['buy', 'hold', 'charge']],
    ['no limit applied', lacking(''), ['buy', 'charge']],
    ['the limit applied in another participant', `${lacking('')} limited`, ['buy', 'charge']],
  ])('excuses no missing call if %s', (_, outline, functions) => {
    expect(verdictOf(traceOf(outline, functions)).outcome).toBe('violates');
  });
});

test.each([
  ['Shop.later queued\n      Stock.hold\n    Till.charge', 'conforms'],
  ['Till.charge\n    Shop.later queued\n      Stock.hold', 'violates'],
])('a one-way call is sent when the helper that makes it was handed off: %j', (calls, outcome) => {
  const arrows = ARROWS.replace('Shop->>Stock', 'Shop-)Stock');
  expect(verdictOf(traceOf(`test a\n  Shop.buy\n    ${calls}`), { arrows }).outcome).toBe(outcome);
});

describe('a test that makes too many calls', () => {
  const BUY = 'Shop.buy\n    Stock.hold\n    Till.charge';
  const small = traceOf(`test a\n  ${BUY}\ntest b\n  ${BUY}`);
  const stressed = traceOf(`test a\n  ${BUY}\ntest b\n  ${BUY}\n  Shop.buy huge\n    Stock.hold`);
  const after = (locked: Trace, trace: Trace) => {
    const diagram = readDocument(`sequenceDiagram\nactor U\n${ARROWS}\n`, 'd.mmd').value[0]!;
    const { entry } = verdictOf(locked, { lock: true }).paths!;
    return check(compileContract(diagram, [], { lock: { entry } }).value, trace);
  };

  test('is left out of a new gate, with a note', () => {
    const verdict = after(stressed, stressed);
    expect([verdict.outcome, verdict.paths!.entry.paths.flatMap(({ tests }) => tests)]).toEqual(['conforms', ['a']]);
    expect(JSON.stringify(verdict)).toContain('is not checked, because it makes too many calls');
  });

  test('blocks a pass if it is new, until the lock has it as too large', () => {
    const verdict = after(traceOf(`test a\n  ${BUY}`), stressed);
    expect([verdict.outcome, verdict.settlement?.lines.join()]).toEqual([
      'inconclusive',
      expect.stringContaining('changed-path'),
    ]);
    expect(verdict.paths!.entry.oversized).toEqual(['b']);
    expect(after(stressed, stressed).outcome).toBe('conforms');
  });

  test('does not pass if the lock has it, or without a lock', () => {
    expect([after(small, stressed).outcome, verdictOf(stressed).outcome]).toEqual(['inconclusive', 'inconclusive']);
  });
});

/** Whether `later` is a job depends on the other trees of its test. */
const TREES = [
  'Shop.buy\n    Stock.hold\n    Till.charge',
  'Shop.buy',
  'Shop.later\n    Stock.hold\n    Till.charge',
  'Shop.later\n    Till.charge\n    Stock.hold',
  'Shop.buy !Error\n    Stock.hold !Error',
];
const BINDINGS = [
  'order: lifeline',
  'tests: { except: [a] }',
  `messages: { "buy()": { match: buy, when: 'attributes["test.case.name"] != "b"' } }`,
];
type Made = readonly [title: string, tree: string];

const outlineOf = (all: readonly Made[]) => all.map(([title, tree]) => `test ${title}\n  ${tree}`).join('\n');

function distinctTraceOf(all: readonly Made[]): Trace {
  const groups = groupsOf(all, ([, tree]) => tree);
  const trace = traceOf(outlineOf(groups.map(([[, tree]], at) => [String(at), tree])));
  const events = trace.events.map((sourced) => {
    const { attributes = {} } = sourced.event;
    const same = groups[Number(readCall(attributes)!.test)] ?? [];
    const tests = groupsOf<Made>(same, ([title]) => title).map((own) => ({
      title: own[0][0],
      file: undefined,
      count: own.length,
    }));
    const added = tests.length === 0 ? {} : writeCall(writeTests(tests));
    return { ...sourced, event: { ...sourced.event, attributes: { ...attributes, ...added } } };
  });
  return { ...trace, events };
}

test('checking each distinct tree once gives every test the results of its own trees', async () => {
  const made = fc.array(fc.tuple(fc.constantFrom('a', 'b', 'c'), fc.constantFrom(...TREES)), { minLength: 4 });
  await fc.assert(
    fc.property(made, fc.constantFrom(...BINDINGS), fc.boolean(), (all, binding, lock) => {
      const resultOf = (trace: Trace) => {
        const { outcome, counts, instances, paths } = verdictOf(trace, { binding, lock });
        return [outcome, counts, paths?.entry, instances.map((one) => `${one.key['test']} ${one.outcome}`).sort()];
      };
      expect(resultOf(distinctTraceOf(all))).toEqual(resultOf(traceOf(outlineOf(all))));
    }),
    { numRuns: 60 },
  );
});
