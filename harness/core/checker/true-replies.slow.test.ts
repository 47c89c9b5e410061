import { Readable } from 'node:stream';
import { describe, expect, test } from '@jest/globals';
import { arrowsSeen, check, checkStream } from '../../checking/driver/index.ts';
import { readDocument } from '../../notations/index.ts';
import { compileContract } from '../../sources/index.ts';
import { readBinding, type Contract } from '../contract/index.ts';
import { readTraceText } from '../trace/index.ts';
import { remarksOf, type SpecVerdict } from '../verdict/index.ts';
import { withRemarks } from '../../testing/transcripts/verdict-remarks.ts';

function contractOf(arrows: string, binding?: string): Contract {
  const diagram = readDocument(`sequenceDiagram\n${arrows.replaceAll('; ', '\n')}\n`, 'd.mmd').value[0]!;
  return compileContract(diagram, binding === undefined ? [] : readBinding(binding, 'b.yaml').value).value;
}

const ENDS: Readonly<Record<string, string>> = { '>': 'send', '<': 'receive' };

/** `AB save #a @n1` goes from A to B, with the trace ID `a` and the `peer` n1. `>AB` is a send, and `<AB` a receipt. */
function textOf(events: string): string {
  const records = events.split(', ').map((event) => {
    const [, end = '', from, to, message, traceId, peer] = /^([<>]?)(.)(.) (.*?)(?: #(\w+))?(?: @(\w+))?$/.exec(event)!;
    return { from, to, message, traceId, peer, direction: ENDS[end] };
  });
  return JSON.stringify(records);
}

/** The verdict in memory. The outcome from an index, as for a large trace, must be the same. */
async function verdictOf(arrows: string, events: string, binding?: string): Promise<SpecVerdict> {
  const [contract, text] = [contractOf(arrows, binding), textOf(events)];
  const verdict = check(contract, readTraceText(text, 't').value, { complete: true });
  const source = { name: 't', bytes: () => Readable.from([Buffer.from(text)]) };
  expect((await checkStream([contract], source, { complete: true })).verdicts[0]?.outcome).toBe(verdict.outcome);
  return verdict;
}

const firstViolation = ({ instances }: SpecVerdict): string =>
  instances.flatMap(({ violations }) => violations)[0]?.text ?? '';

const COMMIT = 'A->>B: write; B-->>A: ack; A->>C: commit';
const WRITTEN = '>AB write, <AB write, >BA ack';
const VOTE = 'A->>B: prepare; B-->>A: vote yes; A->>B: commit';
const VOTED = 'AB prepare #a, BA vote yes #a, AB commit #a';
const VOTES = 'A->>B: prepare; B-->>A: vote yes; A->>C: prepare; C-->>A: vote yes; A->>B: commit';
const RESEND = 'A-xB: write; A->>A: timeout; A->>B: write; B-->>A: ack';
const PUBLISH = 'A->>B: PUBLISH {packetId}; B-->>A: PUBACK {packetId}';
const PAXOS = 'A->>B: Prepare(n); B-->>A: Promise(n); A->>B: Accept(n, v)';
const PRINT = 'A->>B: print; alt; B-->>A: printed; A-)C: count; else; B-->>A: busy; end; A-)C: done';
const SAVE = 'A->>B: save; B-->>A: OK; A-)C: done';
const LOCKS =
  'par; A->>B: sign; B-->>A: signed; A->>B: lock; B-->>A: locked; A-)C: log; and; A->>B: lock; B-->>A: locked; end';
const LOCKED =
  '>AB sign, >AB lock, <AB sign, <AB lock, >BA signed, >BA locked, <BA signed, >AB lock, <AB lock, >BA locked';
const ITEMS = 'A-)B: open; loop; B-)C: item; end';
const SENT = '>AB open, <AB open, >BC item @1, >BC item @2';
const HELLO = 'A->>B: hello; B-->>A: welcome; A->>B: subscribe';

test.each([
  ['violates', 'a step before the receipt of its answer', COMMIT, `${WRITTEN}, >AC commit, <BA ack, <AC commit`],
  ['violates', 'an answer that never arrives', COMMIT, `${WRITTEN}, >AC commit, <AC commit`],
  ['violates', 'a last message that never arrives', COMMIT, `${WRITTEN}, <BA ack, >AC commit`],
  ['conforms', 'a step after the receipt', COMMIT, `${WRITTEN}, <BA ack, >AC commit, <AC commit`],
  ['conforms', 'a drawn loss and its resend', RESEND, `>AB write, >AA timeout, ${WRITTEN}, <BA ack`],
  ['violates', 'a resend that is lost', RESEND, '>AB write, <AB write, >AA timeout, >AB write, >BA ack, <BA ack'],
  ['violates', "a no beside another cohort's yes", VOTES, 'AB prepare, BA vote yes, AC prepare, CA vote no, AB commit'],
  ['conforms', 'a yes of both cohorts', VOTES, 'AB prepare, BA vote yes, AC prepare, CA vote yes, AB commit'],
  ['conforms', 'a lost message on a crossed arrow', 'A->>B: go; B-xC: tell', '>AB go, <AB go, >BC tell'],
  [
    'conforms',
    'receipts in another order on other lifelines',
    'A-)B: one; A-)C: two',
    '>AB one, >AC two, <AC two, <AB one',
  ],
  [
    'violates',
    'receipts in another order on one lifeline',
    'A-)B: one; A-)B: two',
    '>AB one, >AB two, <AB two, <AB one',
  ],
  [
    'conforms',
    'a client that records nothing',
    'A->>B: get; B-)C: log; B-->>A: got',
    '<AB get, >BC log, <BC log, >BA got',
  ],

  ['violates', 'the opposite answer', VOTE, `${VOTED}, AB prepare #b, BA vote no #b, AB commit #b`],
  ['violates', 'the opposite answer under a status', VOTE, `${VOTED}, AB prepare #b, BA 200 vote no #b, AB commit #b`],
  ['violates', 'a heartbeat in place of the reply', VOTE, 'AB prepare, BA heartbeat, AB commit, BA vote yes'],
  ['conforms', 'a heartbeat before the reply', VOTE, 'AB prepare, BA heartbeat, BA vote yes, AB commit'],
  ['conforms', 'a pong beside an unused branch', PRINT, 'AB ping, AB print, BA pong, BA printed, AC count, AC done'],
  ['violates', 'the same with an early step', PRINT, 'AB ping, AB print, BA pong, AC count, BA printed, AC done'],
  [
    'violates',
    'the same with a doubled reply',
    PRINT,
    'AB ping, AB print, BA pong, BA printed, BA printed, AC count, AC done',
  ],
  ['conforms', 'a heartbeat of the callee', PRINT, 'AB print, BA heartbeat, AB ack, BA printed, AC count, AC done'],
  [
    'inconclusive',
    'prose for the unused branch',
    PRINT,
    'AB print, BA ERR_BUSY, AC done, AB print, BA printed, AC count, AC done',
  ],
  [
    'violates',
    'prose for the wrong branch',
    PRINT,
    'AB print, BA ERR_BUSY, AC count, AC done, AB print, BA printed, AC count, AC done',
  ],
  ['violates', 'a late reply beside an unanswered message', SAVE, 'AB ping, AB save, AC done, BA OK'],
  [
    'conforms',
    "a heartbeat's OK that crosses the call",
    SAVE,
    '>AB ping, <AB ping, >AB save, >BA OK, <AB save, <BA OK, >BA OK, <BA OK, >AC done, <AC done',
  ],
  [
    'inconclusive',
    "a heartbeat's OK before another answer, and again before the same one",
    'A->>B: save; alt; B-->>A: OK; A-)C: log; else; B-->>A: busy; end; A-)C: done',
    'AB save, AB ping, BA OK, BA busy, AC done, AB ping, AB save, BA OK, BA OK, AC log, AC done',
  ],
  [
    'conforms',
    "a heartbeat's OK while a call with another reply is open",
    'A->>B: save; B-->>A: OK; A->>B: vote; opt; B-->>A: yes; end',
    'AB save, BA OK, AB ping, AB vote, BA OK',
  ],
  [
    'violates',
    'a second OK without a heartbeat',
    'A->>B: save; B-->>A: OK; A-)C: done',
    'AB save, BA OK, BA OK, AC done',
  ],
  [
    'violates',
    'a real fault after an OK that belongs to a heartbeat',
    'A->>B: save; B-)C: write; B-->>A: OK; A-)C: one; A-)C: two',
    'AB ping, AB save, BA OK, BC write, BA OK, AC two, AC one',
  ],
  ['conforms', 'a reply that overtakes an equal one', LOCKS, `${LOCKED}, <BA locked, >AC log, <AC log, <BA locked`],
  [
    'violates',
    'the same, if a field of both ends shows that it did not overtake',
    LOCKS,
    `${LOCKED.replace('>BA locked', '>BA locked @1')} @2, <BA locked @1, >AC log, <AC log, <BA locked @2`,
  ],
  ['violates', 'a step that a field shows to overtake its like', ITEMS, `${SENT}, <BC item @2, <BC item @1`],
  ['conforms', 'the same steps in order', ITEMS, `${SENT}, <BC item @1, <BC item @2`],
  ['violates', 'a step before either of them', LOCKS, `${LOCKED}, >AC log, <AC log, <BA locked, <BA locked`],
  ['violates', 'an OK that crosses the only call', SAVE, '>AB save, >BA OK, <AB save, <BA OK, >AC done, <AC done'],
  [
    'conforms',
    'any text for a reply in prose',
    'A->>B: count; B-->>A: the number left',
    'AB count, BA 17, AB count, BA 4',
  ],
  [
    'conforms',
    'a reply in prose that overtakes one with a text',
    'par; A->>B: count; B-->>A: the number left; and; A->>B: ping; B-->>A: pong; end',
    'AB count, AB ping, BA 17, BA pong',
  ],

  ['violates', 'one value confirmed twice', PUBLISH, 'AB PUBLISH 1, AB PUBLISH 2, BA PUBACK 1, BA PUBACK 1'],
  ['violates', 'another value in the reply of a request', PUBLISH, 'AB PUBLISH 1 #a, BA PUBACK 2 #a'],
  ['conforms', 'each value confirmed', PUBLISH, 'AB PUBLISH 1, AB PUBLISH 2, BA PUBACK 1, BA PUBACK 2'],
  [
    'conforms',
    'a phrase in place of a value',
    'A->>B: GET /o/{orderId}; B-->>A: 200 {orderId}',
    'AB GET /o/7 #a, BA 200 OK #a',
  ],

  ['conforms', 'values for drawn arguments', PAXOS, 'AB Prepare(5), BA Promise(5), AB Accept(5,blue)'],
  ['violates', 'another name before the arguments', PAXOS, 'AB Prepare(5), BA Promise(5), AB Reject(5,blue)'],
  [
    'violates',
    'another name in a reply with arguments',
    PAXOS,
    'AB Prepare(5) #a, BA Promise(5) #a, AB Accept(5,x) #a, AB Prepare(4) #b, BA Nack(5) #b, AB Accept(4,x) #b',
  ],
  ['violates', 'another value for a drawn constant', 'A-)B: ask; B-)A: Vote(yes)', 'AB ask, BA Vote(no)'],
  [
    'violates',
    'another argument than the trace has elsewhere',
    'A-)B: ask; B-)A: Decide(commit)',
    'AB ask #a, BA Decide(commit) #a, AB ask #b, BA Decide(abort) #b',
  ],

  ['violates', 'a first arrow that comes late in its request', HELLO, 'AB subscribe #a, AB hello #a, BA welcome #a'],
  [
    'violates',
    'a first arrow that comes late for its key',
    'A-)B: open {jobId}; A-)C: run {jobId}',
    'AC run 1, AB open 1',
  ],
  [
    'inconclusive',
    'the end of an earlier run of a key',
    'A-)B: open {jobId}; A-)C: run {jobId}',
    'AC run 1, AB open 1, AC run 1',
  ],
  ['inconclusive', 'the end of another request', HELLO, 'AB subscribe #z, AB hello #a, BA welcome #a, AB subscribe #a'],
])('%s: %s', async (outcome, _, arrows, events) => {
  expect((await verdictOf(arrows, events)).outcome).toBe(outcome);
});

test('a lost message that is sent again blocks a pass, unless the binding allows duplicates', async () => {
  const events = `>AB write, ${WRITTEN}, <BA ack, >AC commit, <AC commit`;
  expect((await verdictOf(COMMIT, events)).outcome).toBe('inconclusive');
  expect((await verdictOf(COMMIT, events, 'duplicates: allow')).outcome).toBe('conforms');
});

test('a reply with a drawn text does not vanish as the answer to an undrawn call', async () => {
  const arrows = 'A-)C: begin; A->>B: book; opt; B-->>A: booked; end';
  const early = await verdictOf(arrows, 'AC begin, AB ping, BA booked, BA pong, AB book');
  expect(early.outcome).toBe('violates');
  expect(
    withRemarks(await verdictOf(arrows, 'AC begin, AB ping, BA pong, AB book, BA booked')).unchecked,
  ).toBeUndefined();
});

test('a doubled OK does not vanish as the answer to a heartbeat that has its own', async () => {
  const doubled = await verdictOf(SAVE, 'AB ping, BA pong, AB ping, AB save, BA OK, BA OK, BA pong, AC done');
  expect(doubled).toMatchObject({ outcome: 'inconclusive', notes: [{ kind: 'spare-reply' }] });
  const correct = await verdictOf(SAVE, 'AB ping, BA pong, AB log, AB save, BA OK, BA OK, AC done');
  expect(correct.outcome).toBe('conforms');
  expect(withRemarks(correct).unchecked).toBeUndefined();
});

describe('with a key', () => {
  const BINDING = 'parameters: { peer: peer }\ninstance: peer\n';
  const ASK = 'A->>B: ask; B-->>A: vote';

  test.each([
    ['conforms', ASK, 'AB ask @x, AB ask @y, BA vote @x, AB beat @x, AB beat @y, BA vote @y'],
    ['violates', ASK, 'AB ask @x, AB ask @y, BA vote @x, BA vote @x'],
    [
      'conforms',
      ASK,
      '>AB ask @x, >AB ask @y, <AB ask @y, >BA vote @y, <AB ask @x, >BA vote @x, <BA vote @x, <BA vote @y',
    ],
    [
      'violates',
      ASK,
      '>AB ask @x, >AB ask @y, <AB ask @x, >BA vote @y, <AB ask @y, >BA vote @x, <BA vote @x, <BA vote @y',
    ],
  ])('replies and receipts are paired within their run: %s (%#)', async (outcome, arrows, events) => {
    expect((await verdictOf(arrows, events, BINDING)).outcome).toBe(outcome);
  });
});

describe('the verdict', () => {
  test('names a reply that never arrived', async () => {
    const verdict = await verdictOf(COMMIT, `${WRITTEN}, >AC commit, <AC commit`);
    expect(firstViolation(verdict)).toContain('and never received');
  });

  test('names the other answer', async () => {
    const verdict = await verdictOf(VOTE, `${VOTED}, AB prepare #b, BA vote no #b, AB commit #b`);
    expect(firstViolation(verdict)).toContain('the nearest one sent is "vote no"');
  });

  test('names the marker that settles a missing start', async () => {
    expect(remarksOf(await verdictOf(HELLO, 'AB subscribe #a')).join()).toContain('{"kind":"begin"}');
  });

  test('asks for trace IDs only if they are missing', async () => {
    const advises = async (events: string): Promise<boolean> =>
      remarksOf(await verdictOf('A-)B: order; B-)C: charge', events))
        .join()
        .includes('record trace IDs');
    expect(await advises('AB order #a, BC charge #a, BC charge #a')).toBe(false);
    expect(await advises('AB order, BC charge, BC charge')).toBe(true);
  });
});

test('a message in flight is no violation while the trace is being written, but nothing may overtake it', () => {
  const outcomeOf = (arrows: string, events: string): string =>
    check(contractOf(arrows), readTraceText(textOf(events), 't', { partial: true }).value).outcome;
  expect(outcomeOf('A-)B: one; A-)C: two', '>AB one, >AC two, <AC two')).toBe('incomplete');
  expect(outcomeOf(COMMIT, `${WRITTEN}, >AC commit`)).toBe('violates');
});

test('the arrows that plain events match are seen', () => {
  expect([...arrowsSeen(contractOf(VOTE), readTraceText(textOf(VOTED), 't').value)]).toEqual([0, 1, 2]);
});
