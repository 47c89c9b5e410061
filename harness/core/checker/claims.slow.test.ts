import { describe, expect, test } from '@jest/globals';
import { check, checkStream } from '../../checking/driver/index.ts';
import { readDocument } from '../../notations/index.ts';
import { compileContract } from '../../sources/index.ts';
import { byteSourceOf } from '../../testing/generators/stream-cases.ts';
import type { Contract } from '../contract/index.ts';
import { readTraceTexts } from '../trace/index.ts';
import { remarksOf, type SpecVerdict } from '../verdict/index.ts';

const contractOf = (arrows: string): Contract =>
  compileContract(readDocument(`sequenceDiagram\n${arrows.replaceAll('; ', '\n')}\n`, 'd.mmd').value[0]!, []).value;

/** `a>b save it n=1` goes from a to b, with the text `save it` and a field. `begin` is the marker. */
function recordOf(event: string): object {
  if (event === 'begin') return { kind: 'begin' };
  const [, from, to, message, fields = ''] = /^([\w-]+)>([\w-]+) (.*?)((?: \w+=\S+)*)$/.exec(event)!;
  const pairs = [...fields.matchAll(/(\w+)=(\S+)/g)].map(([, name, value]) => [
    name!,
    /^(?:\d+|true|false)$/.test(value!) ? (JSON.parse(value!) as unknown) : value,
  ]);
  return { from, to, message, ...(Object.fromEntries(pairs) as object) };
}

const linesOf = (records: readonly object[]): string => records.map((one) => `${JSON.stringify(one)}\n`).join('');
const textOf = (events: string): string => linesOf(events.split('; ').map(recordOf));

function inMemory(contract: Contract, ...texts: string[]): SpecVerdict {
  const files = texts.map((text, at) => ({ text, source: `log-${at}` }));
  return check(contract, readTraceTexts(files, { contracts: [contract] }).value, { complete: true });
}

/** The verdict in memory. An index, as of a large trace, must give the same outcome and list the same texts. */
async function verdictOf(arrows: string, text: string): Promise<SpecVerdict> {
  const contract = contractOf(arrows);
  const verdict = inMemory(contract, text);
  const [indexed] = (await checkStream([contract], byteSourceOf(text), { complete: true })).verdicts;
  expect([indexed!.outcome, indexed!.uncheckedTexts]).toEqual([verdict.outcome, verdict.uncheckedTexts]);
  return verdict;
}

/** The runs of `blocked` conform, but a note prevents a pass. */
const resultOf = ({ outcome, settlement }: SpecVerdict): string => (settlement === undefined ? outcome : 'blocked');

type Row = readonly [outcome: string, name: string, events: string];

function table(arrows: string, rows: readonly Row[]): void {
  describe(arrows, () => {
    test.each(rows)('%s: %s', async (outcome, _, events) => {
      expect(resultOf(await verdictOf(arrows, textOf(events)))).toBe(outcome);
    });
  });
}

const listed = ({ uncheckedTexts = [] }: SpecVerdict): string[] => uncheckedTexts.map(({ text }) => text);

