import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { compileContract } from '../../../sources/index.ts';
import type { Contract, Order } from '../../contract/index.ts';
import { readDocument } from '../../../notations/index.ts';
import {
  caseCount,
  arbitraryCase,
  describeCase,
  fewestEdits,
  hasKnownEdits,
  judgeNaively,
  type JudgedCase,
  type Showing,
} from '../../../testing/index.ts';
import type { SourcedEvent, Trace, TraceEvent } from '../../trace/index.ts';
import { LimitExceeded, TERMS_MAX } from '../algebra/terms.ts';
import { machineOf } from '../automaton/compile.ts';
import type { Letter } from '../automaton/step.ts';
import { check } from '../../../checking/driver/index.ts';
import { alignmentCandidates, TraceMatcher, matcherOptions, type MatchedEvent } from '../matching/matcher.ts';
import { NO_RULES } from '../matching/rule-match.ts';
import { slice } from '../slicing/slices.ts';
import { EDITS_MAX as SEARCH_EDITS_MAX, type AlignmentStep } from './a-star.ts';
import { ALIGNMENT_BOUNDS, type AlignmentBounds } from './align.ts';
import { cheapestAlignment } from './lower-bound.ts';

// The seed is fixed so that CI is deterministic. Set ALIGN_SEED and ALIGN_CASES to explore more cases.
const SEED = Number(process.env['ALIGN_SEED'] ?? 20_260_101);
const CASES = Number(process.env['ALIGN_CASES'] ?? caseCount(250, 5000));
const PROJECTION_CASES = Math.ceil(CASES / 5);
const EDITS_MAX = 3;
const SMALL = { messagesMax: 4, eventsMax: 4 };

