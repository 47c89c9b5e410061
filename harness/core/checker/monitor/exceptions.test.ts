import { describe, expect, test } from '@jest/globals';
import { compileContract } from '../../../sources/index.ts';
import { explainContract } from '../../../checking/explain/index.ts';
import { readBinding, type CompileOptions } from '../../contract/index.ts';
import { readDocument } from '../../../notations/index.ts';
import { readShorthand } from '../../../testing/index.ts';
import { checkRuns } from '../../../checking/driver/index.ts';
import { remarksOf } from '../../verdict/index.ts';

const ORDER = 'A->>B: order\nB->>C: charge\nC-->>B: OK\nB->>D: ship\n';

function compile(binding: string, diagram = ORDER, options: CompileOptions = {}) {
  const read = readBinding(`parameters: {shop: shop, k: k}\n${binding}`, 'b.yaml');
  const { value, diagnostics } = compileContract(
    readDocument(`sequenceDiagram\n${diagram}`, 'd.mmd').value[0]!,
    read.value,
    options,
  );
  return { contract: value, codes: [...read.diagnostics, ...diagnostics].map(({ code }) => code) };
}

const exception = (effect: string) => `exceptions:\n  why:\n    after: ["X -> B: trigger"]\n    ${effect}\n`;

/** Each word is one event of instance 1. A number is the reply to the latest charge. */
function traceOf(words: string) {
  let calls = 0;
  const fixed: Record<string, string> = {
    order: 'A -> B order shop=s k=1',
    ship: 'B -> D ship shop=s k=1',
    trigger: 'X -> B trigger shop=s k=1',
    waive: 'X -> B waive shop=s k=1',
    'waive-of-2': 'X -> B waive shop=s k=2',
    'trigger-of-2': 'X -> B trigger shop=s k=2',
    'trigger-of-shop': 'X -> B trigger shop=s',
    'trigger-without-key': 'X -> B trigger',
  };
  const lines = words
    .split(' ')
    .map(
      (word) =>
        fixed[word] ??
        (word === 'charge' ? `B -> C charge call=${++calls} shop=s k=1` : `C -> B ${word} reply=${calls} shop=s k=1`),
    );
  return readShorthand(['begin', ...lines, 'end'].join('\n'));
}

describe.each<[string, string[], string[]]>([
  [
    'stop: true',
    ['order trigger', 'order trigger charge 200'],
    [
      'order',
      'order trigger-of-2',
      'order trigger-of-shop',
      'order trigger-without-key',
      'order trigger ship',
      'order trigger charge',
    ],
  ],
  [
    'omit: [charge]',
    ['order trigger ship', 'order trigger-of-shop ship'],
    [
      'order ship',
      'order trigger-without-key ship',
      'order trigger',
      'order trigger charge ship',
      'order trigger ship charge 200',
      'order trigger charge 500 ship',
    ],
  ],
  [
    'ignore: [charge]\n    omit: [charge]',
    ['order trigger ship charge 500 charge 200', 'charge order ship trigger'],
    ['order ship charge 200', 'ship order trigger'],
  ],
  [
    'repeat: [charge]',
    ['order charge 200 trigger charge 200 ship', 'order charge 200 trigger trigger charge 200 ship charge 200'],
    [
      'order charge 200 charge 200 trigger ship',
      'order charge 200 trigger charge 200 charge 200 ship',
      'order charge 200 trigger ship ship',
    ],
  ],
  [
    'fail: [409]',
    ['order trigger charge 409 charge 200 ship', 'order charge trigger 409 charge 200 ship'],
    [
      'order charge 409 trigger charge 200 ship',
      'order trigger charge 500 charge 200 ship',
      'order trigger charge 409 ship',
    ],
  ],
])('an exception with %s', (effect, allowed, violating) => {
  const binding = `instance: [shop, k]\n${exception(effect)}`;
  const { contract } = compile(binding);

  test.each(allowed)('allows and reports: %s', (words) => {
    const verdict = checkRuns(contract, traceOf(words));
    expect(verdict).toMatchObject({ outcome: 'conforms', instances: [{ reason: 'exception "why"' }] });
    expect(remarksOf(verdict).join()).toContain('exception "why"');
    expect(checkRuns(compile(binding, ORDER, { errata: false }).contract, traceOf(words)).outcome).toBe('violates');
  });

  test.each(violating)('does not allow: %s', (words) => {
    expect(checkRuns(contract, traceOf(words)).outcome).toBe('violates');
  });

  test('is not reported for an instance that conforms without it', () => {
    const verdict = checkRuns(contract, traceOf('order trigger charge 200 ship'));
    expect(verdict.outcome).toBe('conforms');
    expect(remarksOf(verdict).join()).not.toContain('exception');
  });

  test('is explained', () => {
    expect(explainContract(contract)).toContain('exception "why"');
  });
});

