import { describe, expect, test } from '@jest/globals';
import { faultsOf, resultOf, table, verdictOf } from '../../../testing/transcripts/log-tables.ts';
import { withRemarks } from '../../../testing/transcripts/verdict-remarks.ts';

const published = (topic: string, one: number, two: number): string =>
  `P>B publish topic=${topic}; B>sub-1 deliver topic=${topic} packetId=${one}; B>sub-2 deliver topic=${topic} packetId=${two}`;
const completed = (member: number, id: number): string =>
  `sub-${member}>B received packetId=${id}; B>sub-${member} release packetId=${id}; sub-${member}>B complete packetId=${id}`;
const CROSSED = `${published('a', 1, 2)}; ${published('b', 2, 1)}`;
const FIRST = `${completed(1, 1)}; ${completed(2, 2)}`;
const SECOND = `${completed(1, 2)}; ${completed(2, 1)}`;

describe.each(['packetId', 'packet'])('each member counts its own %s', (name) => {
  const rows = [
    ['conforms', 'in the order of the runs', `${CROSSED}; ${FIRST}; B>P done topic=a; ${SECOND}; B>P done topic=b`],
    ['conforms', 'the later run ends first', `${CROSSED}; ${SECOND}; B>P done topic=b; ${FIRST}; B>P done topic=a`],
    [
      'conforms',
      'the numbers are used again',
      `${CROSSED}; ${FIRST}; B>P done topic=a; ${published('c', 1, 2)}; ${FIRST}; B>P done topic=c; ${SECOND}; B>P done topic=b`,
    ],
    [
      'violates',
      "a run ends on the other's packets",
      `${CROSSED}; ${SECOND}; B>P done topic=a; ${FIRST}; B>P done topic=b`,
    ],
    [
      'violates',
      'one packet is completed twice, and another never',
      `${CROSSED}; ${FIRST}; B>P done topic=a; ${completed(1, 1)}; ${completed(2, 1)}; B>P done topic=b`,
    ],
    [
      'violates',
      'a number that was never sent',
      `${CROSSED}; ${FIRST}; B>P done topic=a; ${completed(1, 9)}; ${completed(2, 1)}; B>P done topic=b`,
    ],
  ] as const;
  table(
    'overlapping runs',
    'P->>B: publish(topic); loop for each sub; B->>Sub: deliver(topic, {packetId}); Sub-->>B: received(packetId); B->>Sub: release(packetId); Sub-->>B: complete(packetId); end; B-->>P: done(topic)'.replaceAll(
      'packetId',
      name,
    ),
    rows.map(([result, why, events]) => [result, why, events.replaceAll('packetId', name)]),
  );
});

const FOLLOWED =
  'P>B put docId=a; P>B put docId=b; B>sub-1 copy docId=a packetId=1; B>sub-2 copy docId=a packetId=2; B>sub-1 copy docId=b packetId=2; B>sub-2 copy docId=b packetId=1; sub-1>B got packetId=1; sub-2>B got packetId=2';
table(
  "a member's ID that its later arrow does not draw",
  'P-)B: put(docId); loop for each sub; B-)Sub: copy(docId, packetId); Sub-)B: got; end; B-)P: done(docId)',
  [
    [
      'conforms',
      'each run waits for its own',
      `${FOLLOWED}; B>P done docId=a; sub-1>B got packetId=2; sub-2>B got packetId=1; B>P done docId=b`,
    ],
    [
      'violates',
      "a run takes the other's",
      `${FOLLOWED}; B>P done docId=b; sub-1>B got packetId=2; sub-2>B got packetId=1; B>P done docId=a`,
    ],
  ],
);

test('members that answer overlapping runs without any ID do not violate', async () => {
  const arrows = 'P-)B: put(docId); loop for each sub; B-)Sub: copy(docId); Sub-)B: got; end; B-)P: done(docId)';
  const events = `${FOLLOWED}; B>P done docId=a; sub-1>B got; sub-2>B got; B>P done docId=b`;
  expect(faultsOf(await verdictOf(arrows, events))).toEqual([]);
  expect(resultOf(await verdictOf(arrows, events.replace('; B>P done docId=b', '')))).toBe('violates');
});

