import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { compileContract } from '../../../sources/index.ts';
import { readDocument } from '../../../notations/index.ts';
import { allCalls, arrowsOf, CLASSES, drawCalls, picks, type Call, type Pick } from '../testing/call-programs.ts';
import { readCalls, unitsIn } from '../testing/call-shorthand.ts';
import { caseCount } from '../../../testing/jest/case-count.ts';
import { check } from '../../../checking/driver/index.ts';

const RUNS = caseCount(100, 3_000);

/**
 * Tests that together make every call. Each call with an inside may be a mock, which then gets a test of its own.
 * `times` replaces the number of times that one call is made.
 */
function testsOf(root: Call, pick: Pick, fault?: { readonly call: Call; readonly times: number }): string {
  const entries = [root];
  const linesOf = (call: Call, depth: number): string[] => {
    const indent = '  '.repeat(depth);
    const isMock = depth > 1 && pick(3) === 0;
    if (isMock && !entries.includes(call)) entries.push(call);
    if (isMock) return [`${indent}~${(CLASSES[call.to] ?? '').toLowerCase()}.${call.name}`];
    const inside = call.inside.flatMap((one) => {
      const times = one === fault?.call ? fault.times : one.fragment === 'loop' ? 1 + pick(3) : 1;
      const noise = pick(4) === 0 ? [`${indent}  ${pick(2) === 0 ? '~logger.info' : 'Audit.undrawn'}`] : [];
      return [...noise, ...Array.from({ length: times }, () => linesOf(one, depth + 1)).flat()];
    });
    return [`${indent}${CLASSES[call.to] ?? ''}.${call.name}`, ...inside];
  };
  const lines: string[] = [];
  for (const entry of entries) lines.push(`test ${entry.name}`, ...linesOf(entry, 1));
  return lines.join('\n');
}

function verdictOf(root: Call, tests: string) {
  const [diagram] = readDocument(
    ['sequenceDiagram', 'actor User', ...arrowsOf(root, 'User')].join('\n'),
    'd.mmd',
  ).value;
  if (diagram === undefined) throw new Error('the diagram cannot be read');
  const calls = allCalls(root);
  const units = unitsIn(calls.map(({ to, name }) => `${CLASSES[to] ?? ''}.${name}`).join(' '));
  const facts = { units, functions: calls.map(({ name }) => name), absent: [], gaps: [] };
  return check(compileContract(diagram, []).value, readCalls(tests, facts));
}

test('tests that follow a diagram check all of it, wherever they put their mocks', async () => {
  await fc.assert(
    fc.property(fc.noBias(picks), (pick) => {
      const root = drawCalls(pick);
      const { outcome, arrows } = verdictOf(root, testsOf(root, pick));
      expect([outcome, arrows.filter(({ events }) => events === 0)]).toEqual(['conforms', []]);
    }),
    { numRuns: RUNS },
  );
});

test('a required call that is dropped or doubled is a violation at its arrow, wherever the mocks are', async () => {
  await fc.assert(
    fc.property(fc.noBias(picks), (pick) => {
      const root = drawCalls(pick);
      const required = allCalls(root).filter((one) => one !== root && one.fragment === undefined);
      const call = required[pick(Math.max(1, required.length))];
      fc.pre(call !== undefined);
      const { outcome, arrows } = verdictOf(root, testsOf(root, pick, { call, times: 2 * pick(2) }));
      expect(outcome).toBe('violates');
      expect(arrows.filter(({ violations }) => violations > 0).map(({ text }) => text)).toContain(`${call.name}()`);
    }),
    { numRuns: RUNS },
  );
});
