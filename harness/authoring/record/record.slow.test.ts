import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { check } from '../../checking/driver/index.ts';
import { compileContract } from '../../sources/index.ts';
import { readDocument } from '../../notations/index.ts';
import { traceOfSpans } from '../../sources/span-files/index.ts';
import { caseCount, simulatedSpans } from '../../testing/index.ts';
import { createRecorder } from '../../core/trace/index.ts';
import { recordDiagrams } from './index.ts';

const { http, internal, par, publish, redis, seq, spansOf, sql, tool, traceOf } = simulatedSpans;
type Action = ReturnType<typeof seq>;

const [a, b, c] = [http('a GET /a'), http('b GET /b'), http('c GET /c')];
const times = <T>(count: number, value: T): T[] => Array.from({ length: count }, () => value);
const requests = (...bodies: Action[][]) => traceOf(bodies.map((body) => http('api POST /go', ...body)));

function record(...bodies: Action[][]) {
  const { text, sample } = recordDiagrams(requests(...bodies)).diagrams[0]!;
  expect({ text, sample }).toMatchObject({ sample: { outcome: 'conforms' } });
  const contract = compileContract(readDocument(text, 'go.mmd').value[0]!, []).value;
  const outline = [...text.matchAll(/^ *(?:(alt|else|opt|loop|par|and|end)\b|api->>(\w+))/gm)].map(
    (match) => match[1] ?? match[2],
  );
  return { text, outline: outline.join(' '), outcome: (...body: Action[]) => check(contract, requests(body)).outcome };
}

test.each<[string, Action[][], Action[]]>([
  ['a b', [[a, b]], [b, a]],
  [
    'a alt b else c end',
    [
      [a, b],
      [a, c],
    ],
    [a, b, c],
  ],
  ['a opt b c end', [[a], [a, b, c]], [a, b]],
  ['par a and b end c', [[par(a, b), c]], [c, a, b]],
  [
    'loop a b end c',
    [
      [a, b, c],
      [a, b, a, b, a, b, c],
    ],
    [a, b, a, c],
  ],
  [
    'loop a opt b end end',
    [
      [a, a, b],
      [a, b, a, a],
    ],
    [a, b, b],
  ],
  ['a b a', [[a, b, a]], [a, b, a, a]],
  [
    'loop a end b',
    [
      [par(a, a, a), b],
      [a, b],
    ],
    [b, a],
  ],
])('requests fold into "%s", which rejects another order', (outline, bodies, wrong) => {
  const recorded = record(...bodies);
  expect(recorded.outline).toBe(outline);
  expect(recorded.outcome(...wrong)).toBe('violates');
});

test('IDs become placeholders', () => {
  const { text, outcome } = record([http('a GET /users/7/pets/8'), redis('GET user:7')]);
  expect(text).toContain('GET /users/{id}/pets/{id2}');
  expect(outcome(http('a GET /users/1/pets/2'), redis('GET user:3'))).toBe('conforms');
});

test('consumers run in parallel with each other and with the producer', () => {
  const write = (table: string) => sql(`INSERT INTO ${table}`);
  const { text, outcome } = record([publish('made', { mail: write('m'), audit: write('l') }), write('o')]);
  expect(text).toContain('kafka-)mail: made');
  expect(outcome(publish('made', { audit: write('l'), mail: write('m') }), write('o'))).toBe('conforms');
  expect(outcome(publish('made', { audit: write('l'), mail: seq() }), write('o'))).toBe('violates');
});

test('service names that are Mermaid keywords or contain punctuation still match', () => {
  expect(record([http('end GET /x'), http('pay-x.eu:1 GET /y'), http('client GET /z')]).text).toContain(
    'as pay-x.eu:1',
  );
});

test('internal spans are drawn on request', () => {
  const trace = requests([internal('validate'), a]);
  expect(recordDiagrams(trace).diagrams[0]?.text).not.toContain('validate');
  expect(recordDiagrams(trace, { internal: true }).diagrams[0]?.text).toContain('api->>api: validate');
});

