import { describe, expect, test } from '@jest/globals';
import { faultsOf, resultOf, table, verdictOf } from '../../../testing/transcripts/log-tables.ts';

const ORDER = 'A->>B: order(orderId, amount); B->>C: charge(orderId, amount); C-->>B: charged; B-->>A: confirmed';
const paid = (id: number): string => `B>C charge orderId=${id} amount=5; C>B charged; B>A confirmed`;

table('names', ORDER, [
  [
    'conforms',
    'other spellings and nested fields',
    'A>B Order order_id=1 amount=5; B>C charge body={"OrderID":"1","amount":5}; C>B charged; B>A confirmed',
  ],
  ['conforms', 'no event has the fields', 'A>B order; B>C charge; C>B charged; B>A confirmed'],
  ['conforms', 'the events have other fields', 'A>B order total=5; B>C charge count=1; C>B charged; B>A confirmed'],
  ['blocked', 'a field is misspelt', 'A>B order amout=500; B>C charge amout=5; C>B charged; B>A confirmed'],
  [
    'blocked',
    'a nested field is misspelt, beside one that is read',
    'A>B order orderId=1 body={"ammount":500}; B>C charge orderId=1 body={"ammount":5}; C>B charged; B>A confirmed',
  ],
  ['conforms', 'only another arrow has a similar field', 'A>B order; B>C charge; C>B charged amounts=5; B>A confirmed'],
  [
    'conforms',
    'one ID in two runs',
    `A>B order orderId=1 amount=5; ${paid(1)}; A>B order orderId=1 amount=5; ${paid(1)}`,
  ],
  [
    'conforms',
    'overlapping runs whose replies have no ID',
    `A>B order orderId=1 amount=5; A>B order orderId=2 amount=5; ${paid(2)}; ${paid(1)}`,
  ],
  [
    'blocked',
    'an event lacks the ID',
    'A>B order orderId=1 amount=5; B>C charge amount=5; C>B charged; B>A confirmed; A>B order orderId=2 amount=5; ' +
      paid(2),
  ],
  [
    'violates',
    'the ID of the run before',
    `A>B order orderId=1 amount=5; ${paid(1)}; A>B order orderId=2 amount=5; ${paid(1)}`,
  ],
  [
    'inconclusive',
    'a charge whose order may have come before the log',
    `A>B order orderId=1 amount=5; ${paid(1)}; B>C charge orderId=9 amount=5; C>B charged`,
  ],
  [
    'violates',
    'one reply for two overlapping runs',
    `A>B order orderId=1 amount=5; A>B order orderId=2 amount=5; ${paid(2)}; B>C charge orderId=1 amount=5; B>A confirmed`,
  ],
  [
    'violates',
    'three replies for two overlapping runs',
    `A>B order orderId=1 amount=5; A>B order orderId=2 amount=5; ${paid(2)}; ${paid(1)}; B>A confirmed`,
  ],
  [
    'violates',
    'another ID within a trace',
    'A>B order orderId=1 traceId=t; B>C charge orderId=2 traceId=t; C>B charged traceId=t; B>A confirmed traceId=t',
  ],
  [
    'inconclusive',
    'overlapping runs with one ID',
    `A>B order orderId=1 amount=5; A>B order orderId=1 amount=5; ${paid(1)}; ${paid(1)}`,
  ],
]);

table('values in the text', 'A->>B: Prepare(n); B-->>A: Promise(n, ok=true)', [
  ['conforms', 'the same', 'A>B Prepare(n=1); B>A Promise(n=1,ok=true)'],
  ['conforms', 'the drawn text itself', 'A>B Prepare(n); B>A Promise(n,ok=true)'],
  ['blocked', 'another name', 'A>B Prepare(n=1); B>A Promise(n=2,ok=true)'],
  ['violates', 'another constant', 'A>B Prepare(n=1); B>A Promise(n=1,ok=false)'],
]);

table('a word as the value', 'A-)B: go(role=leader)', [
  ['conforms', 'every event has it', 'A>B go role=Leader'],
  ['blocked', 'no event has it, so it may be a name', 'A>B go role=7'],
]);

