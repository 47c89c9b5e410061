import { describe, expect, test } from '@jest/globals';
import fc from 'fast-check';
import { caseCount, arbitraryDrawnRuns, withOwnClocks, type Links, type TraceCase } from '../testing/index.ts';
import type { Outcome, SpecVerdict } from '../verdict/index.ts';
import { check } from './index.ts';

const CASES = Number(process.env['RUNS_CASES'] ?? caseCount(15, 400));
const SEED = 20_261_223;
const OPTIONS = { seed: SEED, numRuns: CASES };

const judge = ({ contract, events }: Pick<TraceCase, 'contract' | 'events'>): SpecVerdict =>
  check(contract, { events, begun: true, ended: true });

const outcomesOf = ({ instances }: SpecVerdict): readonly Outcome[] => instances.map(({ outcome }) => outcome);

const isGuessed = ({ remarks }: SpecVerdict): boolean => remarks.some((remark) => remark.includes('was guessed'));

const LINKS: readonly Links[] = ['parents', 'replies', 'none'];

describe.each(LINKS)(
  `runs through drawings made by chance, ${CASES} cases of seed ${SEED}, events name: %s`,
  (links) => {
    test('conform; where whose an event is has to be guessed, hardly one does not, and that is said', () => {
      let guessed = 0;
      fc.assert(
        fc.property(arbitraryDrawnRuns({ links }), (runs) => {
          const verdict = judge(runs);
          if (isGuessed(verdict)) guessed++;
          else expect(new Set(outcomesOf(verdict))).toEqual(new Set(['conforms']));
        }),
        OPTIONS,
      );
      expect(guessed).toBeLessThanOrEqual(CASES / 200);
    });

    test('never violate where twelve go on beside each other; hardly one is undecided, by a bound', () => {
      let undecided = 0;
      fc.assert(
        fc.property(arbitraryDrawnRuns({ links, runsMax: 12 }), (runs) => {
          const verdict = judge(runs);
          expect(outcomesOf(verdict)).not.toContain('violates');
          if (verdict.outcome !== 'conforms') undecided++;
        }),
        OPTIONS,
      );
      expect(undecided).toBeLessThanOrEqual(Math.ceil(CASES / 50));
    });

    test('do not all conform where an event is missing, or, rarely, it is remarked why that is not known', () => {
      let unknown = 0;
      fc.assert(
        fc.property(arbitraryDrawnRuns({ links, isLost: true }), (runs) => {
          const verdict = judge(runs);
          if (outcomesOf(verdict).some((outcome) => outcome !== 'conforms')) return;
          unknown++;
          expect(verdict.remarks).not.toEqual([]);
        }),
        OPTIONS,
      );
      expect(unknown).toBeLessThan(CASES / 20);
    });

    test.each([false, true])(
      'never violate where each participant has a clock of its own, receipts shown: %s',
      (shown) => {
        fc.assert(
          fc.property(arbitraryDrawnRuns({ links }), ({ contract, events }) => {
            expect(outcomesOf(judge({ contract, events: withOwnClocks(events, shown) }))).not.toContain('violates');
          }),
          OPTIONS,
        );
      },
    );
  },
);
