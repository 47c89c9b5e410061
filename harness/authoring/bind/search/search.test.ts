import { describe, expect, test } from '@jest/globals';
import { bestPaths, decisionsOf, type Alignment } from './beam.ts';
import { improve } from './improve.ts';

/** Each arrow takes one of the operations that no earlier arrow has taken, or none. */
const assignment = (gains: readonly Record<string, number>[]): Alignment<readonly string[], string> => ({
  steps: gains.length,
  initial: [],
  movesOf: (taken, step) =>
    Object.entries({ ...gains[step], none: 0 })
      .filter(([choice]) => choice === 'none' || !taken.includes(choice))
      .map(([choice, gain]) => ({ choice, gain, next: () => [...taken, choice] })),
});

describe('the beam search', () => {
  const alignment = assignment([{ find: 3, save: 2 }, { find: 5 }]);

  test('gives up the best choice for an arrow if a later arrow needs it more', () => {
    expect(bestPaths(alignment, 10)[0]).toMatchObject({ state: ['save', 'find'], score: 7 });
    expect(bestPaths(alignment, 1)[0]).toMatchObject({ state: ['find', 'none'], score: 3 });
  });

  test('measures a rival by what it costs the later arrows too', () => {
    const decisions = bestPaths(alignment, 10)
      .slice(0, 1)
      .flatMap((path) => decisionsOf(alignment, path, (other, chosen) => other !== chosen && other !== 'none'));
    expect(decisions).toEqual([
      { choice: 'save', rival: { choice: 'find', margin: 4 } },
      { choice: 'find', rival: undefined },
    ]);
  });
});

describe('improving a binding', () => {
  const judge = (draft: number) => (draft === 1 ? undefined : { draft, merit: [-Math.abs(6 - draft), -draft] });
  const search = { judge, editsOf: ({ draft }: { draft: number }) => [draft + 1, draft + 2] };
  const start = { draft: 0, merit: [-6, 0] };

  test('makes the best valid edit until none helps', () => {
    expect(improve(start, { ...search, checksMax: 100 })).toMatchObject({ best: { draft: 6 }, isCut: false });
  });

  test('can take the first edit that helps, without checking the others', () => {
    const twoEdits = { judge, editsOf: ({ draft }: { draft: number }) => (draft === 0 ? [2, 6] : []), checksMax: 9 };
    expect(improve(start, { ...twoEdits, takes: 'first' }).best.draft).toBe(2);
    expect(improve(start, twoEdits).best.draft).toBe(6);
  });

  test('returns the best binding so far at its bound, and says so', () => {
    expect(improve(start, { ...search, checksMax: 3 })).toMatchObject({ best: { draft: 3 }, isCut: true });
  });
});
