import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { compileContract } from '../../sources/index.ts';
import { readBinding, type Contract } from '../contract/index.ts';
import { readDocument } from '../../notations/index.ts';
import { caseCount, interleaved } from '../../testing/index.ts';
import type { TraceEvent } from '../trace/index.ts';
import { remarksOf, type SpecVerdict } from '../verdict/index.ts';
import { check } from '../../checking/driver/index.ts';

const DIAGRAM = `sequenceDiagram
Web->>Shop: order
Shop->>Bank: charge
Bank-->>Shop: ok
Shop-)Mail: note
Shop-->>Web: ok
`;

/** The events of one order. Only the first request has the key. */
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

function contractOf(source: string): Contract {
  const [diagram] = readDocument(source, 'shop.mmd').value;
  if (diagram === undefined) throw new Error('the test diagram could not be parsed');
  return compileContract(diagram, readBinding('parameters: {order: order}\n', 'shop.bindings.yaml').value).value;
}

const CONTRACT = contractOf(DIAGRAM);

const checkInterleaved = (runs: readonly (readonly TraceEvent[])[], schedule: readonly number[]): SpecVerdict =>
  check(CONTRACT, { events: interleaved(runs, schedule), begun: true, ended: true });

const runsOf = (count: number): readonly (readonly TraceEvent[])[] =>
  Array.from({ length: count }, (_, order) => runOf(order));

const failing = ({ instances }: SpecVerdict): readonly unknown[] =>
  instances
    .filter(({ outcome }) => outcome !== 'conforms')
    .map(({ key, outcome, reason }) => ({ key, outcome, reason }));

const SEED = 20_261_223;
/** Failures are not shrunk, because shrinking takes minutes. */
const OPTIONS = { seed: SEED, numRuns: caseCount(3, 20), endOnFailure: true };

/** A random schedule: for each event, the order that advances next. */
const arbitrarySchedule = (orders: number): fc.Arbitrary<readonly number[]> =>
  fc.array(fc.nat(orders - 1), { minLength: 5 * orders, maxLength: 5 * orders });

describe(`concurrent orders with uncorrelated charges (seed ${SEED})`, () => {
  test('conform in any interleaving of fourteen orders', async () => {
    await fc.assert(
      fc.property(arbitrarySchedule(14), (schedule) => {
        expect(failing(checkInterleaved(runsOf(14), schedule))).toEqual([]);
      }),
      OPTIONS,
    );
  });

  test('never violate and are rarely inconclusive with thirty orders', async () => {
    const outcomes = (await fc.sample(arbitrarySchedule(30), OPTIONS)).map(
      (schedule) => checkInterleaved(runsOf(30), schedule).outcome,
    );
    expect(outcomes).not.toContain('violates');
    expect(outcomes.filter((outcome) => outcome !== 'conforms').length).toBeLessThanOrEqual(outcomes.length / 10);
  });

  test('violate if a charge is missing, or warn that another charge was shared', async () => {
    const [[order, , , ...rest] = [], ...others] = runsOf(20);
    const runs = [[order, ...rest].flatMap((event) => event ?? []), ...others];
    await fc.assert(
      fc.property(arbitrarySchedule(20), (schedule) => {
        const verdict = checkInterleaved(runs, schedule);
        if (verdict.outcome === 'conforms') expect(remarksOf(verdict).join()).toContain('an event was shared');
        else expect(verdict.outcome).toBe('violates');
      }),
      OPTIONS,
    );
  });
});
