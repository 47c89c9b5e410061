import { describe, expect, test } from '@jest/globals';
import fc from 'fast-check';
import { compileContract, readBinding, type Contract } from '../contract/index.ts';
import { readDocument } from '../dialects/index.ts';
import { caseCount, interleaved } from '../testing/index.ts';
import type { TraceEvent } from '../trace/index.ts';
import type { SpecVerdict } from '../verdict/index.ts';
import { check } from './index.ts';

const DRAWING = `sequenceDiagram
Web->>Shop: order
Shop->>Bank: charge
Bank-->>Shop: ok
Shop-)Mail: note
Shop-->>Web: ok
`;

/** Only the first request says which order it is. */
function runOf(order: number): readonly TraceEvent[] {
  const attributes = { order: String(order) };
  return [
    { seq: 0, kind: 'call', from: 'Web', to: 'Shop', label: 'order', id: `order-${order}`, attributes },
    { seq: 0, kind: 'call', from: 'Shop', to: 'Bank', label: 'charge', id: `charge-${order}` },
    { seq: 0, kind: 'reply', from: 'Bank', to: 'Shop', label: 'ok', replyTo: `charge-${order}` },
    { seq: 0, kind: 'async', from: 'Shop', to: 'Mail', label: 'note' },
    { seq: 0, kind: 'reply', from: 'Shop', to: 'Web', label: 'ok', replyTo: `order-${order}` },
  ];
}

function contractOf(drawing: string): Contract {
  const [diagram] = readDocument(drawing, 'shop.mmd').value;
  if (diagram === undefined) throw new Error('the drawing of a test is not read');
  return compileContract(diagram, readBinding('parameters: {order: order}\n', 'shop.bindings.yaml').value).value;
}

const CONTRACT = contractOf(DRAWING);

const judge = (runs: readonly (readonly TraceEvent[])[], turns: readonly number[]): SpecVerdict =>
  check(CONTRACT, { events: interleaved(runs, turns), begun: true, ended: true });

const runsOf = (count: number): readonly (readonly TraceEvent[])[] =>
  Array.from({ length: count }, (_, order) => runOf(order));

const failing = ({ instances }: SpecVerdict): readonly unknown[] =>
  instances
    .filter(({ outcome }) => outcome !== 'conforms')
    .map(({ key, outcome, reason }) => ({ key, outcome, reason }));

const SEED = 20_261_223;
/** A run that fails is told as it is: to try smaller ones takes minutes. */
const OPTIONS = { seed: SEED, numRuns: caseCount(3, 20), endOnFailure: true };

/** Whose turn it is, for each event of so many orders. */
const turnsOf = (orders: number): fc.Arbitrary<readonly number[]> =>
  fc.array(fc.nat(orders - 1), { minLength: 5 * orders, maxLength: 5 * orders });

describe(`orders that are open at once and whose charges do not say whose they are, seed ${SEED}`, () => {
  test('conform, in whatever turn fourteen go on', () => {
    fc.assert(
      fc.property(turnsOf(14), (turns) => {
        expect(failing(judge(runsOf(14), turns))).toEqual([]);
      }),
      OPTIONS,
    );
  });

  test('never violate where thirty go on, and are hardly ever undecided', () => {
    const outcomes = fc.sample(turnsOf(30), OPTIONS).map((turns) => judge(runsOf(30), turns).outcome);
    expect(outcomes).not.toContain('violates');
    expect(outcomes.filter((outcome) => outcome !== 'conforms').length).toBeLessThanOrEqual(outcomes.length / 10);
  });

  test('do not all conform where one was never charged, unless its note came late enough for another charge: that is remarked', () => {
    const [[order, , , ...rest] = [], ...others] = runsOf(20);
    const runs = [[order, ...rest].flatMap((event) => event ?? []), ...others];
    fc.assert(
      fc.property(turnsOf(20), (turns) => {
        const verdict = judge(runs, turns);
        if (verdict.outcome === 'conforms') expect(verdict.remarks.join()).toContain('had none of its own');
        else expect(verdict.outcome).toBe('violates');
      }),
      OPTIONS,
    );
  });
});
