import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { check } from '../../checking/driver/index.ts';
import { compileContract } from '../../sources/index.ts';
import { readBinding, type Contract } from '../../core/contract/index.ts';
import type { Diagram } from '../../core/diagram/index.ts';
import { readDocument } from '../../notations/index.ts';
import { readTraceText, type Trace } from '../../core/trace/index.ts';
import { remarksOf, neverSeen } from '../../core/verdict/index.ts';
import { describeUnmatched, firstBinding, unmatchedLines } from './index.ts';
import { caseCount } from '../../testing/jest/case-count.ts';

const unmatchedText = (...given: Parameters<typeof describeUnmatched>): string =>
  unmatchedLines(describeUnmatched(...given))
    .map((line) => `${line}\n`)
    .join('');

function drawn(...lines: string[]): Diagram {
  const [diagram] = readDocument(`sequenceDiagram\n${lines.join('\n')}\n`, 'drawing.mmd').value;
  if (diagram === undefined) throw new Error('nothing is drawn');
  return diagram;
}

/**
 * Builds a trace from lines `from > to kind label | attributes`. A reply belongs to the latest open call to its sender.
 */
function traced(...lines: string[]): Trace {
  const open: { readonly id: string; readonly from: string; readonly to: string }[] = [];
  const events = lines.map((line, index) => {
    const [head = '', attributes = ''] = line.split(' | ');
    const [, from = '', to = '', kind = '', label = ''] = /^(\S+) > (\S+) (\S+) ?(.*)$/u.exec(head) ?? [];
    const id = `e${index}`;
    const at = open.findLastIndex((call) => call.from === to && call.to === from);
    const served = open.findLast((call) => call.to === from);
    const answered = kind === 'reply' ? open.splice(at, 1)[0] : undefined;
    if (kind === 'call') open.push({ id, from, to });
    return {
      ...{ seq: index + 1, from, to, kind, label, id },
      ...(answered === undefined ? {} : { replyTo: answered.id, status: 200 }),
      ...(kind === 'reply' || served === undefined ? {} : { parent: served.id }),
      ...(attributes === ''
        ? {}
        : { attributes: Object.fromEntries(attributes.split(' ').map((pair) => pair.split('='))) }),
    };
  });
  const all = [{ kind: 'begin' }, ...events, { kind: 'end', seq: events.length + 1 }];
  const { value, diagnostics } = readTraceText(all.map((event) => JSON.stringify(event)).join('\n'), 'trace.ndjson');
  if (diagnostics.length > 0) throw new Error(JSON.stringify(diagnostics));
  return value;
}

const bound = (diagram: Diagram, trace: Trace): string => firstBinding(diagram, trace, { isOneOfSeveral: false }).text;

