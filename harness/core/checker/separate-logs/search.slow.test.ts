import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { caseCount } from '../../../testing/jest/case-count.ts';
import { readInteraction, type NamedInteraction } from '../../../testing/hibou/parser.ts';
import type { Log, LogMode } from './logs.ts';
import { MultiTraceChecker, type LogBounds } from './search.ts';

// Brute-force semantics of interaction trees.

type Tree =
  | { readonly kind: 'action'; readonly lifeline: string; readonly sign: '!' | '?'; readonly label: string }
  | { readonly kind: 'message'; readonly from: string; readonly to: string; readonly label: string }
  | { readonly kind: 'operator'; readonly name: string; readonly parts: readonly Tree[] };

interface Action {
  readonly action: string;
  readonly lifeline: string;
}

/** A partially ordered execution, with all choices and iteration counts fixed. */
interface Execution {
  readonly events: readonly Action[];
  readonly before: readonly (readonly [number, number])[];
}

const EMPTY: Execution = { events: [], before: [] };

/** Enumerates all executions with at most `eventsMax` events. */
function enumerate(tree: Tree, eventsMax: number): Execution[] {
  switch (tree.kind) {
    case 'action':
      return eventsMax < 1 ? [] : [leaf(`${tree.lifeline}${tree.sign}${tree.label}`, tree.lifeline)];
    case 'message': {
      const ends = [leaf(`${tree.from}!${tree.label}`, tree.from), leaf(`${tree.to}?${tree.label}`, tree.to)];
      return eventsMax < 2 ? [] : [compose(ends, () => true)];
    }
    case 'operator':
      return enumerateOperator(tree.name, tree.parts, eventsMax);
  }
}

const leaf = (action: string, lifeline: string): Execution => ({ ...EMPTY, events: [{ action, lifeline }] });

function enumerateOperator(name: string, parts: readonly Tree[], eventsMax: number): Execution[] {
  if (name === 'alt') return parts.flatMap((part) => enumerate(part, eventsMax));
  if (name === 'opt') return [EMPTY, ...sequences(parts, eventsMax, orderOf('seq'))];
  if (!name.startsWith('loop')) return sequences(parts, eventsMax, orderOf(name));
  const order = orderOf({ loopS: 'strict', loopW: 'seq', loopP: 'par' }[name] ?? name);
  const bodies = sequences(parts, eventsMax, order).filter(({ events }) => events.length > 0);
  const found: Execution[][] = [[]];
  for (let at = 0; at < found.length; at++)
    for (const body of bodies) if (sizeOf([...found[at]!, body]) <= eventsMax) found.push([...found[at]!, body]);
  return found.map((iterations) => compose(iterations, order));
}

const sizeOf = (parts: readonly Execution[]): number => parts.reduce((sum, part) => sum + part.events.length, 0);

function sequences(parts: readonly Tree[], eventsMax: number, order: Order): Execution[] {
  let found: Execution[][] = [[]];
  for (const part of parts)
    found = found.flatMap((earlier) => enumerate(part, eventsMax - sizeOf(earlier)).map((next) => [...earlier, next]));
  return found.map((resolved) => compose(resolved, order));
}

type Order = (earlier: Action, later: Action) => boolean;

function orderOf(name: string): Order {
  if (name === 'strict') return () => true;
  if (name === 'par') return () => false;
  const free = /^coreg\((.*)\)$/.exec(name)?.[1]?.split(',') ?? [];
  return (earlier, later) => earlier.lifeline === later.lifeline && !free.includes(earlier.lifeline);
}

function groups(parts: readonly Execution[]): number[][] {
  let from = 0;
  return parts.map(({ events }) => events.map(() => from++));
}

function compose(parts: readonly Execution[], order: Order): Execution {
  const indexes = groups(parts);
  const events = parts.flatMap((part) => part.events);
  const own = parts.flatMap(({ before }, index) =>
    before.map(([a, b]) => [indexes[index]![a]!, indexes[index]![b]!] as const),
  );
  const between = indexes.flatMap((earlier, index) =>
    indexes
      .slice(index + 1)
      .flat()
      .flatMap((b) => earlier.filter((a) => order(events[a]!, events[b]!)).map((a) => [a, b] as const)),
  );
  return { events, before: [...own, ...between] };
}

/** All total orders of an execution, as event indexes. */
function linearizations({ events, before }: Execution): number[][] {
  const found: number[][] = [];
  const extend = (done: readonly number[]): void => {
    if (done.length === events.length) found.push([...done]);
    events.forEach((_, next) => {
      if (done.includes(next)) return;
      if (before.every(([a, b]) => b !== next || done.includes(a))) extend([...done, next]);
    });
  };
  extend([]);
  return found;
}

