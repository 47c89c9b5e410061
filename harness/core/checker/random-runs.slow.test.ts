import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { caseCount, arbitraryDrawnRuns, withOwnClocks, type Links, type TraceCase } from '../../testing/index.ts';
import { remarksOf, type Outcome, type SpecVerdict } from '../verdict/index.ts';
import { check } from '../../checking/driver/index.ts';
import { withRemarks } from '../../testing/transcripts/verdict-remarks.ts';

const CASES = Number(process.env['RUNS_CASES'] ?? caseCount(15, 400));
const SEED = 20_261_223;
const OPTIONS = { seed: SEED, numRuns: CASES };

const checkComplete = ({ contract, events }: Pick<TraceCase, 'contract' | 'events'>): SpecVerdict =>
  check(contract, { events, begun: true, ended: true });

const outcomesOf = ({ instances }: SpecVerdict): readonly Outcome[] => instances.map(({ outcome }) => outcome);

const isGuessed = (verdict: SpecVerdict): boolean => {
  const { remarks } = withRemarks(verdict);
  return remarks.some((remark) => remark.includes('was guessed'));
};

const LINKS: readonly Links[] = ['parents', 'replies', 'none'];

describe.each(LINKS)(`runs of random diagrams (${CASES} cases, seed ${SEED}, links: %s)`, (links) => {
  test('conform, except in rare cases that warn about a guessed assignment', async () => {
    let guessed = 0;
    await fc.assert(
      fc.property(arbitraryDrawnRuns({ links }), (runs) => {
        const verdict = checkComplete(runs);
        if (isGuessed(verdict)) guessed++;
        else expect(new Set(outcomesOf(verdict))).toEqual(new Set(['conforms']));
      }),
      OPTIONS,
    );
    expect(guessed).toBeLessThanOrEqual(CASES / 200);
  });

  test('never violate and are rarely inconclusive with up to twelve concurrent instances', async () => {
    let inconclusive = 0;
    await fc.assert(
      fc.property(arbitraryDrawnRuns({ links, runsMax: 12 }), (runs) => {
        const verdict = checkComplete(runs);
        expect(outcomesOf(verdict)).not.toContain('violates');
        if (verdict.outcome !== 'conforms') inconclusive++;
      }),
      OPTIONS,
    );
    expect(inconclusive).toBeLessThanOrEqual(Math.ceil(CASES / 50));
  });

  test('do not all conform if an event is dropped, except in rare cases with a warning', async () => {
    let undetected = 0;
    await fc.assert(
      fc.property(arbitraryDrawnRuns({ links, isLost: true }), (runs) => {
        const verdict = checkComplete(runs);
        if (outcomesOf(verdict).some((outcome) => outcome !== 'conforms')) return;
        undetected++;
        expect(remarksOf(verdict)).not.toEqual([]);
      }),
      OPTIONS,
    );
    expect(undetected).toBeLessThan(CASES / 20);
  });

  test.each([false, true])(
    'never violate if each participant has its own clock (receipts recorded: %s)',
    async (hasReceipts) => {
      await fc.assert(
        fc.property(arbitraryDrawnRuns({ links }), ({ contract, events }) => {
          expect(outcomesOf(checkComplete({ contract, events: withOwnClocks(events, hasReceipts) }))).not.toContain(
            'violates',
          );
        }),
        OPTIONS,
      );
    },
  );
});
