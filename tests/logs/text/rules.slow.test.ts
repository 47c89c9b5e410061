import { describe, expect, test } from '@jest/globals';
import { check, checkStream } from '../../../harness/checking/driver/index.ts';
import { compilePhrase, readTraceText, readTraceTexts } from '../../../harness/core/trace/index.ts';
import type { SpecVerdict } from '../../../harness/core/verdict/index.ts';
import { contractOf, resultOf, verdictOfLog } from '../../../harness/testing/transcripts/log-tables.ts';
import { withRemarks } from '../../../harness/testing/transcripts/verdict-remarks.ts';

/** Each line gets a time and a level, unless it begins with `|`. */
const logOf = (lines: string): string =>
  lines
    .split('; ')
    .map((line, at) => (line.startsWith('|') ? line.slice(1) : `10:00:${10 + at} INFO ${line}`))
    .join('\n') + '\n';

const said = (verdict: SpecVerdict): string => {
  const { reason, remarks, instances } = withRemarks(verdict);
  return [
    reason,
    ...remarks,
    ...instances.flatMap((run) => [run.reason, ...run.violations.map(({ text }) => text)]),
  ].join('\n');
};

type Row = readonly [result: string, claim: string, lines: string, says?: RegExp];

function table(title: string, arrows: string, binding: string, rows: readonly Row[]): void {
  describe(title, () => {
    test.each(rows.map(([result, claim, lines, says]) => ({ result, claim, lines, says })))(
      '$result: $claim',
      async ({ result, lines, says = /^/ }) => {
        const verdict = await verdictOfLog(arrows, logOf(lines), { binding });
        expect([resultOf(verdict), said(verdict)]).toEqual([result, expect.stringMatching(says)]);
      },
    );
  });
}

table('other languages', 'A-)B: Bestellung anlegen; A-)C: Zahlung buchen', '', [
  ...[
    'fehlgeschlagen',
    'nicht möglich',
    'a échoué',
    'falló',
    'falhou',
    'fallito',
    'mislukt',
    'не удалось',
    '失败',
    '실패',
  ].map((word): Row => [
    'inconclusive',
    `a failure in every run: ${word}`,
    `Bestellung anlegen; Zahlung buchen ${word}`,
  ]),
  ['blocked', 'a success', 'Bestellung anlegen; Zahlung buchen erfolgreich'],
  ['blocked', 'a part of a word is no failure', 'Bestellung anlegen; Zahlung buchen fehlerfrei fallback'],
]);

table('a failure that is drawn', 'A-)B: Bestellung anlegen; A-)C: Zahlung abgelehnt', '', [
  ['blocked', 'it is no alarm', 'Bestellung anlegen; Zahlung abgelehnt, nicht gedeckt'],
]);

const ORDER = 'Shop-)Stock: reserve(orderId); Shop-)Bank: capture(orderId); Shop-)Depot: ship(orderId)';
const run = (id: number): string =>
  `calling reserve orderId=${id}; calling capture orderId=${id}; calling ship orderId=${id}`;
const withCapture = (line: string): string => `${run(1)}; calling reserve orderId=2; ${line}; calling ship orderId=2`;
const always = (line: string): string => `${run(1)}; ${run(2)}`.replaceAll('calling capture', line);

