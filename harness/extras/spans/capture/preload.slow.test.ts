import { describe, expect, test } from '@jest/globals';
import { capturedRun, summarize } from '../testing/captured-run.ts';
import { withPreload } from './node-options.ts';

describe('bodies', () => {
  test('http and fetch give one exchange each, with decoded bodies', async () => {
    const { exchanges } = await capturedRun(
      {
        'a.test.mjs': `import zlib from 'node:zlib';
        const packers = { gzip: zlib.gzipSync, br: zlib.brotliCompressSync, deflate: zlib.deflateSync };
        const url = await listen(http.createServer(async (request, response) => {
          const [, name] = request.url.split('/');
          const body = await text(request);
          if (name === 'binary') return response.end(Buffer.from([0xff, 0, 1]));
          if (name === 'bomb') return response.setHeader('content-encoding', 'gzip').end(zlib.gzipSync('a'.repeat(1e7)));
          if (name in packers) return response.writeHead(200, { 'Content-Encoding': name }).end(packers[name]('é' + body));
          response.writeHead(201, ['Set-Cookie', 'a=1', 'Set-Cookie', 'b=2']).write('6f6b20', 'hex');
          response.end(body);
        }));
        await call(url + '/plain', { method: 'POST' }, 'one');
        for (const name of ['gzip', 'br', 'deflate', 'binary', 'bomb']) await (await fetch(url + '/' + name, { method: 'PUT', body: name })).arrayBuffer();
        await call(url + '/long', { method: 'POST' }, 'x'.repeat(200_000));
        await call(url + '/head', { method: 'HEAD' });
        process.exit(0);`,
      },
      { bodyBytesMax: 10_000 },
    );
    expect(exchanges.map(({ request, response }) => [request.body, response?.body])).toEqual([
      [{ text: 'one' }, { text: 'ok one' }],
      [{ text: 'gzip' }, { text: 'égzip' }],
      [{ text: 'br' }, { text: 'ébr' }],
      [{ text: 'deflate' }, { text: 'édeflate' }],
      [{ text: 'binary' }, { text: '' }],
      [{ text: 'bomb' }, { text: 'a'.repeat(10_000), loss: 'cut' }],
      [
        { text: 'x'.repeat(10_000), loss: 'cut' },
        { text: `ok ${'x'.repeat(9997)}`, loss: 'cut' },
      ],
      [undefined, undefined],
    ]);
    expect(exchanges[0]!.response!.headers.slice(0, 2)).toEqual([
      ['Set-Cookie', 'a=1'],
      ['Set-Cookie', 'b=2'],
    ]);
  });

  test('a client alone, or a server alone, records the whole exchange', async () => {
    const { exchanges } = await capturedRun({
      'a.test.mjs': `const raw = await listen(net.createServer((socket) => socket.once('data', () => socket.end('HTTP/1.1 200 OK\\r\\nConnection: close\\r\\n\\r\\nraw'))));
      await call(raw + '/http', { method: 'POST' }, 'a');
      await (await fetch(raw + '/fetch', { method: 'POST', body: 'b' })).text();
      const url = await listen(http.createServer(async (request, response) => response.end(await text(request))));
      await text(net.connect(new URL(url).port, '127.0.0.1').end('POST /served HTTP/1.0\\r\\nContent-Length: 1\\r\\n\\r\\nc'));
      process.exit(0);`,
    });
    expect(exchanges.map(({ request, response, error }) => [request.body?.text, response?.body, error])).toEqual([
      ['a', { text: 'raw' }, undefined],
      ['b', { text: 'raw' }, undefined],
      ['c', { text: 'c' }, undefined],
    ]);
  });
});