const WEIGHED = 'A>B go; B>C weigh bagId=1; B>C weigh bagId=2; C>B weight bagId=2 kg=35; C>B weight bagId=1 kg=5';
table(
  'a condition in a parallel loop',
  'A-)B: go; loop in parallel; B->>C: weigh(bagId); C-->>B: weight(bagId, kg); opt kg > 20; B-)D: cart(bagId); end; end',
  [
    ['conforms', 'the heavy bag', `${WEIGHED}; B>D cart bagId=2`],
    ['violates', 'the light bag', `${WEIGHED}; B>D cart bagId=1`],
    ['violates', 'both', `${WEIGHED}; B>D cart bagId=2; B>D cart bagId=1`],
  ],
);

const TRIED = 'A>B go; B>C ask; C>B answer grade=1; B>C ask; C>B answer grade=9';
table(
  'a condition on the last attempt',
  'A-)B: go; loop retry up to 3 times; B->>C: ask; C-->>B: answer(grade); end; alt grade > 5; B-)D: keep; else; B-)D: drop; end',
  [
    ['conforms', 'it decides', `${TRIED}; B>D keep`],
    ['violates', 'the first decides', `${TRIED}; B>D drop`],
  ],
);

table('a condition at the start of a loop', 'A-)B: go(kg); loop; opt kg > 20; B-)C: cart; end; B-)D: tag; end', [
  ['conforms', 'in each iteration', 'A>B go kg=30; B>C cart; B>D tag; B>C cart; B>D tag; A>B go kg=3; B>D tag'],
  ['violates', 'only in the first', 'A>B go kg=30; B>C cart; B>D tag; B>D tag'],
]);

table(
  'a condition whose value comes on other lifelines',
  'A-)B: go; A-)D: note(n); opt n > 1; B-)C: flag; end; B-)C: end',
  [
    ['conforms', 'it turns out true', 'A>B go; B>C flag; B>C end; A>D note n=2'],
    ['violates', 'it turns out false', 'A>B go; B>C flag; B>C end; A>D note n=0'],
    ['violates', 'the branch was skipped', 'A>B go; B>C end; A>D note n=2'],
  ],
);

const ASKED = 'T>node-1 ask; T>node-2 ask; node-1>T state lag=9; node-2>T state lag=0';
table(
  'a condition for each member',
  'loop for each node; T->>Node: ask; Node-->>T: state(lag); opt lag > 5; T-)Node: repair; end; end',
  [
    ['conforms', 'the right one is repaired', `${ASKED}; T>node-1 repair`],
    ['violates', 'the other is', `${ASKED}; T>node-2 repair`],
    ['violates', 'none is', ASKED],
  ],
);

table(
  'a list with a break',
  'A-)B: ship(items); loop for each item; B-)C: load(item); break full; B-)A: sorry; end; end; B-)D: log',
  [
    ['conforms', 'it spares the rest', 'A>B ship items=[1,2,3]; B>C load item=2; B>A sorry; B>D log'],
    ['violates', 'without it, an element is missing', 'A>B ship items=[1,2,3]; B>C load item=2; B>D log'],
  ],
);

table(
  'a list whose iterations begin with two arrows',
  'A-)B: ship(items); loop for each item; par; B-)C: load; and; B-)D: bill; end; end',
  [
    ['conforms', 'both count as one', 'A>B ship items=[1,2]; B>C load; B>D bill; B>D bill; B>C load'],
    ['violates', 'one iteration', 'A>B ship items=[1,2]; B>C load; B>D bill'],
  ],
);

table('a name that changes within a run', 'L->>F: Append(term); F-->>L: Answer(term)', [
  ['blocked', 'to that of the next run', 'L>F Append term=3; F>L Answer term=4; L>F Append term=4; F>L Answer term=4'],
  [
    'blocked',
    'to that of the run before',
    'L>F Append term=3; F>L Answer term=3; L>F Append term=5; F>L Answer term=3',
  ],
  ['blocked', 'in every run', 'L>F Append term=3; F>L Answer term=4; L>F Append term=4; F>L Answer term=5'],
  ['violates', 'and a reply is missing', 'L>F Append term=3; F>L Answer term=4; L>F Append term=4'],
]);