/** Each log lists the lifelines that share its clock. */
type NamedLogs = readonly { readonly lifelines: readonly string[]; readonly actions: readonly string[] }[];

function conformsByBruteForce(executions: readonly Execution[], logs: NamedLogs, mode: LogMode): boolean {
  if (mode === 'elimination') return executions.some((execution) => eliminates(execution, logs));
  return executions.some((execution) =>
    linearizations(execution).some((order) => {
      const word = order.map((at) => execution.events[at]!);
      return logs.every(({ lifelines, actions }) => {
        const seen = word.filter(({ lifeline }) => lifelines.includes(lifeline)).map(({ action }) => action);
        return (mode === 'cut' ? seen.slice(0, actions.length) : seen).join() === actions.join();
      });
    }),
  );
}

/** Whether the logs can be consumed if events of finished or absent logs constrain nothing. */
function eliminates({ events, before }: Execution, logs: NamedLogs): boolean {
  const read = (positions: readonly number[], done: readonly number[]): boolean => {
    if (logs.every(({ actions }, log) => positions[log] === actions.length)) return true;
    const isErased = ({ lifeline }: Action): boolean =>
      !logs.some(({ lifelines, actions }, log) => lifelines.includes(lifeline) && positions[log]! < actions.length);
    return logs.some(({ actions }, log) => {
      const wanted = actions[positions[log]!];
      return events.some(
        ({ action }, next) =>
          action === wanted &&
          !done.includes(next) &&
          before.every(([a, b]) => b !== next || done.includes(a) || isErased(events[a]!)) &&
          read(
            positions.map((at, index) => (index === log ? at + 1 : at)),
            [...done, next],
          ),
      );
    });
  };
  return read(
    logs.map(() => 0),
    [],
  );
}

// Case generators.

const LIFELINES = ['a', 'b', 'c', 'd'];

function textOf(tree: Tree): string {
  switch (tree.kind) {
    case 'action':
      return tree.sign === '!' ? `${tree.lifeline} -- ${tree.label} ->|` : `${tree.label} -> ${tree.lifeline}`;
    case 'message':
      return `${tree.from} -- ${tree.label} -> ${tree.to}`;
    case 'operator':
      return `${tree.name}(${tree.parts.map(textOf).join(', ')})`;
  }
}

function arbitraryTree(depth: number, operators: readonly string[]): fc.Arbitrary<Tree> {
  const lifeline = fc.constantFrom(...LIFELINES);
  const label = fc.constantFrom('m', 'n');
  const simple: fc.Arbitrary<Tree> = fc.oneof(
    fc.record({
      kind: fc.constant('action' as const),
      lifeline,
      sign: fc.constantFrom('!' as const, '?' as const),
      label,
    }),
    fc.record({ kind: fc.constant('message' as const), from: lifeline, to: lifeline, label }),
  );
  if (depth === 0) return simple;
  const inner = arbitraryTree(depth - 1, operators);
  return fc.oneof(
    { weight: 1, arbitrary: simple },
    {
      weight: 4,
      arbitrary: fc
        .tuple(fc.constantFrom(...operators), fc.array(inner, { minLength: 1, maxLength: 3 }))
        .map(([name, parts]): Tree => ({ kind: 'operator', name, parts })),
    },
  );
}

const PLAIN = ['seq', 'seq', 'strict', 'par', 'coreg(a)', 'coreg(b,c)', 'alt', 'opt'];
const LOOPS = ['loopS', 'loopW', 'loopP'];

const EVENTS_MAX = 6;
const EXECUTIONS_MAX = 300;

interface Case {
  readonly tree: Tree;
  readonly executions: readonly Execution[];
  readonly logs: NamedLogs;
}

/** The length of the longest execution in which no loop runs more than once. */
function lengthOf(tree: Tree): number {
  if (tree.kind !== 'operator') return tree.kind === 'message' ? 2 : 1;
  const lengths = tree.parts.map(lengthOf);
  return tree.name === 'alt' ? Math.max(...lengths) : lengths.reduce((a, b) => a + b, 0);
}

interface Limits {
  /** The maximum of `lengthOf`. */
  readonly treeMax: number;
  readonly logsMax: number;
  /** Some lifelines may have no log. */
  readonly withUnlogged: boolean;
}