describe('the cheapest alignment', () => {
  test(
    `has the same cost as brute-force search, in ${CASES} cases of seed ${SEED}`,
    async () => {
      const costs = new Map<string, number>();
      await fc.assert(
        fc.property(arbitraryCase(SMALL), (testCase) => {
          if (!hasKnownEdits(testCase.contract)) return;
          const contract = withLossyMessages(testCase);
          for (const letters of lettersByInstance({ ...testCase, contract }).map((own) =>
            withCostlyMatches(testCase, own),
          ))
            for (const mustComplete of [true, false]) {
              const { cost, steps } = requireAlignment(align(contract, letters, mustComplete));
              const expected = fewestEdits(contract, letters.map(showingOf), {
                isWhole: mustComplete,
                editsMax: EDITS_MAX,
              });
              const kind = `${mustComplete ? 'whole' : 'begun'} ${expected ?? 'more'}`;
              costs.set(kind, (costs.get(kind) ?? 0) + 1);
              if (expected === null ? cost <= EDITS_MAX : cost !== expected)
                throw new Error(
                  `${kind} edits are expected, not ${cost}:\n${describeCase(testCase)}\n${JSON.stringify(steps)}`,
                );
            }
        }),
        { seed: SEED, numRuns: CASES },
      );
      if (process.env['ALIGN_TALLY'] !== undefined) console.log(JSON.stringify(Object.fromEntries(costs)));
      const kinds = ['whole 0', 'whole 1', 'whole 2', 'whole 3', 'begun 0', 'begun 1', 'begun 2', 'begun 3'];
      expect(kinds.filter((kind) => (costs.get(kind) ?? 0) < CASES / 100)).toEqual([]);
    },
    60_000 + CASES * 20,
  );

  test(
    `completes a prefix with as many messages as brute-force search, in ${CASES} cases of seed ${SEED}`,
    async () => {
      const costs = new Map<string, number>();
      await fc.assert(
        fc.property(arbitraryCase(SMALL), fc.nat(), (testCase, cut) => {
          if (!hasKnownEdits(testCase.contract)) return;
          const contract = withLossyMessages(testCase);
          for (const all of lettersByInstance({ ...testCase, contract }).map((own) =>
            withCostlyMatches(testCase, own),
          )) {
            const letters = all.slice(0, cut % (all.length + 1));
            const question = { isWhole: true, isRight: true, editsMax: SMALL.messagesMax };
            const expected = fewestEdits(contract, letters.map(showingOf), question);
            const actual = align(contract, letters, true, true);
            costs.set(`${expected ?? 'never'}`, (costs.get(`${expected ?? 'never'}`) ?? 0) + 1);
            if (
              actual !== null &&
              actual.steps.some(({ kind, offset }) => EDIT_KINDS.has(kind) && offset < letters.length)
            )
              throw new Error(`the prefix was edited:\n${describeCase(testCase)}\n${JSON.stringify(actual.steps)}`);
            if (expected === null ? (actual?.cost ?? Infinity) <= SMALL.messagesMax : actual?.cost !== expected)
              throw new Error(
                `${expected ?? 'no number of'} messages are expected, not ${actual?.cost ?? 'none'}:\n${describeCase(testCase)}\n${JSON.stringify(letters.map(showingOf))}`,
              );
          }
        }),
        { seed: SEED, numRuns: CASES },
      );
      if (process.env['ALIGN_TALLY'] !== undefined) console.log(JSON.stringify(Object.fromEntries(costs)));
      for (const cost of ['0', '1', '2', '3', 'never']) expect(costs.get(cost) ?? 0).toBeGreaterThan(CASES / 100);
    },
    60_000 + CASES * 20,
  );

  test(
    `has the same cost with a lower bound from projections, in ${PROJECTION_CASES} cases of seed ${SEED}`,
    async () => {
      const shares = new Map<string, number>();
      await fc.assert(
        fc.property(arbitraryCase(SMALL), fc.nat(255), fc.nat(255), (testCase, some, more) => {
          if (!hasKnownEdits(testCase.contract)) return;
          const contract = withLossyMessages(testCase);
          const chosen = subsetOf(contract, some);
          const subsets = [subsetOf(contract, some & more), chosen];
          for (const letters of lettersByInstance({ ...testCase, contract }).map((own) =>
            withCostlyMatches(testCase, own),
          ))
            for (const mustComplete of [true, false]) {
              const plain = requireAlignment(align(contract, letters, mustComplete));
              const { cost, steps } = requireAlignment(align(contract, letters, mustComplete, false, subsets));
              const edits = steps.filter(({ kind }) => EDIT_KINDS.has(kind));
              const coveredEdits = edits.filter((edit) => chosen.has(messageOfEdit(edit, letters)));
              const share = coveredEdits.length === 0 ? 'none' : coveredEdits.length === cost ? 'all' : 'some';
              if (cost > 0) shares.set(share, (shares.get(share) ?? 0) + 1);
              if (cost !== plain.cost)
                throw new Error(
                  `${plain.cost} edits are expected, not ${cost}, with ${JSON.stringify(subsets.map((messages) => [...messages]))} apart:\n${describeCase(testCase)}\n${JSON.stringify(steps)}`,
                );
            }
        }),
        { seed: SEED, numRuns: PROJECTION_CASES },
      );
      for (const share of ['none', 'some', 'all'])
        expect(shares.get(share) ?? 0).toBeGreaterThan(PROJECTION_CASES / 50);
    },
    60_000 + CASES * 20,
  );

  test('gives a trace that the oracle accepts when it is applied', async () => {
    const casesByCost = new Map<number, number>();
    for (const testCase of await fc.sample(arbitraryCase(SMALL), { seed: SEED, numRuns: caseCount(150, 1500) })) {
      const { contract } = testCase;
      // Skipping or adding a call would change how replies are paired.
      if (!hasKnownEdits(contract) || contract.messages.some(({ kind }) => kind === 'reply')) continue;
      for (const letters of lettersByInstance(testCase)) {
        const { cost, steps } = requireAlignment(align(contract, letters, true));
        casesByCost.set(cost, (casesByCost.get(cost) ?? 0) + 1);
        const edited = editedTrace(contract, letters, steps);
        if (!judgeNaively(contract, edited).conforms)
          throw new Error(`does not conform:\n${describeCase(testCase)}\n${JSON.stringify(steps)}`);
      }
    }
    for (const cost of [1, 2, 3]) expect(casesByCost.get(cost)).toBeGreaterThan(caseCount(5, 50));
  });
});

const cases = await fc.sample(arbitraryCase(), { seed: SEED, numRuns: caseCount(40, 400) });

