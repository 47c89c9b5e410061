import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { caseCount, arbitraryServedCase, type TraceCase } from '../../testing/index.ts';
import { remarksOf, type SpecVerdict } from '../verdict/index.ts';
import { check } from '../../checking/driver/index.ts';

const CASES = Number(process.env['NESTED_CASES'] ?? caseCount(100, 1_000));
const SEED = 20_261_221;
const OPTIONS = { seed: SEED, numRuns: CASES };

const checkComplete = ({ contract, events }: TraceCase): SpecVerdict =>
  check(contract, { events, begun: true, ended: true });

const namesOf = ({ instances }: Pick<SpecVerdict, 'instances'>): readonly string[] => [
  ...new Set(instances.map(({ key }) => Object.values(key).join('/'))),
];

const failing = ({ instances }: SpecVerdict): readonly string[] =>
  namesOf({ instances: instances.filter(({ outcome }) => outcome !== 'conforms') });

describe(`instances with nested calls (${CASES} cases, seed ${SEED})`, () => {
  test('conform however the key is split across their events', async () => {
    await fc.assert(
      fc.property(arbitraryServedCase('none'), (testCase) => {
        if (testCase === null) return;
        const verdict = checkComplete(testCase);
        expect(failing(verdict)).toEqual([]);
        expect(namesOf(verdict).toSorted()).toEqual(testCase.names.toSorted());
      }),
      OPTIONS,
    );
  });

  test('do not all conform if an event is dropped, unless a warning reports unassigned events', async () => {
    let undetected = 0;
    await fc.assert(
      fc.property(arbitraryServedCase('lost'), (testCase) => {
        if (testCase === null) return;
        const verdict = checkComplete(testCase);
        const hasWarning = remarksOf(verdict).some((remark) => remark.includes('not assigned to any instance'));
        if (failing(verdict).length === 0) undetected++;
        if (!hasWarning) expect(failing(verdict)).not.toEqual([]);
      }),
      OPTIONS,
    );
    expect(undetected).toBeLessThan(CASES / 20);
  });

  test('do not all conform if an event links to a call of another instance or an earlier iteration', async () => {
    let mislinked = 0;
    await fc.assert(
      fc.property(arbitraryServedCase('misled'), (testCase) => {
        if (testCase === null) return;
        mislinked++;
        expect(failing(checkComplete(testCase))).not.toEqual([]);
      }),
      OPTIONS,
    );
    expect(mislinked).toBeGreaterThan(CASES / 2);
  });
});