test('the application sends and receives the same bytes with and without the preload', async () => {
  const files = {
    'a.test.mjs': `import { WebSocketServer } from 'ws';
    const server = http.createServer(async (request, response) => {
      response.sendDate = false;
      const body = await text(request);
      if (request.url === '/chunks') response.write('a');
      response.end(body + JSON.stringify([Object.keys(request), Object.keys(response)]));
    });
    new WebSocketServer({ server }).on('connection', (socket) => socket.send('hello'));
    const port = new URL(await listen(server)).port;
    const wire = ['', ''];
    const url = await listen(net.createServer((socket) => {
      const upstream = net.connect(port, '127.0.0.1');
      socket.on('data', (bytes) => (wire[0] += bytes.toString('latin1'))).pipe(upstream);
      upstream.on('data', (bytes) => (wire[1] += bytes.toString('latin1'))).pipe(socket);
    }));
    const seen = [await call(url + '/chunks', { method: 'POST', headers: { 'X-Case': ['a', 'b'] } }, 'é')];
    seen.push(await (await fetch(url, { method: 'PUT', body: 'b' })).text());
    const streamed = http.request(url, { method: 'POST' });
    streamed.write(Buffer.from('c'));
    seen.push(await text((await once(streamed.end('d'), 'response'))[0]), streamed.eventNames());
    const headers = { Connection: 'Upgrade', Upgrade: 'websocket', 'Sec-WebSocket-Version': 13, 'Sec-WebSocket-Key': 'a'.repeat(22) + '==' };
    const [, socket, head] = await once(http.get(url, { headers }), 'upgrade');
    seen.push(String(head.length > 0 ? head : (await once(socket, 'data'))[0]));
    console.log(JSON.stringify([wire, seen]).replaceAll(':' + new URL(url).port, ''));
    process.exit(0);`,
  };
  const [captured, plain] = [await capturedRun(files), await capturedRun(files, { usesPreload: false })];
  expect(captured.exchanges).toHaveLength(4);
  expect(plain.stdout).toContain('X-Case: a');
  expect(captured.stdout).toBe(plain.stdout);
});

test('each nested call belongs to its own request, also on shared connections', async () => {
  const { exchanges } = await capturedRun({
    'a.test.mjs': `const stock = http.createServer((request, response) => setTimeout(() => response.end(), 2));
    const stockUrl = await listen(stock);
    const agent = new http.Agent({ keepAlive: true, maxSockets: 1 });
    const echoPort = new URL(await listen(net.createServer((socket) => socket.pipe(socket)))).port;
    let pooled;
    const waiting = [];
    const orders = http.createServer((request, response) => {
      const id = request.url.slice(1);
      request.resume().on('end', () => http.get(stockUrl + '/first/' + id, { agent }, (reply) => reply.resume().on('end', async () => {
        await fetch(stockUrl + '/second/' + id);
        pooled ??= net.connect(echoPort, '127.0.0.1').on('data', (bytes) => bytes.forEach(() => waiting.shift()()));
        waiting.push(() => fetch(stockUrl + '/callback/' + id).then(() => response.end()));
        pooled.write('x');
      })));
    });
    const url = await listen(orders);
    const client = new http.Agent({ keepAlive: true, maxSockets: 2 });
    await Promise.all([1, 2, 3, 4].map((id) => call(url + '/' + id, { method: 'POST', agent: client }, 'body')));
    await call(stockUrl + '/outside', { agent });
    process.exit(0);`,
  });
  const expected = [1, 2, 3, 4].flatMap((id) => [
    `? -> orders POST /${id} 200`,
    `orders -> stock GET /first/${id} 200 (in /${id})`,
    `orders -> stock GET /second/${id} 200 (in /${id})`,
    // The callback of a shared database connection has no context. It must not get that of the first request.
    `? -> stock GET /callback/${id} 200`,
  ]);
  expect(summarize(exchanges).toSorted()).toEqual([...expected, '? -> stock GET /outside 200'].sort());
});

