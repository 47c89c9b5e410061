import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { fetchTrace, pollTrace, type Clock, type PollTraceOptions } from './index.ts';

const EVENTS = Array.from({ length: 5 }, (_, at) => ({ from: 'A', to: 'B', message: `m${at + 1}` }));
const NUMBERED = EVENTS.map((event, at) => ({ seq: at + 1, ...event }));

type Handler = (query: URLSearchParams, response: ServerResponse) => unknown;

let handler: Handler = () => [];
const server = createServer(({ url = '' }, response) => {
  response.end(JSON.stringify(handler(new URL(url, 'http://127.0.0.1').searchParams, response)));
});
const urlOf = (): string => `http://127.0.0.1:${(server.address() as AddressInfo).port}/trace`;
beforeAll(() => new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve)));
afterAll(() => void server.close());

/** Polls on a clock that each request and each pause advances. */
async function poll(
  serve: Handler,
  limits: PollTraceOptions = {},
): Promise<{ labels: string; problems: string; pauses: number }> {
  let [time, pauses] = [0, 0];
  const clock: Clock = {
    now: () => time,
    wait(ms) {
      time += ms;
      pauses++;
      return Promise.resolve();
    },
  };
  handler = (query, response) => (time += 100) && serve(query, response);
  const { value, diagnostics } = await pollTrace(urlOf(), { clock, quietMs: 500, pollMs: 3_000, ...limits });
  const problems = diagnostics.filter(({ severity }) => severity !== 'info').map(({ message }) => message);
  return { labels: value.events.map(({ event }) => event.label).join(), problems: problems.join(), pauses };
}

const after = (query: URLSearchParams): typeof NUMBERED => NUMBERED.slice(Number(query.get('after')));

function refusing(query: URLSearchParams, response: ServerResponse): unknown {
  response.statusCode = query.size > 0 ? 400 : 200;
  return NUMBERED;
}

function withHeader(response: ServerResponse, name: string, value: string): unknown {
  response.setHeader(name, value);
  return EVENTS;
}

function linked(query: URLSearchParams, response: ServerResponse, isAlways = false): unknown {
  const from = Number(query.get('from'));
  if (isAlways || from + 2 < EVENTS.length)
    response.setHeader('link', `</trace>; rel="first", </trace?from=${from + 2}>; rel="next"`);
  return EVENTS.slice(from, from + 2);
}

function pageOf(pages: readonly unknown[], query: URLSearchParams, response: ServerResponse, lastLink = ''): unknown {
  const page = Number(query.get('page'));
  const link = page + 1 < pages.length ? `?page=${page + 1}` : lastLink;
  if (link !== '') response.setHeader('link', `<${link}>; rel=next`);
  return pages[page];
}

/** Answers the requests with `after` with these statuses in turn, and then repeats the last. */
function failing(...statuses: readonly number[]): Handler {
  const left = [...statuses];
  return (query, response) => {
    if (query.size > 0) response.statusCode = (left.length > 1 ? left.shift() : left[0]) ?? 200;
    return after(query).slice(0, 2);
  };
}

test.each<[string, Handler]>([
  ['fails three times', failing(429, 500, 504, 200)],
  ['refuses "after" once', failing(404, 200)],
  ['follows "after"', (query) => after(query).slice(0, 2)],
  [
    'repeats the event that "after" names',
    (query) => NUMBERED.slice(Math.max(0, Number(query.get('after')) - 1)).slice(0, 2),
  ],
  [
    'follows "after", and says so',
    (query) => ({ events: after(query).slice(0, 2), hasMore: after(query).length > 2, total: 5 }),
  ],
  ['ignores "after"', () => NUMBERED],
  ['refuses "after"', refusing],
  ['links its pages', linked],
  [
    'links every page to another, and gives a total',
    (query, response) => ({ events: linked(query, response, true), total: 5 }),
  ],
  [
    'links every page to another, and has an end marker',
    (query, response) => [linked(query, response, true), query.get('from') === '4' ? { kind: 'end' } : []].flat(),
  ],
  ['links its empty last page to itself', (query, response) => pageOf([EVENTS, []], query, response, '?page=1')],
  [
    'has empty pages in between',
    (query, response) => pageOf([EVENTS.slice(0, 1), [], [], [], EVENTS.slice(1)], query, response),
  ],
  ['has a Content-Range of all events', (_, response) => withHeader(response, 'content-range', 'items 0-4/5')],
  ['has a total that is an object', () => ({ events: EVENTS, total: { value: 5, relation: 'eq' } })],
  ['follows "after", and names its limit', (query) => ({ events: after(query).slice(0, 1), limit: 1 })],
  ['follows "after", and names the next', (query) => ({ events: after(query).slice(0, 2), nextAfter: 2 })],
  [
    'links a full last page',
    (query, response) => ({ events: pageOf([EVENTS.slice(0, 2), EVENTS.slice(2)], query, response), limit: 3 }),
  ],
  ['has a short page', (_, response) => withHeader(response, 'x-per-page', '6')],
  ['has a full page and a total', (_, response) => ({ events: withHeader(response, 'x-total-count', '5'), limit: 5 })],
  ['has a blank header for the next page', (_, response) => withHeader(response, 'x-next-page', '')],
  ['denies a next page in a header', (_, response) => withHeader(response, 'x-next', 'false')],
  ['runs on Next.js', (_, response) => withHeader(response, 'x-nextjs-cache', 'MISS')],
  ['has other totals', () => ({ events: EVENTS, total: { durationMs: 900 }, error: null })],
  ['has "next" in a title', (_, response) => withHeader(response, 'link', '</next>; rel=help; title="\\"; rel=next"')],
])('an endpoint that %s is read to its end', async (_, serve) => {
  expect(await poll(serve)).toMatchObject({ labels: 'm1,m2,m3,m4,m5', problems: '' });
});