describe('the alignment of a verdict', () => {
  const kinds = new Set(['out-of-order', 'missing', 'repeated', 'unexpected']);

  test('exists exactly for order violations, and lists one edit per unit of cost', () => {
    let aligned = 0;
    for (const { contract, events } of cases)
      for (const ended of [true, false])
        for (const run of check(contract, { events, begun: true, ended }).instances) {
          const { outcome, violations, alignment, taken } = run;
          // A run that got its missing arrow after the next one began needs no edit of its own events.
          const isLate = violations.some(
            ({ kind, expected }) => kind === 'missing' && expected.some((one) => taken[one]),
          );
          if (isLate && alignment === undefined) continue;
          expect(alignment !== undefined).toBe(
            outcome === 'violates' && violations.some(({ kind }) => kinds.has(kind)),
          );
          if (alignment?.kind !== 'found') continue;
          expect(alignment.cost).toBeGreaterThan(0);
          expect(alignment.edits).toHaveLength(Math.min(20, alignment.cost));
          aligned++;
        }
    expect(aligned).toBeGreaterThan(caseCount(20, 200));
  });

  test('completes an incomplete run on request, adding messages only at the end', () => {
    let finished = 0;
    for (const { contract, events } of cases) {
      const trace = { events, begun: true, ended: false };
      const completed = check(contract, trace, { finish: true }).instances;
      const plain = check(contract, trace).instances;
      completed.forEach((actual, index) => {
        const { outcome, alignment } = actual;
        const other = plain[index]?.alignment;
        expect({ ...actual, alignment: null }).toEqual({ ...plain[index], alignment: null });
        if (outcome !== 'incomplete') {
          expect(alignment).toEqual(other);
          return;
        }
        expect([alignment?.kind, other]).toEqual(['found', undefined]);
        if (alignment?.kind !== 'found') return;
        expect(alignment.cost).toBeGreaterThan(0);
        for (const edit of alignment.edits) expect(edit).toMatchObject({ kind: 'missing', before: null });
        finished++;
      });
    }
    expect(finished).toBeGreaterThan(caseCount(5, 50));
  });

  test('is deterministic', () => {
    for (const { contract, events } of cases.slice(0, 100)) {
      const trace = { events, begun: true, ended: true };
      expect(check(contract, trace)).toEqual(check(structuredClone(contract), structuredClone(trace)));
    }
  });

  const line = Array.from({ length: 30 }, (_, index) => `A->>B: m${index}`);
  const sequential = contractOf(`sequenceDiagram\n${line.join('\n')}\n`, 'strict');

  test.each<[string, Partial<AlignmentBounds>, string]>([
    ['states', { statesMax: 50 }, 'limit exceeded: 50 states of the search'],
    ['derivatives', { stepsMax: 50 }, 'limit exceeded: steps of the search'],
    ['events', { lettersMax: 20 }, 'limit exceeded: 20 events of one instance'],
    ['instances', { instancesMax: 0 }, 'limit exceeded: 0 failing instances of one diagram are aligned'],
  ])('names the exceeded limit and leaves the verdict unchanged: %s', (_name, bound, reason) => {
    const trace = traceOf(line.map((_text, index) => `m${index}`).reverse());
    const alignment = { ...ALIGNMENT_BOUNDS, ...bound };
    const [bounded] = check(sequential, trace, { alignment }).instances;
    const [free] = check(sequential, trace).instances;
    expect(bounded?.alignment).toEqual({ kind: 'not-computed', reason });
    expect(free?.alignment).toMatchObject({ kind: 'found', cost: 58 });
    expect({ ...bounded, alignment: null }).toEqual({ ...free, alignment: null });
  });

  test('uses at most two search budgets for all failing instances', () => {
    const bounds = { ...ALIGNMENT_BOUNDS, statesMax: 60 };
    const labels = line.map((_text, index) => `m${index}`).reverse();
    const traces = ['a', 'b', 'c', 'd'].flatMap((traceId) => traceOf(labels, traceId).events);
    const events = traces.map(({ event, ...rest }, index) => ({ ...rest, event: { ...event, seq: index + 1 } }));
    const { instances } = check(sequential, { events, begun: true, ended: true }, { alignment: bounds });
    expect(instances.map(({ alignment }) => (alignment?.kind === 'not-computed' ? alignment.reason : null))).toEqual([
      'limit exceeded: 60 states of the search',
      'limit exceeded: 60 states of the search',
      'limit exceeded: the states of all instances together',
      'limit exceeded: the states of all instances together',
    ]);
  });

  test('stops at its limit in a diagram with many alternatives', () => {
    const either = Array.from(
      { length: 14 },
      (_, i) => `alt\nA->>B: a${i}\nB->>C: b${i}\nelse\nA->>B: c${i}\nC->>B: d${i}\nend`,
    );
    const contract = contractOf(`sequenceDiagram\n${either.join('\n')}\n`, 'lifeline');
    const events = Array.from({ length: 14 }, (_, i) => [
      event(2 * i, 'A', 'B', `a${i}`),
      event(2 * i + 1, 'C', 'B', `d${i}`),
    ]);
    const [instance] = check(contract, { events: events.flat(), begun: true, ended: true }).instances;
    expect(instance?.alignment).toMatchObject({ kind: 'not-computed' });
  });
});

