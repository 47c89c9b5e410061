import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { check } from '../checker/index.ts';
import { compileContract } from '../contract/index.ts';
import { readDocument } from '../dialects/index.ts';
import { caseCount, simulatedSpans } from '../testing/index.ts';
import { createRecorder } from '../trace/index.ts';
import { recordDiagrams } from './index.ts';

const { http, internal, par, publish, redis, seq, sql, traceOf } = simulatedSpans;
type Action = ReturnType<typeof seq>;

const [a, b, c] = [http('a GET /a'), http('b GET /b'), http('c GET /c')];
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

test('any set of requests conforms to the diagram recorded from it', () => {
  const calls = [
    a,
    b,
    c,
    http('a GET /a 404'),
    http('d PUT /d', redis('GET k')),
    sql('UPDATE t'),
    publish('t', { w: sql('UPDATE u') }),
  ];
  const chain = fc.array(fc.nat(calls.length - 1), { minLength: 1, maxLength: 2 });
  const body = fc.array(fc.array(chain, { minLength: 1, maxLength: 2 }), { maxLength: 3 });
  fc.assert(
    fc.property(fc.array(body, { minLength: 1, maxLength: 3 }), (bodies) => {
      record(
        ...bodies.map((steps) =>
          steps.map((chains) => par(...chains.map((own) => seq(...own.map((at) => calls[at]!))))),
        ),
      );
    }),
    { numRuns: caseCount(30, 1_000), seed: 5 },
  );
});

test('overlapping calls are drawn with their nested calls', () => {
  const nested = http('a GET /a', sql('SELECT * FROM items'));
  const { text, outcome } = record([par(nested, nested, nested)]);
  expect(text).toContain('loop in parallel');
  expect([outcome(par(nested, nested)), outcome(par(nested, a))]).toEqual(['conforms', 'violates']);
});

test('a name from two routes is compared only if its values agree in the sample', () => {
  const calls = (one: number, other: number) => [
    http(`a GET /a/${one} 200 /a/:userId`),
    http(`b GET /b/${other} 200 /b/:userId`),
  ];
  expect(record(calls(1, 1), calls(2, 2)).outcome(...calls(3, 4))).toBe('violates');
  expect(record(calls(1, 1), calls(2, 5)).outcome(...calls(3, 4))).toBe('conforms');
});
