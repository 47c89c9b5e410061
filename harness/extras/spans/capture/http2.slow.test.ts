import { expect, test } from '@jest/globals';
import { capturedRun, summarize } from '../testing/captured-run.ts';

const PRELUDE = `import http2 from 'node:http2'; import { promisify } from 'node:util';
  const send = (session, path, body) => text(session.request({ ':method': 'POST', ':path': path }).end(body));`;

test('HTTP/2 requests on one session appear once, with their bodies and causes, through either API', async () => {
  const { exchanges } = await capturedRun({
    'a.test.mjs': `${PRELUDE}
    const payments = http2.createServer().on('stream', async (stream) => {
      const body = await text(stream);
      stream.respond({ ':status': 201 });
      stream.end(body + ' paid');
    });
    const inner = await promisify(http2.connect)(await listen(payments));
    const orders = http2.createServer(async (request, response) => response.end(await send(inner, '/charges', await text(request))));
    const outer = http2.connect(await listen(orders));
    await Promise.all(['a', 'b'].map((name) => send(outer, '/' + name, name)));
    process.exit(0);`,
  });
  expect(summarize(exchanges)).toEqual([
    '? -> orders POST /a 200',
    '? -> orders POST /b 200',
    'orders -> payments POST /charges 201 (in /a)',
    'orders -> payments POST /charges 201 (in /b)',
  ]);
  const bodies = exchanges.map(({ request, response }) => `${request.body?.text}: ${response?.body?.text}`);
  expect(bodies).toEqual(['a: a paid', 'b: b paid', 'a: a paid', 'b: b paid']);
});

test('an HTTP/2 stream that is empty, a file, reset or never connected has the outcome that its caller saw', async () => {
  const { exchanges } = await capturedRun({
    'a.test.mjs': `${PRELUDE}
    const files = http2.createServer().on('stream', (stream, { ':path': path }) => {
      stream.on('error', () => {}).resume();
      if (path === '/empty') stream.respond({ ':status': 204 }, { endStream: true });
      else if (path === '/file') stream.respondWithFile('package.json');
      else stream.close(http2.constants.NGHTTP2_REFUSED_STREAM);
    });
    const session = http2.connect(await listen(files));
    for (const path of ['/empty', '/file', '/reset']) await send(session, path).catch(() => {});
    const closed = net.createServer(), url = await listen(closed);
    closed.close();
    await send(http2.connect(url).on('error', () => {}), '/down').catch(() => {});
    process.exit(0);`,
  });
  expect(summarize(exchanges)).toEqual([
    '? -> files POST /empty 204',
    '? -> files POST /file 200',
    '? -> files POST /reset ERR_HTTP2_STREAM_ERROR',
    '? -> ? POST /down ERR_HTTP2_STREAM_CANCEL',
  ]);
});

test('an HTTP/2 request that undici reports is not recorded again', async () => {
  const { exchanges } = await capturedRun({
    'a.test.mjs': `import http2 from 'node:http2'; import { channel } from 'node:diagnostics_channel'; import connect from './undici/connect.cjs';
    const files = http2.createServer((_, response) => response.end());
    const origin = await listen(files);
    // Stands for undici 6, which reports no connection.
    const request = { origin, method: 'GET', path: '/a', headers: [] };
    channel('undici:request:create').publish({ request });
    await once(connect(origin).request({ ':path': '/a' }), 'response');
    channel('undici:request:headers').publish({ request, response: { statusCode: 200, headers: [] } });
    process.exit(0);`,
    'undici/connect.cjs': `module.exports = (url) => require('node:http2').connect(url);`,
  });
  expect(summarize(exchanges)).toEqual(['? -> files GET /a 200']);
});

test('an upload that is refused before its body is recorded, and lacks nothing', async () => {
  const { exchanges } = await capturedRun({
    'a.test.mjs': `const url = await listen(net.createServer((socket) => socket.once('data', () => socket.end('HTTP/1.1 401 No\\r\\nContent-Length: 0\\r\\n\\r\\n'))));
    await once(http.request(url + '/files', { method: 'PUT', headers: { expect: '100-continue', 'content-length': 2 } }), 'response');
    process.exit(0);`,
  });
  expect(summarize(exchanges)).toEqual(['? -> ? PUT /files 401']);
  expect(exchanges[0]!.request.body).toBeUndefined();
});