describe('the arguments of a request or a status are values', () => {
  const asked = 'a>b refund orderId=2 amount=5';
  table(
    'A-)B: refund (orderId, {amount}); B->>C: POST /refunds (orderId, amount); C-->>B: 201 Created (state="done")',
    [
      ['conforms', 'the same amount', `${asked}; b>c POST /refunds orderId=2 amount=5; c>b 201 state=done`],
      ['violates', 'another amount', `${asked}; b>c POST /refunds orderId=2 amount=38; c>b 201 state=done`],
      ['violates', 'another path', `${asked}; b>c POST /charges orderId=2 amount=5; c>b 201 state=done`],
      ['violates', 'another constant', `${asked}; b>c POST /refunds orderId=2 amount=5; c>b 201 state=open`],
      ['violates', 'another status', `${asked}; b>c POST /refunds orderId=2 amount=5; c>b 200 state=done`],
    ],
  );
  table('A->>B: PUT /carts/{cartId} (itemId); B->>C: GET /carts/{cartId}; B-->>A: 200 (itemId)', [
    ['conforms', 'equal values', 'a>b PUT /carts/c1 itemId=7; b>c GET /carts/c1; b>a 200 itemId=7'],
    ['violates', 'another ID in the reply', 'a>b PUT /carts/c1 itemId=7; b>c GET /carts/c1; b>a 200 itemId=8'],
    ['violates', 'another placeholder', 'a>b PUT /carts/c1 itemId=7; b>c GET /carts/c2; b>a 200 itemId=7'],
  ]);

  test.each([
    ['record (count = previous count + 1)', 'record count=4', ['count = previous count + 1']],
    ['POST /refunds (amount)', 'POST /refunds', ['amount']],
    ['Refund it (POST /refunds) to the same card', 'POST /refunds', ['Refund it', 'to the same card']],
    ['Refund it (POST /refunds)', 'Refund it (POST /refunds)', []],
    ['2. **Open Session**', 'OpenSession', []],
  ])('of %j and the event %j, %j is listed', async (label, event, texts) => {
    expect(listed(await verdictOf(`A-)B: ${label}`, textOf(`a>b ${event}`)))).toEqual(texts);
  });

  test('a word that one event of many lacks is listed', async () => {
    const events = ['201 with a receipt', '201 with a receipt', '201 with a'].map((reply) => `a>b pay; b>a ${reply}`);
    expect(listed(await verdictOf('A->>B: pay; B-->>A: 201 with a receipt', textOf(events.join('; '))))).toEqual([
      'receipt',
    ]);
  });
});

describe("a drawn reply's text answers no other message", () => {
  const charged = 'a>b charge; b>a charged';
  table('A->>B: charge; B-->>A: charged; A-)C: done', [
    ['conforms', 'a heartbeat', `${charged}; a>b heartbeat; b>a heartbeatAck; a>c done`],
    ['violates', 'a repeat after it', `${charged}; a>b heartbeat; b>a heartbeatAck; b>a charged; a>c done`],
    ['violates', 'a repeat after an open one', `${charged}; a>b ping; b>a charged; a>c done`],
    ['conforms', 'a link to another call', `${charged}; a>b retry id=r; b>a charged replyTo=r; a>c done`],
    ['violates', 'a heartbeat in place of the reply', 'a>b charge; b>a heartbeat; a>c done'],
    ['violates', 'its answer in place of the reply', 'a>b charge; b>a heartbeatAck; a>c done'],
  ]);
  table('A->>B: pay; B-->>A: 201 Created', [
    ['conforms', 'a heartbeat after the status', 'a>b pay; b>a 201; a>b heartbeat; b>a heartbeatAck'],
    ['violates', 'the status again', 'a>b pay; b>a 201; a>b heartbeat; b>a heartbeatAck; b>a 201'],
  ]);
  table('A->>B: health check; B-->>A: alive', [['blocked', 'a drawn heartbeat', 'a>b health check; b>a pong']]);
  table('A->>B: Append(empty=false); B-->>A: Appended; A-)C: done', [
    [
      'blocked',
      'the call with other values',
      'a>b Append empty=false; b>a Appended; a>b Append empty=true; b>a Appended; a>c done',
    ],
    ['violates', 'a repeat', 'a>b Append empty=false; b>a Appended; b>a Appended; a>c done'],
  ]);
  table('A->>B: count; B-->>A: the number left; A-)C: show', [
    ['conforms', 'prose', 'a>b count; b>a 4; a>c show'],
    ['violates', 'prose twice', 'a>b count; b>a 4; b>a 4; a>c show'],
    ['conforms', 'another message after it', 'a>b count; b>a 4; b>a restocked; a>c show'],
    ['conforms', 'progress before a status', 'a>b count; b>a working; b>a working; b>a 200; a>c show'],
  ]);
  table('A->>B: lookup; alt; A->>B: more; B-->>A: extra; else; A->>B: less; end; B-->>A: answer', [
    ['violates', 'three replies to two calls', 'a>b lookup; a>b more; b>a extra; b>a answer; b>a answer'],
    ['conforms', 'a reply to each call', 'a>b lookup; a>b less; b>a answer; b>a answer'],
  ]);
});