table(
  'words as the values of two branches',
  'A->>B: ask; alt; B-->>A: answer(state=open); else; B-->>A: answer(state=closed); B-)C: log; end',
  [
    ['conforms', 'one of them is seen', 'A>B ask; B>A answer state=open'],
    ['violates', 'it chooses the branch', 'A>B ask; B>A answer state=open; B>C log'],
  ],
);

table('a constant that is left out', 'A->>B: Ask; B-->>A: Answer(reject=false)', [
  ['conforms', 'it is false', 'A>B Ask; B>A Answer reject=false; A>B Ask; B>A Answer'],
  ['violates', 'it is true', 'A>B Ask; B>A Answer; A>B Ask; B>A Answer reject=true'],
]);

table(
  'a second ID',
  'A->>B: buy(orderId); B->>C: pay; C-->>B: created(paymentId); B-)D: book(paymentId); B-->>A: bought(orderId)',
  [
    [
      'conforms',
      'it finds the run',
      'A>B buy orderId=1; A>B buy orderId=2; B>C pay orderId=1; B>C pay orderId=2; C>B created orderId=2 paymentId=q; C>B created orderId=1 paymentId=p; B>D book paymentId=p; B>A bought orderId=1; B>D book paymentId=q; B>A bought orderId=2',
    ],
    [
      'violates',
      'the other payment was booked',
      'A>B buy orderId=1; A>B buy orderId=2; B>C pay orderId=1; B>C pay orderId=2; C>B created orderId=2 paymentId=q; C>B created orderId=1 paymentId=p; B>D book paymentId=q; B>A bought orderId=1; B>D book paymentId=p; B>A bought orderId=2',
    ],
    [
      'conforms',
      'only the order of events shows its run',
      'A>B buy orderId=1; A>B buy orderId=2; B>C pay; B>C pay; C>B created paymentId=p; C>B created paymentId=q; B>D book paymentId=p; B>A bought orderId=1; B>D book paymentId=q; B>A bought orderId=2',
    ],
  ],
);

table(
  'a name in a loop',
  'A-)B: open; loop for each chunk; A->>B: put(chunkId); B-)C: store(chunkId); B-->>A: done; end',
  [
    [
      'conforms',
      'each iteration has its own',
      'A>B open; A>B put chunkId=1; B>C store chunkId=1; B>A done; A>B put chunkId=2; B>C store chunkId=2; B>A done',
    ],
    [
      'violates',
      'that of the iteration before',
      'A>B open; A>B put chunkId=1; B>C store chunkId=1; B>A done; A>B put chunkId=2; B>C store chunkId=1; B>A done',
    ],
  ],
);

table('a first arrow in a loop', 'loop for each chunk; A-)B: put(chunkId); end; A-)B: commit', [
  ['conforms', 'its values start no runs', 'A>B put chunkId=1; A>B put chunkId=2; A>B commit'],
  ['violates', 'no commit', 'A>B put chunkId=1; A>B put chunkId=2'],
]);

table('an expression in a loop', 'A-)B: open; loop; A->>B: data(pos, len); B-->>A: ack(next=pos+len); end', [
  [
    'conforms',
    'each sum is right',
    'A>B open; A>B data pos=0 len=5; B>A ack next=5; A>B data pos=5 len=3; B>A ack next=8',
  ],
  ['violates', 'an old sum', 'A>B open; A>B data pos=0 len=5; B>A ack next=5; A>B data pos=5 len=3; B>A ack next=5'],
]);

const prepare = (id: number): string => `T>node-1 Prepare txId=${id}; T>node-2 Prepare txId=${id}`;
table(
  'a fan-out as the first arrow',
  'loop for each node; T->>Node: Prepare(txId); Node-->>T: Yes(txId); end; T-)L: Commit(txId)',
  [
    [
      'conforms',
      'overlapping runs',
      `${prepare(1)}; ${prepare(2)}; node-1>T Yes txId=2; node-2>T Yes txId=2; T>L Commit txId=2; node-1>T Yes txId=1; node-2>T Yes txId=1; T>L Commit txId=1`,
    ],
    [
      'violates',
      'the vote of another run',
      `${prepare(1)}; ${prepare(2)}; node-1>T Yes txId=2; node-2>T Yes txId=1; T>L Commit txId=2; node-1>T Yes txId=1; node-2>T Yes txId=2; T>L Commit txId=1`,
    ],
  ],
);