table('labels', ORDER, '', [
  ['violates', 'a skipped step', withCapture('cache cleaned'), /"capture\(orderId\)".* never happened/],
  ['violates', 'a repeated step', withCapture('calling capture orderId=2; calling capture orderId=2')],
  ['violates', 'the step of another order', withCapture('calling capture orderId=1')],
  ['violates', 'a label inside a word is none', withCapture('calling recaptured orderId=2')],
  ['violates', 'a stack frame is no line', withCapture('retrying; |\tat shop.Bank.capture(Bank.java:7)')],
  [
    'violates',
    'a repeat without a time is a record',
    withCapture('calling capture orderId=2; |calling capture orderId=2'),
  ],
  [
    'noted',
    'one wording each',
    `${run(1)}; health ok; ${run(2)}`,
    /guessed from the labels: .*"calling capture" \(2 lines\)/,
  ],
  ['noted', 'another case and other separators', always('calling CAP_TURE')],
  ['noted', 'the fields of a further line', withCapture('calling capture; |  orderId: 2')],
  ['noted', 'a print between timed lines', withCapture('|calling capture orderId=2')],
  ['noted', 'a setting is no error', withCapture('calling capture orderId=2 timeout=30 error=null')],
  [
    'noted',
    'times that go back',
    `${run(1)}; |09:00:00 INFO calling reserve orderId=2; calling capture orderId=2; |08:00:00 INFO calling ship orderId=2`,
  ],
  [
    'inconclusive',
    'two wordings',
    withCapture('deferring capture orderId=2'),
    /line: 'deferring capture' } takes 1 line, t:5/,
  ],
  [
    'inconclusive',
    'an error at the end of the line',
    withCapture('calling capture orderId=2 failed'),
    /"calling capture" with "failed"[^]*takes 1 line of another wording/,
  ],
  ['inconclusive', 'an error in a field', withCapture('calling capture orderId=2 err=EOF')],
  ['inconclusive', 'another level', withCapture('|10:00:14 WARN calling capture orderId=2')],
  ['inconclusive', 'a negation in every run', always('skipping capture'), /say "skipping"/],
  ['inconclusive', 'a failure in every run', always('captureFailed')],
  ['inconclusive', 'a send and a receipt', always('Sending message capture orderId=1; Received message capture')],
  [
    'inconclusive',
    'a label in other words',
    always('taking the money'),
    /no line has the label "capture\(orderId\)"[^]*bind/,
  ],
  ['inconclusive', 'no label at all', 'starting; listening', /bind/],
  ['inconclusive', 'a label only at start-up', `capture module loaded; ${always('taking the money')}`, /bind/],
  ['inconclusive', 'a label in two lines of every run', always('calling capture; calling capture'), /no run conforms/],
]);

const PHRASES = `messages:
  reserve: { line: calling reserve }
  capture: { line: [calling capture, 'charged * for order {orderId}'] }
  ship: { line: calling ship }`;

table('phrases', ORDER, PHRASES, [
  ['violates', 'another wording is no line', withCapture('skipping capture orderId=2')],
  ['violates', 'a value of another order', withCapture('charged 5 EUR for order 1.')],
  ['violates', 'no line at all', always('cache cleaned'), /no line has the phrase 'calling capture'/],
  ['violates', 'only failures', always('could not capture'), /nearest wording has 2 lines such as t:2/],
  ['violates', 'a phrase is whole words', withCapture('recalling capture orderId=2')],
  ['conforms', 'a list of phrases', withCapture('charged 5 EUR for order 2.')],
  ['blocked', 'a phrase that takes an error', withCapture('calling capture orderId=2 failed'), /also takes 1 line/],
  [
    'inconclusive',
    'a reworded log',
    always('invoking capture'),
    /nearest wording has 2 lines such as t:2: .*invoking capture/,
  ],
  ['inconclusive', 'another case', always('Calling Capture')],
]);

table('other words', ORDER, '', [
  ['blocked', 'beside the label', always('capture disabled'), /"disabled"/],
  ['blocked', 'further on', run(1).replace('capture orderId=1', 'capture orderId=1 was bypassed')],
  ['noted', 'a logger is no word', always('shop.billing: calling capture')],
  ['noted', 'a word for success', always('capture succeeded')],
  [
    'inconclusive',
    'a late line that may be no send',
    'reserve orderId=1; ship orderId=1; capture orderId=1',
    /unordered/,
  ],
  ['violates', 'a late send', 'reserve orderId=1; ship orderId=1; sent capture orderId=1'],
]);