describe('an error is no drawn success', () => {
  const outcomeOf = async (reply: string, text: string, below = ''): Promise<string> =>
    resultOf(
      await verdictOf(
        `A->>B: charge; B-->>A: ${reply}; A-)C: ship${below}`,
        textOf(`a>b charge; b>a ${text}; a>c ship`),
      ),
    );

  test.each([
    ['charged', 'error', 'violates'],
    ['charged', 'declined', 'violates'],
    ['charged', 'failed: no funds', 'violates'],
    ['charged', 'PaymentError', 'violates'],
    ['201 Created', 'error', 'violates'],
    ['the receipt', 'timeout', 'violates'],
    ['charged', 'not charged', 'violates'],
    ['charged(status="done")', 'declined', 'violates'],
    ['PUBACK {packetId}', 'error', 'violates'],
    ['charged', 'the payment has failed', 'violates'],
    ['charged', 'declined status=200', 'violates'],
    ['charged', 'response error=declined', 'violates'],
    ['charged', 'response error=false', 'conforms'],
    ['the jobs', 'failed jobs: 0', 'blocked'],
    ['charged', 'ok', 'conforms'],
    ['charged', 'no error', 'conforms'],
    ['charged', 'error: null', 'conforms'],
    ['the vote', 'reject', 'blocked'],
    ['the result', 'error', 'blocked'],
    ['the receipt or nothing', 'error', 'blocked'],
    ['payment failed', 'error', 'blocked'],
    // `errors` in the binding decides on a status.
    ['charged', '500', 'blocked'],
  ])('for the drawn %j, %j %s', async (reply, text, outcome) => {
    expect(await outcomeOf(reply, text)).toBe(outcome);
  });

  test.each([
    ['get config', 'the settings', 'timeout=30 retries=3', 'conforms'],
    ['get config', 'the settings', 'result=timeout', 'violates'],
    ['set timeout', 'ok', 'timeout updated', 'blocked'],
    ['reject application', 'done', 'application rejected', 'blocked'],
    ['reject application', 'done', 'failed', 'violates'],
  ])('after %j, for the drawn %j, %j %s', async (call, reply, message, outcome) => {
    const text = linesOf([recordOf(`a>b ${call}`), { from: 'b', to: 'a', message }]);
    expect(resultOf(await verdictOf(`A->>B: ${call}; B-->>A: ${reply}`, text))).toBe(outcome);
  });

  table('A->>B: charge; B-->>A: the receipt; alt paid; A-)C: ship; else payment failed; A-)C: apologize; end', [
    ['blocked', 'a branch handles it', 'a>b charge; b>a error; a>c apologize'],
  ]);
  table('A->>B: charge; alt; B-->>A: approved; A-)C: ship; else; B-->>A: declined; end', [
    ['blocked', 'the branch for it', 'a>b charge; b>a error'],
    ['violates', 'the branch for success', 'a>b charge; b>a error; a>c ship'],
  ]);
});

