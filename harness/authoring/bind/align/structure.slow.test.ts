import { describe, expect, test } from '@jest/globals';
import { parse } from 'yaml';
import { check } from '../../../checking/driver/index.ts';
import { compileContract } from '../../../sources/index.ts';
import { readBinding } from '../../../core/contract/index.ts';
import { readDocument } from '../../../notations/index.ts';
import { simulatedSpans } from '../../../testing/index.ts';
import { createRecorder, type Trace } from '../../../core/trace/index.ts';
import { firstBinding } from '../index.ts';

const { http, internal, par, publish, redis, seq, sql, traceOf } = simulatedSpans;
type Action = ReturnType<typeof seq>;

const NOISE = [http('api GET /healthz'), http('api GET /healthz'), http('api GET /stats', sql('SELECT 1 FROM orders'))];
const runs = (request: (n: number) => Action | Action[], first = 1) =>
  traceOf(Array.from({ length: 6 }, (_, n) => [...NOISE, request(first + n)].flat()).flat());

function bind(source: string, sample: Trace) {
  const diagram = readDocument(`sequenceDiagram\n${source}\n`, 'flow.mmd').value[0]!;
  const binding = firstBinding(diagram, sample);
  const read = readBinding(binding.text, 'flow.bindings.yaml');
  const compiled = compileContract(diagram, read.value);
  expect([...read.diagnostics, ...compiled.diagnostics].filter(({ severity }) => severity === 'error')).toEqual([]);
  return { ...binding, yaml: parse(binding.text), outcome: (trace: Trace) => check(compiled.value, trace).outcome };
}

describe('order', () => {
  const DIAGRAM = 'User->>API: Buy\nAPI->>DB: Save draft\nAPI->>DB: Finalize\nAPI-->>User: Done';
  const [insert, update] = [sql('INSERT INTO orders'), sql('UPDATE orders')];

  test('decides between calls that the words cannot distinguish, and is marked', () => {
    const { yaml, text, orderOnly, outcome } = bind(
      DIAGRAM,
      runs(() => http('api POST /purchases', insert, update)),
    );
    expect(yaml.messages).toEqual({ Buy: 'POST /purchases', 'Save draft': 'INSERT orders', Finalize: 'UPDATE orders' });
    expect(orderOnly).toEqual(expect.arrayContaining([3, 4]));
    expect(text).toMatch(/Save draft: .*ORDER ONLY, could also be UPDATE orders/);
    expect(outcome(runs(() => http('api POST /purchases', update, insert)))).toBe('violates');
  });

  test('does not override distinctive words, so a bug in the sample is reported', () => {
    const { yaml, sample, orderOnly } = bind(
      'User->>API: Pay\nAPI->>Bank: Authorize card\nBank-->>API: ok\nAPI->>Bank: Capture funds\nBank-->>API: ok',
      runs(() => http('api POST /pay', http('bank POST /captures'), http('bank POST /authorizations'))),
    );
    expect(yaml.messages['Authorize card']).toBe('POST /authorizations');
    expect([sample?.outcome, orderOnly]).toEqual(['violates', []]);
  });

  test('maps two arrows to a statement that runs twice', () => {
    const { yaml, sample } = bind(
      DIAGRAM,
      runs(() => http('api POST /buy', update, update)),
    );
    expect(yaml.messages).toMatchObject({ 'Save draft': 'UPDATE orders', Finalize: 'UPDATE orders' });
    expect(sample?.outcome).toBe('conforms');
  });
});

