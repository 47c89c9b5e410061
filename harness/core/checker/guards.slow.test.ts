import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { withEntries, type Contract, type Guard, type Node } from '../contract/index.ts';
import { caseCount, arbitraryCase, describeCase } from '../../testing/index.ts';
import { check } from '../../checking/driver/index.ts';

const SEED = 20_260_102;
const CASES = caseCount(30, 300);

/** Adds the guard `when` to every branch of an alt or par, and to every opt and loop. */
function guardAll(contract: Contract, when: string): Contract {
  const guards: Guard[] = [];
  const guarded = (body: Node): Node => {
    const guard = guards.push({ text: `g${guards.length}`, when, fragment: 0, operand: 0 }) - 1;
    return { kind: 'guarded', guard, body: wrap(body) };
  };
  const wrap = (node: Node): Node => {
    switch (node.kind) {
      case 'seq':
        return { ...node, items: node.items.map(wrap) };
      case 'par':
      case 'alt':
        return { ...node, operands: node.operands.map(guarded) };
      case 'opt':
      case 'loop':
        return { ...node, body: guarded(node.body) };
      case 'message':
      case 'concurrent':
      case 'guarded':
      case 'critical':
      case 'break':
        return node;
    }
  };
  const term = wrap(contract.term);
  return { ...contract, term, messages: withEntries(contract.messages, term), guards };
}

function hasFragment(contract: Contract): boolean {
  return /"kind":"(alt|opt|loop|par)"/u.test(JSON.stringify(contract.term));
}

describe('a guard', () => {
  test(`that is always true changes no verdict (seed ${SEED})`, async () => {
    let guarded = 0;
    await fc.assert(
      fc.property(arbitraryCase(), (testCase) => {
        const { contract, events } = testCase;
        if (hasFragment(contract)) guarded += 1;
        for (const complete of [true, false]) {
          const trace = { events, begun: true, ended: complete };
          const withoutGuards = check(contract, trace, { complete });
          const withGuards = check(guardAll(contract, 'seq >= 0'), trace, { complete });
          if (withoutGuards.outcome !== withGuards.outcome)
            throw new Error(`${withoutGuards.outcome} becomes ${withGuards.outcome}:\n${describeCase(testCase)}`);
        }
      }),
      { seed: SEED, numRuns: CASES },
    );
    expect(guarded).toBeGreaterThan(CASES / 2);
  });

  test(`that is always false allows no message of its branch (seed ${SEED})`, async () => {
    let wrongBranchCount = 0;
    await fc.assert(
      fc.property(arbitraryCase(), ({ contract, events }) => {
        const verdict = check(guardAll(contract, 'seq < 0'), { events, begun: true, ended: true });
        const guardedArrows = new Set(
          guardAll(contract, 'seq < 0').messages.flatMap(({ entry, drawn }) => (entry === undefined ? [] : [drawn])),
        );
        const wrong = verdict.instances.filter(
          ({ outcome, taken }) => outcome === 'conforms' && [...guardedArrows].some((arrow) => (taken[arrow] ?? 0) > 0),
        );
        expect(wrong).toEqual([]);
        if (verdict.instances.some(({ violations }) => violations.some(({ kind }) => kind === 'wrong-branch')))
          wrongBranchCount += 1;
      }),
      { seed: SEED, numRuns: CASES },
    );
    expect(wrongBranchCount).toBeGreaterThan(CASES / 20);
  });
});