test('each entry point gets a distinct name, and whatever is skipped is reported', () => {
  const trace = traceOf([http('x GET /v/1', a), http('x GET /v/2', a), http('y GET /v/1'), http('x GET /healthz')]);
  expect(recordDiagrams(trace)).toMatchObject({
    diagrams: [{ name: 'x-get-v-id', requests: 2 }, { name: 'y-get-v-id' }],
    notes: [expect.stringContaining('health check')],
  });
  expect(recordDiagrams(trace, { entry: 'health' }).diagrams).toMatchObject([{ name: 'get-healthz' }]);
  expect(recordDiagrams(trace, { maxDiagrams: 1 }).notes.join()).toContain('--max-diagrams');
  expect(recordDiagrams(trace, { maxCalls: 1 }).notes.join()).toContain('--max-calls');
});

test('a native trace is recorded without its secrets', () => {
  const recorder = createRecorder();
  const parent = recorder.message({ from: 'web', to: 'api', label: 'GET /in/7?token=hunter2hunter2' });
  recorder.reply(recorder.message({ from: 'api', to: 'db', label: 'connect password=hunter2hunter2', parent }));
  recorder.reply(parent, { status: 200 });
  const { diagrams } = recordDiagrams(recorder.trace());
  expect(JSON.stringify(diagrams)).not.toContain('hunter2');
  expect(diagrams).toMatchObject([{ sample: { outcome: 'conforms' } }]);
});

test('any set of requests conforms to the diagram recorded from it, also if spans are lost', async () => {
  const calls = [
    a,
    b,
    c,
    http('a GET /a 404'),
    http('d PUT /d', redis('GET k')),
    http('d PUT /d 500', b, b),
    http('api GET /own', a),
    sql('UPDATE t'),
    publish('t', { w: sql('UPDATE u') }),
  ];
  const call = fc.nat(calls.length - 1).map((at) => calls[at]!);
  const chain = fc.array(call, { minLength: 1, maxLength: 2 }).map((own) => seq(...own));
  const step = fc.array(chain, { minLength: 1, maxLength: 2 }).map((chains) => par(...chains));
  const request = fc
    .tuple(fc.constantFrom(200, 200, 422), fc.array(step, { maxLength: 3 }), fc.constantFrom(1, 1, 1, 3))
    .map(([status, steps, copies]) => times(copies, http(`api POST /go ${status}`, ...steps)));
  await fc.assert(
    fc.property(
      fc.array(request, { minLength: 1, maxLength: 4 }),
      fc.array(fc.nat(), { maxLength: 2 }),
      (all, lost) => {
        const spans = spansOf(all.flat());
        const kept = spans.filter(
          (span, at) => span.parentSpanId === undefined || !lost.some((one) => one % spans.length === at),
        );
        const { diagrams } = recordDiagrams(traceOfSpans(kept));
        expect(diagrams.length).toBeGreaterThan(0);
        expect(diagrams.filter(({ sample }) => sample.outcome !== 'conforms')).toEqual([]);
      },
    ),
    { numRuns: caseCount(20, 400), seed: 5 },
  );
});

test.each<[string, number[], number, number]>([
  ['at least once', [1, 2, 4], 6, 0],
  ['at least once', [3, 4], 1, 0],
  ['at least once', [3, 3, 5], 1, 0],
  ['3 times', [3], 3, 4],
  ['at least 3 times', [3, 3, 3, 5], 6, 2],
  ['3 times', [3, 3, 3], 3, 4],
])('a loop is labelled "%s" after the counts %j', (label, counts, right, wrong) => {
  for (const join of [seq, par]) {
    const { text, outcome } = record(...counts.map((count) => [join(...times(count, a)), b]));
    expect(text).toContain(`loop ${label}${join === par ? ', in parallel' : ''}\n`);
    expect([right, wrong].map((count) => outcome(join(...times(count, a)), b))).toEqual(['conforms', 'violates']);
  }
});

