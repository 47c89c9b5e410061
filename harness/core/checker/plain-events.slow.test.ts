import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { compileContract } from '../../sources/index.ts';
import type { Contract } from '../contract/index.ts';
import { readDocument } from '../../notations/index.ts';
import { readTraceText } from '../trace/index.ts';
import { remarksOf, type SpecVerdict } from '../verdict/index.ts';
import { check, checkStream } from '../../checking/driver/index.ts';

const contractOf = (arrows: string): Contract =>
  compileContract(readDocument(`sequenceDiagram\n${arrows.replaceAll('; ', '\n')}\n`, 'd.mmd').value[0]!, []).value;

/** `AB save #1` goes from A to B, and has the `requestId` 1. */
const textOf = (events: string): string =>
  JSON.stringify(
    events.split(', ').map((event) => {
      const [message, requestId] = event.slice(3).split(' #');
      return { from: event[0], to: event[1], message, requestId };
    }),
  );

const NO_ALIGNMENT = { instancesMax: 0, lettersMax: 0, statesMax: 0, stepsMax: 0 };

const verdictOf = (arrows: string, events: string, complete = true): SpecVerdict =>
  check(contractOf(arrows), readTraceText(textOf(events), 't').value, { complete, alignment: NO_ALIGNMENT });

const SAVE = 'A->>B: post; B->>C: save; C-->>B: saved; B-->>A: 201 Created';
const PARALLEL = 'A->>B: post; par; B->>C: load; C-->>B: row; and; B->>C: count; C-->>B: total; end; B-->>A: 201';

describe('without kinds', () => {
  test.each([
    ['an undrawn message before a reply', SAVE, 'AB post, BC save, CB progress, CB saved, BA 201'],
    ['an undrawn message after a call', SAVE, 'AB post, BC save, BC log, CB saved, BA 201'],
    ['an undrawn call with a reply', SAVE, 'AB post, BC ping, CB pong, BC save, CB saved, BA 201'],
    ['a callback', 'A->>B: go; B->>A: ask; A-->>B: yes; B-->>A: gone', 'AB go, BA ask, AB yes, BA gone'],
    ['solid arrows as replies', SAVE.replaceAll('-->>', '->>'), 'AB post, BC save, CB saved, BA 201'],
    ['one-way and self messages', 'A-)B: go; B->>B: think; B--)A: news', 'AB go, BB think, BA news'],
    ['replies in the order of their calls', PARALLEL, 'AB post, BC load, BC count, CB row, CB total, BA 201'],
    ['a stream of replies', 'A->>B: watch; loop; B-->>A: change; end', 'AB watch, BA change, BA change'],
  ])('a trace with %s conforms', (_, arrows, events) => {
    expect(verdictOf(arrows, events).outcome).toBe('conforms');
  });

  test.each([
    'AB post, BC save, CB saved, BA 500',
    'AB post, BC save, BA 201, CB saved',
    'AB post, BC save, BA 201',
    'AB post, BC save, CB saved, BA 201, BA 201',
    'AB post, BC save, CB saved, BA 500, BA 201',
    'AB post, BC save, CB saved, BA 201, BA 500',
    'AB post, BC save, CB saved, BC save, CB saved, BA 201',
  ])('%s violates, also while the trace is open', (events) => {
    for (const complete of [true, false]) expect(verdictOf(SAVE, events, complete).outcome).toBe('violates');
  });

  test('a reply with another text gets a note', () => {
    expect(remarksOf(verdictOf(SAVE, 'AB post, BC save, CB disk full, BA 201')).join()).toContain(
      '"disk full" was taken as',
    );
    expect(remarksOf(verdictOf(SAVE, 'AB post, BC save, CB saved, BA 201'))).toEqual([]);
  });

  test('a stream of bytes gets the same verdict', async () => {
    const bytes = (): AsyncIterable<Uint8Array> =>
      new Blob([textOf('AB post, BC save, CB progress, CB saved, BA 201')]).stream();
    const { verdicts } = await checkStream([contractOf(SAVE)], { name: 't', bytes }, { batchEvents: 2 });
    expect(verdicts[0]?.outcome).toBe('conforms');
  });
});

describe('the text of a reply', () => {
  const BRANCHES = 'A->>B: pay; alt; B-->>A: approved; A->>C: ship; else; B-->>A: declined; end';

  test.each([
    [BRANCHES, ''],
    [BRANCHES, '200 '],
    [BRANCHES.replaceAll('B-->>A:', 'B-->>A: 200'), '200 '],
    ['alt; A->>B: pay; B-->>A: approved; A->>C: ship; else; A->>B: pay; B-->>A: declined; end', ''],
    ['A->>B: pay; break; B-->>A: declined; end; B-->>A: approved; A->>C: ship', ''],
  ])('chooses its branch of %s, with the status "%s"', (arrows, status) => {
    const outcomes = ['approved, AC ship', 'declined', 'Declined, AC ship', 'approved'].map(
      (rest) => verdictOf(arrows, `AB pay, BA ${status}${rest}`).outcome,
    );
    expect(outcomes).toEqual(['conforms', 'conforms', 'violates', 'violates']);
  });

  test('chooses nothing if it is only the phrase of its status', () => {
    expect(verdictOf(BRANCHES.replace('declined', '200 OK'), 'AB pay, BA 200 OK, AC ship').outcome).toBe('conforms');
  });
});

