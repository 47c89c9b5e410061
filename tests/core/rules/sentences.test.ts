import { describe, expect, test } from '@jest/globals';
import { describeRule } from '../../../harness/core/contract/index.ts';
import { contractOf, table } from '../../../harness/testing/transcripts/log-tables.ts';

function readingOf(arrows: string): string {
  const contract = contractOf(arrows);
  const { rules = [], unreadRules = [] } = contract;
  return [...rules.map((rule) => describeRule(contract, rule)), ...unreadRules.map(({ advice }) => advice)].join('; ');
}

/** No sentence means the same, so the advice lists all. */
const SIX = /^if it is one, write it as /;

describe('a note', () => {
  test.each([
    ['Once per coupon.', 'line 3 happens at most once in all runs with the same coupon'],
    ['at most once per Voter and term', 'line 3 happens at most once in all runs with the same Voter and term'],
    ['term increases', 'at line 3, term is greater than its earlier values in all runs'],
    ['commit index never decreases per node', /commit index is at least .* same node$/],
    ['within 1.5 seconds of open', 'line 3 comes within 1500 ms after line 2'],
    ['within 2 min of work', 'line 5 comes within 120000 ms after line 3'],
    ['within 5ms', 'line 5 comes within 5 ms after line 3'],
    ['no opens after this per user', 'after line 3, no run with the same user sends line 2'],
    ['checks the shelf<br>once per item', /^line 3 happens at most once/],
    ['no payment after this', 'no arrow has the label "payment"'],
    ['a token is single-use', 'write "once per FIELD"'],
    ['no duplicate grants', SIX],
    ['never sent more than once', SIX],
    ['must answer in under 2 s', 'write "within 300 ms of ARROW"'],
    ['only one leader may write', SIX],
    ['the offset of a partition never moves backward', SIX],
    ["the version doesn't go down", SIX],
    ['the cursor only moves forward', SIX],
    ['After shutdown, it sends nothing', SIX],
    ['must go out within 60 s of the previous one', SIX],
    ['within 1 s of the previous work', 'no earlier "work" is drawn; put the arrow in a loop'],
    ['after that, it goes back to sleep', ''],
    ['once it is ready, it goes on', ''],
    ['waits 5 s', SIX],
  ])('%s', (note, reading) => {
    const said = readingOf(`A-)B: open; B-)C: work; Note over B: ${note}; B-)A: close`);
    expect(said).toEqual(typeof reading === 'string' ? reading : expect.stringMatching(reading));
  });

  test('between two replies belongs to the one between its participants', () => {
    const around = (names: string): string =>
      readingOf(`A->>B: get; B->>C: read; C-->>B: row; Note over ${names}: within 1 s; B-->>A: page`);
    expect([around('A,B'), around('C'), around('B')]).toEqual([
      'line 6 comes within 1000 ms after line 2',
      'line 4 comes within 1000 ms after line 3',
      expect.stringContaining('add "of ARROW"'),
    ]);
  });

  test('below the arrow that it names has two readings in a loop', () => {
    const reading = readingOf('loop; A->>B: ping; Note over A: within 1 s of ping; B-->>A: pong; end');
    expect(reading).toContain('write "of the previous ping"');
  });

  test('below the end of a fragment has no arrow', () => {
    expect(readingOf('opt; A-)B: open; end; Note over B: once per id')).toBe('put it directly below its arrow');
  });
});

table('a section in a loop', 'A-)B: job; loop; critical one at a time; B-)A: grant; A-)B: free; end; end', [
  [
    'conforms',
    'another run between two passes',
    'A>B job traceId=t1; A>B job traceId=t2; B>A grant traceId=t1; A>B free traceId=t1; B>A grant traceId=t2; A>B free traceId=t2; B>A grant traceId=t1; A>B free traceId=t1',
  ],
  [
    'violates',
    'another run inside the second',
    'A>B job traceId=t1; A>B job traceId=t2; B>A grant traceId=t1; A>B free traceId=t1; B>A grant traceId=t1; B>A grant traceId=t2; A>B free traceId=t2; A>B free traceId=t1',
  ],
]);

table(
  'a limit that repeats',
  'A-)B: open; loop; A-)B: ping; Note over A: within 1 s of the previous ping or open; end; A-)B: close',
  [
    [
      'conforms',
      'in time',
      'A>B open time=1800000000000; A>B ping time=1800000000900; A>B ping time=1800000001800; A>B close time=1800000001900',
    ],
    [
      'violates',
      'the first is late',
      'A>B open time=1800000000000; A>B ping time=1800000001100; A>B close time=1800000001900',
    ],
    [
      'violates',
      'a later one is late',
      'A>B open time=1800000000000; A>B ping time=1800000000500; A>B ping time=1800000001800; A>B close time=1800000001900',
    ],
  ],
);

table('values', 'A-)B: put(id, version); Note over B: version increases; B-)A: done(id)', [
  [
    'conforms',
    'digits are a number',
    'A>B put id=1 version="9"; B>A done id=1; A>B put id=2 version="10"; B>A done id=2',
  ],
  ['blocked', 'words have no order', 'A>B put id=1 version=v9; B>A done id=1; A>B put id=2 version=v10; B>A done id=2'],
]);

table(
  'a condition in other words',
  'A-)B: order(id); opt the amount is too high; B-)C: review(id); end; B-)A: done(id)',
  [
    ['blocked', 'it names a number of the run', 'A>B order id=1 amount=5; B>C review id=1; B>A done id=1'],
    ['conforms', 'it names no field', 'A>B order id=1; B>C review id=1; B>A done id=1'],
  ],
);

const inEachReplica = (label: string): string =>
  `participant A; loop for each replica; A-)Replica: check; loop ${label}; Replica->>Disk: lock; Disk-->>Replica: locked; end; end`;
const CHECKED = 'A>replica-1 check; A>replica-2 check';
/** `1 2 -1` has a lock of each replica, and then the reply to the first. */
const locks = (replicas: string): string =>
  replicas
    .split(' ')
    .map((one) => (one.startsWith('-') ? `Disk>replica${one} locked` : `replica-${one}>Disk lock`))
    .join('; ');

table('one pass at a time in a fan-out', inEachReplica('each file, one at a time'), [
  ['conforms', 'a pass of each replica', `${CHECKED}; ${locks('1 2 -1 -2')}`],
  ['violates', 'two of one replica', `${CHECKED}; ${locks('1 1 -1 -1 2 -2')}`],
]);

table('two passes at a time in a fan-out', inEachReplica('each file, 2 at a time'), [
  ['conforms', 'two passes of each replica', `${CHECKED}; ${locks('1 2 1 2 -1 -2 -1 -2')}`],
  ['violates', 'three of one replica', `${CHECKED}; ${locks('1 1 1 -1 -1 -1 2 -2')}`],
]);

const PUT = 'B>C put; B>C put';
const STORED = 'C>B stored; C>B stored';

table(
  'two passes at a time in a parallel loop',
  'A-)B: sync; loop each file, in parallel; B-)D: open; loop each part, 2 at a time; B->>C: put; C-->>B: stored; end; end',
  [
    ['conforms', 'two passes in all', `A>B sync; B>D open; B>D open; ${PUT}; ${STORED}`],
    [
      'blocked',
      'four, which may be of two files',
      `A>B sync; B>D open; B>D open; ${PUT}; ${PUT}; ${STORED}; ${STORED}`,
    ],
  ],
);