const hops = (own: number, next: number): string =>
  `A>B get requestId=${own}; B>C read requestId=${next}; B>A got requestId=${own}`;
table('an undrawn ID', 'A-)B: get(requestId); B-)C: read; B-)A: got', [
  ['blocked', 'each hop has its own', `${hops(1, 71)}; ${hops(2, 72)}`],
  ['violates', 'one run has another', `${hops(1, 1)}; ${hops(2, 72)}`],
]);

table('an ID that the first event carries without drawing it', 'A-)B: get; B-)C: read(requestId); B-)A: got', [
  ['conforms', 'it separates runs', `A>B get requestId=1; ${hops(2, 2)}; B>C read requestId=1; B>A got requestId=1`],
  [
    'violates',
    'it shows a fault',
    'A>B get requestId=1; A>B get requestId=2; B>C read requestId=2; B>A got requestId=1; B>C read requestId=1; B>A got requestId=2',
  ],
  ['blocked', 'each hop has its own', `${hops(1, 71)}; ${hops(2, 72)}`],
]);

table('an event without an ID', 'A-)B: go(jobId); B-)C: save; B-)A: done(jobId)', [
  [
    'conforms',
    'one for each run',
    'A>B go jobId=1; A>B go jobId=2; B>C save; B>A done jobId=2; B>C save; B>A done jobId=1',
  ],
  ['violates', 'one for two runs', 'A>B go jobId=1; A>B go jobId=2; B>C save; B>A done jobId=2; B>A done jobId=1'],
  [
    'violates',
    'three for two runs',
    'A>B go jobId=1; A>B go jobId=2; B>C save; B>C save; B>C save; B>A done jobId=2; B>A done jobId=1',
  ],
  [
    'inconclusive',
    'one of a run that began before the log',
    'A>B go jobId=2; B>C save; B>C save; B>A done jobId=1; B>A done jobId=2',
  ],
]);

describe('a violation of a condition names its value', () => {
  const arrows = 'A->>B: take(n); break n > 3; B-->>A: sorry; end; B-)C: pack; B-->>A: taken';
  test.each([
    ['A>B take n=1; B>A sorry', 'n was 1, so "sorry" (d.mmd:4) must not happen'],
    ['A>B take n=5; B>C pack; B>A taken', 'n was 5, so "sorry" (d.mmd:4) must happen'],
  ])('%s', async (events, text) => {
    expect(faultsOf(await verdictOf(arrows, events))).toEqual([text]);
  });
});

test('a fault after many rounds with heartbeats is certain', async () => {
  const arrows = 'A->>B: save; B-)C: write; B-->>A: OK; A-)D: log';
  const rounds = 'A>B ping; A>B save; B>A OK; B>C write; B>A OK; A>D log; '.repeat(60);
  expect(resultOf(await verdictOf(arrows, `${rounds}A>B save; B>C write; B>A OK; A>D log`))).toBe('conforms');
  expect(resultOf(await verdictOf(arrows, `${rounds}A>B save; B>A OK; A>D log`))).toBe('violates');
});

test('a fault after many runs with optional ends is certain', async () => {
  const arrows = 'A-)B: order; B-)C: save; opt; B-)D: mail; end; loop; B-)E: log; end';
  const runs = 'A>B order; B>C save; A>B order; B>C save; B>D mail; A>B order; B>C save; B>E log; '.repeat(100);
  expect(resultOf(await verdictOf(arrows, `${runs}A>B order; B>C save; B>C save`))).toBe('violates');
});

table('a branch that begins like a run', 'A-)B: a; opt; A-)B: a; A-)B: b; end', [
  ['blocked', 'two runs skip it', 'A>B a; A>B a'],
  ['violates', 'it lacks its first arrow', 'A>B a; A>B b'],
]);

