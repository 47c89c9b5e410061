import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { compileContract } from '../../../sources/index.ts';
import { readBinding } from '../../../core/contract/index.ts';
import { readDocument } from '../../../notations/index.ts';
import { exchangesToSpans, type Exchange } from '../exchanges/index.ts';
import { spansToEvents } from '../../../sources/span-files/index.ts';
import { sourceOfTrace, type Trace } from '../../../core/trace/index.ts';
import { remarksOf, type SpecVerdict } from '../../../core/verdict/index.ts';
import { check, checkStream } from '../../../checking/driver/index.ts';

interface Details {
  readonly headers?: Record<string, string>;
  readonly body?: object;
  readonly status?: number;
  readonly replyHeaders?: Record<string, string>;
  readonly reply?: object;
  readonly ms?: number;
}

/** `at(10, 'GET shop/cart')` is an exchange that starts at 10 ms and lasts 2 ms. */
function at(startMs: number, request: string, details: Details = {}): Exchange {
  const { headers = {}, body, status = 200, replyHeaders = {}, reply, ms = 2 } = details;
  const [method = '', target = ''] = request.split(' ');
  const part = (own: Record<string, string>, json: object | undefined) => ({
    headers: Object.entries(json === undefined ? own : { 'content-type': 'application/json', ...own }),
    body: json && { text: JSON.stringify(json) },
  });
  return {
    request: { method, url: `http://${target}`, ...part(headers, body) },
    response: { status, ...part(replyHeaders, reply) },
    startMs: 1.7e12 + 10 * startMs,
    endMs: 1.7e12 + 10 * (startMs + ms),
  };
}

function contractOf(arrows: string, binding = '') {
  const [diagram] = readDocument(`sequenceDiagram\n${arrows}`, 'flow.mmd').value;
  return compileContract(diagram!, binding === '' ? [] : readBinding(binding, 'flow.yaml').value);
}

const traceOf = (exchanges: readonly Exchange[]): Trace => ({
  events: spansToEvents(exchangesToSpans(exchanges, 'flow.har')),
  begun: true,
  ended: true,
});

const verdictOf = (arrows: string, exchanges: readonly Exchange[], binding = ''): SpecVerdict =>
  check(contractOf(arrows, binding).value, traceOf(exchanges));

const outcomesOf = (...input: Parameters<typeof verdictOf>): string[] =>
  verdictOf(...input).instances.map(({ outcome, violations }) => violations[0]?.kind ?? outcome);

const id = (run: number): string => `7f3a9c1e5b2d4${run}86`;

const JOBS = `
  Client->>Api: POST /jobs
  Api-->>Client: 201
  Client->>Api: POST /start
  Client->>Api: GET /result`;

const job = (run: number, [create, start, read]: readonly number[], headers = {}): Exchange[] => [
  at(create!, 'POST api/jobs', { headers, status: 201, reply: { id: id(run) } }),
  at(start!, 'POST api/start', { headers, body: { job: id(run) } }),
  at(read!, `GET api/result?job=${id(run)}`, { headers }),
];

