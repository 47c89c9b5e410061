import { createServer } from 'node:http';
import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterEach, describe, expect, test } from '@jest/globals';
import type { Diagnostic } from '../../core/base/diagnostics/index.ts';
import { fetchTrace, pollRecords, pollTrace } from './index.ts';
import type { Clock } from './index.ts';

const event = (seq: number, change: object = {}): string =>
  `${JSON.stringify({ seq, from: 'A', to: 'B', kind: 'call', label: 'x', ...change })}\n`;
const NDJSON = { 'content-type': 'application/x-ndjson; charset=utf-8' };
const END = '{"kind":"end"}\n';

const servers: Server[] = [];
afterEach(() => {
  for (const server of servers.splice(0)) {
    server.closeAllConnections();
    server.close();
  }
});

type Handler = (request: IncomingMessage, response: ServerResponse) => void;

async function serve(handler: Handler): Promise<string> {
  const server = createServer(handler);
  servers.push(server);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

const answer =
  (body: string, headers: Record<string, string> = NDJSON, status = 200): Handler =>
  (_request, response) => {
    response.writeHead(status, headers).end(body);
  };
const codes = (diagnostics: readonly Diagnostic[]): readonly string[] => diagnostics.map(({ code }) => code);

describe('fetchTrace', () => {
  test.each([
    ['/', '/trace'],
    ['/trace', '/trace'],
    ['/api/', '/api/trace'],
    ['/api/trace?run=1', '/api/trace?run=1'],
  ])('for an endpoint with the path %s it requests %s', async (path, asked) => {
    let url: string | undefined;
    let accept: string | undefined;
    const base = await serve((request, response) => {
      ({ url } = request);
      ({ accept } = request.headers);
      answer(event(1) + END)(request, response);
    });
    const { value, diagnostics } = await fetchTrace(base + path);
    expect(diagnostics).toEqual([]);
    expect(value).toMatchObject({ ended: true, events: [{ source: base + asked, line: 1, event: { seq: 1 } }] });
    expect(url).toBe(asked);
    expect(accept).toMatch(/^application\/x-ndjson/);
  });

  test('reads a JSON array, and a response without a content type', async () => {
    const array = await serve(answer(`[${event(1)},${event(2)}]`, { 'content-type': 'application/json' }));
    expect((await fetchTrace(array)).value.events).toHaveLength(2);
    const untyped = await serve(answer(event(1), {}));
    expect((await fetchTrace(untyped)).value.events).toHaveLength(1);
  });

  test('reads a log, a table and spans', async () => {
    const span = {
      traceId: 'a1',
      id: 'b2',
      name: 'x',
      kind: 'SERVER',
      timestamp: 1e15,
      localEndpoint: { serviceName: 'B' },
    };
    for (const body of [`INFO started\n${event(1)}`, 'from,to,label\nA,B,x\n', JSON.stringify([span])]) {
      const { value } = await fetchTrace(await serve(answer(body)));
      expect(value.events[0]?.event).toMatchObject({ to: 'B', label: 'x' });
    }
  });

  test('decodes a character that is split between two chunks', async () => {
    const bytes = Buffer.from(event(1, { label: 'ü' }));
    const cut = bytes.indexOf(0xc3) + 1;
    const base = await serve((_request, response) => {
      response.writeHead(200, NDJSON).write(bytes.subarray(0, cut), () => {
        setImmediate(() => response.end(bytes.subarray(cut)));
      });
    });
    expect((await fetchTrace(base)).value.events[0]?.event.label).toBe('ü');
  });

  test('credentials in the URL are sent as a header and never shown', async () => {
    let authorization: string | undefined;
    const base = await serve((request, response) => {
      ({ authorization } = request.headers);
      answer('nope', {}, 401)(request, response);
    });
    const { diagnostics } = await fetchTrace(base.replace('//', '//user:p%40ss@'));
    expect(authorization).toBe(`Basic ${btoa('user:p@ss')}`);
    expect(JSON.stringify(diagnostics)).not.toMatch(/p@ss|p%40ss/);
    expect(codes(diagnostics)).toEqual(['TRC203']);
  });

  test.each<{ name: string; handler: Handler; code: string; says: RegExp }>([
    { name: 'not found', handler: answer('', {}, 404), code: 'TRC203', says: /returned 404/ },
    { name: 'a server error', handler: answer('', {}, 500), code: 'TRC203', says: /returned 500/ },
    { name: 'gone', handler: answer('', {}, 410), code: 'TRC210', says: /no longer holds/ },
    {
      name: 'a page',
      handler: answer('<html>', { 'content-type': 'text/html' }),
      code: 'TRC204',
      says: /a web page, which is not a trace/,
    },
    {
      name: 'an HTML page with the content type of a trace',
      handler: answer('\n<!DOCTYPE html>\n<html>\n'),
      code: 'TRC204',
      says: /which is not a trace: it begins with "<!DOCTYPE html>"$/,
    },
    {
      name: 'a redirect loop',
      handler: (request, response) => {
        response.writeHead(302, { location: `${request.url ?? ''}x` }).end();
      },
      code: 'TRC201',
      says: /redirect/,
    },
    {
      name: 'a connection that breaks in the middle',
      handler: (_request, response) => {
        response.writeHead(200, NDJSON).write(event(1), () => response.destroy());
      },
      code: 'TRC201',
      says: /failed \(ECONNRESET\)/,
    },
    {
      name: 'a body that is too big',
      handler: answer(event(1).repeat(100)),
      code: 'TRC205',
      says: /larger than the limit of 1000 bytes/,
    },
    { name: 'nothing', handler: answer(''), code: 'TRC111', says: /no events/ },
    { name: 'bad lines', handler: answer(`${event(1)}nope\n`), code: 'TRC102', says: /not JSON/ },
  ])('$name gives a diagnostic that names the URL', async ({ handler, code, says }) => {
    const base = await serve(handler);
    const options = { bytesMax: 1000, clock: { now: () => 0, wait: () => Promise.resolve() } };
    const { diagnostics } = await fetchTrace(base, options);
    expect(codes(diagnostics)).toEqual([code]);
    expect(diagnostics[0]).toMatchObject({ severity: 'error', file: `${base}/trace` });
    expect(diagnostics[0]?.message).toMatch(says);
    expect(diagnostics[0]?.hint).not.toBe('');
  });

  test('times out if the endpoint never answers', async () => {
    const base = await serve(() => undefined);
    const { diagnostics } = await fetchTrace(base, { timeoutMs: 20 });
    expect(codes(diagnostics)).toEqual(['TRC202']);
  });

  test('a refused connection gives a diagnostic', async () => {
    const base = await serve(answer(''));
    servers.pop()?.close();
    const { diagnostics } = await fetchTrace(base);
    expect(diagnostics).toMatchObject([{ code: 'TRC201', message: `GET ${base}/trace failed (ECONNREFUSED)` }]);
  });

  test('an interruption gives a diagnostic', async () => {
    const base = await serve(() => undefined);
    expect(codes((await fetchTrace(base, { signal: AbortSignal.abort() })).diagnostics)).toEqual(['TRC208']);
  });

  test.each(['', 'localhost:80', 'ftp://host/trace', 'file:///etc/passwd', 'http://'])(
    'the endpoint "%s" is refused',
    async (endpoint) => {
      expect(codes((await fetchTrace(endpoint)).diagnostics)).toEqual(['TRC206']);
    },
  );

  test('keeps the first events if there are too many', async () => {
    const base = await serve(answer(event(1) + event(2) + event(3)));
    const { value, diagnostics } = await fetchTrace(base, { eventsMax: 2 });
    expect(value.events).toHaveLength(2);
    expect(codes(diagnostics)).toEqual(['TRC110']);
  });
});

describe('pollTrace', () => {
  /**
   * Polls an endpoint that serves `pages` in turn and then repeats the last one. The clock's waits take no real time.
   */
  const polled = async (pages: readonly (string | Handler)[], options: object = {}) => {
    const asked: string[] = [];
    let now = 0;
    const clock: Clock = {
      now: () => now,
      wait: (ms) => {
        now += ms;
        return Promise.resolve();
      },
    };
    const base = await serve((request, response) => {
      const page = pages[Math.min(asked.length, pages.length - 1)] ?? '';
      asked.push(request.url ?? '');
      (typeof page === 'string' ? answer(page) : page)(request, response);
    });
    const { value, diagnostics } = await pollTrace(base, { clock, ...options });
    const seqs = value.events.map(({ event: { seq } }) => seq);
    return { seqs, ended: value.ended, asked, now, codes: codes(diagnostics), diagnostics };
  };

  test('requests the events after the cursor until the end marker arrives', async () => {
    expect(await polled([event(1) + event(2), '', event(3) + END])).toMatchObject({
      seqs: [1, 2, 3],
      ended: true,
      codes: [],
      asked: ['/trace', '/trace?after=2', '/trace?after=2', '/trace'],
    });
  });

  test('does not duplicate events if the endpoint ignores the cursor', async () => {
    const start = `{"kind":"begin"}\n${event(1, { id: 'a' })}`;
    expect(await polled([start, start + event(2), start + event(2) + END])).toMatchObject({
      seqs: [1, 2],
      ended: true,
      codes: [],
    });
  });

  test('reports a response that is not a trace once, and stops polling', async () => {
    expect(await polled(['<!DOCTYPE html>'])).toMatchObject({ codes: ['TRC204'], asked: ['/trace'] });
    expect(await polled([event(1), '<!DOCTYPE html>'])).toMatchObject({
      seqs: [1],
      codes: ['TRC204'],
      asked: ['/trace', '/trace?after=1'],
    });
  });

  test('stops after a page with an error', async () => {
    expect(await polled([event(1), `${event(2)}{"seq":3}\n`, event(4)])).toMatchObject({
      seqs: [1, 2],
      codes: ['TRC105', 'TRC105', 'TRC105', 'TRC105'],
      asked: ['/trace', '/trace?after=1'],
    });
  });

  test('accepts JSON arrays as pages, and numbers lines across pages', async () => {
    expect(await polled([`[${event(1)}]`, `[${event(2)},${END}]`])).toMatchObject({
      seqs: [1, 2],
      ended: true,
      codes: [],
    });
  });

  test('without an end marker, stops after a quiet period and does not mark the trace as ended', async () => {
    expect(await polled([event(1), ''], { quietMs: 1000, intervalMs: 100 })).toMatchObject({
      seqs: [1],
      ended: false,
      codes: [],
      now: 1000,
    });
  });

  test('returns the events so far, with a warning, if the trace never stops growing', async () => {
    let seq = 0;
    const grow: Handler = (request, response) => {
      answer(event(++seq))(request, response);
    };
    const result = await polled([grow], { pollMs: 1000, clock: { now: () => seq * 100 } });
    expect(result).toMatchObject({ ended: false, codes: ['TRC209'] });
    expect(result.seqs).toHaveLength(10);
    expect(result.diagnostics[0]?.severity).toBe('warning');
  });

  test('returns the events so far, with a warning, if the connection is lost', async () => {
    const die: Handler = (request) => request.socket.destroy();
    const result = await polled([event(1), die]);
    expect(result).toMatchObject({ seqs: [1], ended: false, codes: ['TRC201'] });
    expect(result.diagnostics[0]?.severity).toBe('warning');
    expect((await polled([die])).diagnostics[0]?.severity).toBe('error');
  });

  test('a relative link starts at the URL after a redirect, and credentials stay at their origin', async () => {
    const seen: string[] = [];
    const other = await serve((request, response) => {
      seen.push(`${request.url} ${request.headers.authorization}`);
      const isFirst = request.url === '/v2/one';
      answer(isFirst ? event(1) : event(2) + END, isFirst ? { link: '<two>; rel=next' } : {})(request, response);
    });
    const redirect = answer('', { location: `${other}/v2/one` }, 307);
    expect(await polled([redirect], { headers: { authorization: 'Bearer x' } })).toMatchObject({
      seqs: [1, 2],
      codes: [],
    });
    expect(seen).toEqual(['/v2/one undefined', '/v2/two undefined']);
  });

  test('a long list of plain events that breaks off is read again, and has each event once', async () => {
    const plain = (seq: number): string => event(seq, { kind: undefined, note: 'x'.repeat(100_000) });
    const seqs = Array.from({ length: 15 }, (_, at) => at + 1);
    const rest = seqs.slice(1).map(plain).join('');
    const breakOff: Handler = (_, response) => response.write(rest.slice(0, -10), () => response.destroy());
    expect(await polled([plain(1), breakOff, rest + END])).toMatchObject({ seqs, ended: true });
  });

  test('the size limit applies to all pages together', async () => {
    let seq = 0;
    const grow: Handler = (request, response) => {
      answer(event(++seq))(request, response);
    };
    expect((await polled([grow], { bytesMax: 250 })).codes).toEqual(['TRC205']);
    expect((await polled([grow], { eventsMax: 3 })).codes).toEqual(['TRC110']);
  });

  test('stops when it is interrupted', async () => {
    const controller = new AbortController();
    const stop: Handler = (request, response) => {
      controller.abort();
      answer(event(1))(request, response);
    };
    expect((await polled([stop], { signal: controller.signal })).codes).toEqual(['TRC208']);
  });
});

describe('pollRecords', () => {
  const kept = (): { readonly lines: string[]; readonly keep: (text: string) => Promise<boolean> } => {
    const lines: string[] = [];
    return { lines, keep: (text) => (lines.push(...text.trim().split('\n')), Promise.resolve(true)) };
  };
  const linesOf = (...texts: readonly string[]): readonly string[] => texts.map((text) => text.trim());

  test('passes on new records unchanged, one per line, and keeps no events', async () => {
    const pages = [
      `[${event(1)},\n{"seq":2,\n"from":"A","to":"B","kind":"call","label":"x"}]`,
      event(2) + event(3) + END,
    ];
    const url = await serve((request, response) => {
      answer(pages.shift() ?? '')(request, response);
    });
    const { lines, keep } = kept();
    const polled = await pollRecords(url, { keep }, { intervalMs: 0 });
    expect(polled).toEqual({ source: `${url}/trace`, ended: true, spanPages: [], diagnostics: [] });
    const second = '{"seq":2, "from":"A","to":"B","kind":"call","label":"x"}';
    expect(lines).toEqual(linesOf(event(1), second, event(3), END));
  });

  test('reports an invalid record and a lost connection', async () => {
    const broken = await serve(answer(`{"seq":1}\n${END}`));
    expect(codes((await pollRecords(broken, kept())).diagnostics)).toEqual(['TRC105', 'TRC105', 'TRC105', 'TRC105']);
    let isFirst = true;
    const gone = await serve((request, response) => {
      if (!isFirst) request.socket.destroy();
      else answer(event(1))(request, response);
      isFirst = false;
    });
    const polled = await pollRecords(gone, kept(), { intervalMs: 0 });
    expect(polled.diagnostics).toMatchObject([{ code: 'TRC201', severity: 'warning' }]);
  });

  test('stops without diagnostics when the store is full', async () => {
    const url = await serve(answer(event(1) + event(2) + END));
    const polled = await pollRecords(url, { keep: () => Promise.resolve(false) });
    expect(polled).toEqual({ source: `${url}/trace`, ended: false, spanPages: [], diagnostics: [] });
  });

  describe('a log in free text', () => {
    const LINES = ['10:01:02 INFO calling capture', '  at Shop.pay', '', '10:01:02 INFO calling capture'];
    const poll = async (handler: Handler, query = '') => {
      let text = '';
      const keep = (lines: string) => Promise.resolve((text += lines) !== '');
      const { diagnostics } = await pollRecords(`${await serve(handler)}/trace${query}`, { keep }, options());
      return { text, codes: codes(diagnostics) };
    };
    const options = () => {
      let now = 0;
      return { pollMs: 2200, clock: { now: () => now, wait: (ms: number) => Promise.resolve(void (now += ms)) } };
    };
    const inTurn =
      (...pages: string[][]): Handler =>
      (_, response) =>
        response.end((pages.length > 1 ? pages.shift() : pages[0])?.join('\n'));

    test.each<[string, Handler, string?]>([
      ['a next page', answer(LINES.join('\n'), { 'x-next-page': '2' })],
      ['a higher total', answer(LINES.join('\n'), { 'x-total-count': '4' })],
      ['a banner and a full page', answer(['shop 1.0', ...LINES].join('\n')), '?limit=3'],
      ['lines that are gone', inTurn(LINES, ['10:01:09 INFO done'])],
    ])('with %s has lost events', async (_, handler, query = '') => {
      expect((await poll(handler, query)).codes).toContain('TRC305');
    });

    test('is passed on as it is, with each line once', async () => {
      expect((await poll(inTurn(LINES.slice(0, 1), LINES))).text).toBe(`${LINES.join('\n')}\n`);
    });
  });

  test('leaves it to the reader of the stored lines to report an empty trace', async () => {
    const { lines, keep } = kept();
    expect((await pollRecords(await serve(answer(END)), { keep })).diagnostics).toEqual([]);
    expect(lines).toEqual(linesOf(END));
  });
});