function contractOf(text: string, order: Order): Contract {
  const [diagram] = readDocument(text, 'drawing.mmd').value;
  if (diagram === undefined) throw new Error('no diagram');
  return compileContract(diagram, [], { order }).value;
}

function event(seq: number, from: string, to: string, label: string, traceId?: string): SourcedEvent {
  const recorded = { seq, from, to, kind: 'async', label, ...(traceId === undefined ? {} : { traceId }) } as const;
  return { event: recorded, source: 'trace', line: seq + 1 };
}

function traceOf(labels: readonly string[], traceId?: string): Trace {
  const events = labels.map((label, seq) => event(seq, 'A', 'B', label, traceId));
  return { events, begun: true, ended: true };
}

/** In half of the cases, lets some messages be lost. */
function withLossyMessages({ contract, events }: JudgedCase): Contract {
  const isCrossed = (index: number): boolean => events.length % 2 === 0 && (events.length + index) % 3 === 0;
  const messages = contract.messages.map((message) =>
    isCrossed(message.index) ? { ...message, receipt: 'free' as const } : message,
  );
  return { ...contract, messages };
}

/**
 * In two of three cases, adds matches that cost an edit (wrong status or false guard). They are chosen from an event's
 * candidates and from other messages between the same participants.
 */
function withCostlyMatches({ contract, events: all }: JudgedCase, letters: readonly Letter[]): readonly Letter[] {
  if (all.length % 3 === 0) return letters;
  const priced = new Map<number, MatchedEvent>();
  for (const { matchedEvent } of letters) {
    const roll = (message: number): number => (7 * matchedEvent.index + 3 * message + all.length) % 5;
    const ends = matchedEvent.messages.map((message) => contract.messages[message]);
    const similar = contract.messages.filter(
      ({ index, from, to }) =>
        !matchedEvent.messages.includes(index) && ends.some((own) => own?.from === from && own.to === to),
    );
    const costly = [...matchedEvent.messages, ...similar.map(({ index }) => index)].filter(
      (message) => roll(message) < 3,
    );
    priced.set(matchedEvent.index, {
      ...matchedEvent,
      messages: matchedEvent.messages.filter((message) => !costly.includes(message)),
      wrongStatus: costly.filter((message) => roll(message) > 0),
      rules: { ...NO_RULES, denied: costly.filter((message) => roll(message) === 0) },
    });
  }
  return letters.map((letter) => ({
    ...letter,
    matchedEvent: priced.get(letter.matchedEvent.index) ?? letter.matchedEvent,
  }));
}

/** The letters of each instance, as if it had one run only. */
function lettersByInstance({ contract, events }: JudgedCase): readonly (readonly Letter[])[] {
  const traceMatcher = new TraceMatcher(contract, matcherOptions({ begun: true, events }));
  const matchedEvent = events.map((sourced, index) => ({ ...traceMatcher.label(sourced.event), index, sourced }));
  const matches = matchedEvent.filter((event) => event.messages.length > 0);
  const isCrossed = ({ messages }: MatchedEvent): boolean =>
    messages.every((message) => contract.messages[message]?.receipt === 'free');
  return slice(contract.key, matches).slices.map(({ events: own }) =>
    // One in three of the events that may be lost is lost.
    lettersOf(own).map((letter, offset) =>
      offset % 3 === 0 && letter.end === 'both' && isCrossed(letter.matchedEvent)
        ? { ...letter, end: 'only-send' }
        : letter,
    ),
  );
}

function lettersOf(events: readonly MatchedEvent[]): readonly Letter[] {
  const letters = events.flatMap((matchedEvent): Letter[] => {
    const { seq, receivedSeq } = matchedEvent.sourced.event;
    if (receivedSeq === undefined) return [{ matchedEvent, end: 'both', position: seq, tag: 0 }];
    return [
      { matchedEvent, end: 'send', position: seq, tag: 0 },
      { matchedEvent, end: 'receive', position: receivedSeq, tag: 0 },
    ];
  });
  return letters.sort((a, b) => a.position - b.position);
}

