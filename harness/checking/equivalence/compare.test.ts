import { describe, expect, jest, test } from '@jest/globals';
import * as fc from 'fast-check';
import { compileContract } from '../../sources/index.ts';
import { buildTerm } from '../../core/checker/algebra/build-term.ts';
import { Deriver } from '../../core/checker/algebra/derivative.ts';
import { baseMessage, receiptOf, relationsOf, sendOf } from '../../core/checker/algebra/ordering.ts';
import { FAIL, TermTable } from '../../core/checker/algebra/terms.ts';
import { lateMessages, type Contract, type Order } from '../../core/contract/index.ts';
import { readDocument } from '../../notations/index.ts';
import { caseCount, arbitraryCase } from '../../testing/index.ts';
import { sharedAlphabet } from './alphabet.ts';
import { automataOf, type Granularity } from './automata.ts';
import { compareContracts, type CompareOptions, type Comparison } from './compare.ts';
import { pairLifelines } from './pair-lifelines.ts';

function contractOf(source: string, order: Order = 'lifeline'): Contract {
  const [diagram] = readDocument(source, 'drawing.txt').value;
  if (diagram === undefined) throw new Error(`no diagram in ${source}`);
  return compileContract(diagram, [], { order }).value;
}

const mermaid = (...lines: string[]): string => `sequenceDiagram\n${lines.join('\n')}\n`;

function compare(a: string, b: string, options: CompareOptions & { readonly order?: Order } = {}): Comparison {
  const [first, second] = [contractOf(a, options.order), contractOf(b, options.order)];
  return compareContracts(first, second, pairLifelines(first, second).counterparts, options);
}

const outcomeOf = (comparison: Comparison): string =>
  comparison.kind === 'different' ? `${comparison.at} in ${comparison.allowedBy}` : comparison.kind;

const CALL = ['A->>B: ask', 'B->>C: look', 'C-->>B: found', 'B-->>A: answer'];

const ASCII = `
 ┌─┐          ┌─┐          ┌─┐
 │A│          │B│          │C│
 └┬┘          └┬┘          └┬┘
  │    ask     │            │
  │───────────>│            │
  │            │    look    │
  │            │───────────>│
  │            │   found    │
  │            │<─ ─ ─ ─ ─ ─│
  │   answer   │            │
  │<─ ─ ─ ─ ─ ─│            │
 ┌┴┐          ┌┴┐          ┌┴┐
 │A│          │B│          │C│
 └─┘          └─┘          └─┘
`;

const OVERTAKEN = `
 ┌─┐          ┌─┐
 │A│          │B│
 └┬┘          └┬┘
  │───┐        │
  │   │ two    │
  │───────────>│
  │   │ one    │
  │   └───────>│
`;

describe('messages that overtake each other', () => {
  const inOrder = mermaid('A->>B: one', 'A->>B: two');

  test.each<Order>(['strict', 'lifeline', 'causal'])('are the same as themselves (%s)', (order) => {
    expect(compare(OVERTAKEN, OVERTAKEN, { order }).kind).toBe('same');
  });

  test.each<Order>(['strict', 'lifeline', 'causal'])('differ from those that keep their order (%s)', (order) => {
    for (const [one, other] of [
      [OVERTAKEN, inOrder],
      [inOrder, OVERTAKEN],
    ] as const) {
      const found = compare(one, other, { order });
      // The counterexample separates sends from receipts.
      expect(found.kind === 'different' ? found.trace.map(({ end }) => end) : []).toEqual([
        'send',
        expect.not.stringMatching('both'),
      ]);
    }
  });
});