describe('values', () => {
  test('an ID that a response issues separates overlapping runs, and names each', () => {
    const { instances } = verdictOf(JOBS, [...job(1, [0, 10, 40]), ...job(2, [5, 30, 20])]);
    expect(instances.map(({ key, outcome }) => [key, outcome])).toEqual([
      [{ job: id(1) }, 'conforms'],
      [{ job: id(2) }, 'violates'],
    ]);
  });

  test.each([{ 'x-tenant': id(9) }, { authorization: `Bearer ${id(9)}` }, { cookie: `sid=${id(9)}` }])(
    'a value that all runs share joins nothing: %j',
    (headers) => {
      const exchanges = [...job(1, [0, 10, 40], headers), ...job(2, [5, 20, 30], headers)];
      expect(outcomesOf(JOBS, exchanges)).toEqual(['conforms', 'conforms']);
    },
  );

  test('a value that some runs share joins nothing, even if all later steps are in a loop', () => {
    const arrows = 'Client->>Api: POST /files\nloop\nClient->>Api: PATCH /files/*\nend';
    const upload = (run: number, owner: number): Exchange[] => [
      at(10 * run, 'POST api/files', { body: { owner: id(owner) }, reply: { id: id(run) } }),
      at(100 + 10 * run, `PATCH api/files/${id(run)}`),
    ];
    expect(outcomesOf(arrows, [...upload(1, 8), ...upload(2, 8), ...upload(3, 9)])).toEqual(Array(3).fill('conforms'));
  });

  test('a cookie from the previous run does not connect the next one to it', () => {
    const [first, second] = [job(1, [0, 10, 20]), job(2, [30, 40, 50])];
    first[2] = at(20, `GET api/result?job=${id(1)}`, { replyHeaders: { 'set-cookie': `last=${id(8)}` } });
    second[0] = at(30, 'POST api/jobs', { headers: { cookie: `last=${id(8)}` }, status: 201, reply: { id: id(2) } });
    expect(outcomesOf(JOBS, [...first, ...second])).toEqual(['conforms', 'conforms']);
  });

  test('small numbers join only the requests about the same kind of thing', () => {
    const arrows = `
      Client->>Api: POST /orders
      Client->>Api: POST /payments
      Client->>Api: POST /payments/*/confirm`;
    const run = (order: number, payment: number, ms: number): Exchange[] => [
      at(ms, 'POST api/orders', { reply: { id: order } }),
      at(ms + 10, 'POST api/payments', { body: { orderId: order }, reply: { id: payment } }),
      at(ms + 20, `POST api/payments/${payment}/confirm`),
    ];
    expect(outcomesOf(arrows, [...run(1, 2, 0), ...run(2, 1, 5)])).toEqual(['conforms', 'conforms']);
  });

  test('a request with a wrong ID is not assigned by time', () => {
    const wrong = job(2, [30, 40, 50]).with(2, at(50, `GET api/result?job=${id(7)}`));
    expect(outcomesOf(JOBS, [...job(1, [0, 10, 20]), ...wrong]).slice(0, 2)).toEqual(['conforms', 'missing']);
  });

  test('a token that is fetched once counts in every run that uses it', () => {
    const arrows = `Client->>Auth: POST /token\n${JOBS}`;
    const token = at(0, 'POST auth/token', { reply: { access_token: id(9) } });
    const headers = { authorization: `Bearer ${id(9)}` };
    const runs = [...job(1, [10, 20, 30], headers), ...job(2, [15, 25, 35], headers)];
    expect(outcomesOf(arrows, [token, ...runs])).toEqual(['conforms', 'conforms']);
    expect(outcomesOf(arrows, [token, ...runs, ...job(3, [40, 50, 60])])).toEqual(['conforms', 'conforms', 'missing']);
  });

  test('`join` names a value that does not look like an ID, and excludes all others', () => {
    const arrows = 'Client->>Api: POST /enter\nClient->>Api: POST /leave';
    const visit = (room: string, ms: number, path: string): Exchange => at(ms, `POST api/${path}`, { body: { room } });
    const exchanges = [
      visit('red', 0, 'enter'),
      visit('blue', 5, 'enter'),
      visit('red', 10, 'leave'),
      visit('blue', 15, 'leave'),
    ];
    expect(verdictOf(arrows, exchanges, 'join: room').outcome).toBe('conforms');
    expect(verdictOf(JOBS, [...job(1, [0, 10, 40]), ...job(2, [5, 20, 30])], 'join: room').outcome).toBe(
      'inconclusive',
    );
  });

  test('BND240: `join` and `instance` exclude each other', () => {
    expect(contractOf(JOBS, 'join: job\ninstance: traceId').diagnostics.map(({ code }) => code)).toEqual(['BND240']);
  });
});