test('each outcome stays with its calls, also in a loop', () => {
  const [read, write] = [sql('SELECT * FROM t'), sql('INSERT INTO t')];
  const save = (status: number, ...body: Action[]) => http(`d POST /d ${status}`, read, ...body);
  const [saved, refused] = [save(201, write), save(422)];
  for (const { outcome } of [record([saved], [refused]), record([saved, refused, saved], [saved])]) {
    const outcomes = [saved, refused, save(201), save(422, write)].map((one) => outcome(one));
    expect(outcomes).toEqual(['conforms', 'conforms', 'violates', 'violates']);
  }
});

test.each([402, 409])('a status inside a par decides what follows, when the caller replies %i', (refusal) => {
  const order = (paid: number, status: number, next: Action) =>
    http(`d POST /d ${status}`, par(http(`p POST /p ${paid}`), a), next);
  const { outcome } = record([order(201, 201, b)], [order(402, refusal, c)]);
  const orders = [order(201, 201, b), order(402, 201, b), order(201, refusal, c)];
  expect(orders.map((one) => outcome(one))).toEqual(['conforms', 'violates', 'violates']);
});

test('independent choices stay independent', () => {
  const { outline } = record([a, b, c], [b, c], [a, b], [b]);
  expect(outline).toBe('opt a end b opt c end');
});

test('one odd request is reported, and gets a branch that loosens nothing else', () => {
  const bodies = [...times(10, [a, b, c]), [a, c, b, b, b]];
  const { outcome } = record(...bodies);
  expect([outcome(a, b, c), outcome(a, b, b, c), outcome(a, c, b)]).toEqual(['conforms', 'violates', 'violates']);
  expect(recordDiagrams(requests(...bodies)).notes).toEqual([expect.stringContaining('unlike the other 10')]);
  expect(recordDiagrams(requests(...times(10, [a, b, c]))).notes).toEqual([]);
});

test('a request with a missing parent is drawn as far as it is known', () => {
  const spans = spansOf([http('api POST /go', a, http('d PUT /d', redis('GET k')))]);
  const kept = spans.filter(({ name, kind }) => name !== 'PUT' || kind !== 'client');
  const { diagrams, notes } = recordDiagrams(traceOfSpans(kept));
  expect(diagrams).toMatchObject([{ sample: { outcome: 'conforms' } }]);
  expect(diagrams[0]!.text).toMatch(/api->>a: [^]*Unknown->>d: PUT \/d[^]*GET k/);
  expect(notes.join()).toContain('parent spans are missing in 1 request');
});

test('a diagram covers the other entry points that its first arrow matches', () => {
  const { diagrams } = recordDiagrams(traceOf([http('x GET /users/7', a), http('x GET /users/me', b)]));
  expect(diagrams.map(({ sample }) => sample.outcome)).toEqual(['conforms', 'conforms']);
});

test('tool calls are drawn by name', () => {
  const { text, outcome } = record([tool('list_s3_2024'), a]);
  expect(text).toContain('list_s3_2024');
  expect(outcome(tool('list_s3_2024'), tool('list_s3_2024'), a)).toBe('violates');
});

test('control characters in names are written as entity codes, and still match', () => {
  const { text } = record([http('a\u001b[2J\u202e GET /a'), tool('look\u001b[2J\u0007\u009b')]);
  expect(text).not.toMatch(/(?!\n)[\p{Cc}\u202e]/u);
});

test('overlapping calls are drawn with their nested calls', () => {
  const nested = http('a GET /a', sql('SELECT * FROM items'));
  const { text, outcome } = record([par(nested, nested, nested)], [nested]);
  expect(text).toContain('loop at least once, in parallel');
  expect([outcome(par(nested, nested)), outcome(par(nested, a))]).toEqual(['conforms', 'violates']);
});