describe('a guessed key is only the first reading', () => {
  const order = (middle: string): string => `w>s POST /orders; ${middle}; s>w 201`;
  const [read, charge] = [(sku: string) => `s>k GET /items/${sku}; k>s 200`, 's>b POST /charges; b>s 201'];
  const first = order(`${read('s1')}; ${charge}`);
  table('W->>S: POST /orders; S->>K: GET /items/{sku}; K-->>S: 200; S->>B: POST /charges; B-->>S: 201; S-->>W: 201', [
    ['conforms', 'two orders', `${first}; ${order(`${read('s2')}; ${charge}`)}`],
    ['violates', 'a second charge', `${first}; ${order(`${read('s2')}; ${charge}; ${charge}`)}`],
    ['violates', 'a second read', `begin; ${order(`${read('s1')}; ${read('s2')}; ${charge}`)}`],
    ['inconclusive', 'a charge that may be of an earlier run', order(`${read('s1')}; ${charge}; ${charge}`)],
    ['blocked', 'the end of an earlier run', `${charge}; s>w 201; ${first}`],
  ]);

  const put = (reader: string): string => `m>r PUT /outbox/${reader}`;
  const send = (list: string, ...events: string[]): string =>
    [`c>m POST /lists/${list}/send`, ...events, 'm>c 204'].join('; ');
  table(
    'C->>M: POST /lists/{list}/send; loop every reader; M->>R: PUT /outbox/{reader}; R-->>M: 202; end; M-->>C: 204',
    [
      [
        'conforms',
        'a list without readers',
        `begin; ${send('a', put('x'), 'r>m 202', put('y'), 'r>m 202')}; ${send('b')}`,
      ],
      ['conforms', 'readers at once', send('a', put('x'), put('y'), 'r>m 202', 'r>m 202')],
      ['violates', 'one reply for two readers', send('a', put('x'), put('y'), 'r>m 202')],
    ],
  );

  const lookup = (user: string, found: string): string => `w>s GET /users/${user}; s>d GET /orders/${found}`;
  table('W-)S: GET /users/{id}; S-)D: GET /orders/{id}', [
    ['inconclusive', 'other values', `${lookup('u1', 'o1')}; ${lookup('u2', 'o2')}`],
    ['violates', 'a missing request', `${lookup('1', '1')}; w>s GET /users/2`],
  ]);

  describe('JSON-RPC connections that count their own IDs', () => {
    const arrows = 'W->>N: subscribe; N-->>W: result; loop; W->>N: getBalance(id); N-->>W: result(id); end';
    /** `a1?` is a request of the connection a with the ID 1, and `a1!` its response. */
    const rpc = (events: string): string =>
      linesOf(
        events.split(' ').map(([conn, id, end]) => {
          const [message, method] = [{ jsonrpc: '2.0', id: Number(id) }, id === '1' ? 'subscribe' : 'getBalance'];
          return end === '?'
            ? { conn, from: 'w', to: 'n', message: { ...message, method } }
            : { conn, from: 'n', to: 'w', message: { ...message, result: {} } };
        }),
      );

    test('do not violate, and the verdict names the field that separates them', async () => {
      const verdict = await verdictOf(arrows, rpc('a1? a1! b1? b1! a2? b2? a2! b2!'));
      expect(verdict.outcome).not.toBe('violates');
      const overlapping = await verdictOf(arrows, rpc('a1? b1? a1! b1! a2? b2? a2! b2!'));
      expect(overlapping.instances.map(({ reason }) => reason).join()).toContain('"conn" separates them');
    });

    test('still need a response to each request', async () => {
      expect((await verdictOf(arrows, rpc('a1? b1? a1! b1! a2? b2? a2!'))).outcome).toBe('violates');
    });
  });
});