describe('equivalent diagrams', () => {
  test.each([
    ['the same text', mermaid(...CALL), mermaid(...CALL)],
    ['Mermaid and Unicode art', mermaid(...CALL), ASCII],
    ['other participant names', mermaid(...CALL), mermaid(...CALL).replaceAll('A', 'Client')],
    ['labels that differ in case and spacing', mermaid('A->>B: Create  pod'), mermaid('A->>B: create pod')],
    [
      'branches in reverse order',
      mermaid('alt x', 'A->>B: p', 'else y', 'A->>B: q', 'end'),
      mermaid('alt y', 'A->>B: q', 'else x', 'A->>B: p', 'end'),
    ],
    [
      'independent messages in reverse order',
      mermaid('A->>B: p', 'C->>D: q'),
      mermaid('C->>D: q', 'participant A', 'A->>B: p'),
    ],
    [
      'a common prefix moved out of the branches',
      mermaid('A->>B: p', 'alt x', 'A->>B: q', 'else', 'A->>B: r', 'end'),
      mermaid('alt x', 'A->>B: p', 'A->>B: q', 'else', 'A->>B: p', 'A->>B: r', 'end'),
    ],
    [
      'critical fragments',
      mermaid('critical x', 'A->>B: p', 'B->>C: q', 'end'),
      `${mermaid('critical x', 'A->>B: p', 'B->>C: q', 'end')}Note over A: said`,
    ],
    ['an optional loop', mermaid('loop x', 'A->>B: p', 'end'), mermaid('opt x', 'loop y', 'A->>B: p', 'end', 'end')],
  ])('%s', (_, a, b) => {
    expect(compare(a, b)).toEqual({ kind: 'same' });
    expect(compare(b, a)).toEqual({ kind: 'same' });
  });

  test('identical loops need no search, even with infinitely many states', () => {
    const loop = mermaid('loop for ever', 'A->>B: p', 'C->>D: q', 'end');
    expect(compare(loop, loop, { statesMax: 3 })).toEqual({ kind: 'same' });
  });
});

describe('diagrams that allow different traces', () => {
  test.each([
    [
      'two messages in reverse order',
      mermaid('A->>B: p', 'A->>B: q'),
      mermaid('A->>B: q', 'A->>B: p'),
      'goes-on in 0',
      1,
    ],
    ['a message missing at the end', mermaid('A->>B: p', 'A->>B: q'), mermaid('A->>B: p'), 'goes-on in 0', 2],
    ['a message missing in the middle', mermaid(...CALL), mermaid(CALL[0] ?? '', CALL[3] ?? ''), 'goes-on in 0', 2],
    [
      'alt versus opt',
      mermaid('A->>B: o', 'alt x', 'A->>B: p', 'else', 'A->>B: p', 'end'),
      mermaid('A->>B: o', 'opt x', 'A->>B: p', 'end'),
      'ends in 1',
      1,
    ],
    ['a loop versus once', mermaid('loop x', 'A->>B: p', 'end'), mermaid('A->>B: p'), 'ends in 0', 0],
    [
      'a loop versus at most once',
      mermaid('loop x', 'A->>B: p', 'end'),
      mermaid('opt x', 'A->>B: p', 'end'),
      'goes-on in 0',
      2,
    ],
    [
      'parallel versus sequential',
      mermaid('par x', 'A->>B: p', 'and y', 'A->>B: q', 'end'),
      mermaid('A->>B: p', 'A->>B: q'),
      'goes-on in 0',
      1,
    ],
    ['a dashed arrow for a solid one', mermaid('A->>B: p'), mermaid('A-->>B: p'), 'goes-on in 0', 1],
    [
      'another receiver',
      mermaid('A->>B: p', 'A->>C: q'),
      mermaid('A->>B: p', 'A->>B: q', 'participant C', 'C->>A: r'),
      'goes-on in 0',
      2,
    ],
    [
      'a critical fragment with and without an option',
      mermaid('critical x', 'A->>B: p', 'A->>B: q', 'option y', 'A->>B: r', 'end'),
      mermaid('critical x', 'A->>B: p', 'A->>B: q', 'end'),
      'goes-on in 0',
      2,
    ],
    [
      'a break versus none',
      mermaid('A->>B: p', 'break x', 'A->>B: r', 'end', 'A->>B: q'),
      mermaid('A->>B: p', 'A->>B: q'),
      'goes-on in 0',
      2,
    ],
    ['a different label', mermaid('A->>B: p'), mermaid('A->>B: q'), 'goes-on in 0', 1],
  ])('%s', (_, a, b, outcome, steps) => {
    const comparison = compare(a, b);
    expect(outcomeOf(comparison)).toBe(outcome);
    if (comparison.kind === 'different') expect(comparison.trace).toHaveLength(steps);
    // The comparison is symmetric.
    expect(compare(b, a).kind).toBe('different');
  });

  test('the counterexample names the arrows of both diagrams, and those that the stricter one expects', () => {
    expect(compare(mermaid(...CALL), mermaid(CALL[0] ?? '', CALL[3] ?? ''))).toEqual({
      kind: 'different',
      allowedBy: 0,
      at: 'goes-on',
      trace: [
        { end: 'both', arrows: [[0], [0]] },
        { end: 'both', arrows: [[1], []] },
      ],
      expected: [1],
    });
  });

  test('a difference that needs separate sends and receipts is found: two senders to one receiver', () => {
    // The receiver orders instantaneous messages. With separate ends, only `strict` orders the sends.
    const source = mermaid('A->>C: p', 'B->>C: q');
    const [lifeline, strict] = [contractOf(source), contractOf(source, 'strict')];
    const comparison = compareContracts(lifeline, strict, [0, 1, 2]);
    expect(outcomeOf(comparison)).toBe('goes-on in 0');
    if (comparison.kind === 'different') expect(comparison.trace.map(({ end }) => end)).toEqual(['send']);
  });

  test('labels can be ignored', () => {
    const [a, b] = [mermaid('A->>B: p', 'A->>C: q'), mermaid('A->>B: x', 'A->>C: y')];
    expect(compare(a, b).kind).toBe('different');
    expect(compare(a, b, { ignoreText: true })).toEqual({ kind: 'same' });
  });

  test('the ordering mode matters: causal leaves two sends unordered, lifeline does not', () => {
    const [a, b] = [mermaid('A->>B: p', 'A->>C: q'), mermaid('participant A', 'participant B', 'A->>C: q', 'A->>B: p')];
    expect(compare(a, b, { order: 'causal' })).toEqual({ kind: 'same' });
    expect(compare(a, b, { order: 'lifeline' }).kind).toBe('different');
  });
});