describe('fragments', () => {
  test('a cache miss inside a loop is mapped, with IDs that the sample lacks', () => {
    const item = (id: number, isMiss: boolean, fills = true) =>
      seq(
        redis(`GET p:sku${id}`),
        ...(isMiss ? [sql('SELECT 1 FROM t'), fills ? redis(`SET p:sku${id}`) : seq()] : []),
      );
    const request = (n: number) => http(`api GET /quotes/${n}`, item(n, n % 3 === 0), item(n + 1, n % 2 === 0));
    const { yaml, outcome } = bind(
      `User->>API: Open basket
       loop each item
         API->>Cache: Try the price
         alt hit
           Cache-->>API: Price
         else miss
           Cache-->>API: Nothing
           API->>Database: Ask for it
           API->>Cache: Remember it
         end
       end
       API-->>User: Total`,
      runs(request),
    );
    expect(yaml.messages).toMatchObject({ 'Try the price': 'GET p:*', 'Remember it': 'SET p:*' });
    expect(outcome(runs(request, 100))).toBe('conforms');
    expect(outcome(runs((n) => http(`api GET /quotes/${n}`, item(n, true, false))))).toBe('violates');
  });

  const ALT = `User->>API: Apply
    alt rejected
      API->>DB: Note refusal
      API-->>User: Sorry (409)
    else accepted
      API->>DB: Note consent
      API-->>User: Welcome (201)
    end`;
  const apply = (status: number, table: string) => http(`api POST /apply ${status}`, sql(`UPDATE ${table}`));

  test('the status of a branch decides which call belongs to it', () => {
    const { yaml } = bind(
      ALT,
      runs((n) => (n % 3 ? apply(201, 'a') : apply(409, 'b'))),
    );
    expect(yaml.messages).toMatchObject({ 'Note refusal': 'UPDATE b', 'Note consent': 'UPDATE a' });
  });

  test('two branches can make the same call', () => {
    expect(
      bind(
        ALT,
        runs((n) => apply(n % 3 ? 201 : 409, 'a')),
      ).sample?.outcome,
    ).toBe('conforms');
  });

  test('a branch that the sample never takes stays open', () => {
    expect(
      bind(
        ALT,
        runs(() => apply(201, 'a')),
      ),
    ).toMatchObject({ open: [4], unobservable: [], sample: { outcome: 'conforms' } });
  });

  test('a happy path gets its scope as a suggestion, not as an entry', () => {
    const { text, sample } = bind(
      'User->>API: Apply\nAPI->>DB: Note\nAPI-->>User: Welcome',
      runs((n) => (n % 3 ? apply(201, 'a') : http('api POST /apply 409'))),
    );
    expect(text).toContain('\n# entryStatus: OK\n');
    expect(sample).toMatchObject({ outcome: 'violates', conforming: 4 });
  });

  test('parallel calls to services with unrelated names are identified by their children', () => {
    const { yaml } = bind(
      'User->>API: Search\npar\nAPI->>Ranker: Rank\nRanker->>Cache: Weights\nand\nAPI->>Finder: Match\nFinder->>DB: Scan\nend',
      runs(() =>
        http('api GET /search', par(http('zeus GET /a', sql('SELECT 1 FROM t')), http('hera GET /b', redis('GET w')))),
      ),
    );
    expect(yaml.participants).toMatchObject({ Ranker: 'hera', Finder: 'zeus' });
  });
});