test('redirects, timeouts, resets and refused connections have the outcome that the caller saw', async () => {
  const { exchanges } = await capturedRun({
    'a.test.mjs': `let onSlow;
    const server = http.createServer((request, response) => {
      if (request.url === '/old') response.writeHead(302, { location: '/new' }).end('moved');
      else if (request.url === '/slow') onSlow(response);
      else if (request.url === '/reset') request.socket.destroy();
      else if (request.url === '/half') response.write('a', () => request.socket.destroy());
      else response.end();
    });
    const url = await listen(server);
    await fetch(url + '/old');
    const abort = new AbortController();
    onSlow = (response) => (abort.abort(), response.end('late'));
    await fetch(url + '/slow', { signal: abort.signal }).catch(() => {});
    await call(url + '/reset').catch(() => {});
    await call(url + '/half').catch(() => {});
    await new Promise((resolve) => { onSlow = resolve; call(url + '/slow'); });
    server.close();
    await call(url + '/refused', { agent: false }).catch(() => {});
    process.exit(0);`,
  });
  expect(summarize(exchanges)).toEqual([
    '? -> shop GET /old 302',
    '? -> shop GET /new 200',
    '? -> shop GET /slow AbortError',
    '? -> shop GET /reset ECONNRESET',
    '? -> shop GET /half 200 ECONNRESET',
    '? -> shop GET /slow UNFINISHED',
    '? -> shop GET /refused ECONNREFUSED',
  ]);
  expect(exchanges[4]!.response!.body).toEqual({ text: 'a', loss: 'cut' });
});

test('events and WebSocket messages have the times at which they were sent', async () => {
  const { exchanges, losses } = await capturedRun({
    'a.test.mjs': `import zlib from 'node:zlib'; import { WebSocket, WebSocketServer } from 'ws';
    let gzip;
    const server = http.createServer((request, response) => {
      if (request.url === '/next') return gzip.write('data: two\\n\\n'), gzip.flush(() => response.end());
      (gzip = zlib.createGzip()).pipe(response.writeHead(200, { 'content-type': 'text/event-stream', 'content-encoding': 'gzip' }));
      gzip.write(': comment\\nevent: start\\nid: 1\\ndata: one\\n\\n');
      gzip.flush();
    });
    new WebSocketServer({ server, perMessageDeflate: { threshold: 0 } }).on('connection', (socket) => {
      socket.send('welcome');
      socket.on('message', async (data) => (await fetch(url + '/next'), socket.send('got ' + data)));
    });
    const url = await listen(server);
    await (await fetch(url + '/events')).body.getReader().read();
    const socket = new WebSocket(url.replace('http', 'ws') + '/chat', { perMessageDeflate: { threshold: 0 } });
    await once(socket, 'message');
    socket.send('wel', { fin: false });
    socket.send('come');
    await once(socket, 'message');
    socket.close();
    await once(socket, 'close');
    process.exit(0);`,
  });
  expect(summarize(exchanges)).toEqual([
    '? -> shop GET /events 200',
    '? -> shop GET /chat 101',
    'shop -> shop GET /next 200 (in /chat)',
  ]);
  const [events, chat, next] = exchanges;
  expect(events!.messages).toMatchObject([
    { event: 'start', id: '1', data: { text: 'one' } },
    { data: { text: 'two' } },
  ]);
  expect(events!.messages!.map(({ timeMs }) => timeMs > next!.startMs)).toEqual([false, true]);
  expect(chat!.messages!.map(({ from, data }) => `${from}: ${data.text}`)).toEqual([
    'server: welcome',
    'client: welcome',
    'server: got welcome',
  ]);
  expect(losses).toEqual([]);
});