describe('overlapping runs', () => {
  const TWO_CALLS = 'A->>B: post; B->>C: load; C-->>B: row; B->>C: save; C-->>B: saved; B-->>A: 201';
  const RUN = 'AB post, BC load, CB row, BC save, CB saved, BA 201';

  /** Two to six copies of a run in any interleaving. `$` is a value that some runs share. */
  const interleavings = (run: string): fc.Arbitrary<string[]> =>
    fc.integer({ min: 2, max: 6 }).chain((count) => {
      const events = run.split(', ');
      const turns = events.flatMap(() => [...Array(count).keys()]);
      return fc
        .shuffledSubarray(turns, { minLength: turns.length })
        .map((order) =>
          order.map(
            (id, at) =>
              `${events[order.slice(0, at).filter((one) => one === id).length]!.replace('$', String(id % 2))} #${id}`,
          ),
        );
    });

  test.each([
    [TWO_CALLS, RUN],
    [TWO_CALLS.replaceAll('-->>', '->>'), RUN],
    [TWO_CALLS, 'AB post, BC load, CB fine, BC save, CB fine, BA 201'],
    [TWO_CALLS.replace('post', 'PUT /notes/{id}'), RUN.replace('post', () => 'PUT /notes/$')],
    [PARALLEL, 'AB post, BC load, BC count, CB row, CB total, BA 201'],
    [SAVE, RUN],
    [
      'A->>B: PUT /notes/{id}; B->>C: PUT /rows/{id}; C-->>B: saved; B-->>A: 201',
      'AB PUT /notes/$, BC PUT /rows/$, CB saved, BA 201',
    ],
    [
      'A->>B: post; loop; B->>C: save; C-->>B: saved; end; B-->>A: 201; opt; B-)D: mail; end',
      'AB post, BC save, CB saved, BC save, CB saved, BA 201, BD mail',
    ],
  ])('of %s never violate as %s, unless a reply is lost', async (arrows, run) => {
    const property = fc.property(interleavings(run), (events) => {
      for (const complete of [true, false])
        expect(verdictOf(arrows, events.join(', '), complete).outcome).not.toBe('violates');
      const lost = events.toSpliced(
        events.findIndex((one) => one.startsWith('BA')),
        1,
      );
      if (!run.includes('$')) expect(verdictOf(arrows, lost.join(', ')).outcome).toBe('violates');
    });
    await fc.assert(property, { seed: 1, numRuns: 15 });
  });

  test.each([
    ['BA 201 #1, BC save #2, CB saved #2, BA 201 #2', '"requestId" separates them into 2 runs without a violation'],
    ['BA 201 #2, BC save #2, CB saved #2, BA 201 #1', '"requestId" separates them into 2 runs and then "201 Created"'],
    ['BA 201, BC save, CB saved, BA 201', 'give the events of each request the same "traceId"'],
  ])('that go on with %s are undecided: %s', (rest, advice) => {
    const { outcome, instances } = verdictOf(SAVE, `AB post #1, AB post #2, BC save #1, CB saved #1, ${rest}`);
    expect(outcome).toBe('inconclusive');
    expect(instances[0]?.reason).toContain(advice);
  });

  test('of one key do not excuse the fault of another key', () => {
    const overlap = 'AB PUT /t/a/o/1, AB PUT /t/a/o/1, BC PUT /s/a/1, BC PUT /s/a/1';
    const outcomeWith = (last: string): string =>
      verdictOf(
        'A-)B: PUT /t/{tenantId}/o/{orderId}; B-)C: PUT /s/{tenantId}/{orderId}',
        `${overlap}, AB PUT /t/b/o/3, ${last}`,
      ).outcome;
    expect(outcomeWith('BC PUT /s/a/3')).toBe('violates');
    expect(outcomeWith('BC PUT /s/b/3')).toBe('inconclusive');
  });

  test('that no split fits are reported at the fault', () => {
    const { instances } = verdictOf(SAVE, 'AB post, AB post, BA 201, BC save, BC save, CB saved, CB saved, BA 201');
    expect(instances.flatMap(({ violations }) => violations)[0]).toMatchObject({ kind: 'out-of-order', arrow: 3 });
  });
});