describe('arrows', () => {
  test('solid replies, self-messages and human actions', () => {
    const request = (...steps: Action[]) => runs(() => http('api POST /sessions', ...steps));
    const [select, sign] = [sql('SELECT 1 FROM users'), internal('signToken')];
    const { yaml, sample, outcome } = bind(
      `actor Alice
       Alice->>Browser: Types password
       Browser->>API: Log in
       API->>DB: Find user
       DB->>API: Row
       API->>API: Compare hashes
       API->>API: Sign the token
       API->>Browser: Cookie
       Browser->>Alice: Shows home page`,
      request(select, sign),
    );
    expect(yaml.messages).toEqual({
      'Types password': { unobservable: 'human action' },
      'Log in': 'POST /sessions',
      'Find user': 'SELECT users',
      Row: { reply: true },
      'Compare hashes': { unobservable: expect.stringContaining('internal step') },
      'Sign the token': 'signToken',
      Cookie: { reply: true },
      'Shows home page': { unobservable: 'shown to a person' },
    });
    expect(sample?.outcome).toBe('conforms');
    expect(outcome(request(sign, select))).toBe('violates');
  });

  test.each([
    ['drawn', 'API-)Queue: Announce\nQueue-)Notifier: Hand over'],
    ['drawn with an acknowledgement', 'API->>Queue: Announce\nQueue-->>API: ack\nQueue-->>Notifier: Hand over'],
    ['not drawn', 'API-)Notifier: Announce'],
  ])('a broker that is %s', (_, hops) => {
    const request = (mailer: Action) => runs(() => http('api POST /join', publish('user.created', { mailer })));
    const { yaml, sample, outcome } = bind(
      `User->>API: Join\n${hops}\nNotifier->>DB: Log mail\nAPI-->>User: Done`,
      request(sql('INSERT INTO mails')),
    );
    expect([yaml.participants.Notifier, sample?.outcome]).toEqual(['mailer', 'conforms']);
    expect(outcome(request(seq()))).toBe('violates');
  });

  test('a dashed call can have a reply', () => {
    const { yaml, sample } = bind(
      'User->>API: Buy\nAPI-->>Bank: Charge\nBank-->>API: Receipt',
      runs(() => http('api POST /buy', http('bank POST /charges'))),
    );
    expect([yaml.messages.Charge, sample?.outcome]).toEqual([{ match: 'POST /charges', call: true }, 'conforms']);
  });

  test('arrows with the same label get a list, even if one of them has no events', () => {
    const { yaml } = bind(
      'User->>API: Buy\nAPI->>DB: Write\nopt gift\nAPI->>DB: Write\nend',
      runs(() => http('api POST /buy', sql('INSERT INTO a'))),
    );
    expect(yaml.messages.Write).toEqual(['INSERT a', { times: 1 }]);
  });

  test('two drawn databases can have one traced name', () => {
    const { yaml, sample } = bind(
      'User->>API: Buy\nAPI->>Orders DB: Save\nAPI->>Stock: Take\nStock->>Stock DB: Lower',
      runs(() => http('api POST /buy', sql('INSERT INTO a'), http('stock POST /take', sql('UPDATE b')))),
    );
    expect(yaml.participants).toMatchObject({ 'Orders DB': 'postgresql', 'Stock DB': 'postgresql' });
    expect(sample?.outcome).toBe('conforms');
  });

  test('a call that the sample skips is not excused', () => {
    const { open, unobservable, sample } = bind(
      'User->>API: Buy\nAPI->>DB: Load cart\nAPI->>DB: Save invoice\nAPI-->>User: Done',
      runs(() => http('api POST /buy', sql('INSERT INTO invoices'))),
    );
    expect([open, unobservable, sample?.outcome]).toEqual([[3], [], 'violates']);
  });

  test('a drawn request may gain a prefix, but is never mapped to another request', () => {
    const { yaml, open } = bind(
      'User->>API: POST /buy\nAPI->>Bank: POST /charges',
      runs(() => http('api POST /api/v1/buy', http('bank POST /refunds'))),
    );
    expect([yaml.messages, open]).toEqual([{ 'POST /buy': 'POST /api/v1/buy' }, [3]]);
  });

  test('a diagram of another flow is not bound', () => {
    const { yaml, sample } = bind(
      'User->>API: Reset password\nAPI->>Mailer: Send link\nMailer->>SMTP: Deliver',
      runs(() => []),
    );
    expect([yaml, sample?.outcome]).toEqual([null, 'vacuous']);
  });
});

describe('instances', () => {
  test('a flow of several requests is keyed by the ID that they share', () => {
    const add = (n: number) => http(`api PUT /carts/${n}/items`, sql('INSERT INTO items'));
    const pay = (n: number) => http(`api POST /carts/${n}/payment`, http('bank POST /charges'));
    const { yaml, sample, outcome } = bind(
      'User->>API: Choose\nAPI->>DB: Keep\nAPI-->>User: ok\nUser->>API: Finish\nAPI->>Bank: Charge\nAPI-->>User: ok',
      runs((n) => [add(n), pay(n)]),
    );
    expect(yaml).toMatchObject({ instance: 'id', messages: { Choose: 'PUT /carts/{id}/items' } });
    expect(sample).toMatchObject({ outcome: 'conforms', instances: 6 });
    expect(outcome(runs((n) => [pay(n), add(n)]))).toBe('violates');
  });

  test.each([true, false])('concurrent native requests are mapped by their parents (trace IDs: %s)', (hasIds) => {
    const recorder = createRecorder();
    const ids = (n: number) => (hasIds ? { traceId: `t${n}` } : {});
    const calls = [0, 1, 2].map((n) =>
      recorder.message({ from: 'edge', to: 'core', label: `PUT /jobs/${n}`, ...ids(n) }),
    );
    for (const label of ['alpha', 'omega'])
      for (const [n, parent] of calls.entries())
        recorder.reply(recorder.message({ from: 'core', to: 'disk', label, parent, ...ids(n) }), ids(n));
    for (const [n, call] of calls.entries()) recorder.reply(call, ids(n));
    recorder.end();
    const { yaml, sample } = bind(
      'A->>Core: Start a job\nCore->>C: First\nC->>Core: Fine\nCore->>C: Second\nCore->>A: Over',
      recorder.trace(),
    );
    expect(yaml.messages).toMatchObject({ First: 'alpha', Second: 'omega', Over: { reply: true } });
    expect(sample).toMatchObject({ outcome: 'conforms', instances: 3 });
  });
});