/** The binding without its comments. */
const entries = (text: string): string =>
  text
    .split('\n')
    .map((line) => line.replace(/ *# .*$/u, ''))
    .filter((line) => line.trim() !== '')
    .join('\n');

function verdictWith(diagram: Diagram, trace: Trace, text: string): string {
  const read = readBinding(text, 'first.bindings.yaml');
  const compiled = compileContract(diagram, read.value);
  expect([...read.diagnostics, ...compiled.diagnostics].filter(({ severity }) => severity === 'error')).toEqual([]);
  return check(compiled.value, trace).outcome;
}

const unseenIn = (contract: Contract, trace: Trace): ReadonlySet<number> =>
  new Set(neverSeen(check(contract, trace)).map(({ index }) => index));

/** The hints that `check` prints at the end. */
function hints(diagram: Diagram, trace: Trace): string {
  const contract = compileContract(diagram, []).value;
  const unseen = unseenIn(contract, trace);
  return unmatchedText(diagram, contract, trace, { unseen, bindingFile: 'f', command: 'c' });
}

const LOGIN = drawn('Browser->>Api: POST /login', 'Api->>Db: find user', 'Db-->>Api: OK', 'Api-->>Browser: 200');
const LOGIN_ELSEWHERE = traced(
  'web-client > gateway call POST /login',
  'gateway > postgres call SELECT users',
  'postgres > gateway reply row',
  'gateway > web-client reply done',
);

describe('the login of the README, in a system with other names', () => {
  test('is bound without help, and conforms', () => {
    const text = bound(LOGIN, LOGIN_ELSEWHERE);
    expect(entries(text)).toBe(
      [
        'participants:',
        '  Browser: web-client',
        '  Api: gateway',
        '  Db: postgres',
        'messages:',
        '  find user: SELECT users',
        'closed: writes',
      ].join('\n'),
    );
    expect(verdictWith(LOGIN, LOGIN_ELSEWHERE, text)).toBe('conforms');
  });

  test('a check without a binding ends with suggested entries', () => {
    const contract = compileContract(LOGIN, []).value;
    const text = unmatchedText(LOGIN, contract, LOGIN_ELSEWHERE, {
      unseen: unseenIn(contract, LOGIN_ELSEWHERE),
      bindingFile: 'login.bindings.yaml',
      command: 'asdrawn bind',
    });
    expect(text).toMatch(
      /line 3 {2}Api -> Db: find user\n +1 × gateway → postgres {2}call {2}SELECT users {2}similarity 0\.\d\d/,
    );
    expect(text).toMatch(/line 2 {2}Browser -> Api: POST \/login: matches with the participant names below/);
    expect(text).toMatch(/add to login.bindings.yaml, or run: asdrawn bind\n {2}participants:/);
  });

  test('the suggestions follow the structure if no word is the same', () => {
    const diagram = drawn('Dev->>Api: create pod', 'Api->>Db: write', 'Db-->>Api: ok', 'Api-->>Dev: ok');
    const trace = traced('x > hub call create pod', 'hub > y call store', 'y > hub reply ok', 'hub > x reply ok');
    expect(hints(diagram, trace)).toMatch(/Api -> Db: write\n +1 × hub → y {2}call {2}store/);
  });

  test('a check in which every arrow is matched prints no hints', () => {
    const read = readBinding(bound(LOGIN, LOGIN_ELSEWHERE), 'first.bindings.yaml');
    const contract = compileContract(LOGIN, read.value).value;
    expect(
      unmatchedText(LOGIN, contract, LOGIN_ELSEWHERE, {
        unseen: unseenIn(contract, LOGIN_ELSEWHERE),
        bindingFile: 'f',
        command: 'c',
      }),
    ).toBe('');
  });
});

describe('an arrow that is reported as missing', () => {
  const ORDER = drawn('U->>A: start', 'A->>B: create order', 'B-->>A: 201', 'A-->>U: 200');

  test.each<[string, string, string]>([
    ['label', 'A > B call create oder', 'A → B  create oder  is similar (its label differs)'],
    ['kind', 'A > B async create order', 'A → B  create order  is similar (its kind differs: async)'],
    ['receiver', 'A > Bee call create order', 'A → Bee  create order  is similar (its receiver differs)'],
    ['sender', 'Ay > B call create order', 'Ay → B  create order  is similar (its sender differs)'],
  ])('gets a hint about an event that differs only in its %s', (_, event, expected) => {
    const trace = traced('U > A call start', event, 'A > U reply 200');
    const verdict = check(compileContract(ORDER, []).value, trace);
    expect(verdict).toMatchObject({ outcome: 'violates', arrows: { 1: { status: 'violates', events: 0 } } });
    expect(neverSeen(verdict).map(({ index }) => index)).toEqual([1, 2]);
    expect(remarksOf(verdict)[0]).toMatch(/^never seen in this trace: line 3 "create order", line 4 "201"/);
    expect(hints(ORDER, trace)).toContain(`    trace.ndjson:3  ${expected}\n`);
  });

  test('gets no hint about an event that differs in several ways, or that another arrow consumes', () => {
    const text = hints(
      drawn('U->>A: start', 'A->>B: create order', 'A->>B: create orders', 'A-->>U: 200'),
      traced('U > A call start', 'C > D call create order', 'A > B call create orders', 'A > U reply 200'),
    );
    expect(text).not.toContain('is similar');
  });

  test('gets no hint if the violation already names that event', () => {
    const diagram = drawn('A->>B: one', 'B->>C: two', 'C->>D: three');
    const trace = traced('A > B async one', 'B > C async two', 'B > C async two', 'C > D async three');
    expect(neverSeen(check(compileContract(diagram, []).value, trace))).toEqual([]);
  });
});

describe('an event that an arrow consumes', () => {
  const SHOP = drawn(
    'A->>B: start',
    'loop items',
    'B->>B: reserve item',
    'end',
    'opt slow',
    'B->>B: queue item',
    'end',
    'B->>A: done',
  );

  test.each([
    ['under their drawn names', 'A', 'B'],
    ['under other names', 'client', 'shop B'],
  ])('is proposed for no other arrow, participants %s', (_, a, b) => {
    const trace = traced(
      ...['A > B call start', 'B > B self reserve item', 'B > A async done'].map((line) =>
        line.replace(/\b[AB]\b/gu, (name) => (name === 'A' ? a : b.replace(' ', ''))),
      ),
    );
    expect(bound(SHOP, trace)).not.toMatch(/reserve item/);
    expect(hints(SHOP, trace)).not.toMatch(/queue item.*\n.*reserve item/);
  });

  test('gives no hint for a run that took another branch', () => {
    expect(hints(SHOP, traced('A > B call start', 'B > B self reserve item', 'B > A async done'))).toBe('');
  });

  test('does not prevent other events of its class from being proposed', () => {
    const trace = traced(
      'A > B call start',
      'B > B self reserve item',
      'B > B self put item into queue',
      'B > A async done',
    );
    expect(hints(SHOP, trace)).toMatch(/queue item\n +1 × B → B {2}self {2}put item into queue/);
  });
});

describe('participants', () => {
  test('a participant that only replies is still found in the trace', () => {
    const text = bound(
      drawn('Shop->>Payment: pay', 'Payment-->>Shop: OK', 'Shop->>Stock: reserve'),
      traced('Payment > Shop reply fine', 'Shop > Stock async reserve'),
    );
    expect(text).not.toContain('Payment: not found in the trace');
  });

  test('that resemble nothing in the trace are listed in comments, not guessed', () => {
    const text = bound(
      drawn('Alice->>Bob: hello'),
      traced('x1 > y1 async boot', 'z1 > w1 async halt', 'w1 > x1 async go'),
    );
    expect(entries(text)).toBe('');
    expect(text).toMatch(/# participants:\n {2}# Alice: /);
  });

  test('that share a word with a traced name are mapped to it', () => {
    const trace = traced('mobile-app > orders-service call create', 'orders-service > mobile-app reply ok');
    expect(bound(drawn('App->>Order Service: create order'), trace)).toMatch(/Order Service: orders-service/);
  });
});

describe('parameters', () => {
  const diagram = drawn(
    'Shop->>Store: POST /orders',
    'Shop->>Store: PUT /orders/{id}/pay',
    'Shop->>Store: GET /orders/my-order-xxx',
  );
  const trace = traced(
    ...['a17', 'b23', 'c99'].flatMap((order) => [
      `Shop > Store call POST /orders | order.id=${order} region=eu`,
      'Store > Shop reply ok',
      `Shop > Store call PUT /orders/${order}/pay | order.id=${order} region=eu`,
      'Store > Shop reply ok',
      `Shop > Store call GET /orders/${order} | order.id=${order} region=eu`,
      'Store > Shop reply ok',
    ]),
  );

  test('the attribute that varies with a placeholder becomes the instance key', () => {
    const text = bound(diagram, trace);
    expect(entries(text)).toMatch(/^parameters:\n {2}order: order\.id\ninstance: order/);
    expect(firstBinding(diagram, trace)).toMatchObject({ matched: 3, sample: { outcome: 'conforms', instances: 3 } });
  });

  test('an attribute that only the first request has is the key of everything that it causes', () => {
    const diagram = drawn('Web->>Shop: buy', 'Shop->>Bank: charge', 'Bank-->>Shop: ok', 'Shop-->>Web: done');
    const trace = traced(
      ...['7', '8', '9'].flatMap((order) => [
        `Web > Shop call buy | order.id=${order}`,
        'Shop > Bank call charge',
        'Bank > Shop reply ok',
        'Shop > Web reply done',
      ]),
    );
    expect(entries(bound(diagram, trace))).toContain('parameters:\n  order: order.id\ninstance: order');
  });

  test('are requested only if runs overlap and nothing distinguishes them', () => {
    const order = drawn('Web-)Shop: order', 'Shop-)Mail: note');
    const [first, last] = ['Web > Shop async order', 'Shop > Mail async note'];
    const mixed = firstBinding(order, traced(first, first, last, last));
    expect(mixed.areRunsMixed).toBe(true);
    expect(mixed.text).toContain('# instance: runs overlap');
    expect(firstBinding(order, traced(first, last, first, last)).areRunsMixed).toBe(false);
    const told = traced(`${first} | order=a1`, `${first} | order=b2`, `${last} | order=a1`, `${last} | order=b2`);
    expect(firstBinding(order, told).areRunsMixed).toBe(false);
  });

  test('a constant attribute is not an instance key', () => {
    expect(bound(diagram, trace)).not.toMatch(/region/);
  });
});

describe('arrows', () => {
  test('with equal labels are distinguished by the calls that they are nested in', () => {
    const diagram = drawn(
      'A->>S: create',
      'S->>D: write',
      'D-->>S: ok',
      'S-->>A: ok',
      'A->>S: close',
      'S->>D: write',
      'D-->>S: ok',
      'S-->>A: ok',
    );
    const trace = traced(
      ...['A > S call create', 'S > D call PUT /accounts', 'D > S reply ok', 'S > A reply ok'],
      ...['A > S call close', 'S > D call PUT /archive', 'D > S reply ok', 'S > A reply ok'],
    );
    expect(entries(bound(diagram, trace))).toMatch(/write:\n {4}- PUT \/accounts\n {4}- PUT \/archive/);
    expect(verdictWith(diagram, trace, bound(diagram, trace))).toBe('conforms');
  });

  test('that are relayed are left open, and not mapped to one of their hops', () => {
    const diagram = drawn('Store-)Worker: notify job');
    const trace = traced(
      ...[1, 2, 3].flatMap((id) => [
        `Store > Bus async job changed | msg.id=m${id}`,
        `Bus > Worker async job event | msg.id=m${id}`,
      ]),
    );
    const text = bound(diagram, trace);
    expect(entries(text)).not.toContain('notify job');
    expect(text).toContain('# line 2, Store -> Worker: no matching event');
  });

  test('that fit several classes of events get a commented entry for each', () => {
    const text = bound(drawn('A->>B: sync'), traced('A > B async pull', 'A > B async push'));
    expect(entries(text)).toBe('');
    expect(text).toMatch(/# line 2, A -> B: no matching event.*\n {2}# sync: pull\n {2}# sync: push\n/);
  });

  test('whose participants exchange no events are suggested as unobservable', () => {
    const text = bound(drawn('A->>B: p', 'B->>C: think'), traced('A > B async p', 'C > A async q'));
    expect(text).toMatch(/# line 3, B -> C: no matching event.*\n {2}# think: \{ unobservable: why \}/);
  });

  test('of a list of steps are proposed in comments, and each step is unobservable until it is bound, so it cannot pass', () => {
    const [diagram] = readDocument(
      '# How\n\n1. The client creates an order at the shop.\n2. Then it rests.\n',
      'steps.md',
    ).value;
    if (diagram === undefined) throw new Error('no steps');
    const trace = traced('client > shop call create order', 'shop > client reply ok');
    const text = bound(diagram, trace);
    expect(text).toMatch(
      /1:\n +drawn: .+\n +unobservable: not bound yet\n +# show:\n +# - client -> shop: create order/,
    );
    expect(verdictWith(diagram, trace, text)).toBe('vacuous');
  });
});

/** Strings that need escaping in YAML, CEL, addresses or paths. */
const awkward = fc.oneof(
  {
    weight: 3,
    arbitrary: fc.constantFrom(
      'write',
      'GET /a/{id}',
      'POST /b/my-x-xxx',
      'bind pod',
      'true',
      'null',
      '*x',
      '&a',
      '!b',
      '- c',
      'a: b',
      'a #b',
      '{x}',
      '[y]',
      '"q"',
      "it's",
      '%',
      '@at',
      '? k',
      'A -> B: x',
      'A --> B',
      'x\\',
      '__proto__',
      'constructor',
      '…',
      '123',
      '1e3',
      '0x1f',
      '~',
      'yes',
      'd&amp;e',
    ),
  },
  { weight: 2, arbitrary: fc.string({ minLength: 0, maxLength: 12, unit: 'grapheme' }) },
);
const name = fc.constantFrom('A', 'B', 'Api Server', 'x: y', 'C -> D', 'é', 'null');

const arbitraryDiagram: fc.Arbitrary<Diagram> = fc
  .array(
    fc.record({ from: name, to: name, text: awkward, line: fc.constantFrom('solid' as const, 'dashed' as const) }),
    { minLength: 1, maxLength: 7 },
  )
  .map((messages) => ({
    ...{ name: 'drawn', file: 'drawn.mmd', dialect: 'mermaid' as const },
    participants: [...new Set(messages.flatMap(({ from, to }) => [from, to]))].map((id) => ({
      id,
      label: id,
      kind: 'participant' as const,
      at: { line: 1, column: 1 },
    })),
    messages: messages.map((message, index) => ({
      ...message,
      head: 'arrow' as const,
      at: { line: index + 2, column: 1 },
    })),
    items: messages.map((_, message) => ({ message })),
    ...{ fragments: [], notes: [], activations: [], steps: [] },
  }));

const arbitraryTrace: fc.Arbitrary<Trace> = fc
  .array(
    fc.record({
      ...{
        from: name,
        to: name,
        label: awkward,
        kind: fc.constantFrom('call' as const, 'async' as const, 'self' as const),
      },
      attributes: fc.dictionary(
        fc.constantFrom('pod.name', 'job', 'http.x', 'a-b', 'x.y-z', '__proto__', 'true', 'order_id'),
        fc.oneof(awkward, fc.nat(3)),
      ),
    }),
    { maxLength: 12 },
  )
  .map((events) => ({
    events: events.map((event, index) => ({
      event: { ...event, seq: index + 1, id: String(index) },
      source: 't',
      line: index + 1,
    })),
    ...{ begun: true, ended: true },
  }));

describe('for any diagram and trace', () => {
  test('the generated binding parses and compiles without errors', async () => {
    await fc.assert(
      fc.property(arbitraryDiagram, arbitraryTrace, fc.boolean(), (diagram, trace, isOneOfSeveral) => {
        const { text } = firstBinding(diagram, trace, { isOneOfSeveral });
        const read = readBinding(text, 'first.bindings.yaml');
        const compiled = compileContract(diagram, read.value);
        const errors = [...read.diagnostics, ...compiled.diagnostics].filter(
          ({ severity, file }) => severity === 'error' && file === 'first.bindings.yaml',
        );
        expect([errors, text]).toEqual([[], text]);
        check(compiled.value, trace);
      }),
      { numRuns: caseCount(30, 300), seed: 11 },
    );
  });

  test('control characters in a diagram or trace never reach the terminal', () => {
    const trace = traced('A > B call x\u001b[31m/1', 'B > A reply ok');
    const diagram = drawn('A->>B: \u001b[2Jask');
    const contract = compileContract(diagram, []).value;
    expect(
      unmatchedText(diagram, contract, trace, { unseen: unseenIn(contract, trace), bindingFile: 'f', command: 'c' }),
    ).not.toMatch(/\u001b/);
    expect(bound(diagram, trace)).not.toMatch(/\u001b/);
  });
});

test('an event that one arrow consumes is not proposed for another, even in a different branch', () => {
  const diagram = drawn(
    'Shop->>Bank: charge',
    'alt paid',
    'Bank->>Shop: payment accepted',
    'else not paid',
    'Bank->>Shop: payment declined',
    'end',
  );
  const trace = traced('shop > bank async charge', 'bank > shop async PaymentAcceptedV2');
  expect(entries(bound(diagram, trace))).toBe('messages:\n  payment accepted: PaymentAcceptedV2');
});

describe('an event that matches its arrow, but is not nested in the drawn call', () => {
  const diagram = drawn('A->>B: go', 'B->>C: x', 'B-->>A: done');
  const contract = compileContract(diagram, []).value;
  const tell = (trace: Trace): string =>
    unmatchedText(diagram, contract, trace, {
      unseen: unseenIn(contract, trace),
      bindingFile: 'd.bindings.yaml',
      command: 'bind',
    });

  test('gets a hint that names that call, which is listed first', () => {
    const lines = tell(traced('z > b call other', 'b > c call x')).split('\n');
    expect(lines.slice(1, 5)).toEqual([
      '  line 2  A -> B: go',
      '        1 × z → b  call  other  similarity 0.18',
      '  line 3  B -> C: x',
      '    trace.ndjson:3  b → c  x  matches, but is not nested in line 2 "go", which no event matched',
    ]);
  });

  test('also if that call was matched', () => {
    expect(tell(traced('a > b call go', 'z > b call other', 'b > c call x'))).toContain(
      'trace.ndjson:4  b → c  x  matches, but is not nested in line 2 "go", according to its `parent`',
    );
  });
});

describe('a participant with several names in the trace', () => {
  const SHOP = drawn('Shop-)Worker: job', 'Worker->>Stock: pick', 'Stock-->>Worker: OK', 'Shop->>Stock: release');
  const run = (order: number, worker: string): readonly string[] => [
    `shop > ${worker} async do job | order.id=${order}`,
    `${worker} > stock call POST /picks | order.id=${order}`,
    `stock > ${worker} reply 201`,
    `shop > stock call DELETE /picks/${order}-cup | order.id=${order}`,
    'stock > shop reply 204',
  ];
  const trace = traced(...run(11, 'worker-1'), ...run(12, 'worker-2'), ...run(13, 'worker-1'));

  test('keeps them as members, and the variable parts of their requests become wildcards', () => {
    const text = bound(SHOP, trace);
    expect(text).not.toContain('Worker:');
    expect(text).toContain('  job: do job # line 2: 3 events; REVIEW: guessed\n');
    expect(text).toContain('DELETE /picks/*');
    expect(text).not.toContain('-cup');
  });

  test('counts as one participant in hints, if the binding lists its names', () => {
    const read = readBinding('participants: { Worker: [worker-2, worker-1] }', 'first.bindings.yaml');
    const contract = compileContract(SHOP, read.value).value;
    const options = { unseen: unseenIn(contract, trace), bindingFile: 'f', command: 'c' };
    expect(unmatchedText(SHOP, contract, trace, options)).toContain('3 × shop → worker-1, worker-2  async  do job');
  });

  test('but not if each is drawn separately', () => {
    const both = drawn('Shop-)Worker A: job', 'Shop-)Worker B: job');
    expect(bound(both, trace)).not.toContain('[worker-1, worker-2]');
  });

  test('nor if they exchange different messages', () => {
    const others = traced(
      'shop > db-1 call write',
      'db-1 > shop reply 200',
      'shop > db-2 call read',
      'db-2 > shop reply 200',
    );
    expect(bound(drawn('Shop->>Db: write'), others)).not.toContain('[db-1, db-2]');
  });
});
