/** Generates a program with a suite of tests and its lock, in memory. */
import * as fc from 'fast-check';
import { check, withCheckedArrows } from '../../../checking/driver/index.ts';
import type { SpecVerdict } from '../../../core/verdict/index.ts';
import { compileContract } from '../../../sources/index.ts';
import { readBinding, type Contract, type LockEntry, type LockState } from '../../../core/contract/index.ts';
import { readDocument } from '../../../notations/index.ts';
import type { TestStatus, Trace } from '../../../core/trace/index.ts';
import { allCalls, arrowsOf, CLASSES, drawCalls, type Call, type Pick } from './call-programs.ts';
import { readCalls, unitsIn } from './call-shorthand.ts';

/** One call that a test's run makes. */
interface Made {
  readonly call: Call;
  readonly depth: number;
  readonly isMock: boolean;
  readonly throws?: boolean;
}

/** A test, which makes one run. */
export interface Test {
  readonly name: string;
  readonly calls: readonly Made[];
}

/** A run that follows the diagram. Unless it `isFull`, it has mocks, and leaves out some branches and loops. */
export function runOf(root: Call, pick: Pick, isFull: boolean): Made[] {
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
export function earlyExit(root: Call, pick: Pick): Made[] {
  const run = runOf(root, pick, pick(2) === 0);
  const kept = run.slice(0, 1 + pick(run.length));
  const isOpen = (at: number): boolean => kept.slice(at + 1).every(({ depth }) => depth > (kept[at]?.depth ?? 0));
  return pick(2) === 0 ? kept : kept.map((made, at) => ({ ...made, throws: isOpen(at) }));
}

/** The items in a random order. */
export function shuffled<Item>(items: readonly Item[], pick: Pick): Item[] {
  const left = [...items];
  return items.flatMap(() => left.splice(pick(left.length), 1));
}

/** A generated program with its tests, and the gate that `init` sets up for them. */
export interface Project {
  readonly root: Call;
  readonly tests: readonly Test[];
  readonly entry: LockEntry;
  readonly contractOf: (lock: LockState) => Contract;
  readonly traceOf: (suite: readonly Test[], statuses?: readonly TestStatus[]) => Trace;
  readonly gate: (suite: readonly Test[], acceptsChanges?: boolean) => SpecVerdict;
}

/** Skips the property's case unless the tests pass. */
export function project(pick: Pick, nameOf = (title: string): string => title): Project {
  const root = drawCalls(pick);
  const calls = allCalls(root);
  const tests: Test[] = [
    { name: 'main', calls: runOf(root, pick, pick(2) === 0) },
    ...Array.from({ length: pick(4) }, (_, at) => ({ name: `other ${at}`, calls: runOf(root, pick, pick(2) === 0) })),
    ...Array.from({ length: pick(3) }, (_, at) => ({ name: `early ${at}`, calls: earlyExit(root, pick) })),
  ].map(({ name, calls: made }) => ({ name: nameOf(name), calls: made }));
  const [diagram] = readDocument(
    ['sequenceDiagram', 'actor User', ...arrowsOf(root, 'User')].join('\n'),
    'd.mmd',
  ).value;
  if (diagram === undefined) throw new Error('A generated diagram is valid Mermaid.');
  const binding = readBinding('unawaited: violate\nerrors: violate', 'b.yaml').value;
  const units = unitsIn(calls.map(({ to, name }) => `${CLASSES[to]}.${name}`).join(' '));
  const facts = { units, functions: calls.map(({ name }) => name), absent: [], gaps: [] };
  const lineOf = ({ call: { to, name }, depth, isMock, throws = false }: Made): string =>
    `${'  '.repeat(depth + 1)}${isMock ? `~${CLASSES[to]?.toLowerCase()}` : CLASSES[to]}.${name}${throws ? ' !Error' : ''}`;
  const contractOf = (lock: LockState): Contract => compileContract(diagram, binding, { lock }).value;
  const traceOf = (suite: readonly Test[], statuses: readonly TestStatus[] = []): Trace => {
    const outline = suite.flatMap((one) => [`test ${one.name}`, ...one.calls.map(lineOf)]).join('\n');
    return readCalls(outline, { ...facts, tests: statuses });
  };
  const verdictOf = (suite: readonly Test[], lock: LockState): SpecVerdict => {
    const contract = contractOf(lock);
    return withCheckedArrows(check(contract, traceOf(suite)), contract, false);
  };
  const first = verdictOf(tests, {});
  fc.pre(first.outcome === 'conforms');
  const { entry = { paths: [], undrawn: [] } } = first.paths ?? {};
  return {
    root,
    tests,
    entry,
    contractOf,
    traceOf,
    gate: (suite: readonly Test[], acceptsChanges = false) => verdictOf(suite, { entry, acceptsChanges }),
  };
}