describe('a heartbeat that looks like the reply to another undrawn message', () => {
  const arrows = 'A-)B: go(jobId); B->>C: save(jobId); C-->>B: Ack(jobId); B-)A: done(jobId)';
  const begun = 'A>B go jobId=1; A>B go jobId=2; C>B metrics; B>C ping; B>C save jobId=1; B>C save jobId=2; C>B Ack';
  const rest = (id: number): string => `C>B Ack jobId=${id}; B>A done jobId=${id}`;

  test('does not make its answer a repeat', async () => {
    expect((await verdictOf(arrows, `${begun}; ${rest(1)}; ${rest(2)}`)).instances).toMatchObject([
      { outcome: 'conforms' },
      { outcome: 'conforms' },
    ]);
  });

  test('does not hide a real one', async () => {
    expect((await verdictOf(arrows, `${begun}; C>B Ack jobId=1; ${rest(1)}; ${rest(2)}`)).outcome).toBe('violates');
  });
});

test.each([
  [
    'A->>B: pay; B-->>A: receipt(status); alt status == "ok"; A-)C: ship; else; A-)C: drop; end',
    'A>B pay; B>A receipt status=ok; A>C drop',
  ],
  [
    'A-)B: go(skus); loop for each sku in skus; B-)C: hold(sku); end; B-)A: done',
    'A>B go skus=[1,2]; B>C hold sku=1; B>A done',
  ],
])('no note says that the violated fragment was not checked: %s', async (arrows, events) => {
  const { outcome, remarks } = withRemarks(await verdictOf(arrows, events));
  expect(outcome).toBe('violates');
  expect(remarks.join()).not.toContain('not checked');
});

const burst = (ids: readonly number[]): string => {
  const ends = ['send', 'recv'].flatMap((end) => ids.map((id) => `A>B changed jobId=${id} kind=${end}`));
  return ['A>C open jobId=1', ...ends, 'B>D handle'].map((event) => `${event} traceId=t`).join('; ');
};
table(
  'a burst of notifications',
  'A-)C: open(jobId); loop watch; A-)B: changed(jobId); B-)D: handle; end',
  [
    ['conforms', 'all have the ID', burst([1, 1, 1, 1, 1, 1, 1, 1])],
    ['violates', 'one in the middle has another', burst([1, 1, 1, 1, 2, 1, 1, 1])],
  ],
  'messages: { changed: { times: 1+ } }',
);

/** `!` is the send of a message, and `?` its receipt. A message without either has both. */
const withEnds = (events: string): string =>
  events
    .split('; ')
    .flatMap((one) => (/[!?]$/.test(one) ? one : [`${one} !`, `${one} ?`]))
    .map((one) => one.replace('!', 'kind=send').replace('?', 'kind=recv'))
    .join('; ');

const granted = (token: number): string => `L>C granted lockId=l token=${token}; C>S write token=${token}`;
const OVERTAKEN = 'C>L take lockId=l owner=a !; C>L take lockId=l owner=b';
const ARRIVED = 'C>L take lockId=l owner=a ?';
table(
  'two requests with one key overtake each other',
  'C->>L: take(lockId, owner); L-->>C: granted(lockId, token); C-)S: write(token)',
  [
    [
      'conforms',
      'the first to arrive is answered first',
      withEnds(`${OVERTAKEN}; ${granted(1)}; ${ARRIVED}; ${granted(2)}`),
    ],
    [
      'violates',
      'both are answered before the second arrives',
      withEnds(`${OVERTAKEN}; ${granted(1)}; ${granted(2)}; ${ARRIVED}`),
    ],
  ],
  'runs: sequential',
);

const PUT = 'C>S open fileId=a; C>S open fileId=b; C>S put fileId=a partId=1';
const STORED = 'S>C stored partId=1';
table(
  'two runs issue the same value',
  'C-)S: open(fileId); loop; C->>S: put(fileId, partId); S-->>C: stored(partId); end; C-)S: close(fileId)',
  [
    [
      'inconclusive',
      'their answers may overtake each other',
      withEnds(
        `${PUT}; ${STORED} !; C>S put fileId=b partId=1; ${STORED}; C>S close fileId=b; ${STORED} ?; C>S close fileId=a`,
      ),
    ],
    [
      'violates',
      'the first answer had arrived',
      withEnds(`${PUT}; ${STORED}; C>S put fileId=b partId=1; C>S close fileId=b; ${STORED}; C>S close fileId=a`),
    ],
  ],
);

