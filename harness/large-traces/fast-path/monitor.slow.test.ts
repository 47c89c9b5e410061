import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import type { Contract } from '../../core/contract/index.ts';
import {
  arbitraryCase,
  arbitraryServedCase,
  arbitraryUnkeyedCase,
  caseCount,
  readShorthand,
  SOME_PARENTS,
  withParents,
} from '../../testing/index.ts';
import { byteSourceOf, ndjsonOf, outcomesOf, tryCompile } from '../../testing/generators/stream-cases.ts';
import type { SourcedEvent } from '../../core/trace/index.ts';
import { check, checkStream } from '../../checking/driver/index.ts';
import { createBatchChecker } from '../batch-checker.ts';
import { verdictOfResult } from '../../sources/index.ts';
import type { PartitionOptions } from '../../core/checker/index.ts';
import { withRemarks } from '../../testing/transcripts/verdict-remarks.ts';

const CASES = Number(process.env['STREAM_CASES'] ?? caseCount(20, 600));
const SEED = Number(process.env['STREAM_SEED'] ?? 20_261_130);

interface Case {
  readonly contract: Contract;
  readonly events: readonly SourcedEvent[];
}

const withSomeEnds = fc
  .tuple(
    arbitraryCase(),
    fc.array(fc.constantFrom(...(['both', 'send', 'receive'] as const)), { minLength: 7, maxLength: 7 }),
  )
  .map(([{ contract, events }, points]): Case => ({
    contract,
    events: events.map((sourced, at) => {
      const point = points[at];
      return point === undefined || sourced.event.receivedSeq !== undefined
        ? sourced
        : { ...sourced, event: { ...sourced.event, point } };
    }),
  }));
const withSomeParents = fc
  .tuple(arbitraryCase(), SOME_PARENTS)
  .map(([{ contract, events }, picks]) => ({ contract, events: withParents(events, picks) }));

describe(`partitions and the DFA agree with the full checker, on ${CASES} cases of seed ${SEED}`, () => {
  test.each<[string, fc.Arbitrary<Case | null>, number]>([
    ['random traces', arbitraryCase(), 0.1],
    ['events recorded at one end', withSomeEnds, 0.02],
    ['keys inherited from parents', withSomeParents, 0.1],
    ['nested calls', arbitraryServedCase('none'), 0.5],
    ['nested calls with a lost event', arbitraryServedCase('lost'), 0],
    ['nested calls with a wrong parent', arbitraryServedCase('misled'), 0],
    ['uncorrelated events', arbitraryUnkeyedCase({ isLost: false }), 0.1],
    ['uncorrelated events with a lost one', arbitraryUnkeyedCase({ isLost: true }), 0],
  ])('%s', async (_name, cases, acceptedShare) => {
    let accepted = 0;
    await fc.assert(
      fc.property(cases, (found) => {
        if (found === null) return;
        const { contract, events } = found;
        const trace = { events, begun: true, ended: true };
        const partitioned = (options: PartitionOptions) =>
          verdictOfResult(contract, createBatchChecker([contract], options).check(trace)[0]!);
        const expected = check(contract, trace);
        expect(outcomesOf(partitioned({}))).toEqual(outcomesOf(expected));
        expect(partitioned({ batchEvents: 0 }).outcome).toBe(expected.outcome);
        // A partition above the limit must be accepted by the DFA, have a confirmed violation, or be inconclusive.
        for (const partitionEventsMax of [0, events.length >> 1]) {
          const { outcome } = partitioned({ partitionEventsMax });
          if (outcome !== 'inconclusive') expect(outcome).toBe(expected.outcome);
          if (outcome === 'conforms' && partitionEventsMax === 0) accepted++;
        }
      }),
      { seed: SEED, numRuns: CASES },
    );
    expect(accepted).toBeGreaterThanOrEqual(Math.floor(acceptedShare * CASES));
  });
});