table(
  'an ID for each member',
  'loop for each node; T->>Node: Ask(requestId); Node-->>T: Yes(requestId); end; T-)L: Done',
  [
    [
      'conforms',
      'each answers its own',
      'T>node-1 Ask requestId=1; T>node-2 Ask requestId=2; node-2>T Yes requestId=2; node-1>T Yes requestId=1; T>L Done',
    ],
    [
      'violates',
      'they are swapped',
      'T>node-1 Ask requestId=1; T>node-2 Ask requestId=2; node-2>T Yes requestId=1; node-1>T Yes requestId=2; T>L Done',
    ],
  ],
);

const round = (n: number): string => [1, 2, 3].map((node) => `P>node-${node} Prepare n=${n}`).join('; ');
table(
  'rounds inside a run',
  'C-)P: Go; loop; loop for each node, until a majority; P->>Node: Prepare({n}); Node-->>P: Promise({n}); end; P-)L: Chosen; end',
  [
    [
      'conforms',
      'a late answer',
      `C>P Go; ${round(1)}; node-1>P Promise n=1; node-2>P Promise n=1; P>L Chosen; ${round(2)}; node-3>P Promise n=1; node-1>P Promise n=2; node-2>P Promise n=2; P>L Chosen`,
    ],
    [
      'violates',
      'a late answer is counted',
      `C>P Go; ${round(1)}; node-1>P Promise n=1; node-2>P Promise n=1; P>L Chosen; ${round(2)}; node-3>P Promise n=1; node-1>P Promise n=2; P>L Chosen`,
    ],
  ],
);

const LOG =
  'C->>L: Write(key); L->>L: Store(key, index); loop for each node, until a majority; L->>Node: Append(prev < index, last >= index); Node-->>L: Ack(upTo >= index); end; L-->>C: Done(key)';
const TWO_WRITES =
  'C>L Write key=a; L>L Store key=a index=1; C>L Write key=b; L>L Store key=b index=2; L>node-1 Append prev=0 last=2; L>node-2 Append prev=0 last=1; L>node-3 Append prev=0 last=2';
table('cumulative answers', LOG, [
  [
    'conforms',
    'one answer serves two runs',
    `${TWO_WRITES}; node-1>L Ack upTo=2; node-2>L Ack upTo=1; L>C Done key=a; node-3>L Ack upTo=2; L>C Done key=b; L>node-2 Append prev=1 last=2; node-1>L Ack upTo=2`,
  ],
  [
    'violates',
    'an answer stops short',
    `${TWO_WRITES}; node-1>L Ack upTo=2; node-2>L Ack upTo=1; L>C Done key=a; L>C Done key=b`,
  ],
  ['violates', 'one node answers twice', `${TWO_WRITES}; node-1>L Ack upTo=1; node-1>L Ack upTo=2; L>C Done key=a`],
  [
    'violates',
    'the answers are older than the run',
    'node-1>L Ack upTo=9; node-2>L Ack upTo=9; C>L Write key=a; L>L Store key=a index=1; L>node-1 Append prev=0 last=1; L>node-2 Append prev=0 last=1; L>C Done key=a',
  ],
]);