describe.each([
  ['error > 50', 'error=60', 'error=40'],
  ['timeout < 9', 'timeout=1', 'timeout=10'],
  ['state == "failed"', 'state=failed', 'state=done'],
  ['state != "error"', 'state=done', 'state=error'],
  ['status == "failed"', 'status=failed', 'status=done'],
  ['status != "failed"', 'status=done', 'status=failed'],
  ['code == 404', 'code=404 status=200', 'code=0 status=200'],
  ['result == "NOT_FOUND"', 'result=NOT_FOUND status=200', 'result=FOUND status=200'],
  ['status != 404', 'status=200', 'status=404'],
  ['status >= 500', 'status=503', 'status=404'],
  ['errors == 0', 'errors=0 status=200', 'errors=2 status=200'],
])('the condition %s reads like an error of the reply above it', (condition, isTrue, isFalse) => {
  const log = (fields: string, step: string): string => `A>B ask; B>A answer ${fields}; A>C ${step}`;
  describe.each(['alt', 'break'])('%s', (keyword) => {
    const rest = keyword === 'alt' ? 'else; A-)C: two; end' : 'end; A-)C: two';
    table(
      'and is checked',
      `A->>B: ask; B-->>A: answer(${condition.split(' ')[0]}); ${keyword} ${condition}; A-)C: one; ${rest}`,
      [
        ['conforms', 'it is true', log(isTrue, 'one')],
        ['conforms', 'it is false', log(isFalse, 'two')],
        ['violates', 'its branch is skipped', log(isTrue, 'two')],
        ['violates', 'its branch is taken anyway', log(isFalse, 'one')],
      ],
    );
  });
});

describe.each(['for each replica', 'for each replica, until a majority'])('a condition above "%s"', (label) => {
  table(
    'without members',
    `A-)B: go(kg); opt kg > 20; loop ${label}; B->>Replica: copy; Replica-->>B: kept; end; end; B-)A: done`,
    [
      ['conforms', 'it is false', 'A>B go kg=1; B>A done'],
      ['blocked', 'it is true', 'A>B go kg=30; B>A done'],
    ],
  );
});

describe("a heartbeat's OK beside a reply that no run sends", () => {
  const arrows =
    'C->>A: load(orderId); loop for each replica; A->>Replica: check; alt; Replica-->>A: granted; else; Replica-->>A: withheld; end; end; A-->>C: loaded';
  const asked = (id: number): string => `C>A load orderId=${id}; A>replica-1 check orderId=${id}`;
  const vote = (id: number): string => `replica-1>A granted orderId=${id}`;
  const begun = `A>replica-1 ping; ${asked(1)}; ${asked(2)}; replica-1>A OK; ${vote(1)}; ${vote(2)}`;
  const ends = 'A>C loaded orderId=1; A>C loaded orderId=2';

  test('is not that reply', async () => {
    expect((await verdictOf(arrows, `${begun}; ${ends}`)).outcome).toBe('conforms');
  });

  test('does not hide a second vote', async () => {
    expect((await verdictOf(arrows, `${begun}; ${vote(2)}; ${ends}`)).outcome).toBe('violates');
  });
});

describe("a heartbeat that takes an OK before replies with an arrow's own text", () => {
  const arrows = 'A->>B: count; alt; B-->>A: OK; else; B-->>A: busy; end; A->>B: close; B-->>A: closed';
  const outcomeOf = async (events: string): Promise<string> => (await verdictOf(arrows, events)).outcome;

  test('is no violation', async () => {
    expect(await outcomeOf('A>B ping; A>B count; B>A OK; B>A busy; A>B close; B>A closed')).not.toBe('violates');
  });

  test('does not hide a missing reply', async () => {
    expect(await outcomeOf('A>B ping; A>B count; B>A OK; B>A busy; A>B close')).toBe('violates');
  });
});

table(
  'under runs: once, a diagram that ends in a break runs once for each key',
  'A-)B: charge; break declined; B-)C: warn; end',
  [
    ['violates', 'a second charge', 'begin; A>B charge order=1; A>B charge order=1'],
    ['conforms', 'two orders', 'begin; A>B charge order=1; A>B charge order=2; B>C warn order=2'],
  ],
  'instance: order\nparameters: { order: order }\nruns: once',
);