describe('requests without a value', () => {
  const arrows = `Client->>Api: GET /config\n${JOBS}`;
  const runs = [...job(1, [10, 20, 40]), ...job(2, [15, 25, 30])];

  test('each run gets one, with a warning if the runs overlap', () => {
    const verdict = verdictOf(arrows, [at(0, 'GET api/config'), at(5, 'GET api/config'), ...runs]);
    expect(verdict.outcome).toBe('conforms');
    expect(remarksOf(verdict).join()).toMatch(/assigned by time/);
  });

  test('too few are a violation', () => {
    expect(outcomesOf(arrows, [at(0, 'GET api/config'), ...runs])).toEqual(['conforms', 'missing']);
  });

  test('overlapping runs without any value are inconclusive, and the verdict says what to record', () => {
    const exchanges = ['a', 'a', 'b', 'b'].map((path, ms) => at(5 * ms, `GET api/${path}`));
    const { outcome, instances } = verdictOf('Client->>Api: GET /a\nClient->>Api: GET /b', exchanges);
    expect(outcome).toBe('inconclusive');
    expect(instances.map(({ reason }) => reason).join()).toMatch(/record one run at a time/);
  });
});

describe('the diagram decides', () => {
  const UPLOAD = `
    App->>Api: GET /hello
    loop each photo
      App->>Api: HEAD /albums/<name>/photos/<digest>
      App->>Api: PUT /albums/<name>/photos/<digest>
    end
    App->>Api: POST /albums/<name>/publish`;
  /** One request every 10 ms. */
  const inTurn = (ms: number, requests: readonly string[]): Exchange[] =>
    requests.map((request, index) => at(ms + 10 * index, request.replace(' ', ' api/')));
  const upload = (name: string, photos: readonly number[]): string[] => [
    'GET hello',
    ...photos.flatMap((photo) => ['HEAD', 'PUT'].map((method) => `${method} albums/${name}/photos/${id(photo)}`)),
    `POST albums/${name}/publish`,
  ];

  test('a placeholder separates overlapping runs that have an item in common', () => {
    const { instances } = verdictOf(UPLOAD, [
      ...inTurn(0, upload('red', [1, 2])),
      ...inTurn(5, upload('blue', [1, 3])),
    ]);
    expect(instances.map(({ key, outcome }) => [key['name'], outcome]).sort()).toEqual([
      ['blue', 'conforms'],
      ['red', 'conforms'],
    ]);
  });

  test('consecutive runs may have the same placeholder value and the same items', () => {
    const run = upload('red', [1, 2]);
    expect(outcomesOf(UPLOAD, inTurn(0, [...run, ...run, ...run]))).toEqual(Array(3).fill('conforms'));
    expect(outcomesOf(UPLOAD, inTurn(0, [...run, ...run.toSpliced(2, 1), ...run]))).toEqual([
      'conforms',
      'repeated',
      'conforms',
    ]);
  });

  test('a doubled last request is a fault of its run, and starts no other', () => {
    const doubled = [...upload('blue', [3]), 'POST albums/blue/publish'];
    expect(outcomesOf(UPLOAD, [...inTurn(0, upload('red', [1, 2])), ...inTurn(5, doubled)]).sort()).toEqual([
      'conforms',
      'repeated',
    ]);
  });

  test('consecutive runs without any value are numbered, and a fault in them is a violation', () => {
    const arrows = 'App->>Api: GET /a\nApp->>Api: GET /b\nApp->>Api: GET /c';
    const paths = (text: string): Exchange[] =>
      inTurn(
        0,
        Array.from(text, (path) => `GET ${path}`),
      );
    expect(verdictOf(arrows, paths('abcacabc')).instances.map(({ run, outcome }) => [run, outcome])).toEqual([
      [1, 'conforms'],
      [2, 'violates'],
      [3, 'conforms'],
    ]);
    expect(outcomesOf(arrows, paths('acbacbacb'))).toEqual(Array(3).fill('out-of-order'));
  });

  test('a value that contradicts correct consecutive runs is inconclusive, unless it was issued or is in `join`', () => {
    const arrows = 'App->>Api: POST /open\nApp->>Api: POST /close';
    const swapped = inTurn(0, [
      `POST open?ref=${id(1)}`,
      `POST close?tag=${id(2)}`,
      `POST open?ref=${id(2)}`,
      `POST close?tag=${id(1)}`,
    ]);
    expect(
      verdictOf(arrows, swapped)
        .instances.map(({ reason }) => reason)
        .join(),
    ).toMatch(/in time order .* "tag" connects/);
    expect(verdictOf(arrows, swapped).outcome).toBe('inconclusive');
    expect(verdictOf(arrows, swapped, 'join: tag').outcome).toBe('violates');
    const stale = [...job(1, [0, 10, 20]), ...job(2, [30, 40, 50]).with(2, at(50, `GET api/result?job=${id(1)}`))];
    expect(verdictOf(JOBS, stale).outcome).toBe('violates');
  });
});

