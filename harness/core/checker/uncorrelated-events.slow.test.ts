import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { caseCount, arbitraryPolling, arbitraryUnkeyedCase, type TraceCase } from '../../testing/index.ts';
import { remarksOf, type SpecVerdict } from '../verdict/index.ts';
import { check } from '../../checking/driver/index.ts';

const CASES = Number(process.env['UNCORRELATED_CASES'] ?? caseCount(15, 400));
const SEED = 20_261_222;
const OPTIONS = { seed: SEED, numRuns: CASES };

const checkComplete = ({ contract, events }: TraceCase, commonMax?: number): SpecVerdict =>
  check(contract, { events, begun: true, ended: true }, commonMax === undefined ? {} : { commonMax });

/** The keys of the instances that do not conform. An anonymous instance has the key ''. */
const failing = ({ instances }: SpecVerdict): readonly unknown[] =>
  instances.filter(({ outcome }) => outcome !== 'conforms').map(({ key }) => key['pod'] ?? '');

describe(`instances with uncorrelated events (${CASES} cases, seed ${SEED})`, () => {
  test('conform in any interleaving', async () => {
    await fc.assert(
      fc.property(arbitraryUnkeyedCase(), (testCase) => {
        expect(failing(checkComplete(testCase))).toEqual([]);
      }),
      OPTIONS,
    );
  });

  test.each([false, true])(
    'have the same outcome if each considers only nearby events (one event dropped: %s)',
    async (isLost) => {
      await fc.assert(
        fc.property(arbitraryUnkeyedCase({ isLost }), (testCase) => {
          expect(checkComplete(testCase, 0).outcome).toBe(checkComplete(testCase).outcome);
        }),
        OPTIONS,
      );
    },
  );

  test('do not all conform if a keyed event is dropped, unless a warning reports unassigned events', async () => {
    await fc.assert(
      fc.property(arbitraryUnkeyedCase({ isLost: true }), (testCase) => {
        const verdict = checkComplete(testCase);
        const hasWarning = remarksOf(verdict).some((remark) => remark.includes('not assigned to any instance'));
        if (!hasWarning) expect(failing(verdict)).not.toEqual([]);
      }),
      OPTIONS,
    );
  });

  describe.each(['by-id', 'not-at-all'] as const)('that poll concurrently (replies linked: %s)', (naming) => {
    test('conform if every call has a reply', async () => {
      await fc.assert(
        fc.property(arbitraryPolling(naming), (testCase) => {
          expect(failing(checkComplete(testCase))).toEqual([]);
        }),
        OPTIONS,
      );
    });

    test('have exactly one failing instance if a reply is dropped', async () => {
      await fc.assert(
        fc.property(arbitraryPolling(naming, { isLost: true }), (testCase) => {
          expect(failing(checkComplete(testCase))).toHaveLength(1);
        }),
        OPTIONS,
      );
    });
  });
});