const entries = (...all: number[]): string => JSON.stringify(all.map((index) => ({ data: `d${index}`, index })));
const appended = (node: number, ...all: number[]): string => `L>node-${node} App entries=${entries(...all)} index=0`;
const PROPOSED = `C>L Propose data=d1; C>L Propose data=d2; ${appended(1, 1, 2)}; ${appended(2, 1)}; ${appended(2, 2)}`;
describe.each(['data in entries', 'data in entries.data'])('with %s', (relation) => {
  table(
    'a batch of objects that gives a run its index',
    `C-)L: Propose(data); loop for each node, until a majority; L->>Node: App(${relation}, entries.index={at}); Node-->>L: Ack(index >= at); end; L-)C: Done(data, index={at})`,
    [
      [
        'conforms',
        'each is acknowledged',
        `${PROPOSED}; node-1>L Ack index=2; node-2>L Ack index=1; L>C Done data=d1 index=1; node-2>L Ack index=2; L>C Done data=d2 index=2`,
      ],
      [
        'violates',
        'one is answered early',
        `${PROPOSED}; node-1>L Ack index=2; node-2>L Ack index=1; L>C Done data=d1 index=1; L>C Done data=d2 index=2; node-2>L Ack index=2`,
      ],
      [
        'violates',
        'another index is reported',
        `${PROPOSED}; node-1>L Ack index=2; node-2>L Ack index=2; L>C Done data=d1 index=2; L>C Done data=d2 index=2`,
      ],
    ],
  );
});

table(
  'quotes, flags and ranges',
  'A->>B: get(mode="fast", :path); alt mode == "fast"; B-->>A: data(flags=END, code < 400); else; B-->>A: data(code >= 400); end',
  [
    ['conforms', 'all fit', 'A>B get mode=fast; B>A data flags=["ACK","END"] code=200'],
    ['vacuous', 'the quoted word is in no event', 'A>B get mode=slow; B>A data flags=["END"] code=200'],
    ['violates', 'the flag is absent', 'A>B get mode=fast; B>A data flags=["ACK"] code=200'],
    ['violates', 'the range chooses the false branch', 'A>B get mode=fast; B>A data flags=[] code=500'],
  ],
);

table('runs that expect the same answer', 'A-)B: put(pos={start}, len); B-)A: ack(next=start+len)', [
  ['conforms', 'each gets one', 'A>B put pos=2 len=1; A>B put pos=3 len=0; B>A ack next=3 len=0; B>A ack next=3 len=0'],
  ['violates', 'one gets none', 'A>B put pos=2 len=1; A>B put pos=3 len=0; B>A ack next=3'],
]);

const stored = (first: number, second: number): string =>
  `C>L Write key=a; C>L Write key=a; L>L Store key=a index=1; L>L Store key=a index=2; L>F Append upTo=2; F>L Ack upTo=${first}; L>C Done key=a index=${second}`;
table(
  'overlapping runs with one key, and a later value of their own',
  'C-)L: Write(key); L->>L: Store(key, index); L->>F: Append(upTo >= index); F-->>L: Ack(upTo >= index); L-)C: Done(key, index)',
  [
    ['conforms', 'each is answered in time', `${stored(2, 2)}; L>C Done key=a index=1`],
    ['violates', 'the second is answered early', `${stored(1, 2)}; F>L Ack upTo=2; L>C Done key=a index=1`],
  ],
);

const sent = (kind: string, entries: string): string => `L>F Append entries=${entries} direction=${kind}`;
table('a batch that is sent again', 'C-)L: Write(index); L-)F: Append(index in entries); F-)D: Save(index)', [
  [
    'conforms',
    'the first was lost',
    `C>L Write index=1; ${sent('send', '[1]')}; ${sent('send', '[1,2]')}; ${sent('recv', '[1,2]')}; F>D Save index=1`,
  ],
  [
    'violates',
    'it has other entries',
    `C>L Write index=1; ${sent('send', '[2]')}; ${sent('recv', '[2]')}; F>D Save index=1`,
  ],
]);

const REVIEW =
  'A->>B: order(amount); alt amount > 100; B-)C: review; else amount < 0; B-)C: refund; else; B-)C: accept; end; B-->>A: done';
table('branches', REVIEW, [
  [
    'conforms',
    'each with its value',
    'A>B order amount=500; B>C review; B>A done; A>B order amount=-1; B>C refund; B>A done; A>B order amount=100; B>C accept; B>A done',
  ],
  ['conforms', 'a number as text', 'A>B order amount="100.5"; B>C review; B>A done'],
  ['violates', 'else although one is true', 'A>B order amount=500; B>C accept; B>A done'],
  ['violates', 'a false branch', 'A>B order amount=5; B>C review; B>A done'],
  ['blocked', 'a run without the value', 'A>B order amount=5; B>C accept; B>A done; A>B order; B>C review; B>A done'],
]);