test.each(['-->>', '->>'])('a second challenge is a wrong status of the second reply, drawn with %s', (arrow) => {
  const arrows = `App->>Api: GET /me\nApi${arrow}App: 401\nApp->>Api: POST /token\nApi${arrow}App: OK\nApp->>Api: GET /me\nApi${arrow}App: 200`;
  const run = (status: number): Exchange[] => [
    at(0, 'GET api/me', { status: 401 }),
    at(10, 'POST api/token'),
    at(20, 'GET api/me', { status }),
  ];
  expect(outcomesOf(arrows, run(200))).toEqual(['conforms']);
  expect(verdictOf(arrows, run(401)).instances).toMatchObject([{ violations: [{ kind: 'wrong-status', arrow: 5 }] }]);
  expect(outcomesOf(arrows, run(200).toSpliced(1, 1).concat(at(30, 'POST api/token')))).toEqual(['out-of-order']);
});

test('overlapping runs of a diagram that is all one loop are not taken for one faulty run', () => {
  const exchanges = ['a', 'a', 'b', 'b'].map((path, ms) => at(5 * ms, `GET api/${path}`));
  expect(verdictOf('loop\nApp->>Api: GET /a\nApp->>Api: GET /b\nend', exchanges).outcome).toBe('inconclusive');
});

test("a run that uses another run's token instead of its own violates", () => {
  const arrows = `Client->>Auth: POST /token\n${JOBS}`;
  const token = (run: number): Exchange => at(run, 'POST auth/token', { reply: { access_token: id(run + 5) } });
  const bearer = (run: number): Record<string, string> => ({ authorization: `Bearer ${id(run + 5)}` });
  const runs = (used: number): Exchange[] => [
    token(1),
    token(2),
    ...job(1, [10, 20, 30], bearer(1)),
    ...job(2, [15, 25, 35], bearer(used)),
  ];
  expect(outcomesOf(arrows, runs(2))).toEqual(['conforms', 'conforms']);
  expect(verdictOf(arrows, runs(1)).outcome).toBe('violates');
});

describe('lists, links and XML', () => {
  const arrows = 'App->>Api: POST /start\nApp->>Api: POST /next';
  const xml = (run: number): Exchange['response'] => ({
    status: 200,
    headers: [['content-type', 'application/xml']],
    body: { text: `<?xml version="1.0"?><s:Result xmlns:s="urn:s"><s:UploadId>${id(run)}</s:UploadId></s:Result>` },
  });

  test.each<[string, (run: number) => Exchange]>([
    ['an array', (run) => at(run, 'POST api/start', { reply: { items: [{ id: id(run) }] } })],
    [
      'Link',
      (run) =>
        at(run, 'POST api/start', { replyHeaders: { link: `</a>; rel="up", </next?x=${id(run)}>; rel="next"` } }),
    ],
    ['XML', (run) => ({ ...at(run, 'POST api/start'), response: xml(run) })],
  ])('a value from %s joins, so that a request sent twice is not taken for another run', (_, start) => {
    const exchanges = (last: number): Exchange[] => [
      start(1),
      start(2),
      at(20, `POST api/next?x=${id(1)}`),
      at(30, `POST api/next?x=${id(last)}`),
    ];
    expect(verdictOf(arrows, exchanges(2))).toMatchObject({ outcome: 'conforms', notes: [] });
    expect(verdictOf(arrows, exchanges(1)).outcome).toBe('violates');
  });

  test('a catalog that every run lists joins nothing', () => {
    const reply = { items: [{ id: id(1) }, { id: id(2) }] };
    const run = (ms: number, item: number): Exchange[] => [
      at(ms, 'POST api/start', { reply }),
      at(ms + 10, `POST api/next?x=${id(item)}`),
    ];
    expect(outcomesOf(arrows, [...run(0, 1), ...run(20, 2), ...run(40, 1)])).toEqual(Array(3).fill('conforms'));
  });
});

