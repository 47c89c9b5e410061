import { createReadStream, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { check } from '../../checking/driver/index.ts';
import { compileContract } from '../../sources/index.ts';
import { readDocument } from '../../notations/index.ts';
import { exchangesToSpans, type Exchange } from '../../extras/spans/exchanges/index.ts';
import { readSpans, traceOfSpans } from '../../sources/span-files/index.ts';
import { caseCount, simulatedSpans } from '../../testing/index.ts';
import type { Trace } from '../../core/trace/index.ts';
import { recordDiagrams } from './index.ts';

const data = (path: string): string => join(import.meta.dirname, '../../extras/spans/exchanges/testdata', path);
const load = async (name: string) =>
  traceOfSpans((await readSpans({ name, read: () => createReadStream(name) })).value);
const outcomeOf = (text: string, trace: Trace) =>
  check(compileContract(readDocument(text, 'flow.mmd').value[0]!, []).value, trace).outcome;

test.each<[string, Record<string, string>]>([
  // The sample has no run without a token.
  ['agent-tasks', { 'good-skip-token': 'violates' }],
  ['code-login', {}],
  ['tool-server', {}],
  // One bug changes only a body. In the other, an extra request looks like a second run with the same value.
  ['persisted-queries', { 'bug-full-query': 'conforms', 'bug-not-persisted': 'inconclusive' }],
])('the flow recorded from %s passes the correct runs and catches the bugs', async (name, exceptions) => {
  const { diagrams } = recordDiagrams(await load(data(`flows/${name}/good.har.gz`)));
  expect(diagrams.filter(({ requests }) => requests > 1)).toMatchObject([{ runs: 5 }]);
  for (const file of readdirSync(data(`flows/${name}`)).filter((one) => one.endsWith('.har.gz'))) {
    const expected = exceptions[file.replace('.har.gz', '')] ?? (file.startsWith('bug') ? 'violates' : 'conforms');
    expect([file, outcomeOf(diagrams[0]!.text, await load(data(`flows/${name}/${file}`)))]).toEqual([file, expected]);
  }
});

test("a browser's session is one flow, without its static assets and heartbeats", async () => {
  const trace = await load(data('browsers/chrome.har.gz'));
  const { diagrams, notes } = recordDiagrams(trace);
  expect(diagrams).toMatchObject([{ name: 'get-to-post-logout', runs: 1, sample: { outcome: 'conforms' } }]);
  expect(diagrams[0]!.text).not.toMatch(/site\.css|ping/);
  expect(notes).toEqual([expect.stringContaining('housekeeping: GET /site.css')]);
  expect(recordDiagrams(trace, { entry: 'login' }).diagrams).toMatchObject([{ name: 'post-login' }]);
});

/** `POST /jobs 201` issues the run's ID, and `$` in a later path repeats it. Runs start `gapMs` apart. */
function spansOf(runs: readonly (readonly string[])[], gapMs = 1000, headers: [string, string][] = []) {
  const exchanges = runs.flatMap((steps, run) =>
    steps.map((step, at): Exchange => {
      const id = `7f3a9c1e5b2d4${run}86`;
      const [method = '', path = '', status = '200'] = step.replace('$', id).split(' ');
      const startMs = 1.7e12 + run * gapMs + at * 50;
      const body = status === '201' ? { text: JSON.stringify({ id }) } : undefined;
      return {
        request: { method, url: `http://api${path}`, headers },
        response: { status: Number(status), headers: [['content-type', 'application/json']], body },
        startMs,
        endMs: startMs + 20,
      };
    }),
  );
  return exchangesToSpans(exchanges, 'flow.har');
}
const traceOf = (...input: Parameters<typeof spansOf>): Trace => traceOfSpans(spansOf(...input));

const job = (polls: number) => ['POST /jobs 201', ...Array<string>(polls).fill('GET /jobs/$ 202'), 'DELETE /jobs/$'];
const cart = ['POST /carts 201', 'PUT /carts/$', 'POST /carts/$/pay'];

test('two flows with one API key get a diagram each, and a poll becomes a loop', () => {
  const trace = traceOf([job(1), cart, job(3), cart, job(2), cart], 30, [['x-api-key', 'k8f3a9c1e5b2d4x7']]);
  const { diagrams } = recordDiagrams(trace);
  expect(diagrams.map(({ name, runs }) => [name, runs])).toEqual([
    ['post-jobs-to-delete-jobs-id', 3],
    ['post-carts-to-post-carts-id-pay', 3],
  ]);
  const outcomes = [job(6), job(0), job(1).slice(0, -1)].map((run) =>
    outcomeOf(diagrams[0]!.text, traceOf([job(1), run])),
  );
  expect(outcomes).toEqual(['conforms', 'violates', 'violates']);
});

test('a refused first request is a branch of its flow', () => {
  const { diagrams } = recordDiagrams(traceOf([cart, ['POST /carts 422'], cart, cart]));
  expect(diagrams).toMatchObject([{ runs: 4, text: expect.stringContaining('else 422, seen in 1 run') }]);
  expect(outcomeOf(diagrams[0]!.text, traceOf([cart, cart.slice(0, 2), cart]))).toBe('violates');
});

test.each([
  ['share no value', [0, 1, 2].map(() => ['GET /news', 'GET /weather'])],
  [
    'share an ID in no fixed order',
    [
      ['GET /a/$', 'GET /b/$'],
      ['GET /b/$', 'GET /a/$'],
      ['GET /a/$', 'GET /b/$'],
    ],
  ],
])('requests that %s are no flow', (_, runs) => {
  expect(recordDiagrams(traceOf(runs)).diagrams.map((diagram) => diagram.runs)).toEqual([undefined, undefined]);
});

test('spans form a flow by an ID in their paths, and a request with calls keeps its own diagram too', () => {
  const { http, sql } = simulatedSpans;
  const order = (run: number) => [
    http(`api PUT /orders/7f3a9c1e5b2d4${run}86`, sql('INSERT INTO orders')),
    http(`api POST /orders/7f3a9c1e5b2d4${run}86/pay`),
  ];
  const { diagrams } = recordDiagrams(simulatedSpans.traceOf([1, 2, 3].flatMap(order)));
  expect(diagrams).toMatchObject([{ runs: 3, text: expect.stringContaining('INSERT') }, { name: 'put-orders-id' }]);
  const outcomes = [order(5), order(5).toReversed(), order(5).slice(0, 1)].map((run) =>
    outcomeOf(diagrams[0]!.text, simulatedSpans.traceOf([...order(4), ...run])),
  );
  expect(outcomes).toEqual(['conforms', 'violates', 'violates']);
});

test('any set of runs conforms to the diagrams recorded from it', async () => {
  const step = fc.constantFrom('GET /jobs/$', 'GET /jobs/$ 202', 'PUT /jobs/$', 'POST /jobs/$/run 500', 'GET /news');
  const run = fc.oneof(
    { weight: 6, arbitrary: fc.array(step, { minLength: 1, maxLength: 4 }).map((rest) => ['POST /jobs 201', ...rest]) },
    fc.constant(['POST /jobs 422']),
    fc.constant(cart),
  );
  const copies = fc
    .tuple(run, fc.constantFrom(1, 1, 3))
    .map(([one, count]) => Array<readonly string[]>(count).fill(one));
  let flows = 0;
  const numRuns = caseCount(12, 400);
  await fc.assert(
    fc.property(fc.array(copies, { minLength: 1, maxLength: 4 }), fc.constantFrom(7, 60, 1000), (runs, gapMs) => {
      const { diagrams } = recordDiagrams(traceOf(runs.flat(), gapMs));
      expect(diagrams.filter(({ sample }) => sample.outcome !== 'conforms')).toEqual([]);
      expect(diagrams.reduce((sum, { requests }) => sum + requests, 0)).toBe(runs.flat(2).length);
      flows += Number(diagrams.some((diagram) => diagram.runs !== undefined));
    }),
    { numRuns, seed: 7 },
  );
  expect(flows).toBeGreaterThan(numRuns / 2);
});
