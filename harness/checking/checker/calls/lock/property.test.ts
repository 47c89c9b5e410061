import { expect, test } from '@jest/globals';
import fc from 'fast-check';
import { compileContract, readBinding, type LockState } from '../../../../diagrams/contract/index.ts';
import { readDocument } from '../../../../diagrams/dialects/index.ts';
import { readCalls, unitsIn } from '../../../../testing/call-shorthand.ts';
import { caseCount } from '../../../../testing/case-count.ts';
import {
  allCalls,
  arrowsOf,
  CLASSES,
  drawCalls,
  picks,
  type Call,
  type Pick,
} from '../../../../testing/call-programs.ts';
import { withCheckedArrows } from '../../summary/checked-arrows.ts';
import { check } from '../../index.ts';

const RUNS = caseCount(60, 1_000);

/** One call that a test's run makes. */
interface Made {
  readonly call: Call;
  readonly depth: number;
  readonly isMock: boolean;
  readonly throws?: boolean;
}

interface Test {
  readonly name: string;
  readonly calls: readonly Made[];
}

/** A run that follows the diagram. Unless it `isFull`, it has mocks, and leaves out some branches and loops. */
function runOf(root: Call, pick: Pick, isFull: boolean): Made[] {
  const mocks = new Set(allCalls(root).filter((call) => !isFull && call !== root && pick(5) === 0));
  const timesOf = ({ fragment }: Call): number =>
    fragment === undefined ? 1 : Math.max(Number(isFull), pick(fragment === 'opt' ? 2 : 3));
  const make = (call: Call, depth: number): Made[] => {
    const inside = mocks.has(call) ? [] : call.inside.flatMap((one) => Array.from({ length: timesOf(one) }, () => one));
    return [{ call, depth, isMock: mocks.has(call) }, ...inside.flatMap((one) => make(one, depth + 1))];
  };
  return make(root, 0);
}

/** A run that ends after some of its calls, by returning or by throwing. */
function earlyExit(root: Call, pick: Pick): Made[] {
  const run = runOf(root, pick, pick(2) === 0);
  const kept = run.slice(0, 1 + pick(run.length));
  const isOpen = (at: number): boolean => kept.slice(at + 1).every(({ depth }) => depth > kept[at]!.depth);
  return pick(2) === 0 ? kept : kept.map((made, at) => ({ ...made, throws: isOpen(at) }));
}

function shuffled<Item>(items: readonly Item[], pick: Pick): Item[] {
  const left = [...items];
  return items.flatMap(() => left.splice(pick(left.length), 1));
}

/** A generated program with its tests, and the gate that `init` sets up for them. */
function project(pick: Pick) {
  const root = drawCalls(pick);
  const calls = allCalls(root);
  const tests: Test[] = [
    { name: 'main', calls: runOf(root, pick, pick(2) === 0) },
    ...Array.from({ length: pick(4) }, (_, at) => ({ name: `other ${at}`, calls: runOf(root, pick, pick(2) === 0) })),
    ...Array.from({ length: pick(3) }, (_, at) => ({ name: `early ${at}`, calls: earlyExit(root, pick) })),
  ];
  const diagram = readDocument(['sequenceDiagram', 'actor User', ...arrowsOf(root, 'User')].join('\n'), 'd.mmd')
    .value[0]!;
  const binding = readBinding('unawaited: violate\nerrors: violate', 'b.yaml').value;
  const units = unitsIn(calls.map(({ to, name }) => `${CLASSES[to]!}.${name}`).join(' '));
  const facts = { units, functions: calls.map(({ name }) => name), absent: [], gaps: [] };
  const lineOf = ({ call: { to, name }, depth, isMock, throws = false }: Made): string =>
    `${'  '.repeat(depth + 1)}${isMock ? `~${CLASSES[to]!.toLowerCase()}` : CLASSES[to]!}.${name}${throws ? ' !Error' : ''}`;
  const verdictOf = (suite: readonly Test[], lock: LockState) => {
    const contract = compileContract(diagram, binding, { lock }).value;
    const outline = suite.flatMap((one) => [`test ${one.name}`, ...one.calls.map(lineOf)]).join('\n');
    return withCheckedArrows(check(contract, readCalls(outline, facts)), contract, false);
  };
  const first = verdictOf(tests, {});
  fc.pre(first.outcome === 'conforms');
  const { entry } = first.paths!;
  return {
    root,
    tests,
    entry,
    gate: (suite: readonly Test[], acceptsChanges = false) => verdictOf(suite, { entry, acceptsChanges }),
  };
}

const holds = (property: (pick: Pick) => void): void => {
  fc.assert(fc.property(fc.noBias(picks), property), { numRuns: RUNS });
};

test('renaming, reordering or duplicating tests, or adding one that leaves early, never fails a gate that passed', () => {
  holds((pick) => {
    const { root, tests, gate } = project(pick);
    const renamed = tests.map((one) => (pick(2) === 0 ? one : { ...one, name: `renamed ${one.name}` }));
    const copies = renamed.flatMap((one) => [[], one, { ...one, name: `copy of ${one.name}` }][pick(3)]!);
    const added = Array.from({ length: 1 + pick(3) }, (_, at) => ({ name: `new ${at}`, calls: earlyExit(root, pick) }));
    expect(gate(shuffled([...renamed, ...copies, ...added], pick)).outcome).toBe('conforms');
  });
});

test('the lock does not depend on the order of the tests', () => {
  holds((pick) => {
    const { tests, entry, gate } = project(pick);
    expect(gate(shuffled(tests, pick), true).paths?.entry).toEqual(entry);
  });
});

test('a drawn call that an existing test no longer makes is reported at its arrow, whatever the other tests do', () => {
  holds((pick) => {
    const { root, tests, gate } = project(pick);
    const victim = tests[pick(tests.length)]!;
    fc.pre(victim.calls.length > 1);
    const { call } = victim.calls[1 + pick(victim.calls.length - 1)]!;
    const lost = new Set(allCalls(call));
    const isReturn = pick(2) === 0;
    const calls = isReturn
      ? victim.calls.slice(
          0,
          victim.calls.findIndex((made) => made.call === call),
        )
      : victim.calls.filter((made) => !lost.has(made.call));
    const suite = [
      ...tests.map((one) => (one === victim ? { ...one, calls } : one)),
      { name: 'new', calls: runOf(root, pick, true) },
    ];
    const { outcome, instances, arrows } = gate(suite);
    const failed = instances.filter((one) => one.outcome === 'violates');
    expect([outcome, new Set(failed.map(({ key }) => key['test']))]).toEqual(['violates', new Set([victim.name])]);
    expect(failed.flatMap(({ violations }) => violations.map(({ arrow }) => arrows[arrow!]!.text))).toContain(
      `${call.name}()`,
    );
  });
});