table(
  'a condition in a loop',
  'A-)B: open; loop; A->>B: item(price); opt price > 10; B-)C: flag; end; B-->>A: next; end',
  [
    [
      'conforms',
      'each iteration decides',
      'A>B open; A>B item price=20; B>C flag; B>A next; A>B item price=1; B>A next',
    ],
    ['violates', 'the wrong iteration', 'A>B open; A>B item price=20; B>A next; A>B item price=1; B>C flag; B>A next'],
  ],
);

table(
  'a condition that is not reached',
  'A->>B: order(amount); break sold out; B-->>A: sorry; end; opt paid; B-)C: book; opt amount > 100; B-)C: review; end; end; B-->>A: done',
  [
    ['conforms', 'after a break', 'A>B order amount=500; B>A sorry'],
    ['conforms', 'in a branch that is not taken', 'A>B order amount=500; B>A done'],
    ['violates', 'it is reached', 'A>B order amount=500; B>C book; B>A done'],
  ],
);

table('a break with a condition', 'A->>B: take(n, stock); break n > stock; B-->>A: sorry; end; B-->>A: taken', [
  ['conforms', 'both ways', 'A>B take n=5 stock=1; B>A sorry; A>B take n=1 stock=1; B>A taken'],
  ['violates', 'it is skipped', 'A>B take n=5 stock=1; B>A taken'],
]);

table(
  'equal arrows under two conditions',
  'A-)B: go(n); opt n > 1; B-)C: log; end; opt n <= 1; B-)C: log; end; B-)D: end',
  [
    [
      'conforms',
      'each run takes the one whose condition is true',
      'A>B go n=0; B>C log; B>D end; A>B go n=2; B>C log; B>D end',
    ],
    ['violates', 'neither happens', 'A>B go n=0; B>D end'],
  ],
);

table('a list', 'A->>B: ship(parcels); loop for each parcel in parcels; B-)C: load(parcel); end; B-->>A: shipped', [
  ['conforms', 'it is empty', 'A>B ship parcels=[]; B>A shipped; A>B ship parcels=[1]; B>C load parcel=1; B>A shipped'],
  ['conforms', 'its elements are objects', 'A>B ship parcels=[{"n":1}]; B>C load parcel=1; B>A shipped'],
  ['violates', 'no iteration', 'A>B ship parcels=[1]; B>A shipped'],
  ['violates', 'one too many', 'A>B ship parcels=[1]; B>C load; B>C load; B>A shipped'],
  ['violates', 'another element', 'A>B ship parcels=[1]; B>C load parcel=2; B>A shipped'],
]);

const RESENT = 'A>B put putId=1; A>B put putId=1; B>A stored; B>A stored';
table(
  'resends',
  'A->>B: put(putId); B-->>A: stored',
  [
    ['conforms', 'both are answered', RESENT],
    ['violates', 'none is answered', 'A>B put putId=1; A>B put putId=1'],
  ],
  'duplicates: allow',
);

table(
  'a binding wins',
  'A-)B: go(jobId); B-)C: run(jobId)',
  [['conforms', 'its pattern replaces the arguments', 'A>B go jobId=1; B>C start jobId=2']],
  'messages: { run(jobId): start }',
);