const failed = (line: string): string => withCapture(`calling capture orderId=2; ${line}`);
table('a line that no phrase takes', ORDER, PHRASES, [
  ['blocked', 'an error', failed('capture failed orderId=2'), /may have failed/],
  ['blocked', "an error's level", failed('|E0104 10:00:15.000000 7 bank.go:9] capture: EOF'), /"E0104"/],
  ['blocked', "pino's level", failed('|{"level":50,"time":1799056800250,"msg":"capture"}')],
  ['conforms', 'an error of something else', failed('|10:00:15 ERROR metrics export failed')],
  ['conforms', 'an error before the first run', `capture is not ready; ${run(1)}`],
]);

table('repeats', ORDER, PHRASES, [
  ['violates', 'syslog counts them', failed('last message repeated 2 times'), /happened again/],
  ['conforms', 'those of another line', failed('cache cleaned; last message repeated 2 times')],
]);

table('since', ORDER, `${PHRASES}\nsince: { line: listening }`, [
  ['conforms', 'a fault before it', `calling reserve orderId=0; listening; ${run(1)}`],
  ['violates', 'a fault before a restart', `listening; calling reserve orderId=0; listening; ${run(1)}`],
  ['inconclusive', 'no such line', run(1), /"since"/],
]);

table('forbid', ORDER, `${PHRASES}\nforbid: { no refund: { line: 'refund {amount}', when: amount > 5 } }`, [
  ['violates', 'its line', `${run(1)}; refund 9`, /no refund/],
  ['conforms', 'its condition is false', `${run(1)}; refund 2`],
]);

const STEPS = 'messages: { open: { line: opening }, close: { line: closing } }';
table('a start-up', 'A-)B: open; A-)B: close', STEPS, [
  ['violates', 'a later fault', 'closing; opening; closing; opening; closing; closing; opening; closing'],
  ['inconclusive', 'correct runs', 'closing; opening; closing', /begins within a run/],
]);

const LOOP = 'loop each use; A->>B: stage; A->>B: publish; end';
table('runs in a loop', LOOP, '', [
  ['inconclusive', 'they may overlap', 'stage; stage; publish; publish', /may overlap/],
  ['violates', 'one lacks a step', 'stage; stage; publish'],
]);

const PAYMENT =
  'Shop->>Bank: charge(id); alt; Bank-->>Shop: approved; Shop-)Depot: ship; else; Bank-->>Shop: declined; end';
table('branches', PAYMENT, '', [
  [
    'violates',
    'the branch that was taken lacks a step',
    'charge id=1; approved id=1; ship id=1; charge id=2; approved id=2',
  ],
  [
    'violates',
    'a step of the other branch',
    'charge id=1; approved id=1; ship id=1; charge id=2; declined id=2; ship id=2',
  ],
  ['noted', 'a branch without lines', 'charge id=1; approved id=1; ship id=1'],
  ['noted', 'a drawn error', 'charge id=1; approved id=1; ship id=1; charge id=2; |10:00:20 ERROR declined id=2'],
  ['inconclusive', 'a branch in other words', 'charge id=1; approved id=1; ship id=1; charge id=2; card expired id=2'],
]);

table('an opt without lines', `${ORDER}; opt; Shop-)Mail: notify; end`, '', [
  ['violates', 'it explains no missing step', withCapture('cache cleaned')],
  ['noted', 'it need not happen', run(1)],
]);

table(
  'constants',
  'A-)B: ask(id); B-)A: Vote(granted=true); A-)C: go',
  'messages: { ask: { line: asking }, Vote: { line: voting }, go: { line: going } }',
  [
    [
      'violates',
      'a field wins over the phrase',
      'asking id=1; voting id=1; going id=1; asking id=2; voting id=2 granted=false; going id=2',
    ],
    ['conforms', 'the phrase gives the constant', 'asking id=1; voting id=1; going id=1'],
  ],
);

table('placeholders', 'A-)B: lock {key} now; A-)B: unlock {key}', '', [
  ['violates', 'another value', 'lock a1 now; unlock a1; lock b2 now; unlock a1'],
  ['noted', 'overlapping runs', 'lock a1 now; lock b2 now; unlock b2; unlock a1'],
]);