test('with `instance`, a request without the key counts for several runs only if it issued a value that they use', () => {
  const arrows = 'App->>Api: POST /token\nApp->>Api: GET /shelves/{shelf}';
  const binding = 'parameters: { shelf: { example: "{shelf}" } }\ninstance: shelf';
  const token = at(0, 'POST api/token', { reply: { access_token: id(9) } });
  const reads = (headers: Record<string, string>): Exchange[] =>
    ['north', 'south'].map((shelf, run) => at(10 + run, `GET api/shelves/${shelf}`, { headers }));
  expect(verdictOf(arrows, [token, ...reads({ authorization: `Bearer ${id(9)}` })], binding).outcome).toBe('conforms');
  expect(verdictOf(arrows, [token, ...reads({})], binding).outcome).toBe('violates');
});

test('with `instance`, a batch request counts for each run whose key is in its body', () => {
  const arrows = 'App->>Api: GET /shelves/{shelf}\nApp->>Api: POST /restock';
  const binding = 'parameters: { shelf: { example: "{shelf}" } }\ninstance: shelf';
  const restock = (...shelves: string[]): Exchange[] => [
    ...['north', 'south'].map((shelf, run) => at(run * 5, `GET api/shelves/${shelf}`)),
    at(20, 'POST api/restock', { body: { shelves } }),
  ];
  expect(outcomesOf(arrows, restock('north', 'south'), binding)).toEqual(['conforms', 'conforms']);
  expect(outcomesOf(arrows, restock('north', 'east'), binding)).toEqual(['conforms', 'missing']);
});

describe('browsers', () => {
  const headers = { 'user-agent': 'Mozilla/5.0' };
  const redirect = (ms: number, request: string, location: string): Exchange =>
    at(ms, request, { headers, status: 302, replyHeaders: { location } });
  const PAY = `
    actor Browser
    Browser->>Shop: POST /checkout
    Shop->>Bank: GET /pay
    Bank->>Shop: GET /done
    Shop-->>Browser: 200`;
  const checkout = redirect(0, 'POST shop/checkout', `http://bank/pay?ref=${id(1)}`);
  const pay = redirect(10, `GET bank/pay?ref=${id(1)}`, `http://shop/done?ref=${id(1)}`);
  const done = (status: number): Exchange => at(20, `GET shop/done?ref=${id(1)}`, { headers, status });

  test('a redirect is an arrow between two servers, and the last page is the reply', () => {
    expect(outcomesOf(PAY, [checkout, pay, done(200)])).toEqual(['conforms']);
    expect(outcomesOf(PAY, [checkout, pay, done(500)])).toEqual(['wrong-status']);
  });

  test('a request that another server sent the browser to is not that arrow', () => {
    const detour = redirect(5, `GET tracker/hop?ref=${id(1)}`, `http://bank/pay?ref=${id(1)}`);
    expect(outcomesOf(PAY, [checkout, detour, pay, done(200)])).not.toEqual(['conforms']);
  });

  test('a form and the page after its redirect are one request', () => {
    const arrows = 'Browser->>Shop: POST /login\nShop-->>Browser: 200';
    const login = redirect(0, 'POST shop/login', '/home');
    expect(outcomesOf(arrows, [login, at(10, 'GET shop/home', { headers })])).toEqual(['conforms']);
    expect(outcomesOf(arrows, [login, at(10, 'GET shop/home', { headers, status: 500 })])).toEqual(['wrong-status']);
  });

  test('calls behind a server are unobservable only if browsers made all requests', () => {
    const arrows = 'Browser->>Shop: POST /checkout\nShop->>Bank: POST /charges\nShop-->>Browser: 200';
    const request = at(0, 'POST shop/checkout', { headers });
    expect(verdictOf(arrows, [request]).arrows[1]?.status).toBe('unobservable');
    expect(verdictOf(arrows, [request, at(10, 'GET bank/rates')]).outcome).toBe('violates');
  });

  test('a server on a high port is found by its requests', () => {
    const exchanges = job(1, [0, 10, 20]).map((one) => ({
      ...one,
      request: { ...one.request, url: one.request.url.replace('//api', '//localhost:41233') },
    }));
    expect(outcomesOf(JOBS, exchanges)).toEqual(['conforms']);
    expect(verdictOf(JOBS, exchanges, 'participants: { Api: api }').outcome).toBe('vacuous');
  });
});