/** Generates the logs of an execution, randomly truncated or mutated. Lifelines may share a log or have none. */
function arbitraryCase(operators: readonly string[], { treeMax, logsMax, withUnlogged }: Limits): fc.Arbitrary<Case> {
  return fc
    .record({
      tree: arbitraryTree(3, operators).filter((tree) => lengthOf(tree) <= treeMax),
      tape: fc.array(fc.nat(999), { minLength: 24, maxLength: 24 }),
      partition: fc
        .constantFrom('abcd', 'abc.d', 'ab.cd', 'abcd', 'a_bc.d')
        .filter((text) => withUnlogged || !text.includes('_')),
    })
    .map(({ tree, tape, partition }): Case => {
      const executions = enumerate(tree, EVENTS_MAX).slice(0, EXECUTIONS_MAX + 1);
      return { tree, executions, logs: logsFrom(executions, [...tape], partition, logsMax) };
    })
    .filter(({ executions }) => executions.length > 0 && executions.length <= EXECUTIONS_MAX);
}

/** In `partition`, each letter is a log, a dot merges its two neighbors, and `_` drops the letter before it. */
function logsFrom(executions: readonly Execution[], tape: number[], partition: string, lengthMax: number): NamedLogs {
  const random = (below: number): number => (below === 0 ? 0 : (tape.pop() ?? 0) % below);
  const sharing = [...partition.replaceAll(/[a-d]_/g, '').matchAll(/[a-d](?:\.[a-d])*/g)].map(([group]) =>
    group.split('.'),
  );
  const chosen = executions[random(executions.length)];
  const ordered = chosen === undefined ? [] : linearizations(chosen);
  const word = (ordered[random(ordered.length)] ?? []).map((at) => chosen!.events[at]!);
  let left = lengthMax;
  return sharing.map((lifelines) => {
    const seen = word.filter(({ lifeline }) => lifelines.includes(lifeline)).map(({ action }) => action);
    const kept = random(3) === 0 ? seen.slice(0, random(seen.length + 1)) : seen;
    if (random(4) === 0 && kept.length > 1) kept.unshift(kept.pop()!);
    if (random(6) === 0) kept.push(`${lifelines[0]!}!m`);
    const actions = kept.slice(0, left);
    left -= actions.length;
    return { lifelines, actions };
  });
}

function outcomeOf(text: string, logs: NamedLogs, mode: LogMode, bounds: LogBounds = {}): string {
  const interaction = readInteraction(text);
  if (interaction === null) throw new Error(`not an interaction: ${text}`);
  return new MultiTraceChecker(interaction).check(logsOf(interaction, logs), { mode, bounds }).outcome;
}

function logsOf({ terms, actions, lifelines, lifelineOf }: NamedInteraction, logs: NamedLogs): Log[] {
  return logs.map((log) => {
    const own = log.lifelines.map((name) => lifelines.get(name));
    const observed = lifelineOf.flatMap((lifeline, occurrence) => (own.includes(lifeline) ? [occurrence] : []));
    const entries = log.actions.map((action) => {
      const occurrence = actions.get(action);
      return { options: occurrence === undefined ? [] : [[occurrence]] };
    });
    return { observable: terms.sets.of(observed), entries };
  });
}

// Tests.

const SEED = 20_260_102;
// Enumerating all executions is slow, especially on a busy machine.

async function compareWithBruteForce(
  cases: fc.Arbitrary<Case>,
  mode: LogMode,
  { runs, isExact = true }: { readonly runs: number; readonly isExact?: boolean },
): Promise<{ readonly yes: number; readonly no: number }> {
  const counts = { yes: 0, no: 0, undecided: 0 };
  await fc.assert(
    fc.property(cases, ({ tree, executions, logs }) => {
      const expected = conformsByBruteForce(executions, logs, mode);
      const found = outcomeOf(textOf(tree), logs, mode);
      if (found === 'inconclusive') counts.undecided++;
      else if (expected || isExact) {
        counts[expected ? 'yes' : 'no']++;
        if (found !== (expected ? 'conforms' : 'violates'))
          throw new Error(
            `${mode}: naively ${String(expected)}, found ${found}\n${textOf(tree)}\n${JSON.stringify(logs)}`,
          );
      }
    }),
    { seed: SEED, numRuns: runs },
  );
  expect(counts.undecided).toBe(0);
  return counts;
}