const access = (request: string, status: number): string =>
  `|::1 - - [04/Mar/2026:10:01:00 +0000] "${request} HTTP/1.1" ${status} 200`;
const CART = 'Web->>Api: POST /carts; Api-->>Web: 201 Created; Web->>Api: GET /carts/{id}; Api-->>Web: 200 cart';
const cart = (created: number, path = '/carts/7'): string =>
  `${access('POST /carts', created)}; ${access(`GET ${path}`, 200)}`;
table('an access log', CART, '', [
  ['violates', 'another status', `${cart(201)}; ${cart(500, '/carts/8')}`],
  [
    'violates',
    'a longer path is another request',
    `${cart(201)}; ${cart(201, '/carts/8/items')}; ${cart(201, '/carts/9')}`,
  ],
  ['noted', 'a line is a request and its reply', `${cart(201)}; ${cart(201, '/carts/8?full=1')}`],
]);

const POSTED = `{ line: 'POST /orders *" {status}' }`;
const NESTED = 'Web->>Api: POST /orders; Api-)Db: insert; Api-->>Web: 201';
const posted = `inserting; ${access('POST /orders', 201)}`;
table(
  'a request around other arrows',
  NESTED,
  `messages: { POST: ${POSTED}, insert: { line: inserting }, '201': ${POSTED} }`,
  [['inconclusive', 'its line comes last', `${posted}; ${posted}`, /mark the call unobservable/]],
);
table(
  'a reply without its call',
  NESTED,
  `messages: { POST: { unobservable: late }, insert: { line: inserting }, '201': ${POSTED} }`,
  [
    ['violates', 'an error', `${posted}; inserting; ${access('POST /orders', 500)}; ${posted}`],
    ['violates', 'a reply without the insert', `${posted}; ${access('POST /orders', 201)}; ${posted}`],
    ['conforms', 'it is checked', `${posted}; ${posted}`],
  ],
);

table(
  'only a reply',
  'Web->>Api: POST /orders; Api-->>Web: 201',
  `messages: { POST: { unobservable: late }, '201': ${POSTED} }`,
  [
    [
      'inconclusive',
      'an undrawn status does not vanish',
      `${access('POST /orders', 201)}; ${access('POST /orders', 500)}`,
      /status 500/,
    ],
    ['conforms', 'the drawn status', `${access('POST /orders', 201)}; ${access('POST /orders', 201)}`],
  ],
);

for (const label of ['201', 'the new order'])
  table(
    `the reply "${label}" without {status}`,
    `Web->>Api: POST /orders; Api-->>Web: ${label}`,
    `messages: { POST: { unobservable: late }, '${label}': { line: POST /orders } }`,
    [
      [
        'inconclusive',
        'an error does not pass',
        `${access('POST /orders', 201)}; ${access('POST /orders', 500)}`,
        /status 500/,
      ],
      ['conforms', 'a success', `${access('POST /orders', 201)}; ${access('POST /orders', 201)}`],
    ],
  );

table('a negation in a branch', 'A-)B: open; opt not cached; A-)C: fetch; end', '', [
  ['inconclusive', 'it excuses no error', 'open; fetch failed'],
  ['noted', 'it excuses a negation', 'open; not cached: fetch'],
]);

table(
  'a request without a reply arrow',
  'Web->>Api: POST /orders',
  `errors: violate\nmessages: { POST: { line: POST /orders } }`,
  [
    ['violates', 'an error is an undrawn one', `${access('POST /orders', 201)}; ${access('POST /orders', 500)}`],
    ['conforms', 'a success', `${access('POST /orders', 201)}; ${access('POST /orders', 201)}`],
  ],
);

const json = (service: string, msg: string): string => `|${JSON.stringify({ service, msg, id: 1 })}`;
const [PUBLISHED, RECEIVED] = [json('orders', 'publishing created'), json('stock', 'received created')];
table('writers', 'Orders-)Stock: created(id); Stock-)Pay: reserved(id)', '', [
  ['violates', 'a step before the receipt', `${PUBLISHED}; ${json('stock', 'reserved')}; ${RECEIVED}`],
  ['noted', 'a send and its receipt', `${PUBLISHED}; ${RECEIVED}; ${json('stock', 'reserved')}`],
  ['inconclusive', 'a line of a third participant', `${PUBLISHED}; ${json('orders', 'reserved')}`, /"orders" wrote it/],
]);