describe('a background poll', () => {
  const deviceFlow = (label: string): string => `
    actor User
    Device->>Auth: POST /device
    loop ${label}
      Device->>Auth: POST /token
      Auth-->>Device: 400
    end
    User->>Auth: GET /activate
    User->>Auth: POST /approve
    Device->>Auth: POST /token
    Auth-->>Device: 200`;
  const headers = { 'user-agent': 'Mozilla/5.0' };
  const poll = (ms: number, status: number): Exchange => at(ms, 'POST auth/token', { body: { device: id(1) }, status });
  const run = (grantedMs: number): Exchange[] => [
    at(0, 'POST auth/device', { reply: { device: id(1), user_code: 'WDJB-MJHT' } }),
    poll(10, 400),
    at(20, 'GET auth/activate?user_code=WDJB-MJHT', { headers }),
    poll(30, 400),
    at(40, 'POST auth/approve', { headers, body: { user_code: 'WDJB-MJHT' } }),
    poll(grantedMs, 200),
  ];

  test('may overlap the steps of another participant, but its result must follow them', () => {
    expect(outcomesOf(deviceFlow('poll every 5 s'), run(50))).toEqual(['conforms']);
    expect(outcomesOf(deviceFlow('poll every 5 s'), run(35))).not.toEqual(['conforms']);
  });

  test('another loop keeps its place', () => {
    expect(outcomesOf(deviceFlow('for each scope'), run(50))).not.toEqual(['conforms']);
  });
});

test('in any interleaving, exactly the runs with a wrong order violate, in memory and in parts', async () => {
  const times = fc.uniqueArray(fc.integer({ min: 0, max: 200 }), { minLength: 12, maxLength: 12 });
  await fc.assert(
    fc.property(times, fc.array(fc.boolean(), { minLength: 4, maxLength: 4 }), async (all, swaps) => {
      const exchanges = swaps.flatMap((isSwapped, run) => {
        const [a = 0, b = 0, c = 0] = all.slice(3 * run, 3 * run + 3).sort((one, other) => one - other);
        const order = isSwapped ? [a, c, b] : [a, b, c];
        return job(
          run,
          order.map((ms) => 5 * ms),
          { 'x-api-key': id(9) },
        );
      });
      const [{ value: contract }, trace] = [contractOf(JOBS), traceOf(exchanges)];
      const source = { ...sourceOfTrace(trace, 'flow.har'), isBatchedByTrace: true };
      const { verdicts } = await checkStream([contract], source, { batchEvents: 4, listAll: true });
      const expected = Object.fromEntries(
        swaps.map((isSwapped, run) => [id(run), isSwapped ? 'violates' : 'conforms']),
      );
      for (const { instances } of [check(contract, trace), ...verdicts])
        expect(Object.fromEntries(instances.map(({ key, outcome }) => [key['job'], outcome]))).toEqual(expected);
    }),
    { numRuns: 20, seed: 1 },
  );
});
