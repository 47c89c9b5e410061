import { expect, test } from '@jest/globals';
import fc from 'fast-check';
import { compileContract } from '../../../diagrams/contract/index.ts';
import { readDocument } from '../../../diagrams/dialects/index.ts';
import { readCalls, unitsIn } from '../../../testing/call-shorthand.ts';
import { caseCount } from '../../../testing/case-count.ts';
import { check } from '../index.ts';

const CLASSES = ['Shop', 'Orders', 'Stock', 'Ledger', 'Audit'];
const RUNS = caseCount(100, 3_000);

interface Call {
  readonly name: string;
  readonly to: number;
  readonly hasReply: boolean;
  readonly fragment: 'opt' | 'loop' | undefined;
  readonly inside: readonly Call[];
}

type Pick = (below: number) => number;

/** A tree of calls with distinct names, in which each class calls only later ones. */
function drawCalls(pick: Pick): Call {
  let count = 0;
  const call = (to: number, isRoot: boolean): Call => ({
    name: `step${String.fromCharCode(97 + (count % 26), 97 + Math.floor(count++ / 26))}`,
    to,
    hasReply: pick(2) === 0,
    fragment: isRoot ? undefined : ([undefined, undefined, undefined, 'opt', 'loop'] as const)[pick(5)],
    inside: Array.from({ length: to === CLASSES.length - 1 ? 0 : pick(3) + Number(isRoot) }, () =>
      call(to + 1 + pick(CLASSES.length - 1 - to), false),
    ),
  });
  return call(0, true);
}

function arrowsOf({ name, to, hasReply, fragment, inside }: Call, from: string): string[] {
  const callee = CLASSES[to] ?? '';
  const lines = [`${from}->>${callee}: ${name}()`, ...inside.flatMap((one) => arrowsOf(one, callee))];
  if (hasReply) lines.push(`${callee}-->>${from}: result`);
  return fragment === undefined ? lines : [`${fragment} some`, ...lines, 'end'];
}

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

const allCalls = (call: Call): Call[] => [call, ...call.inside.flatMap(allCalls)];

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

const picks = fc.infiniteStream(fc.nat()).map(
  (stream): Pick =>
    (below) =>
      Number(stream.next().value) % below,
);

test('tests that follow a diagram check all of it, wherever they put their mocks', () => {
  fc.assert(
    fc.property(fc.noBias(picks), (pick) => {
      const root = drawCalls(pick);
      const { outcome, arrows } = verdictOf(root, testsOf(root, pick));
      expect([outcome, arrows.filter(({ events }) => events === 0)]).toEqual(['conforms', []]);
    }),
    { numRuns: RUNS },
  );
});

test('a required call that is dropped or doubled is a violation at its arrow, wherever the mocks are', () => {
  fc.assert(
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