test.each<[string, Handler]>([
  ['"hasMore" is true', () => ({ events: NUMBERED, meta: { paging: { hasMore: true } } })],
  ['"next_cursor" is set', () => ({ events: EVENTS, next_cursor: 'abc' })],
  ['"x-total-count" is 9', (_, response) => withHeader(response, 'x-total-count', '9')],
  ['"x-next-after" is 5', (_, response) => withHeader(response, 'x-next-after', '5')],
  ['"x-per-page" is 5', (_, response) => withHeader(response, 'x-per-page', '5')],
  ['"limit" is 5', () => ({ events: NUMBERED, limit: 5, offset: 0 })],
  ['another origin', (_, response) => withHeader(response, 'link', `<${urlOf().replace('http', 'https')}>; rel=next`)],
  ['read before', (_, response) => withHeader(response, 'link', '</trace>; rel=next')],
  ['"content-range" is items 0-4/9', (_, response) => withHeader(response, 'content-range', 'items 0-4/9')],
  ['"content-range" is 0-4/*', (_, response) => withHeader(response, 'content-range', '0-4/*')],
  ['"content-range" is bytes 0-9/99', (_, response) => withHeader(response, 'content-range', 'bytes 0-9/99')],
  ['"x-wp-total" is 9', (_, response) => withHeader(response, 'x-wp-total', '9')],
  ['"TotalCount" is 9', (_, response) => withHeader(response, 'x-pagination', '{"TotalCount":9}')],
  ['"total" is 9', () => ({ hits: { total: { value: 9, relation: 'eq' }, hits: EVENTS } })],
  ['"relation" is set', () => ({ events: EVENTS, total: { value: 5, relation: 'gte' } })],
  ['"next" is set', () => ({ events: EVENTS, incomplete_results: false, next: 'abc' })],
  ['"total_rows" is 9', (query) => (query.size === 0 ? { events: NUMBERED, total_rows: 9 } : [])],
  ['"error" is set', (query) => (query.size === 0 ? NUMBERED : { events: [], error: 'the database is busy' })],
  ['does not have the form', (_, response) => withHeader(response, 'link', '/trace?page=2; rel=next')],
  ['returned 503, not 200, after event 2', failing(503)],
  ['returned 403, not 200, after event 2', failing(403)],
  ['returned 404, not 200, after event 4', failing(200, 404)],
  [
    'several seq counters',
    (query) =>
      [1, 2, 1, 2, 3]
        .map((seq, at) => ({ ...EVENTS[at], seq, domain: at < 2 ? 'a' : 'b' }))
        .filter(({ seq }) => seq > Number(query.get('after')))
        .slice(0, 3),
  ],
])('pages that are not read are lost events: %s', async (problem, serve) => {
  expect((await poll(serve)).problems).toContain(problem);
});

test('links that lead to ever more empty pages may hide events', async () => {
  const { problems } = await poll((query, response) => linked(query, response, true), { pollMs: 60_000 });
  expect(problems).toContain('100 pages in a row were empty');
});

test('an endless endpoint stops at the first limit that it meets', async () => {
  const endless: Handler = (query, response) =>
    withHeader(response, 'link', `<?page=${Number(query.get('page')) + 1}>; rel=next`);
  expect((await poll(endless)).problems).toContain('did not end within the time limit of 3000 ms');
  expect((await poll(endless, { eventsMax: 12 })).problems).toContain('more than 12 events');
});

test('a list that keeps growing is polled with pauses', async () => {
  const events: object[] = [];
  const { labels, pauses } = await poll(() => events.push(...EVENTS.slice(0, 1)) && events);
  expect(pauses).toBe(labels.split(',').length - 1);
});

test('a single request that gets a link has lost events', async () => {
  handler = linked;
  expect((await fetchTrace(urlOf())).value.losses).toEqual(['the response links to a next page, which was not read']);
});

test.each([
  ['items 0-4/5', undefined],
  ['items 0-4/6', ['the response has only a part of the trace: its header "content-range" is items 0-4/6']],
])('a single request with the Content-Range %s has the losses %j', async (range, losses) => {
  handler = (_, response) => ({ events: withHeader(response, 'content-range', range) });
  expect((await fetchTrace(urlOf())).value.losses).toEqual(losses);
});

test.each([
  [5, 1],
  [6, 0],
])('five events for a URL with the limit %i give %i losses', async (limit, count) => {
  handler = () => EVENTS;
  const url = `${urlOf()}?limit=${limit}`;
  const reads = [await fetchTrace(url), await pollTrace(url, { quietMs: 0, intervalMs: 1 })];
  expect(reads.map(({ value }) => value.losses?.length ?? 0)).toEqual([count, count]);
});

test('a single request is repeated after a temporary failure', async () => {
  const statuses = [502, 200];
  handler = (_, response) => {
    response.statusCode = statuses.shift() ?? 404;
    return EVENTS;
  };
  expect(await fetchTrace(urlOf())).toMatchObject({ value: { events: { length: 5 } } });
});

test.each([
  ['5', false],
  ['9', true],
])('a total of %s in a header is compared with the events that the given fields find', async (total, isPart) => {
  handler = (_, response) => {
    response.setHeader('x-total-count', total);
    return { log: EVENTS.map(({ from, to, message }) => ({ who: from, whom: to, step: message })) };
  };
  const { diagnostics } = await fetchTrace(urlOf(), { fields: { sender: 'who', receiver: 'whom', text: 'step' } });
  expect(diagnostics.some(({ message }) => message.includes('x-total-count'))).toBe(isPart);
});