test("the global WebSocket's messages are recorded, including one that arrives with the handshake", async () => {
  const program = `import { createHash } from 'node:crypto';
    const url = await listen(net.createServer((socket) => socket.once('data', (head) => {
      const accept = createHash('sha1').update(/key: (\\S+)/i.exec(head)[1] + '258EAFA5-E914-47DA-95CA-C5AB0DC85B11').digest('base64');
      socket.write('HTTP/1.1 101 OK\\r\\nUpgrade: websocket\\r\\nConnection: Upgrade\\r\\nSec-WebSocket-Accept: ' + accept + '\\r\\n\\r\\n\\x81\\x01a', 'latin1');
      socket.once('data', () => socket.write('\\x81\\x01c', 'latin1'));
    })));
    const socket = new WebSocket(url.replace('http', 'ws'));
    await once(socket, 'message');
    socket.send('b');
    await once(socket, 'message');
    process.exit(0);`;
  const { exchanges } = await capturedRun({ 'a.test.mjs': program });
  expect(exchanges[0]!.messages!.map(({ data }) => data.text)).toEqual(['a', 'b', 'c']);
});

test('children, workers and killed processes are recorded, and each service has its own name', async () => {
  const service = `const http = require('node:http');
    const server = http.createServer(async (request, response) => {
      if (process.env.NEXT) await fetch(process.env.NEXT);
      response.end();
    }).listen(0, '127.0.0.1', () => process.send('http://127.0.0.1:' + server.address().port));`;
  const { exchanges, stdout } = await capturedRun(
    {
      'run.mjs': `import { fork } from 'node:child_process'; import { Worker } from 'node:worker_threads';
      const children = [];
      let NEXT = '';
      for (const [file, args, env] of [['mail.cjs', [], { OTEL_SERVICE_NAME: 'post' }], ['role.cjs', ['tax']], ['role.cjs', ['stock']], ['billing/src/server.cjs'], ['payments/index.cjs'], ['orders.cjs']]) {
        children.push(fork(file, args, { env: { NEXT, ...env } }));
        [NEXT] = await once(children.at(-1), 'message');
      }
      await once(new Worker('fetch(' + JSON.stringify(NEXT) + ')', { eval: true }), 'exit');
      children.forEach((child, at) => child.kill(at % 2 ? 'SIGTERM' : 'SIGKILL'));
      console.log(globalThis.own, (await Promise.all(children.map((child) => once(child, 'exit')))).flat().join(''));`,
      'own.cjs': 'globalThis.own = "kept"',
      'billing/package.json': '{"name":"invoices"}',
      ...Object.fromEntries(
        ['mail.cjs', 'role.cjs', 'billing/src/server.cjs', 'payments/index.cjs', 'orders.cjs'].map((file) => [
          file,
          service,
        ]),
      ),
    },
    { env: { NODE_OPTIONS: '--require ./own.cjs' } },
  );
  expect(exchanges.map(({ caller, callee, response }) => [caller, callee, response?.status])).toEqual([
    [undefined, 'orders', 200],
    ['orders', 'payments', 200],
    ['payments', 'invoices', 200],
    ['invoices', 'stock', 200],
    ['stock', 'tax', 200],
    ['tax', 'post', 200],
  ]);
  expect(stdout).toBe(`kept ${'SIGKILLSIGTERM'.repeat(3)}\n`);
});

test('servers in one process are distinct, but a restarted server is not', async () => {
  const { exchanges } = await capturedRun({
    'a.test.cjs': `const http = require('node:http'); const request = require('supertest');
    const gateway = (request, response) => response.end();
    const start = () => http.createServer((request, response) => response.end()).listen(0);
    (async () => {
      await request(gateway).get('/1');
      await request(gateway).get('/2');
      await request(require('./orders.cjs')).get('/3');
      await request(start()).get('/4');
      await request(start()).get('/5');
      for (const one of [start(), start()]) await fetch('http://localhost:' + one.address().port + '/6');
      process.exit(0);
    })();`,
    'orders.cjs': `module.exports = require('node:http').createServer((request, response) => response.end());`,
  });
  expect(exchanges.map(({ callee }) => callee)).toEqual([
    'gateway',
    'gateway',
    'orders',
    'shop',
    'shop',
    'shop',
    'shop-2',
  ]);
});