const MAILED = 'Web-)Shop: order(id); Shop-)Mailer: confirm(id); Shop-)Depot: ship(id)';
const late = (line: string): string => `order id=1; ship id=1; ${line}`;
table('a one-way message that is logged late', MAILED, '', [
  [
    'inconclusive',
    "by its receiver's logger",
    late('shop.mailer: confirm id=1'),
    /`unordered: \[\["confirm\(id\)", "ship\(id\)"\]\]`/,
  ],
  ['inconclusive', 'by its receiver in brackets', late('[Mailer] confirm id=1')],
  ['inconclusive', 'by its receiver as a service', late('confirm id=1 service=mailer')],
  ['inconclusive', 'as it is handled', late('handling confirm id=1')],
  ['violates', 'as it is sent', late('calling confirm id=1')],
  ['violates', 'as it is sent to its receiver', late('request to mailer: confirm id=1')],
  ['violates', 'and twice', 'order id=1; [Mailer] confirm id=1; [Mailer] confirm id=1; ship id=1'],
  ['violates', 'or never', 'order id=1; [Mailer] confirm id=1; ship id=1; order id=2; ship id=2'],
  [
    'violates',
    'beside a fault of another run',
    `${late('[Mailer] confirm id=1')}; order id=2; ship id=2`,
    /never happened/,
  ],
  ['noted', 'or in time', 'order id=1; [Mailer] confirm id=1; ship id=1'],
]);
table('the advice on that message', MAILED, 'unordered: [["confirm(id)", "ship(id)"]]', [
  ['noted', 'gives a pass', late('[Mailer] confirm id=1')],
]);
table(
  'such a message in an `opt`',
  'Web-)Shop: order(id); opt; Shop-)Mailer: confirm(id); end; Shop-)Depot: ship(id)',
  '',
  [['inconclusive', 'after the end of its run', late('[Mailer] confirm id=1'), /"confirm\(id\)", "ship/]],
);
table('a late call', MAILED.replace('Shop-)Mailer', 'Shop->>Mailer'), '', [
  ['violates', 'whoever logs it', late('[Mailer] confirm id=1')],
]);
table('a step of the receiver', 'Web-)Shop: order(id); Shop-)Mailer: confirm(id); Mailer-)Depot: ship(id)', '', [
  ['violates', 'before its receipt', late('[Mailer] confirm id=1')],
]);

table('one label on two routes', 'A-)B: forward; B-)C: forward', '', [
  ['inconclusive', 'no line says which', 'forward; forward', /fits both/],
]);

const VOTE =
  'Leader-)Leader: propose; loop for each follower; Leader->>Follower: append; Follower-->>Leader: stored; end; Leader-)Client: done';
table('a participant that is several nodes', VOTE, '', [
  ['inconclusive', 'the lines do not say which', 'propose; append; append; stored; done; stored', /do not say which/],
]);

table('a time limit', ORDER, "within: { 'reserve .. ship': 3s }", [
  [
    'violates',
    'every run is late',
    withCapture('calling capture orderId=2').replace(/calling ship/g, 'idle; idle; $&'),
  ],
  ['noted', 'the runs are in time', `${run(1)}; ${run(2)}`],
]);

table('other rules', ORDER, `${PHRASES}\nforbid: { refund: refund }`, [
  ['blocked', 'forbid is not checked', `${run(1)}; refund orderId=1`, /"forbid" is not checked/],
]);
table('an arrow that needs review', ORDER, PHRASES.replace('{ line: calling ship }', 'needs review'), [
  ['violates', 'the other arrows are checked', withCapture('cache cleaned')],
  ['inconclusive', 'there is no pass', run(1), /needs review/],
]);

describe('a log with senders and receivers', () => {
  const event = (from: string, to: string, msg: string): string => `|${JSON.stringify({ from, to, msg, orderId: 1 })}`;
  const events = (payer: string): string =>
    [event('Shop', 'Stock', 'reserve'), event(payer, 'Bank', 'capture'), event('Shop', 'Depot', 'ship')].join('; ');

  test('keeps its ends, whatever the phrases say', async () => {
    const binding = 'messages: { reserve: { line: reserve }, capture: { line: capture }, ship: { line: ship } }';
    const outcomeFor = async (payer: string) => (await verdictOfLog(ORDER, logOf(events(payer)), { binding })).outcome;
    expect([await outcomeFor('Shop'), await outcomeFor('Depot')]).toEqual(['conforms', 'violates']);
  });

  test('is found behind much other output', async () => {
    const log = `${'10:00:00 INFO level=info msg="warming up capture"\n'.repeat(5000)}${logOf(events('Shop'))}`;
    expect(resultOf(await verdictOfLog(ORDER, log))).toBe('conforms');
  });

  test("is not one whose only ends are a logger's caller and target", async () => {
    const entry = (step: string): string =>
      `|${JSON.stringify({ service: 'checkout', target: 'shop::orders', message: `calling ${step}` })}`;
    const resultFor = async (...steps: string[]) =>
      resultOf(await verdictOfLog(ORDER, logOf(steps.map(entry).join('; '))));
    expect([await resultFor('reserve', 'capture', 'ship'), await resultFor('reserve', 'ship', 'capture')]).toEqual([
      'noted',
      'violates',
    ]);
  });

  test('is not one whose only ends are those of a mail', async () => {
    const log = logOf(`${run(1)}; mail sent from=a@example.org to=b@example.org; ${run(2)}`);
    expect(resultOf(await verdictOfLog(ORDER, log))).toBe('noted');
  });
});

describe('advice on fields', () => {
  const hintFor = (records: readonly object[]): string => {
    const text = records.map((one) => `${JSON.stringify(one)}\n`).join('');
    return readTraceText(text, 't', { contracts: [contractOf(ORDER)] })
      .diagnostics.map(({ hint }) => hint)
      .join();
  };

  test('names fields whose values are participants', () => {
    const records = ['Stock', 'Bank', 'Depot'].map((server) => ({ orig_h: 'Shop', resp_h: server, msg: 'reserve' }));
    expect(hintFor(records)).toContain('--field sender=orig_h');
  });

  test('does not name the IDs of spans', () => {
    const records = ['reserve', 'capture', 'ship'].map((Name, at) => ({
      ParentID: `a${at}`,
      SpanID: `a${at + 1}`,
      Name,
    }));
    expect(hintFor(records)).not.toContain('--field');
  });
});

describe('several diagrams and files', () => {
  test('each diagram has its own reading of a line', async () => {
    const contracts = [contractOf('A-)B: open; A-)B: capture'), contractOf('C-)D: capture payment; C-)D: close')];
    const text = logOf('open; payment: capture payment=1; close');
    const bytes = async function* () {
      yield await Promise.resolve(Buffer.from(text));
    };
    const trace = readTraceText(text, 't', { contracts }).value;
    const { verdicts } = await checkStream(contracts, { name: 't', bytes }, { complete: true });
    expect(contracts.map((one) => check(one, trace, { complete: true }).outcome)).toEqual(['conforms', 'conforms']);
    expect(verdicts.map(({ outcome }) => outcome)).toEqual(['conforms', 'conforms']);
  });

  const outcomeOf = (shop: string, bank: string): string => {
    const contract = contractOf('Shop->>Bank: charge(id); Bank-->>Shop: approved(id); Shop-)Depot: ship(id)');
    const texts = Object.entries({ 'shop.log': shop, 'bank.log': bank }).map(([source, text]) => ({ source, text }));
    return check(contract, readTraceTexts(texts, { contracts: [contract] }).value, { complete: true }).outcome;
  };
  const SHOP = '10:00:01.100 charge id=1\n10:00:01.500 ship id=1\n';

  test.each([
    ['violates', '10:00:02.900 approved id=1\n10:00:03.000 idle\n'],
    ['inconclusive', '10:00:01.900 approved id=1\n10:00:02.000 idle\n'],
    ['conforms', '10:00:01.300 approved id=1\n10:00:02.000 idle\n'],
    ['inconclusive', '10:00:01 approved id=1\n10:00:02 idle\n'],
  ])('times order two files: %s', (outcome, bank) => {
    expect(outcomeOf(SHOP, bank)).toBe(outcome);
  });

  test.each([
    [
      'the newest line first',
      ['2026-03-04T10:00:03Z ship', '2026-03-04T10:00:02Z capture', '2026-03-04T10:00:01Z reserve'],
    ],
    ['one container after the other', ['a-1 | 10:00:01 reserve', 'a-1 | 10:00:03 ship', 'b-1 | 10:00:02 capture']],
  ])('times order a file with %s', async (_, lines) => {
    expect((await verdictOfLog(ORDER, `${lines.join('\n')}\n`)).outcome).toBe('conforms');
  });
});

describe('one file for each replica', () => {
  const outcomeOf = (...logs: string[]): string => {
    const contract = contractOf('A-)B: open; A-)B: close', STEPS);
    const texts = logs.map((lines, at) => ({ source: `pod-${at}.log`, text: logOf(lines) }));
    return check(contract, readTraceTexts(texts, { contracts: [contract] }).value, { complete: true }).outcome;
  };

  test('each has its own runs', () => {
    expect(outcomeOf('opening; closing; opening; closing', 'opening; closing')).toBe('conforms');
    expect(outcomeOf('opening; closing; closing', 'opening')).toBe('violates');
  });
});

test('a run that lacks its end is incomplete only if the last line has no line break', async () => {
  const log = logOf(`${run(1)}; calling reserve orderId=2`);
  const [whole, cut] = [await verdictOfLog(ORDER, log), await verdictOfLog(ORDER, log.trimEnd())];
  expect([whole.outcome, cut.outcome]).toEqual(['violates', 'incomplete']);
  expect(said(whole)).toContain('--partial');
});

test('a line that is too long is an error only if it has a label', () => {
  const options = { contracts: [contractOf(ORDER)], lineCharsMax: 200 };
  const errorsOf = (start: string) =>
    readTraceText(logOf(`${run(1)}; ${start} ${'x'.repeat(300)}`), 't', options).diagnostics.filter(
      ({ severity }) => severity === 'error',
    );
  expect([errorsOf('dump').length, errorsOf('calling capture').length]).toEqual([0, 1]);
});

describe('a phrase', () => {
  test.each([
    ['from * m{Mid},', 'from a meter (d0, m41, x)', { Mid: '41' }],
    ['user="{name}"', 'user="Ada L" ok', { name: 'Ada L' }],
    ['{a}:{b} up', 'node 10.0.0.1:80 up', { a: '10.0.0.1', b: '80' }],
    ['entries={list}', 'entries=[7,8] x', { list: '[7,8]' }],
    ['GET /carts/{id}', 'GET /carts/7?full=1', { id: '7' }],
    ['GET /carts/{id}', 'GET /carts/7/items', undefined],
    ['a.c (x)', 'abc (x)', undefined],
    ['支付 {id}', '开始支付 7', { id: '7' }],
  ])('%s in %s', (phrase, text, values) => {
    const found = compilePhrase(phrase)(text);
    expect(found && Object.fromEntries(found.values)).toEqual(values);
  });

  test('never goes back, so a phrase that would take ages as a regular expression ends', () => {
    const text = `zz ${'a a.'.repeat(50_000)}`;
    expect(compilePhrase(`${'a*'.repeat(40)}zz`)(text)).toBeUndefined();
    expect(compilePhrase(`${'{v}.'.repeat(40)}zz`)(`zz ${'a.'.repeat(20_000)}`)).toBeUndefined();
  });
});
