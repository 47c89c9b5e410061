import { describe, expect, test } from '@jest/globals';
import { readBinding, type Contract } from '../../core/contract/index.ts';
import { readDocument } from '../../notations/index.ts';
import { compileContract } from '../../sources/index.ts';
import { compareContracts, type Comparison } from './compare.ts';
import { pairLifelines } from './pair-lifelines.ts';

function contractOf(lines: readonly string[], binding = '{}'): Contract {
  const [diagram] = readDocument(['sequenceDiagram', ...lines].join('\n'), 'spec.mmd').value;
  if (diagram === undefined) throw new Error('no diagram');
  const read = readBinding(binding, 'spec.bindings.yaml');
  const { value, diagnostics } = compileContract(diagram, read.value);
  expect([...read.diagnostics, ...diagnostics].filter(({ severity }) => severity === 'error')).toEqual([]);
  return value;
}

const compare = (first: Contract, second: Contract): Comparison =>
  compareContracts(first, second, pairLifelines(first, second).counterparts);

const write = (label: string): string[] => [
  'Client->>Leader: Write',
  `loop ${label}`,
  'Leader->>Follower: Append',
  'Follower-->>Leader: Stored',
  'end',
  'Leader-->>Client: Written',
];
const MAJORITY = 'for each follower, until a majority';

describe('fan-outs', () => {
  test.each(['for each follower', `${MAJORITY} including the leader`, 'while there are entries'])(
    'a majority is not the same as "%s"',
    (label) => {
      const [one, other] = [contractOf(write(MAJORITY)), contractOf(write(label))];
      const declined = { kind: 'unknown', bound: 'fan-outs and their counts', isDeclined: true };
      expect(compare(one, other)).toMatchObject(declined);
      expect(compare(other, one)).toMatchObject(declined);
    },
  );

  test('equal counts are the same, whatever the wording, the highlighting and the order of the participants', () => {
    const redrawn = ['participant Follower', 'rect red', ...write('for every follower, until a majority'), 'end'];
    expect(compare(contractOf(write(MAJORITY)), contractOf(redrawn))).toEqual({ kind: 'same' });
  });

  test('a missing arrow is still shown as a difference', () => {
    const shorter = write('for each follower').slice(0, -1);
    expect(compare(contractOf(write(MAJORITY)), contractOf(shorter)).kind).toBe('different');
  });
});

describe('values', () => {
  const order = (fragment: string) => contractOf(['W-)S: order(amount, items)', fragment, 'S-)B: charge(item)', 'end']);

  test.each([
    ['opt amount > 100', 'opt amount > 500'],
    ['opt amount > 100', 'opt it is large'],
    ['loop for each item in items', 'loop sometimes'],
  ])('"%s" is not the same as "%s"', (one, other) => {
    const declined = { kind: 'unknown', bound: 'conditions on values, and loops over lists' };
    expect(compare(order(one), order(other))).toMatchObject(declined);
    expect(compare(order(other), order(one))).toMatchObject(declined);
  });

  test('equal conditions are the same, whatever their spacing', () => {
    expect(compare(order('opt amount > 100'), order('opt amount>100'))).toEqual({ kind: 'same' });
  });
});

describe('rules of a binding', () => {
  const CALL = ['A->>B: ask', 'B-->>A: answer'];

  test.each([
    'closed: true',
    'runs: once',
    'errors: violate',
    'messages: { ask: { retry: 2 } }',
    'groups: { B: { size: 3 } }',
  ])('"%s" is the same only if both have it', (binding) => {
    expect(compare(contractOf(CALL, binding), contractOf(CALL))).toMatchObject({ kind: 'unknown', isDeclined: true });
    expect(compare(contractOf(CALL, binding), contractOf(CALL, binding))).toEqual({ kind: 'same' });
  });

  test('a rule that names no arrow is the same in two diagrams of one order', () => {
    const choice = (one: string, other: string): Contract =>
      contractOf(['alt', `A->>B: ${one}`, 'else', `A->>B: ${other}`, 'end'], 'closed: true');
    expect(compare(choice('get', 'put'), choice('put', 'get'))).toEqual({ kind: 'same' });
  });
});