const saved = (id: number): string => `A>B Save jobId=${id}; B>A Saved jobId=${id}`;
const touched = (id: number): string => `A>B Touch jobId=${id}; B>A Saved jobId=${id}`;
describe.each(['A->>B: Save(jobId); B-->>A: Saved(jobId)', 'A->>B: Save; B-->>A: Saved'])('%s', (arrows) => {
  table('a second reply', arrows, [
    ['violates', 'without another call', `${saved(1)}; B>A Saved jobId=1`],
    ['violates', 'after an undrawn message', `${saved(1)}; ${touched(1)}`],
    ['violates', 'after one that has another answer elsewhere', `${saved(1)}; ${touched(1)}; A>B Touch; B>A Touched`],
    [
      'violates',
      'twice after one that seldom gets an answer',
      `${saved(1)}; ${touched(1)}; ${saved(2)}; ${touched(2)}${'; A>B Touch'.repeat(3)}`,
    ],
    ['violates', 'after each undrawn message', `${saved(1)}; ${touched(1)}; ${saved(2)}; ${touched(2)}`],
  ]);
});

const bothEnds = (message: string): string => `${message} kind=send; ${message} kind=receive`;
describe("a heartbeat's OK that overtakes one with an ID", () => {
  const arrows = 'A->>B: save(jobId); B-->>A: OK; A-)C: done';
  const asked = ['A>B save jobId=1', 'B>A OK jobId=1', 'A>C done jobId=1', 'A>B save jobId=2', 'A>B ping'];
  const sent = [...asked.map(bothEnds), 'B>A OK jobId=2 kind=send'].join('; ');
  const arrived = `${bothEnds('B>A OK')}; B>A OK jobId=2 kind=receive`;
  const done = bothEnds('A>C done jobId=2');
  table('keeps its own receipt', arrows, [
    ['conforms', 'the caller waits', `${sent}; ${arrived}; ${done}`],
    ['violates', 'the caller does not wait', `${sent}; ${done}; ${arrived}`],
  ]);
});

const booked = (id: number, ...between: string[]): string =>
  [`A>B go jobId=${id}`, `B>C save jobId=${id}`, ...between].join('; ');
const gaveUp = (id: number, ...between: string[]): string => `${booked(id, ...between)}; B>A gaveUp jobId=${id}`;
const finished = (id: number, ...between: string[]): string =>
  `${booked(id, ...between)}; C>B OK jobId=${id}; B>A done jobId=${id}`;

table(
  'a reply without the ID that the others have',
  'A-)B: go(jobId); B->>C: save(jobId); alt; C-->>B: OK; B-)A: done(jobId); else; B-)A: gaveUp(jobId); end',
  [
    ['conforms', 'it answers a heartbeat', `${finished(1)}; ${gaveUp(2, 'B>C ping', 'C>B OK')}; ${finished(3)}`],
    ['violates', 'the heartbeat comes after it', `${finished(1)}; ${gaveUp(2, 'C>B OK')}; B>C ping; ${finished(3)}`],
    ['blocked', 'the heartbeat has another answer', `${finished(1)}; ${finished(2, 'B>C ping', 'C>B pong', 'C>B OK')}`],
    ['blocked', 'that answer comes after it', `${finished(1)}; ${gaveUp(2, 'B>C ping', 'C>B OK', 'C>B pong')}`],
    [
      'conforms',
      'each has its own heartbeat',
      `${finished(1, 'B>C ping', 'C>B pong')}; ${gaveUp(2, 'B>C ping', 'C>B OK')}`,
    ],
    ['blocked', 'its call may precede the log', `${finished(1, 'C>B OK')}; ${gaveUp(2)}`],
    ['violates', 'a whole run precedes it', `${gaveUp(1)}; ${gaveUp(2, 'C>B OK')}; ${finished(3)}`],
    ['violates', 'it comes twice', `${gaveUp(1, 'C>B OK', 'C>B OK')}; ${finished(2)}`],
  ],
);

test('every member is counted, although a large trace treats them alike', async () => {
  const log = [1, 2, 3].map((id) => `client-${id}>B get jobId=${id}; B>client-${id} got jobId=${id}`).join('; ');
  const { groups } = await verdictOf('Client->>B: get(jobId); B-->>Client: got(jobId)', log);
  expect(groups).toMatchObject([{ participant: 'Client', size: 3 }]);
});
