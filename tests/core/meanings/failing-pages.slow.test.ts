/** An endpoint with a violation on some page never passes, whichever requests fail and however it pages. */
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { hasErrors } from '../../../harness/core/base/diagnostics/index.ts';
import { check, compileContract, readDocument } from '../../../harness/index.ts';
import { pollTrace } from '../../../harness/sources/endpoint/index.ts';

const DIAGRAM = 'sequenceDiagram\nA-)B: open\nB-)C: close\n';
const CONTRACT = compileContract(readDocument(DIAGRAM, 'd.mmd').value[0]!, []).value;

interface Endpoint {
  readonly style: keyof typeof STYLES;
  readonly isNative: boolean;
  readonly runs: number;
  readonly runsPerPage: number;
  /** With links, this many empty pages follow the first. */
  readonly gap: number;
  /** What happens to each request in turn. */
  readonly faults: readonly Fault[];
  /** What happens to all later requests for a further page. */
  readonly lasting: Fault;
}

type Fault = 'none' | 'reset' | 'cut' | 'error with 200' | number;
type Events = readonly object[];
type Reply = readonly [body: unknown, headers?: Record<string, string>, status?: number];

/** The trace in pages, and the request. `rest` is the page that `after` asks for. */
interface Asked {
  readonly pages: readonly Events[];
  readonly page: number;
  readonly rest: Events;
  readonly total: number;
  readonly path: string;
}

const linked =
  (header: (next: string) => string) =>
  ({ pages, page }: Asked): Reply => [
    pages[page],
    page + 1 < pages.length ? { link: header(`pages?page=${page + 1}`) } : {},
  ];
const byLink = linked((next) => `<${next}>; rel="next"`);

/** These can be read to their end. */
const FOLLOWED = {
  after: ({ rest }: Asked): Reply => [rest],
  'after with a total': ({ rest, total }: Asked): Reply => [{ events: rest, total: { value: total } }],
  link: byLink,
  'link with a quote': linked((next) => String.raw`<help>; rel=help; title="5\"", <${next}>; title="\""; rel=next`),
  'link on 204': (asked: Asked): Reply => [
    byLink(asked)[0],
    byLink(asked)[1]!,
    asked.pages[asked.page]!.length === 0 ? 204 : 200,
  ],
  'link after a redirect': (asked: Asked): Reply => {
    if (asked.path === '/trace') return [[], { location: '/v2/pages' }, 302];
    return asked.path === '/v2/pages' ? byLink(asked) : [[]];
  },
};

/** These only say that there is more. */
const STYLES = {
  ...FOLLOWED,
  range: ({ pages: [first = []], total }: Asked): Reply => [
    first,
    { 'content-range': `items 0-${first.length - 1}/${total}` },
  ],
  'nested total': ({ pages, total }: Asked): Reply => [{ hits: { total: { value: total }, hits: pages[0] } }],
  cursor: ({ pages, total }: Asked): Reply => [
    { events: pages[0], next_cursor: pages[0]!.length < total ? 'x' : null },
  ],
};

function eventsOf({ runs, isNative }: Endpoint, faultyRun: number | undefined): Events {
  const run = [
    { from: 'A', to: 'B', label: 'open' },
    { from: 'B', to: 'C', label: 'close' },
  ];
  return Array.from({ length: runs }, (_, at) =>
    (at === faultyRun ? run.toReversed() : run).map((event) => ({ ...event, traceId: `t${at}` })),
  )
    .flat()
    .map((event, at) => ({ seq: at + 1, ...event, ...(isNative && { kind: 'async' }) }));
}

function replyTo({ searchParams, pathname: path }: URL, { style, runsPerPage, gap }: Endpoint, events: Events): Reply {
  const size = 2 * runsPerPage;
  const full = Array.from({ length: Math.ceil(events.length / size) }, (_, at) =>
    events.slice(at * size).slice(0, size),
  );
  const pages = full.toSpliced(1, 0, ...Array.from({ length: gap }, () => []));
  const rest = events.slice(Number(searchParams.get('after'))).slice(0, size);
  return STYLES[style]({ pages, page: Number(searchParams.get('page')), rest, total: events.length, path });
}