describe('the repetition of an omitted arrow', () => {
  const waived = '  waived: {after: ["X -> B: waive"], omit: [charge]}';
  const { contract } = compile(`instance: [shop, k]\n${exception('repeat: [charge]')}${waived}`);

  test.each([
    'order waive ship charge 200',
    'order trigger ship charge 200',
    'order trigger waive ship charge 200',
    'order waive ship charge 200 trigger',
    'order trigger ship charge 200 waive trigger',
    'order waive-of-2 trigger ship charge 200',
    'order waive trigger-of-2 ship charge 200',
    'order waive trigger ship charge 200 charge 200',
    'waive trigger charge 200 order charge 200 ship',
    'order waive trigger charge 200',
    'waive trigger ship order charge 200',
  ])('does not allow: %s', (words) => {
    expect(checkRuns(contract, traceOf(words)).outcome).toBe('violates');
  });

  test.each([
    'order waive trigger ship charge 200',
    'order waive ship trigger charge 200 trigger charge 200',
    'order waive trigger charge 200 ship charge 200',
  ])('allows, and names both exceptions: %s', (words) => {
    expect(checkRuns(contract, traceOf(words))).toMatchObject({
      outcome: 'conforms',
      instances: [{ reason: 'exception "why", exception "waived"' }],
    });
  });

  test('needs a later trigger than the omission', () => {
    const both = compile(`instance: k\n${exception('omit: [charge]\n    repeat: [charge]')}`).contract;
    expect(checkRuns(both, traceOf('order trigger ship charge 200')).outcome).toBe('violates');
  });

  test('is not assumed for a call in its drawn place, whose nested call is required', () => {
    const both = compile(
      `instance: k\n${exception('omit: [order, charge]\n    repeat: [order]')}`,
      'A->>B: order\nB->>C: charge\nB->>D: ship\n',
    ).contract;
    const events = 'X -> B trigger k=1\nX -> B trigger k=1\nA -> B order call=1 k=1\nB -> D ship parent=1 k=1';
    expect(checkRuns(both, readShorthand(`begin\n${events}\nend`))).toMatchObject({
      outcome: 'conforms',
      instances: [{ reason: 'exception "why"' }],
    });
  });
});

test('a required concurrent loop must handle each instance of the previous loop', () => {
  const diagram = 'loop orders\nA->>B: order\nend\nloop shipping\nB->>D: ship\nend\n';
  const binding = 'concurrent: [orders, shipping]\nmessages: {order: has(k), ship: has(k)}\n';
  const required = compile(`${binding}loops: {shipping: {required: true}}`, diagram).contract;
  expect(checkRuns(compile(binding, diagram).contract, traceOf('order')).outcome).toBe('conforms');
  expect(checkRuns(required, traceOf('order')).outcome).toBe('violates');
  expect(checkRuns(required, traceOf('order ship')).outcome).toBe('conforms');
});

test.each([
  ['BND700', exception('stop: false')],
  ['BND121', exception('omit: [refund]')],
  ['BND701', 'loops: {items: {required: true}}'],
])('%s is reported for %j', (code, binding) => {
  expect(compile(binding, `loop items\n${ORDER}end\n`).codes).toEqual([code]);
});

test('`stop` does not assume that a skipped message is still in flight when the trace has ended', () => {
  const { contract } = compile(`instance: k\n${exception('stop: true')}`, 'A->>B: order\nB->>C: charge\nB->>D: ship\n');
  const outcome = (last: string) =>
    checkRuns(contract, readShorthand(`begin\nA -> B order k=1 point=receive\nX -> B trigger k=1\n${last} k=1\nend`))
      .outcome;
  expect(outcome('B -> C charge')).toBe('conforms');
  expect(outcome('B -> D ship')).toBe('violates');
});