test('a search that exceeds its limit reports the limit and the depth reached', () => {
  const [a, b] = [
    mermaid('loop x', 'A->>B: p', 'C->>D: q', 'end'),
    mermaid('loop x', 'C->>D: q', 'participant A', 'A->>B: p', 'end'),
  ];
  const comparison = compare(a, b, { statesMax: 200 });
  expect(comparison.kind).toBe('unknown');
  if (comparison.kind === 'unknown') {
    expect(comparison.bound).toBe('200 pairs of states');
    expect(comparison.depth).toBeGreaterThan(3);
  }
});

describe('long diagrams that differ in one label', () => {
  const ring = (at: number, label: string): string => `P${at % 5}->>P${(at + 1) % 5}: ${label}`;
  const long = (draw: typeof ring, changed: number): string =>
    mermaid(...Array.from({ length: 1000 }, (_, at) => draw(at, at === changed ? 'other' : `step ${at}`)));

  test.each([
    ['at the start', ring, 0, 1],
    ['at the end', ring, 998, 999],
    ['among optional arrows', (at: number, label: string) => `opt\n${ring(at, label)}\nend`, 998, 1],
  ])('%s need only a few terms and derivatives for each arrow', (_, draw, changed, steps) => {
    const after = jest.spyOn(Deriver.prototype, 'after');
    const comparison = compare(long(draw, -1), long(draw, changed), { termsMax: 10_000 });
    const derivatives = after.mock.calls.length;
    after.mockRestore();
    expect(comparison.kind === 'different' ? comparison.trace.length : comparison).toBe(steps);
    expect(derivatives).toBeLessThan(10_000);
  });
});

