import { expect, test } from '@jest/globals';
import { contractOf, resultOf, table, verdictOf, verdictOfLog } from '../../../testing/transcripts/log-tables.ts';
import { readTraceText } from '../../trace/index.ts';
import { check } from '../../../checking/driver/index.ts';
import { withRemarks, outcomeWithKinds } from '../../../testing/transcripts/verdict-remarks.ts';

const OPENED = 'A>B OpenRequest user=1; A>B OpenRequest user=2';

table('a space before the arguments', 'A-)B: Open Request (user); B-)C: load; B-)A: done', [
  ['violates', 'done early', `${OPENED}; B>C load user=1; B>A done user=2; B>C load user=2; B>A done user=1`],
  ['conforms', 'two runs', `${OPENED}; B>C load user=2; B>A done user=2; B>C load user=1; B>A done user=1`],
]);

table('a name in words', 'A-)B: order (Order ID); B-)C: charge (same Order ID)', [
  ['violates', 'another', 'A>B order order_id=1; B>C charge order_id=2'],
  ['conforms', 'the same', 'A>B order order_id=1; B>C charge order_id=1'],
]);

test.each([
  ['violates', 'A>B get; B>A sum amount=5'],
  ['inconclusive: other-words', 'A>B get; B>A sum amount=5; A>C pay'],
])('%s: a reply with a remark stays prose in %s', async (outcome, events) => {
  const verdict = await verdictOf('A->>B: get; B-->>A: the total (amount); opt amount > 1; A-)C: pay; end', events);
  expect(outcomeWithKinds(verdict)).toBe(outcome);
});

const commitOf = (name: string): string => `A-)B: commit; par; B-)A: done(${name}); and; B-)C: drop(${name}); end`;
const COMMITS = 'A>B commit; B>C drop tid=1; B>A done tid=1; A>B commit; B>C drop tid=2; B>A done tid=2';

table('a name in two branches of a par', commitOf('tid'), [
  ['blocked', 'another', 'A>B commit; B>A done tid=2; B>C drop tid=1'],
  ['conforms', 'the same', COMMITS],
]);

table('a name in braces in two branches of a par', `loop; ${commitOf('{tid}')}; end`, [
  ['violates', 'a stale one', `${COMMITS}; A>B commit; B>A done tid=3; B>C drop tid=2`],
  ['violates', 'a stale one that comes first', `${COMMITS}; A>B commit; B>C drop tid=2; B>A done tid=3`],
  ['conforms', 'the same', COMMITS],
]);

table('one message in two branches of a par', 'A-)B: go; par; B-)C: put(keyId); and; B-)D: put(keyId); end', [
  ['conforms', 'a value for each', 'A>B go; B>C put keyId=1; B>D put keyId=2'],
]);

table('a letter on several arrows', 'A->>B: ask(term=T); B-->>A: vote(term=T)', [
  ['violates', 'another number', 'A>B ask term=8; B>A vote term=7'],
  ['violates', 'a constant', 'A>B ask term=T; B>A vote term=U'],
  ['blocked', 'another letter throughout', 'A>B ask term=U; B>A vote term=U'],
  ['conforms', 'one number', 'A>B ask term=8; B>A vote term=8'],
]);

const STARTED = 'A>B Start; B>A Start jobId=1';
const JOB = 'A->>B: Start.req; B-->>A: Start.conf(jobId); A->>B: Stop request(jobId); B-->>A: Stop response';

for (const binding of ['', 'messages: { Start.req: Start, Stop request(jobId): Stop }'])
  table(
    `a request and a response with one text ${binding}`,
    JOB,
    [
      ['violates', 'another ID', `${STARTED}; A>B Stop jobId=2; B>A Stop`],
      ['violates', 'no response', `${STARTED}; A>B Stop jobId=1`],
      ['conforms', 'both', `${STARTED}; A>B Stop jobId=1; B>A Stop`],
    ],
    binding,
  );