describe('a verdict', () => {
  test('names both values', async () => {
    const verdict = await verdictOf(ORDER, `A>B order orderId=1 amount=5; ${paid(2)}`);
    expect(faultsOf(verdict)).toEqual(['"charge" (d.mmd:3) has orderId 2, but "order" (d.mmd:2) had 1']);
    expect(verdict.instances[0]!.violations[0]!.event).toMatchObject({
      label: 'charge',
      shown: 'charge(orderId=2, amount=5)',
    });
  });

  test('gives the value that requires a branch', async () => {
    const verdict = await verdictOf(
      REVIEW.replace('; else; B-)C: accept', '').replace(/else amount.*refund; /, ''),
      'A>B order amount=500; B>A done',
    );
    expect(faultsOf(verdict)).toEqual(['amount was 500, so "review" (d.mmd:4) must happen']);
  });

  test('waits for a required branch while the trace goes on', async () => {
    const verdict = await verdictOf(
      'A-)B: order(amount); opt amount > 100; B-)C: review; end',
      'A>B order amount=500',
      { complete: false },
    );
    expect(verdict.instances).toMatchObject([{ outcome: 'incomplete', expected: [1] }]);
  });

  test('has no marks, and no secret outside the attributes that reports mask', async () => {
    const verdict = await verdictOf(
      'A-)B: login({password}); B-)C: verify({password})',
      'A>B login password=hunter2; B>C verify password=hunter3',
    );
    const text = JSON.stringify(verdict, (name, value: unknown) =>
      name === 'password' && /^hunter/.test(String(value)) ? '' : value,
    );
    expect(verdict.outcome).toBe('violates');
    expect(text).not.toMatch(/hunter|asdrawn_|traceId/);
    expect(verdict.instances[0]!.key).toEqual({ password: '#1' });
  });

  test('keeps a value on one line', async () => {
    const verdict = await verdictOf('A-)B: a(jobId); B-)C: b(jobId)', 'A>B a jobId="x\\n\\u001b[31m"; B>C b jobId=y');
    expect(faultsOf(verdict).join()).toContain(String.raw`had "x\n\u001b[31m"`);
  });

  test.each([
    [
      'a list',
      'A-)B: ship(parcels); loop for each parcel; B-)C: load; end',
      `A>B ship parcels=${JSON.stringify(Array.from({ length: 10_001 }, (_, at) => at))}`,
      /"parcels" has more than 10000 elements in t:1/,
    ],
    [
      'an argument',
      `A-)B: a(n); B-)C: b(m, k=n${'+1'.repeat(300)})`,
      'A>B a n=1; B>C b m=1 k=2',
      /line 3 has more than 500 characters/,
    ],
    [
      'a condition',
      `A-)B: a(n); opt n > 1${'+1'.repeat(300)}; B-)C: b; end`,
      'A>B a n=1',
      /line 3 has more than 500 characters/,
    ],
  ])('refuses %s above its limit', async (_, arrows, events, reason) => {
    expect(await verdictOf(arrows, events)).toMatchObject({
      outcome: 'inconclusive',
      reason: expect.stringMatching(reason),
    });
  });
});

table('a field of a condition', 'A-)B: ask; B-)C: pay(amount); opt amount > 100; B-)D: audit; end', [
  ['blocked', 'is misspelt', 'A>B ask; B>C pay amout=500'],
  ['violates', 'is spelt as drawn', 'A>B ask; B>C pay amount=500'],
  ['conforms', 'is not logged', 'A>B ask; B>C pay total=5'],
]);

test('a misspelt field is named, and its line lets the trace pass', async () => {
  const events = 'A>B order amout=500; B>C charge amout=5; C>B charged; B>A confirmed';
  const { notes, settlement } = await verdictOf(ORDER, events);
  expect(notes.map(({ text }) => text).join()).toMatch(/"amount" \(line 2, line 3\) .* "amout"/);
  expect(resultOf(await verdictOf(ORDER, events, { binding: settlement!.lines.join('\n') }))).toBe('noted');
});

test('in a large trace, a run shares no result with one whose values differ', async () => {
  const run = (id: number, amount: number): string[] => [
    `A>B order orderId=${id} amount=${id}`,
    `B>C charge orderId=${id} amount=${amount}`,
  ];
  const overlapping = (wrong: number): string =>
    Array.from({ length: 1500 }, (_, at) => [run(2 * at, 2 * at), run(2 * at + 1, at === wrong ? 0 : 2 * at + 1)])
      .flatMap(([one, other]) => [one![0], other![0], other![1], one![1]])
      .join('; ');
  const arrows = 'A-)B: order(orderId, {amount}); B-)C: charge(orderId, {amount})';
  expect(resultOf(await verdictOf(arrows, overlapping(-1)))).toBe('conforms');
  expect(resultOf(await verdictOf(arrows, overlapping(1400)))).toBe('violates');
});

