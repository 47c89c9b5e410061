import { describe, expect, test } from '@jest/globals';
import fc from 'fast-check';
import { caseCount, arbitraryPolling, arbitraryUnkeyedCase, type TraceCase } from '../testing/index.ts';
import type { SpecVerdict } from '../verdict/index.ts';
import { check } from './index.ts';

const CASES = Number(process.env['UNKEYED_CASES'] ?? caseCount(15, 400));
const SEED = 20_261_222;
const OPTIONS = { seed: SEED, numRuns: CASES };

const judge = ({ contract, events }: TraceCase, commonMax?: number): SpecVerdict =>
  check(contract, { events, begun: true, ended: true }, commonMax === undefined ? {} : { commonMax });

/** Instances that do not conform; '': one that nothing names. */
const failing = ({ instances }: SpecVerdict): readonly unknown[] =>
  instances.filter(({ outcome }) => outcome !== 'conforms').map(({ key }) => key['pod'] ?? '');

describe(`instances of which some messages show nothing, ${CASES} cases of seed ${SEED}`, () => {
  test('conform where each is as drawn, however they stand beside each other', () => {
    fc.assert(
      fc.property(arbitraryUnkeyedCase(), (own) => {
        expect(failing(judge(own))).toEqual([]);
      }),
      OPTIONS,
    );
  });

  test.each([false, true])(
    'are judged alike where each has only those events that stand near its own, one message being lost: %s',
    (isLost) => {
      fc.assert(
        fc.property(arbitraryUnkeyedCase({ isLost }), (own) => {
          expect(judge(own, 0).outcome).toBe(judge(own).outcome);
        }),
        OPTIONS,
      );
    },
  );

  test('do not all conform where a message is lost that showed its instance, or it is said that nobody took others', () => {
    fc.assert(
      fc.property(arbitraryUnkeyedCase({ isLost: true }), (own) => {
        const verdict = judge(own);
        const isSaid = verdict.remarks.some((remark) => remark.includes('not assigned to any instance'));
        if (!isSaid) expect(failing(verdict)).not.toEqual([]);
      }),
      OPTIONS,
    );
  });

  describe.each(['by-id', 'not-at-all'] as const)('ask beside each other, and calls are named %s', (naming) => {
    test('and conform where each gets its answers', () => {
      fc.assert(
        fc.property(arbitraryPolling(naming), (own) => {
          expect(failing(judge(own))).toEqual([]);
        }),
        OPTIONS,
      );
    });

    test('and one answer less is the fault of one of them', () => {
      fc.assert(
        fc.property(arbitraryPolling(naming, { isLost: true }), (own) => {
          expect(failing(judge(own))).toHaveLength(1);
        }),
        OPTIONS,
      );
    });
  });
});