describe('logs without a common clock, compared with brute-force enumeration', () => {
  const all = [...PLAIN, ...LOOPS];
  const exact = { treeMax: EVENTS_MAX, logsMax: EVENTS_MAX };

  test.each<[string, LogMode, fc.Arbitrary<Case>]>([
    ['complete logs, no loops, some unlogged', 'whole', arbitraryCase(PLAIN, { ...exact, withUnlogged: true })],
    ['complete logs with loops, all logged', 'whole', arbitraryCase(all, { ...exact, withUnlogged: false })],
    ['truncated logs, no loops', 'cut', arbitraryCase(PLAIN, { ...exact, withUnlogged: true })],
    ['elimination, no loops', 'elimination', arbitraryCase(PLAIN, { ...exact, withUnlogged: false })],
  ])('agree: %s', async (_, mode, cases) => {
    const { yes, no } = await compareWithBruteForce(cases, mode, { runs: caseCount(60, 400) });
    expect(yes).toBeGreaterThan(caseCount(15, 120));
    expect(no).toBeGreaterThan(caseCount(3, 40));
  });

  test('agree: truncated logs of two entries, with loops small enough to enumerate', async () => {
    const operators = [...PLAIN, 'loopS', 'loopW', 'loopP'];
    const cases = arbitraryCase(operators, { treeMax: 3, logsMax: 2, withUnlogged: true });
    const { no } = await compareWithBruteForce(cases, 'cut', { runs: caseCount(90, 600) });
    expect(no).toBeGreaterThan(caseCount(3, 40));
  });

  test.each<[LogMode, readonly string[], boolean]>([
    ['cut', ['loopS', 'loopW', 'loopP'], true],
    ['elimination', LOOPS, false],
    ['whole', ['loopS', 'loopW', 'loopP'], true],
  ])('mode %s accepts all logs of a short execution with loops', async (mode, loops, withUnlogged) => {
    const cases = arbitraryCase([...PLAIN, ...loops], { treeMax: 8, logsMax: EVENTS_MAX, withUnlogged });
    const { yes } = await compareWithBruteForce(cases, mode, { runs: caseCount(40, 250), isExact: false });
    expect(yes).toBeGreaterThan(caseCount(10, 90));
  });
});

/** The prefix must be the longest that conforms in `cut` mode, and `next` must be exactly its valid extensions. */
test('the progress of a single log agrees with the search on its prefixes', async () => {
  let [stopped, incomplete] = [0, 0];
  const operators = [...PLAIN, 'loopS', 'loopW', 'loopP'];
  const cases = arbitraryCase(operators, { treeMax: 8, logsMax: EVENTS_MAX, withUnlogged: true });
  await fc.assert(
    fc.property(cases, ({ tree, logs }) => {
      const interaction = readInteraction(textOf(tree));
      if (interaction === null) throw new Error(`not an interaction: ${textOf(tree)}`);
      for (const log of logsOf(interaction, logs)) {
        const isPossible = (entries: Log['entries'], mode: LogMode): boolean =>
          new MultiTraceChecker(interaction).check([{ ...log, entries }], { mode }).outcome === 'conforms';
        const progress = new MultiTraceChecker(interaction).progress(log);
        if (progress === null) throw new Error(`limit exceeded: ${textOf(tree)}`);
        const { position, next, isComplete } = progress;
        const done = log.entries.slice(0, position);
        expect(isPossible(done, 'cut')).toBe(true);
        expect(isPossible(done, 'whole')).toBe(isComplete);
        if (position < log.entries.length) {
          expect(isPossible(log.entries.slice(0, position + 1), 'cut')).toBe(false);
          stopped++;
        } else if (!isComplete) incomplete++;
        const observed = interaction.terms.sets.members(log.observable);
        expect(observed.filter((occurrence) => isPossible([...done, { options: [[occurrence]] }], 'cut'))).toEqual(
          [...next].sort(ascending),
        );
      }
    }),
    { seed: SEED, numRuns: caseCount(40, 400) },
  );
  expect(Math.min(stopped, incomplete)).toBeGreaterThan(caseCount(5, 50));
});

const ascending = (a: number, b: number): number => a - b;

const separateLogs = (logs: Readonly<Record<string, readonly string[]>>): NamedLogs =>
  Object.entries(logs).map(([lifeline, actions]) => ({ lifelines: [lifeline], actions }));

describe('truncated logs', () => {
  // !x < ?x < !y < ?y < !w < ?w < !x is a cycle through C.
  const cycle = 'par(seq(A -- x -> C, C -- y -> B), B -- w -> A)';
  const logs = separateLogs({ A: ['A?w', 'A!x'], B: ['B?y', 'B!w'], C: [] });

  test('violate an ordering constraint that passes through missing entries', () => {
    expect(outcomeOf(cycle, logs, 'cut')).toBe('violates');
  });

  test('conform by elimination, which ignores that constraint', () => {
    expect(outcomeOf(cycle, logs, 'elimination')).toBe('conforms');
  });

  test('conform when there is no cycle', () => {
    expect(outcomeOf(cycle, separateLogs({ A: ['A?w', 'A!x'], B: ['B!w', 'B?y'], C: [] }), 'cut')).toBe('conforms');
  });

  test('may lack their end, not their middle', () => {
    expect(outcomeOf('seq(A -- x -> B, A -- y -> B)', separateLogs({ A: ['A!x'], B: ['B?x', 'B?y'] }), 'cut')).toBe(
      'conforms',
    );
    expect(outcomeOf('seq(A -- x -> B, A -- y -> B)', separateLogs({ A: ['A!y'], B: [] }), 'cut')).toBe('violates');
  });
});

