import * as fc from 'fast-check';
import { compileContract } from '../../sources/index.ts';
import { readBinding, type Contract } from '../../core/contract/index.ts';
import { readDocument } from '../../notations/index.ts';
import type { SourcedEvent, TraceEvent } from '../../core/trace/index.ts';
import { interleaved, type Run } from './interleaved.ts';
import { PrintedCase, type TraceCase } from './printed-case.ts';

/** A call with its nested calls. Each has exactly one reply. */
interface Call {
  readonly text: string;
  readonly from: string;
  readonly to: string;
  readonly inner: readonly Call[];
}

const call = (ends: string, text: string, ...inner: readonly Call[]): Call => {
  const [from = '', to = ''] = ends;
  return { text, from, to, inner };
};

/** Diagrams that consist of one call tree. */
const TREES: readonly Call[] = [
  call('AB', 'go', call('BC', 'x')),
  call('AB', 'go', call('BC', 'x'), call('BD', 'y')),
  call('AB', 'go', call('BC', 'x', call('CD', 'y'))),
  call('AB', 'go', call('BC', 'x'), call('BC', 'x')),
  call('AB', 'go', call('BC', 'x', call('CD', 'y')), call('BC', 'z')),
];

const linesOf = ({ text, from, to, inner }: Call): readonly string[] => [
  `${from}->>${to}: ${text}`,
  ...inner.flatMap(linesOf),
  `${to}-->>${from}: ${text} done`,
];

const sizeOf = ({ inner }: Call): number => 1 + inner.reduce((sum, one) => sum + sizeOf(one), 0);

const KEY = ['set', 'pod'];

function contractOf(tree: Call, keyLength: number, isLoop: boolean): Contract {
  const lines = isLoop ? ['loop', ...linesOf(tree), 'end'] : linesOf(tree);
  const source = ['sequenceDiagram', ...lines, ''].join('\n');
  const [diagram] = readDocument(source, 'calls.mmd').value;
  if (diagram === undefined) throw new Error('the test diagram could not be parsed');
  const names = KEY.slice(0, keyLength);
  const binding = `parameters: {${names.map((name) => `${name}: ${name}`).join()}}\ninstance: [${names.join()}]\n`;
  return compileContract(diagram, readBinding(binding, 'calls.bindings.yaml').value).value;
}

/** Bit masks of the key parameters that events have: index 2n for the nth call, and 2n + 1 for its reply. */
type KeyMasks = readonly number[];

interface RunOptions {
  readonly tree: Call;
  /** The prefix of the instance's event IDs. */
  readonly name: number;
  readonly keyMasks: KeyMasks;
  readonly rounds: number;
}

/** Generates `rounds` conforming passes through the call tree for one instance. */
function runOf({ tree, name, keyMasks, rounds }: RunOptions, key: readonly string[]): Run {
  const events: TraceEvent[] = [];
  let [calls, round] = [0, 0];
  const attributesOf = (bits: number): Record<string, string> =>
    Object.fromEntries(
      key.flatMap((value, position) => ((bits >> position) & 1 ? [[KEY[position] ?? '', value]] : [])),
    );
  const emitCall = ({ text, from, to, inner }: Call, parent: string | undefined): void => {
    const number = calls++;
    const id = `${name}.${round}.${number}`;
    const request = {
      seq: 0,
      from,
      to,
      kind: 'call',
      label: text,
      id,
      attributes: attributesOf(keyMasks[2 * number] ?? 0),
    } as const;
    events.push(parent === undefined ? request : { ...request, parent });
    for (const one of inner) emitCall(one, id);
    const attributes = attributesOf(keyMasks[2 * number + 1] ?? 0);
    events.push({
      seq: 0,
      from: to,
      to: from,
      kind: 'reply',
      label: `${text} done`,
      status: 200,
      replyTo: id,
      attributes,
    });
  };
  for (; round < rounds; round++) {
    calls = 0;
    emitCall(tree, undefined);
  }
  return events;
}