// Fields that name no participants are no ends, so the diagram gives the line its route.
test.each([
  ['idle', 'busy', ['A>B']],
  ['a', 'b', ['a>b']],
])('src_nf %s and dst_nf %s give the routes %j', (from, to, routes) => {
  const log = JSON.stringify({ level: 'info', component: 'a', src_nf: from, dst_nf: to, message: 'open' });
  const { events } = readTraceText(log, 't', { contracts: [contractOf('A-)B: open')] }).value;
  expect(events.map(({ event }) => `${event.from}>${event.to}`)).toEqual(routes);
});

table('a log that has the suffixes', 'A->>B: Start.req; B-->>A: Start.conf', [
  ['violates', 'a bare response', 'A>B Start.req; B>A Start.conf; A>B Start.req; B>A Start'],
  ['conforms', 'an undrawn message', 'A>B Start.req; A>B Start; B>A Start.conf'],
]);

const WORKED = 'A>B run; B>A status state=busy; B>A output; B>A status state=idle';

table('a text and a value', 'A-)B: run; B-)A: status: busy; B-)A: output; B-)A: status: idle', [
  ['violates', 'swapped', 'A>B run; B>A status state=idle; B>A output; B>A status state=busy'],
  ['violates', 'another value', `${WORKED}; ${WORKED.replace('idle', 'dead')}`],
  ['conforms', 'both', `${WORKED}; ${WORKED}`],
]);

const LEASE = 'A-)B: DHCP Discover (Transaction ID); B-)A: DHCP Offer (same Transaction ID)';
const QUERY = 'A->>B: Standard query; B-->>A: Standard query response';
const REMARK = 'A-)B: DHCP Discover; B-)A: DHCP Offer (with an address)';

test.each([
  ['violates', LEASE, 'DHCP Discover - Transaction ID 0x3f', 'DHCP Offer - Transaction ID 0x40'],
  ['conforms', LEASE, 'DHCP Discover - Transaction ID 0x3f', 'DHCP Offer - Transaction ID 0x3f'],
  ['violates', REMARK, 'DHCP Discover - Transaction ID 0x3f', 'DHCP NAK - Transaction ID 0x3f'],
  ['conforms', REMARK, 'DHCP Discover - Transaction ID 0x3f', 'DHCP Offer - Transaction ID 0x3f'],
  ['conforms', QUERY.replace(/-+>>/gu, '-)'), 'Standard query 0x1 A a', 'Standard query response 0x1 A a'],
  ['violates', QUERY, 'Standard query 0x1 A a.example', 'Standard query 0x1 A a.example'],
  ['conforms', QUERY, 'Standard query 0x1 A a.example', 'Standard query response 0x1 A a.example'],
])('%s: %s with the packets %s and %s', async (result, arrows, out, back) => {
  const log = [
    { 'No.': 1, Source: '192.0.2.1', Destination: '192.0.2.2', Protocol: 'UDP', Info: out },
    { 'No.': 2, Source: '192.0.2.2', Destination: '192.0.2.1', Protocol: 'UDP', Info: back },
  ]
    .map((packet) => `${JSON.stringify(packet)}\n`)
    .join('');
  expect((await verdictOfLog(arrows, log)).outcome).toBe(result);
});

test('diagrams that divide a packet differently are undecided together, and pass alone', () => {
  const capture = JSON.stringify([
    { Source: 'A', Destination: 'B', Protocol: 'TLS', Info: 'Hello' },
    { Source: 'B', Destination: 'A', Protocol: 'TLS', Info: 'Welcome, Certificate' },
  ]);
  const joined = contractOf('A-)B: Hello; B-)A: Welcome, Certificate');
  const split = contractOf('A-)B: Hello; B-)A: Welcome; B-)A: Certificate');
  const outcomes = [[split, joined], [split]].map(
    (contracts) => check(split, readTraceText(capture, 't', { contracts }).value, { complete: true }).outcome,
  );
  expect(outcomes).toEqual(['inconclusive', 'conforms']);
});

test('a field that is drawn as a placeholder gets advice that leads to a pass', async () => {
  const log = 'A>B charge; B>A 201 chargeId=1';
  const { remarks } = withRemarks(await verdictOf('A->>B: charge; B-->>A: 201 {chargeId}', log));
  expect(remarks.join()).toContain('draw it as an argument: (chargeId)');
  expect(resultOf(await verdictOf('A->>B: charge; B-->>A: 201 (chargeId)', log))).toBe('conforms');
});