describe('fan-outs', () => {
  const [ask, answer] = [(n: number) => `desk>vault-${n} copy`, (n: number) => `vault-${n}>desk copied`];
  const whole = `${ask(1)}; ${ask(2)}; ${answer(1)}; ${answer(2)}; desk>log done`;
  const cut = whole.slice(ask(1).length + 2);
  table('loop for each vault; Desk->>Vault: copy; Vault-->>Desk: copied; end; Desk-)Log: done', [
    ['inconclusive', 'a log that begins inside one', `${cut}; ${whole}`],
    ['violates', 'the same after a begin marker', `begin; ${cut}; ${whole}`],
    ['inconclusive', 'the same in a later run', `${whole}; ${cut}`],
    ['violates', 'a later fault beside the cut run', `${cut}; ${whole}; ${ask(1)}; ${answer(1)}; desk>log done`],
    ['violates', 'a missing answer in the first run', `${ask(1)}; ${ask(2)}; ${answer(1)}; desk>log done`],
  ]);

  const twice = (n: number): string => `leader>replica-${n} get id=a${n}; leader>replica-${n} get id=b${n}`;
  const got = (n: number, call: string): string => `replica-${n}>leader got replyTo=${call}${n}`;
  table('loop for each replica; Leader->>Replica: get; Leader->>Replica: get; Replica-->>Leader: got; end', [
    ['conforms', 'replies to either call', `${twice(1)}; ${got(1, 'a')}; ${twice(2)}; ${got(2, 'b')}`],
    ['violates', 'a member without a reply', `${twice(1)}; ${got(1, 'b')}; ${twice(2)}`],
  ]);

  const [put, resend] = ['false', 'true'].map((retry) => `client>queue Put item=b retry=${retry}`);
  const copy = (n: number, ticket = n): string =>
    `queue>worker-${n} Put item=b ticket=${ticket}; worker-${n}>queue Done ticket=${ticket}`;
  const worker = 'Queue->>Worker: Put(item, ticket); Worker-->>Queue: Done(ticket)';
  table(`Client->>Queue: Put(item, retry=false); loop for each worker; ${worker}; end`, [
    ['conforms', 'a resend before the copies', `${put}; ${resend}; ${copy(1)}; ${copy(2)}`],
    ['conforms', 'a resend between them', `${put}; ${copy(1)}; ${resend}; ${copy(2)}`],
    ['blocked', 'a resend with its own', `${put}; ${copy(1)}; ${copy(2)}; ${resend}; ${copy(1, 3)}; ${copy(2, 4)}`],
    ['violates', 'a forgotten worker', `${put}; ${resend}; ${copy(1)}; probe>worker-2 ping`],
  ]);

  test('one with more than 10,000 members is inconclusive', () => {
    const records = Array.from({ length: 10_001 }, (_, n) => recordOf(ask(n)));
    const { instances } = inMemory(contractOf('loop for each vault; Desk-)Vault: copy; end'), linesOf(records));
    expect(instances.map(({ reason }) => reason)).toEqual([expect.stringContaining('10000 members in a fan-out')]);
  });
});

test.each([
  ['0', 'inconclusive', true],
  ['f', 'inconclusive', true],
  ['false', 'violates', false],
])('a condition that compares %s with false %s, and has a note: %s', async (vip, outcome, hasNote) => {
  const arrows = 'A-)B: order(vip); opt vip == false; B-)C: hold; end';
  const verdict = await verdictOf(arrows, textOf(`a>b order vip=${vip}`));
  expect([verdict.outcome, remarksOf(verdict).join().includes('no usable value')]).toEqual([outcome, hasNote]);
});

test('an extra message is blamed itself, and not the start of the next run', async () => {
  const run = 'm>s begin; s>b reserve; s>b charge; m>s begin';
  const arrows = 'M-)S: begin; S-)B: reserve; S-)B: charge; loop later; M-)S: begin; end';
  const { instances } = await verdictOf(arrows, textOf(`${run}; ${run}; s>b charge; m>s begin; ${run}`));
  expect(instances.flatMap(({ violations }) => violations.map(({ text }) => text))[0]).toMatch(/^"charge"/);
});