test('a missing receipt violates unless the logs may be truncated', () => {
  const logs = separateLogs({ A: ['A!x'], B: [] });
  expect(outcomeOf('A -- x -> B', logs, 'cut')).toBe('conforms');
  expect(outcomeOf('A -- x -> B', logs, 'whole')).toBe('violates');
});

test('an interaction may nest deeper than the call stack', () => {
  const depth = 6_000;
  const text = `${'opt(par(b -- n ->|, '.repeat(depth)}a -- m ->|${'))'.repeat(depth)}`;
  expect(outcomeOf(text, separateLogs({ a: ['a!m'], b: Array.from({ length: 2 }, () => 'b!n') }), 'cut')).toBe(
    'conforms',
  );
});

test.each([
  '',
  'seq(',
  'seq(a -- m ->|',
  'a -- m',
  'seq(a -- m ->|))',
  'a -- m -> (b',
  'a -- m ->| b',
  'coreg(a -- m ->|)',
])('a malformed interaction is rejected: %j', (text) => {
  expect(readInteraction(text)).toBeNull();
});

// Reduction from 3-SAT.

type Literal = number;

/** Each variable picks a value and may notify the clauses that it satisfies. Each clause logs one notification. */
function satisfiability(
  variables: number,
  clauses: readonly (readonly Literal[])[],
): { text: string; logs: NamedLogs } {
  const receiptsFor = (literal: Literal): string => {
    const receipts = clauses.flatMap((clause, index) => (clause.includes(literal) ? [`opt(t -> c${index})`] : []));
    return receipts.length === 0 ? '∅' : `par(${receipts.join(', ')})`;
  };
  const choices = Array.from(
    { length: variables },
    (_, index) => `alt(${receiptsFor(index + 1)}, ${receiptsFor(-index - 1)})`,
  );
  const logs = separateLogs(Object.fromEntries(clauses.map((_, index) => [`c${index}`, [`c${index}?t`]])));
  return { text: `par(${choices.join(', ')})`, logs };
}

function randomClauses(variables: number, count: number, seed: number): Literal[][] {
  let state = seed;
  const random = (below: number): number => {
    state = (Math.imul(state, 1_103_515_245) + 12_345) >>> 0;
    return (state >>> 16) % below;
  };
  return Array.from({ length: count }, () => {
    const chosen = new Set<number>();
    while (chosen.size < 3) chosen.add(1 + random(variables));
    return [...chosen].map((variable) => (random(2) === 0 ? variable : -variable));
  });
}

const isSatisfiable = (variables: number, clauses: readonly (readonly Literal[])[]): boolean =>
  Array.from({ length: 2 ** variables }, (_, model) => model).some((model) =>
    clauses.every((clause) =>
      clause.some((literal) => ((model >> (Math.abs(literal) - 1)) & 1) === (literal > 0 ? 1 : 0)),
    ),
  );

describe('a 3-SAT formula encoded as an interaction', () => {
  test('gets the same answer as trying all assignments', () => {
    const found = [6, 12, 18, 24, 30].map((count) => {
      const clauses = randomClauses(3, count, 76 + count);
      const { text, logs } = satisfiability(3, clauses);
      const expected = isSatisfiable(3, clauses) ? 'conforms' : 'violates';
      for (const mode of ['whole', 'cut'] as const) expect(outcomeOf(text, logs, mode)).toBe(expected);
      return expected;
    });
    expect(new Set(found).size).toBe(2);
  });

  test.each<[LogMode]>([['whole'], ['cut'], ['elimination']])(
    'of 20 variables and 91 clauses stays within the search limits in mode %s',
    (mode) => {
      const { text, logs } = satisfiability(20, randomClauses(20, 91, 4));
      const interaction = readInteraction(text)!;
      const bounds = { statesMax: 1_000, stepsMax: 200_000 };
      const result = new MultiTraceChecker(interaction).check(logsOf(interaction, logs), { mode, bounds });
      if (result.outcome === 'inconclusive') expect(result.bound).toMatch(/^(1000 states|200000 steps) of the search$/);
      else expect(result.outcome).toBe('conforms');
    },
  );
});