test('https and Unix sockets are paired too', async () => {
  const { exchanges } = await capturedRun({
    'a.test.mjs': `import https from 'node:https';
    const psk = Buffer.alloc(16, 1);
    const tls = { ciphers: 'PSK+HIGH', maxVersion: 'TLSv1.2' };
    const vault = https.createServer({ ...tls, pskCallback: () => psk }, (request, response) => response.end('secure'));
    const url = (await listen(vault)).replace('http', 'https');
    const options = { ...tls, pskCallback: () => ({ psk, identity: 'a' }), checkServerIdentity() {} };
    const local = http.createServer(async (request, response) => https.get(url + '/' + (await text(request)), options, (reply) => reply.pipe(response)));
    await once(local.listen('s.sock'), 'listening');
    await Promise.all(['a', 'b'].map((body) => call('http://localhost/', { socketPath: 's.sock', method: 'POST' }, body)));
    process.exit(0);`,
  });
  const nested = exchanges.filter(({ callee }) => callee === 'vault');
  expect(exchanges).toHaveLength(4);
  expect(nested).toHaveLength(2);
  for (const { request, response, parentSpanId } of nested) {
    const cause = exchanges.find(({ spanId }) => spanId === parentSpanId)!;
    expect(request.url).toMatch(new RegExp(`^https:.*/${cause.request.body!.text}$`));
    expect(response!.body).toEqual({ text: 'secure' });
  }
});

test("a package manager's, an exporter's and a browser driver's requests are left out", async () => {
  const { exchanges } = await capturedRun({
    'a.test.mjs': `import { fork } from 'node:child_process';
    const url = await listen(net.createServer((socket) => socket.once('data', () => socket.end('HTTP/1.1 204 OK\\r\\nConnection: close\\r\\n\\r\\n'))));
    await once(fork('npm-cli.js', [url + '/left-pad']), 'exit');
    await call(url + '/v1/traces', { headers: { 'User-Agent': 'OTel-OTLP-Exporter-JavaScript/0.1' } });
    await call(url + '/devtools/browser/1');
    await call(url + '/session', { headers: { 'User-Agent': 'selenium/4.0 (js linux)' } });
    await call(url + '/session', { headers: { 'User-Agent': 'Playwright/1.0' } });
    process.exit(0);`,
    'npm-cli.js': 'fetch(process.argv[2]).then(() => process.exit(0))',
  });
  expect(summarize(exchanges)).toEqual(['? -> ? GET /session 204']);
});

test('a package script that replaces NODE_OPTIONS is still recorded, with its own options', async () => {
  const { exchanges, stdout } = await capturedRun({
    'npm-cli.js': `require('node:child_process').execSync('NODE_OPTIONS=--title=mine node a.test.mjs', { stdio: 'inherit' })`,
    'a.test.mjs': `await call(await listen(http.createServer((request, response) => response.end())));
    console.log(process.title, process.env.PATH);
    process.exit(0);`,
  });
  expect([summarize(exchanges), stdout]).toEqual([['? -> shop GET / 200'], `mine ${process.env['PATH']!}\n`]);
});

test('reaching a limit is reported as a loss', async () => {
  const files = {
    'a.test.mjs': `const server = http.createServer((request, response) => response.setHeader('content-type', 'text/event-stream').writeHead(200).end('data: 1\\n\\n'.repeat(1000)));
    await call(await listen(server));
    process.exit(0);`,
  };
  expect((await capturedRun(files, { bodyBytesMax: 100 })).losses).toEqual([expect.stringContaining('--max-body-kb')]);
  expect((await capturedRun(files, { captureBytesMax: 5000 })).losses).toEqual([
    expect.stringContaining('--max-capture-mb'),
  ]);
});

test('the preload comes first in NODE_OPTIONS, once, with its path quoted', () => {
  const options = withPreload('--no-warnings', 'C:\\My "files"\\a.cjs');
  expect(options).toBe('--require "C:\\\\My \\"files\\"\\\\a.cjs" --no-warnings');
  expect(withPreload(options, 'C:\\My "files"\\a.cjs')).toBe(options);
});