function send(response: ServerResponse, [body, headers, status = 200]: Reply, fault: Fault): void {
  const text = JSON.stringify(body);
  if (fault === 'none') response.writeHead(status, headers).end(text);
  else if (fault === 'reset') response.destroy();
  else if (fault === 'cut') response.write(text.slice(0, (text.length * 3) / 4), () => response.destroy());
  else if (fault === 'error with 200') response.end('{"error":"busy"}');
  else response.writeHead(fault).end();
}

let handle: (url: URL, response: ServerResponse) => void;
const server = createServer(({ url = '' }, response) => {
  handle(new URL(url, 'http://127.0.0.1'), response);
});
beforeAll(() => new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve)));
afterAll(() => void server.close());

async function outcomeOf(endpoint: Endpoint, faultyRun?: number): Promise<string> {
  const events = eventsOf(endpoint, faultyRun);
  const faults = [...endpoint.faults];
  handle = (url, response) => {
    send(response, replyTo(url, endpoint, events), faults.shift() ?? (url.search === '' ? 'none' : endpoint.lasting));
  };
  let time = 0;
  const clock = { now: () => time, wait: (ms: number) => Promise.resolve(void (time += ms)) };
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/trace`;
  const { value, diagnostics } = await pollTrace(url, { clock, quietMs: 0 });
  return hasErrors(diagnostics) ? 'error' : check(CONTRACT, value).outcome;
}

const TEMPORARY: readonly Fault[] = ['reset', 'cut', 408, 429, 500, 501, 502, 503, 504];
const DENIED: readonly Fault[] = [401, 403, 410, 'error with 200'];

const endpoints = (styles: object, faults: fc.Arbitrary<Fault[]>, lasting: readonly Fault[]): fc.Arbitrary<Endpoint> =>
  fc.record({
    style: fc.constantFrom(...(Object.keys(styles) as Endpoint['style'][])),
    isNative: fc.boolean(),
    runs: fc.integer({ min: 2, max: 5 }),
    runsPerPage: fc.integer({ min: 1, max: 2 }),
    gap: fc.nat(3),
    faults,
    lasting: fc.oneof(fc.constant('none'), fc.constantFrom(...lasting)),
  });

const faultsOf = (kinds: readonly Fault[], maxLength: number): fc.Arbitrary<Fault[]> =>
  fc.array(fc.oneof(fc.constant('none'), fc.constantFrom(...kinds)), { maxLength });

test('an endpoint with a violation on some page never passes', async () => {
  // A server that answers "after" with 400 or 404 twice has refused it, and says that it has no pages.
  const faults = faultsOf([...TEMPORARY, ...DENIED, 400, 404], 8).filter(
    (list) => list.filter((fault) => fault === 400 || fault === 404).length < 2,
  );
  const outcomes = new Set<string>();
  const property = fc.property(
    endpoints(STYLES, faults, [...TEMPORARY, ...DENIED]),
    fc.nat(1),
    async (endpoint, back) => {
      const outcome = await outcomeOf(endpoint, endpoint.runs - 1 - back);
      outcomes.add(outcome);
      expect(outcome).not.toBe('conforms');
    },
  );
  await fc.assert(property, { seed: 112, numRuns: 150 });
  expect([...outcomes]).toEqual(expect.arrayContaining(['error', 'inconclusive', 'violates']));
});

test('up to three temporary failures change no verdict', async () => {
  const faults = faultsOf(TEMPORARY, 6).filter((list) => list.filter((fault) => fault !== 'none').length <= 3);
  const property = fc.property(endpoints(FOLLOWED, faults, ['none']), async (endpoint) => {
    expect(await outcomeOf(endpoint)).toBe('conforms');
    expect(await outcomeOf(endpoint, endpoint.runs - 1)).toBe('violates');
  });
  await fc.assert(property, { seed: 112, numRuns: 25 });
});