/**
 * The injected fault. `lost` drops an event, and `misled` links one to a call of another instance or an earlier round.
 */
export type Fault = 'none' | 'lost' | 'misled';

/**
 * Generates instances of a call tree that conform except for the given fault. With `none` and `lost`, the key is spread
 * over linked events. With `misled`, every event has the full key, and the result is null if no link can be changed.
 */
export function arbitraryServedCase(fault: Fault): fc.Arbitrary<TraceCase | null> {
  const inputs = fc.record({
    tree: fc.constantFrom(...TREES),
    keyLength: fc.constantFrom(1, 2),
    keys: fc.uniqueArray(fc.tuple(fc.constantFrom('s', 't'), fc.constantFrom('a', 'b', 'c')), {
      minLength: 1,
      maxLength: 4,
      selector: ([set, pod]) => set + pod,
    }),
    keyMasks: fc.array(fc.nat(3), { minLength: 10, maxLength: 10 }),
    isSequential: fc.boolean(),
    isLoop: fc.boolean(),
    rounds: fc.constantFrom(1, 1, 2, 3),
    picks: fc.array(fc.nat(5), { minLength: 40, maxLength: 40 }),
    firstPick: fc.nat(),
    other: fc.nat(),
  });
  return inputs.map(({ tree, keyLength, keys, keyMasks, isSequential, isLoop, rounds, picks, firstPick, other }) => {
    const all = (1 << keyLength) - 1;
    const keyValues = keyLength === 1 ? keys.map(([set, pod]) => [set + pod]) : keys;
    const masks = keyMasks.slice(0, 2 * sizeOf(tree)).map((bits) => (fault === 'misled' ? all : bits & all));
    const missing = all & ~masks.reduce((bits, one) => bits | one, 0);
    const completeMasks = masks.map((bits, index) => (index === 0 ? bits | missing : bits));
    const runs = keyValues.map((key, name) => runOf({ tree, name, keyMasks: completeMasks, rounds }, key));
    const kept = fault === 'lost' ? withoutOne(runs, firstPick, other) : runs;
    const events = interleaved(kept, isSequential ? [0] : picks);
    const found = fault === 'misled' ? withWrongLink(events, firstPick, other) : events;
    if (found === null) return null;
    const names = keyValues.map((key) => key.join('/'));
    return new PrintedCase({ contract: contractOf(tree, keyLength, isLoop), events: found, names });
  });
}

const withoutOne = (runs: readonly Run[], firstPick: number, secondPick: number): readonly Run[] =>
  runs.map((events, index) =>
    index === firstPick % runs.length
      ? events.filter((_, position) => position !== secondPick % events.length)
      : events,
  );

function withWrongLink(
  events: readonly SourcedEvent[],
  firstPick: number,
  secondPick: number,
): readonly SourcedEvent[] | null {
  const pairs = events.flatMap((one) => {
    const others = events.filter((other) => hasOtherLink(other.event, one.event));
    const other = others[secondPick % Math.max(1, others.length)];
    return other === undefined ? [] : [{ one, other }];
  });
  const pair = pairs[firstPick % Math.max(1, pairs.length)];
  if (pair === undefined) return null;
  const { replyTo, parent } = pair.other.event;
  const link = replyTo === undefined ? { parent: parent ?? '' } : { replyTo };
  return events.map((sourced) =>
    sourced === pair.one ? { ...sourced, event: { ...sourced.event, ...link } } : sourced,
  );
}

/** Whether `other` is an earlier event of the same message that links to a different call. */
const hasOtherLink = (other: TraceEvent, one: TraceEvent): boolean =>
  other.seq < one.seq &&
  other.label === one.label &&
  other.kind === one.kind &&
  (other.replyTo ?? other.parent) !== (one.replyTo ?? one.parent);