describe.each([0, 1_300])('after %i correct runs', (count) => {
  const after = (run: (n: number) => string, last: string): string =>
    textOf([...Array.from({ length: count }, (_, n) => run(n + 10)), last].join('; '));
  const booked = (id: number, reply = `b>d OK bookingId=${id}`, before = ''): string =>
    [`g>d book bookingId=${id}`, before, `d>b charge bookingId=${id}`, reply, `d>g confirmed bookingId=${id}`]
      .filter(Boolean)
      .join('; ');
  const BOOK = 'G->>D: book(bookingId); D->>B: charge(bookingId); B-->>D: OK; D-->>G: confirmed(bookingId)';

  test.each([
    ['inconclusive', "a reply that may be a heartbeat's", booked(2, 'b>d OK', 'd>b ping')],
    ['violates', 'no reply', booked(2, '', 'd>b ping')],
  ])('%s: %s', async (outcome, _, last) => {
    expect((await verdictOf(BOOK, after(booked, `${booked(1)}; ${last}`))).outcome).toBe(outcome);
  });

  test('conforms: a reply without a run, if an earlier heartbeat had none', async () => {
    const last = `${booked(1, undefined, 'd>b ping')}; ${booked(2)}; b>d OK; ${booked(3)}`;
    expect((await verdictOf(BOOK, after(booked, last))).outcome).toBe('conforms');
  });

  test('violates: a surplus reply under a guessed key', async () => {
    const run = (n: number, reply = 'b>d OK'): string => `g>d POST /b/${n}; d>b POST /c/${n}; ${reply}; d>g 201`;
    const arrows = 'G->>D: POST /b/{bookingId}; D->>B: POST /c/{bookingId}; B-->>D: OK; D-->>G: 201';
    const last = `${run(1)}; ${run(2, 'b>d OK; b>d OK')}; ${run(3)}`;
    expect((await verdictOf(arrows, after(run, last))).outcome).toBe('violates');
  });

  test('a member that answers without being asked violates', async () => {
    const run = 'clerk>desk file; desk>vault-1 copy; vault-1>desk copied; vault-2>desk copied; desk>clerk filed';
    const arrows =
      'Clerk->>Desk: file; loop for each vault; Desk->>Vault: copy; Vault-->>Desk: copied; end; Desk-->>Clerk: filed';
    expect(
      (
        await verdictOf(
          arrows,
          after(() => run, run),
        )
      ).outcome,
    ).toBe('violates');
  });

  test.each([
    ['conforms', 'its own client', 'client-1'],
    ['violates', 'another client', 'client-10'],
  ])('%s: a reply to %s', async (outcome, _, client) => {
    const served = (n: number, to = `client-${n}`): string => `client-${n}>s ask askId=${n}; s>${to} tell askId=${n}`;
    const text = after(served, `${served(2)}; ${served(1, client)}`);
    expect((await verdictOf('Client-)S: ask(askId); S-)Client: tell(askId)', text)).outcome).toBe(outcome);
  });
});

describe('equal replies in the logs of several nodes', () => {
  /** `>ab x` is the send of x from a to b, and `<ab x` its receipt. Each node gets its own log. */
  function outcomeOf(arrows: string, events: string): string {
    const records = events.split(', ').map(([end, from, to, , ...text], at) => ({
      ...{ from, to, message: text.join(''), kind: end === '>' ? 'send' : 'receive' },
      time: new Date(at).toISOString(),
    }));
    const logOf = (node: string): string =>
      linesOf(records.filter(({ from, to, kind }) => (kind === 'send' ? from : to) === node));
    return inMemory(contractOf(arrows), ...['a', 'b', 'c'].map(logOf)).outcome;
  }

  test('may overtake each other', () => {
    const first = 'A->>B: sign; B-->>A: signed; A->>B: lock; B-->>A: locked; A-)C: log';
    const asked = '>ab sign, >ab lock, <ab sign, <ab lock, >ba signed, >ba locked, <ba signed, >ab lock, <ab lock';
    const answered = '>ba locked, <ba locked, >ac log, <ac log, <ba locked';
    expect(outcomeOf(`par; ${first}; and; A->>B: lock; B-->>A: locked; end`, `${asked}, ${answered}`)).toBe('conforms');
  });

  test('must both precede an arrow below their par', () => {
    const arrows = 'par; A->>B: title; B-->>A: OK; and; A->>B: author; B-->>A: OK; end; A-)C: saved';
    const events = '>ab title, >ab author, <ab title, >ba OK, <ba OK, <ab author, >ba OK, >ac saved, <ba OK, <ac saved';
    expect(outcomeOf(arrows, events)).toBe('violates');
  });
});
