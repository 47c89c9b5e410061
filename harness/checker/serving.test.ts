import { describe, expect, test } from '@jest/globals';
import fc from 'fast-check';
import { caseCount, arbitraryServedCase, type TraceCase } from '../testing/index.ts';
import type { SpecVerdict } from '../verdict/index.ts';
import { check } from './index.ts';

const CASES = Number(process.env['SERVING_CASES'] ?? caseCount(100, 1_000));
const SEED = 20_261_221;
const OPTIONS = { seed: SEED, numRuns: CASES };

const judge = ({ contract, events }: TraceCase): SpecVerdict => check(contract, { events, begun: true, ended: true });

const namesOf = ({ instances }: Pick<SpecVerdict, 'instances'>): readonly string[] => [
  ...new Set(instances.map(({ key }) => Object.values(key).join('/'))),
];

const failing = ({ instances }: SpecVerdict): readonly string[] =>
  namesOf({ instances: instances.filter(({ outcome }) => outcome !== 'conforms') });

describe(`instances of calls that serve each other, ${CASES} cases of seed ${SEED}`, () => {
  test('conform where each is as drawn, whatever part of the key its events show', () => {
    fc.assert(
      fc.property(arbitraryServedCase('none'), (served) => {
        if (served === null) return;
        const verdict = judge(served);
        expect(failing(verdict)).toEqual([]);
        expect(namesOf(verdict).toSorted()).toEqual(served.names.toSorted());
      }),
      OPTIONS,
    );
  });

  test('do not all conform where an event is lost, or it is said that nothing tells whose the others are', () => {
    let unnamed = 0;
    fc.assert(
      fc.property(arbitraryServedCase('lost'), (served) => {
        if (served === null) return;
        const verdict = judge(served);
        const isSaid = verdict.remarks.some((remark) => remark.includes('not assigned to any instance'));
        if (failing(verdict).length === 0) unnamed++;
        if (!isSaid) expect(failing(verdict)).not.toEqual([]);
      }),
      OPTIONS,
    );
    expect(unnamed).toBeLessThan(CASES / 20);
  });

  test("do not all conform where one names another one's call, or that of an earlier round", () => {
    let misled = 0;
    fc.assert(
      fc.property(arbitraryServedCase('misled'), (served) => {
        if (served === null) return;
        misled++;
        expect(failing(judge(served))).not.toEqual([]);
      }),
      OPTIONS,
    );
    expect(misled).toBeGreaterThan(CASES / 2);
  });
});