describe('a partition that is too large for the full checker', () => {
  const checked = async (diagram: string, binding: string, lines: readonly string[]) => {
    const source = byteSourceOf(ndjsonOf(readShorthand(['begin', ...lines].join('\n'))));
    const { verdicts } = await checkStream([tryCompile(`sequenceDiagram\n${diagram}\n`, binding)!], source, {
      complete: true,
      partitionEventsMax: 100,
    });
    return verdicts[0]!;
  };
  const times = (count: number, lines: (at: number) => string[]) =>
    Array.from({ length: count }, (_, at) => lines(at)).flat();
  const ORDER = 'A->>B: order\nB-->>A: 200';
  const order = (at: number, key = '') => [`A -> B order call=${at} ${key}`, `B -> A 200 reply=${at}`];

  test('numbers the runs of a key that comes again', async () => {
    const { instances } = await checked(
      ORDER,
      'parameters: {order: order}',
      times(600, (at) => order(at, 'order=1')),
    );
    expect(instances.map(({ run, outcome }) => `${run} ${outcome}`)).toEqual(
      times(600, (at) => [`${at + 1} conforms`]),
    );
  });

  test('counts every run of keys that take turns', async () => {
    const { instances } = await checked(
      ORDER,
      'parameters: {order: order}',
      times(900, (at) => order(at, `order=o${at % 7}`)),
    );
    expect(instances.map(({ key }) => key['order']).sort()).toEqual(times(900, (at) => [`o${at % 7}`]).sort());
  });

  test('conforms without any key, and violates if one run does', async () => {
    const lines = times(200, (at) => order(at));
    expect((await checked(ORDER, '', lines)).instances).toHaveLength(200);
    const { outcome, instances } = await checked(ORDER, '', lines.with(301, 'B -> A 500 reply=150'));
    expect([outcome, instances[0]?.run, instances[0]?.violations[0]?.kind]).toEqual(['violates', 151, 'wrong-status']);
  });

  test('conforms if all instances share their first event, and names one that stops early', async () => {
    const lines = ['U -> A deploy', ...times(100, (at) => [`A -> N run pod=p${at}`, `N -> A done pod=p${at}`])];
    const spec = ['U->>A: deploy\nA->>N: run\nN->>A: done', 'parameters: {pod: pod}'] as const;
    expect((await checked(...spec, lines)).outcome).toBe('conforms');
    expect(outcomesOf(await checked(...spec, lines.toSpliced(20, 1)))).toEqual(['violates', '{"pod":"p9"} 1 violates']);
  });

  test('conforms if concurrent instances each have one event without a key', async () => {
    const lines = times(40, (at) => [
      `A -> B start job=a${at}`,
      `A -> B start job=b${at}`,
      'B -> C log',
      `B -> A stop job=b${at}`,
      'B -> C log',
      `B -> A stop job=a${at}`,
    ]);
    const spec = ['A-)B: start\nB-)C: log\nB-)A: stop', 'parameters: {job: job}'] as const;
    const { outcome, unchecked } = withRemarks(await checked(...spec, lines));
    expect([outcome, unchecked]).toEqual(['conforms', undefined]);
    expect((await checked(...spec, lines.toSpliced(4, 0, 'B -> C log'))).outcome).toBe('inconclusive');
  });

  test('counts the iterations of one long loop', async () => {
    const { arrows } = await checked(
      `loop\n${ORDER}\nend`,
      '',
      times(1_000, (at) => order(at)),
    );
    expect(arrows.map(({ events, instances }) => [events, instances])).toEqual([
      [1_000, 1],
      [1_000, 1],
    ]);
  });

  test('is inconclusive, and names the flag, if the DFA does not support the binding and it is one run', async () => {
    const { outcome, reason } = await checked(
      `loop\n${ORDER}\nend`,
      'retry: 2',
      times(200, (at) => order(at)),
    );
    expect([outcome, reason]).toEqual(['inconclusive', expect.stringContaining('--max-partition-events')]);
  });
});