describe('`forbid` sees the recorded label', () => {
  const arrows = 'A->>B: ask; opt; B-->>A: vote(granted=true, n); end';
  test.each([
    ['{ match: vote, when: granted == false }', 'B>A vote granted=false'],
    ['"vote(granted=true,n=13)"', 'B>A vote(granted=true,n=13)'],
  ])('%s', async (rule, event) => {
    const binding = `forbid: { bad: ${rule} }`;
    expect(resultOf(await verdictOf(arrows, `A>B ask; ${event}`, { binding }))).toBe('violates');
    expect(resultOf(await verdictOf(arrows, 'A>B ask; B>A vote granted=true n=1', { binding }))).toBe('conforms');
  });
});

describe('overlapping runs that stay undecided for another reason', () => {
  const arrows =
    'C->>A: load(orderId); loop for each replica; A->>Replica: ask(orderId); alt; Replica-->>A: vote yes(orderId); else; Replica-->>A: vote no(orderId); end; end; alt a majority sent vote yes; A-)L: lock(orderId); else; A-)L: drop(orderId); end; A-->>C: loaded(orderId)';
  const STEPS = ['C>A load', 'A>replica-1 ask', 'replica-1>A vote_yes', 'A>L lock', 'A>C loaded'];
  const together = (steps: readonly string[]): string =>
    steps.flatMap((step) => [`${step} orderId=1`, `${step} orderId=2`]).join('; ');

  test('do not violate for having other values than the run beside them', async () => {
    expect(faultsOf(await verdictOf(arrows, together(STEPS)))).toEqual([]);
  });

  test('violate if they lack a step', async () => {
    expect((await verdictOf(arrows, together(STEPS.toSpliced(3, 1)))).outcome).toBe('violates');
  });
});

describe("a heartbeat's OK without the ID of a run", () => {
  const arrows = 'C->>A: load(orderId); A->>K: sign; K-)M: pack; K-->>A: OK; A-->>C: loaded';
  const BEGUN = 'C>A load orderId=1; C>A load orderId=2; A>K ping; A>K sign orderId=1; A>K sign orderId=2; K>A OK';
  const rest = (id: number): string => `K>M pack orderId=${id}; K>A OK orderId=${id}; A>C loaded orderId=${id}`;

  test('does not make a drawn OK go missing', async () => {
    expect(resultOf(await verdictOf(arrows, `${BEGUN}; ${rest(1)}; ${rest(2)}`))).toBe('conforms');
  });

  test('does not hide a second OK of a run', async () => {
    const events = `${BEGUN}; ${rest(1)}; ${rest(2)}; K>A OK orderId=2`;
    expect(resultOf(await verdictOf(arrows, events))).not.toBe('conforms');
  });

  test('does not excuse a missing step', async () => {
    const events = `${BEGUN}; ${rest(1)}; K>A OK orderId=2`;
    expect((await verdictOf(arrows, events)).outcome).toBe('violates');
  });
});

describe('a nested step, after an OK that may answer either of two calls', () => {
  const arrows =
    'C->>A: load(orderId); par; A->>B: label; B-)M: lock; B-->>A: OK; and; A->>B: price; B-->>A: OK; end; A-->>C: loaded';
  const eventsOf = (middle: string): string =>
    `C>A load; A>B price; A>B label; ${middle}; A>C loaded`.replaceAll(/;|$/g, ' orderId=1$&');

  test('may be inside the call that is still open', async () => {
    expect(resultOf(await verdictOf(arrows, eventsOf('B>A OK; B>M lock; B>A OK')))).toBe('conforms');
  });

  test('violates after both', async () => {
    expect(resultOf(await verdictOf(arrows, eventsOf('B>A OK; B>A OK; B>M lock')))).toBe('violates');
  });
});