test('the moves of a state are the steps that have a derivative', async () => {
  await fc.assert(
    fc.property(arbitraryCase(), fc.array(fc.nat(), { minLength: 6, maxLength: 6 }), ({ contract }, choices) => {
      const letters = contract.messages.map((_, index) => index);
      const identity = contract.lifelines.map((_, index) => index);
      const alphabet = sharedAlphabet(contract, contract, identity, false);
      const [automaton] = automataOf(contract, contract, { ...alphabet, lettersBySide: [letters, letters] }, 1e5).own;
      const deriver = new Deriver(new TermTable(), relationsOf(contract));
      const initial = buildTerm(contract, deriver.terms);
      const ends = letters.flatMap((message) => [
        { key: 3 * message + 1, step: [sendOf(message)] },
        { key: 3 * message + 2, step: [receiptOf(message)] },
      ]);
      const messages = letters.map((message) => ({
        key: 3 * message,
        step: [sendOf(message), receiptOf(baseMessage(contract, message))],
      }));
      const walk = (granularity: Granularity, steps: typeof ends): void => {
        let [state, expected] = [automaton.initial, initial];
        for (const choice of choices) {
          const enabled = steps
            .map(({ key, step }) => ({ key, next: step.reduce((term, end) => deriver.after(term, end), expected) }))
            .filter(({ next }) => next !== FAIL);
          const moves = automaton.moves(state, granularity);
          expect([...moves.keys()]).toEqual(enabled.map(({ key }) => key));
          const taken = enabled[choice % enabled.length];
          if (taken === undefined) return;
          [state, expected] = [moves.get(taken.key)!.next(), taken.next];
        }
      };
      walk('ends', ends);
      if (lateMessages(contract).size === 0) walk('messages', messages);
    }),
    { numRuns: caseCount(60, 3000), seed: 7 },
  );
});

test('every contract is equivalent to itself, with or without a search', async () => {
  await fc.assert(
    fc.property(arbitraryCase(), ({ contract }) => {
      const identity = contract.lifelines.map((_, index) => index);
      // A wrapping sequence has the same meaning but forces a search.
      const wrapped: Contract = {
        ...contract,
        term: { kind: 'seq', items: [contract.term, { kind: 'seq', items: [] }] },
      };
      expect(compareContracts(contract, contract, identity)).toEqual({ kind: 'same' });
      expect(compareContracts(contract, wrapped, identity, { statesMax: 300 }).kind).not.toBe('different');
    }),
    { numRuns: caseCount(30, 150), seed: 7 },
  );
});

describe('participants are paired', () => {
  const pairs = (a: string, b: string, renames: readonly (readonly [string, string])[] = []): unknown => {
    const { counterparts, ...rest } = pairLifelines(contractOf(a), contractOf(b), renames);
    return [counterparts, rest.byPosition, rest.alone.first, rest.alone.second, rest.unknown];
  };

  test('by name, regardless of position', () => {
    expect(pairs(mermaid('api-server->>Db: p'), mermaid('participant Db', 'ApiServer->>Db: p'))).toEqual([
      [1, 0],
      [],
      [],
      [],
      [],
    ]);
  });

  test('by position if both sides have equally many left, which is reported', () => {
    expect(pairs(mermaid('Dev->>Db: p'), mermaid('User->>Db: p'))).toEqual([[0, 1], [['Dev', 'User']], [], [], []]);
  });

  test('not at all where more are left on one side', () => {
    expect(pairs(mermaid('Dev->>Db: p', 'Dev->>X: q'), mermaid('User->>Db: p'))).toEqual([
      [null, 1, null],
      [],
      ['Dev', 'X'],
      ['User'],
      [],
    ]);
  });

  test('by explicit renames first', () => {
    expect(
      pairs(mermaid('A->>B: p'), mermaid('B->>A: p'), [
        ['A', 'B'],
        ['B', 'A'],
      ]),
    ).toEqual([[0, 1], [], [], [], []]);
  });

  test('except for renames of unknown participants, which are returned', () => {
    expect(pairs(mermaid('A->>B: p'), mermaid('A->>B: p'), [['X', 'B']])).toEqual([[0, 1], [], [], [], [['X', 'B']]]);
  });
});