test('a name from two routes is compared only if its values agree in the sample', () => {
  const calls = (one: number, other: number) => [
    http(`a GET /a/${one} 200 /a/:userId`),
    http(`b GET /b/${other} 200 /b/:userId`),
  ];
  expect(record(calls(1, 1), calls(2, 2)).outcome(...calls(3, 4))).toBe('violates');
  const { text, outcome } = record(calls(1, 1), calls(2, 5));
  expect([text, outcome(...calls(3, 4))]).toEqual([expect.stringContaining('GET /b/{userId2}'), 'conforms']);
});

test('counts from fewer than three requests get a note', () => {
  expect(recordDiagrams(requests([a, a, a])).notes).toEqual([expect.stringContaining('from only 1 request')]);
  expect(recordDiagrams(requests(...times(3, [a, a, a]))).notes).toEqual([]);
});

test('an odd request is also found among requests whose counts vary', () => {
  const bodies = [...Array.from({ length: 10 }, (_, at) => [...times(at + 1, a), b, c]), [a, c]];
  expect(recordDiagrams(requests(...bodies)).notes).toEqual([expect.stringContaining('unlike the other 10')]);
  expect(record(...bodies).outcome(a, a, c)).toBe('violates');
});

test('work that follows whichever call came last is drawn once, and required once', () => {
  const save = sql('INSERT INTO t');
  const parts = (text: Action[], user: Action[]) => [par(http('d PUT /text', ...text), http('d PUT /user', ...user))];
  const { text, outcome } = record(parts([save], []), parts([], [save]));
  expect(text.match(/INSERT/g)).toHaveLength(1);
  const outcomes = [parts([], [save]), parts([], []), parts([save], [save])].map((body) => outcome(...body));
  expect(outcomes).toEqual(['conforms', 'violates', 'violates']);
});

test('a call from a service to itself is checked', () => {
  const own = http('api GET /own', a);
  const { outcome } = record([own, b]);
  expect([outcome(own, b), outcome(b)]).toEqual(['conforms', 'violates']);
});

test("a proxy's part in a redirect to a trailing slash is left out, but not a write of the same request", () => {
  const attempt = (path: string, status: number, ...body: Action[]) =>
    http(`edge GET ${path} ${status}`, http(`web GET ${path} ${status}`, ...body));
  const redirected = (...body: Action[]) => {
    const spans = spansOf([http('api POST /go', attempt('/data/', 308, ...body), attempt('/data', 200, a))]);
    const [first, last] = spans.filter(({ kind, resource }) => kind === 'client' && resource.service === 'api');
    return traceOfSpans(
      spans.flatMap((span) => {
        if (span === first) return [];
        if (span === last) return [{ ...span, startMs: first!.startMs }];
        return [span.parentSpanId === first!.spanId ? { ...span, parentSpanId: last!.spanId } : span];
      }),
    );
  };
  const { diagrams, notes } = recordDiagrams(redirected());
  expect([notes, diagrams[0]!.text.match(/->>\w+: GET \S+/g)]).toEqual([
    [],
    ['->>edge: GET /data', '->>web: GET /data', '->>a: GET /a'],
  ]);
  expect(redirected(sql('INSERT INTO t')).events.map(({ event }) => event.label)).toContain('INSERT t');
});

test('a transaction of an older tracer is housekeeping, but a call with the same name to a service is not', () => {
  const drawn = (peer: string) => {
    const spans = spansOf([http('api POST /go', sql('COMMIT'), a)]).map((span) =>
      span.name === 'query' ? { ...span, name: 'commit', attributes: { 'peer.service': peer } } : span,
    );
    return recordDiagrams(traceOfSpans(spans)).diagrams[0]!.text.includes('commit');
  };
  expect([drawn('mysql'), drawn('ledger')]).toEqual([false, true]);
});
