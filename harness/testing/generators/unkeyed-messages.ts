import * as fc from 'fast-check';
import { compileContract } from '../../sources/index.ts';
import { readBinding, type Contract } from '../../core/contract/index.ts';
import { readDocument } from '../../notations/index.ts';
import { interleaved, type Run } from './interleaved.ts';
import { PrintedCase, type TraceCase } from './printed-case.ts';

/** A sequence of labels, and the non-empty subset whose events have the key. */
interface Chain {
  readonly texts: readonly string[];
  readonly keyed: ReadonlySet<string>;
}

const chainOf = (texts: readonly string[]): Contract => contractOf(texts.map((text) => `A->>B: ${text}`));

function contractOf(lines: readonly string[]): Contract {
  const source = ['sequenceDiagram', ...lines, ''].join('\n');
  const [diagram] = readDocument(source, 'unkeyed.mmd').value;
  if (diagram === undefined) throw new Error('the test diagram could not be parsed');
  return compileContract(diagram, readBinding('parameters: {pod: pod}\n', 'unkeyed.bindings.yaml').value).value;
}

/** The messages of one instance. */
const runOf = ({ texts, keyed }: Chain, name: string): Run =>
  texts.map((label) => ({
    ...{ seq: 0, from: 'A', to: 'B', kind: 'async', label },
    ...(keyed.has(label) ? { attributes: { pod: name } } : {}),
  }));

/**
 * Generates interleaved conforming instances of a message sequence in which some messages have no key. `isLost` drops
 * one keyed event.
 */
export function arbitraryUnkeyedCase({ isLost = false } = {}): fc.Arbitrary<TraceCase> {
  const inputs = fc.record({
    texts: fc.uniqueArray(fc.constantFrom('a', 'b', 'c', 'd', 'e'), { minLength: 2 }),
    keyed: fc.subarray(['a', 'b', 'c', 'd', 'e']),
    names: fc.uniqueArray(fc.constantFrom('p', 'q', 'r', 's'), { minLength: 1 }),
    picks: fc.array(fc.nat(5), { minLength: 20, maxLength: 20 }),
    runPick: fc.nat(),
    eventPick: fc.nat(),
  });
  return inputs.map(({ texts, keyed, names, picks, runPick, eventPick }) => {
    const chain = { texts, keyed: new Set(texts.some((text) => keyed.includes(text)) ? keyed : texts) };
    const runs = names.map((name) => runOf(chain, name));
    const withKey = texts.flatMap((text, position) => (chain.keyed.has(text) ? [position] : []));
    const lost = isLost ? withKey[eventPick % withKey.length] : undefined;
    const kept = runs.map((run, index) => (index === runPick % runs.length ? run.filter((_, at) => at !== lost) : run));
    return new PrintedCase({ contract: chainOf(texts), events: interleaved(kept, picks), names });
  });
}

const POLLS = ['A-)B: open', 'loop', 'A->>B: ready?', 'B-->>A: ok', 'end', 'A-)B: close'];

/** Whether replies have `replyTo`. */
export type Naming = 'by-id' | 'not-at-all';

/** An instance that polls `times` times. Neither the calls nor the replies have the key. */
function pollingOf(pod: string, times: number, naming: Naming): Run {
  const withKey = { seq: 0, from: 'A', to: 'B', kind: 'async', attributes: { pod } } as const;
  const polls = Array.from({ length: times }, (_, time): Run => {
    const id = `${pod}.${time}`;
    return [
      { seq: 0, from: 'A', to: 'B', kind: 'call', label: 'ready?', id },
      { seq: 0, from: 'B', to: 'A', kind: 'reply', label: 'ok', ...(naming === 'by-id' ? { replyTo: id } : {}) },
    ];
  });
  return [{ ...withKey, label: 'open' }, ...polls.flat(), { ...withKey, label: 'close' }];
}

/** Generates conforming instances that poll concurrently. `isLost` drops one reply. */
export function arbitraryPolling(naming: Naming, { isLost = false } = {}): fc.Arbitrary<TraceCase> {
  const inputs = fc.record({
    times: fc.array(fc.nat(4), { minLength: 2, maxLength: 8 }),
    picks: fc.array(fc.nat(100), { minLength: 50, maxLength: 50 }),
    runPick: fc.nat(),
  });
  return inputs.map(({ times, picks, runPick }) => {
    const pollCounts = isLost && times.every((time) => time === 0) ? [1, ...times] : times;
    const names = pollCounts.map((_, index) => `pod-${index}`);
    const runs = pollCounts.map((time, index) => pollingOf(names[index] ?? '', time, naming));
    const events = interleaved(runs, picks);
    const replies = events.flatMap(({ event }, index) => (event.kind === 'reply' ? [index] : []));
    const lost = isLost ? replies[runPick % replies.length] : undefined;
    return new PrintedCase({ contract: contractOf(POLLS), events: events.filter((_, index) => index !== lost), names });
  });
}