function showingOf(letter: Letter): Showing {
  return {
    event: letter.matchedEvent.index,
    ends: letter.end === 'receive' ? ['receipt'] : letter.end === 'both' ? ['send', 'receipt'] : ['send'],
    candidates: letter.matchedEvent.messages,
    atACost: alignmentCandidates(letter.matchedEvent),
    isLost: letter.end === 'only-send',
  };
}

const EDIT_KINDS = new Set<AlignmentStep['kind']>(['skip', 'add', 'wrong-status', 'wrong-guard']);

interface Aligned {
  readonly cost: number;
  readonly steps: readonly AlignmentStep[];
}

/** Returns null if no alignment exists. */
function align(
  contract: Contract,
  letters: readonly Letter[],
  mustComplete: boolean,
  isValidPrefix = false,
  subsets: readonly ReadonlySet<number>[] = [],
): Aligned | null {
  const machine = machineOf(contract, TERMS_MAX);
  const run = { machine, letters, mustComplete, isValidPrefix, hasFullKey: () => true };
  try {
    const steps = cheapestAlignment(run, { statesLeft: 100_000 }, subsets);
    return { cost: steps.filter(({ kind }) => EDIT_KINDS.has(kind)).length, steps };
  } catch (error) {
    if (isValidPrefix && error instanceof LimitExceeded && error.bound === `${SEARCH_EDITS_MAX} edits`) return null;
    throw error;
  }
}

/** Selects messages by a bit mask. An entry copy (`ContractMessage.entry`) is selected with its base message. */
function subsetOf({ messages }: Contract, bits: number): ReadonlySet<number> {
  const isChosen = (message: number): boolean => ((bits >> (message % 8)) & 1) === 1;
  return new Set(messages.filter(({ index, entry }) => isChosen(entry?.of ?? index)).map(({ index }) => index));
}

/** The message that an edit is about. */
function messageOfEdit(edit: AlignmentStep, letters: readonly Letter[]): number {
  return 'message' in edit ? edit.message : (letters[edit.offset]?.matchedEvent.messages[0] ?? -1);
}

function requireAlignment(aligned: Aligned | null): Aligned {
  if (aligned === null) throw new Error('Skipping and adding can align any run.');
  return aligned;
}

/** Applies the steps to the letters. Each step gets its own position. */
function editedTrace(
  { messages, lifelines, key }: Contract,
  letters: readonly Letter[],
  steps: readonly AlignmentStep[],
): readonly TraceEvent[] {
  const attributes = letters[0]?.matchedEvent.sourced.event.attributes ?? {};
  const instance = key.length === 0 ? {} : { attributes };
  const traced = (lifeline: number | null | undefined): string => lifelines[lifeline ?? -1]?.traced[0]?.name ?? '';
  const events = new Map<string, TraceEvent>();
  steps.forEach((step, seq) => {
    const letter = letters[step.offset];
    if (step.kind === 'match' && letter !== undefined) {
      const { event } = letter.matchedEvent.sourced;
      const name = `event ${letter.matchedEvent.index}`;
      const known = events.get(name);
      if (letter.end === 'receive' && known !== undefined) events.set(name, { ...known, receivedSeq: seq });
      else events.set(name, { ...event, seq });
    } else if (step.kind === 'add') {
      const message = messages[step.message];
      const [from, to] = [traced(message?.from), traced(message?.to)];
      const kind = message?.kind === 'call' ? 'call' : 'async';
      events.set(`added ${seq}`, { seq, from, to, kind, label: message?.match.label ?? '', ...instance });
    } else if (step.kind === 'receive-added') {
      const name = `added ${indexOfSend(steps, step)}`;
      const sent = events.get(name);
      if (sent !== undefined) events.set(name, { ...sent, receivedSeq: seq });
    }
  });
  return [...events.values()].sort((a, b) => a.seq - b.seq);
}

/** The step that added the received message: the latest one with the same tag. */
function indexOfSend(
  steps: readonly AlignmentStep[],
  received: Extract<AlignmentStep, { kind: 'receive-added' }>,
): number {
  const isItsSend = (step: AlignmentStep): boolean =>
    step.kind === 'add' && step.message === received.message && step.tag === received.tag;
  return steps.slice(0, steps.indexOf(received)).findLastIndex(isItsSend);
}
