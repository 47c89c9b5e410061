// Clients that need no installed server. Each writes an ID to a server in this process.
const { context, propagation, SpanKind, SpanStatusCode, trace } = require('@opentelemetry/api');
const { HttpInstrumentation } = require('@opentelemetry/instrumentation-http');
const { once } = require('node:events');
const net = require('node:net');
const { createInterface } = require('node:readline');
const { text } = require('node:stream/consumers');

const written = [];
const count = (id) => written.filter((one) => one === id).length;
const listen = async (server) => (await once(server.listen(0, '127.0.0.1'), 'listening'), server.address().port);

/** Does what an instrumentation does. */
function traced(name, attributes, call) {
  return trace.getTracer('test').startActiveSpan(name, { kind: SpanKind.CLIENT, attributes }, async (span) => {
    const headers = {};
    propagation.inject(context.active(), headers);
    try {
      return await call(headers);
    } catch (error) {
      span.setStatus({ code: SpanStatusCode.ERROR });
      throw error;
    } finally {
      span.end();
    }
  });
}

function expectCreated(status) {
  if (status !== 201) throw new Error(String(status));
}

async function store(request, response) {
  written.push(await text(request));
  response.writeHead(201).end('stored');
}

/** One connection for all requests, whose replies come in order. It is replaced when it fails. */
async function lineClient(attributesOf) {
  const server = net.createServer((socket) => {
    socket.on('error', () => undefined);
    createInterface(socket)
      .on('error', () => undefined)
      .on('line', (line) => {
        const [verb, , id] = line.split(' ');
        if (verb === 'SET') written.push(id);
        socket.write(verb === 'SET' ? 'OK\n' : 'unknown command\n');
      });
  });
  const port = await listen(server);
  let connection;
  const connect = () => {
    const waiting = [];
    const socket = net.connect(port, '127.0.0.1').setNoDelay();
    createInterface(socket)
      .on('line', (line) => waiting.shift()(line === 'OK' ? undefined : new Error(line)))
      .on('error', (error) => {
        connection = undefined;
        for (const settle of waiting) settle(error);
      });
    return { socket, waiting };
  };
  const send = (id) =>
    new Promise((resolve, reject) => {
      connection ??= connect();
      connection.waiting.push((error) => (error ? reject(error) : resolve()));
      connection.socket.write(`SET item:${id} ${id}\n`);
    });
  return { count, write: (id) => traced('store', { 'server.port': port, ...attributesOf(id) }, () => send(id)) };
}

exports.instrumentations = [new HttpInstrumentation()];

exports.clients = {
  async http() {
    const http = require('node:http');
    const port = await listen(http.createServer(store));
    const write = async (id) => {
      const request = http.request(`http://localhost:${port}/items/${id}`, { method: 'PUT' }).end(id);
      const [response] = await once(request, 'response');
      await text(response);
      expectCreated(response.statusCode);
    };
    return { count, write };
  },

  async fetch() {
    const url = `http://127.0.0.1:${await listen(require('node:http').createServer(store))}/items`;
    const write = (id) =>
      traced('POST', { 'http.request.method': 'POST', 'url.full': url }, async (headers) => {
        const response = await fetch(url, { method: 'POST', body: id, headers: { ...headers, 'Idempotency-Key': id } });
        await response.text();
        expectCreated(response.status);
      });
    return { count, write };
  },

  async multiplexed() {
    const http2 = require('node:http2');
    const session = http2.connect(`http://127.0.0.1:${await listen(http2.createServer(store))}`);
    const write = (id) =>
      traced('POST', { 'http.request.method': 'POST', 'url.path': '/items' }, async (headers) => {
        const stream = session.request({ ':method': 'POST', ':path': '/items', ...headers }).end(id);
        const [response] = await once(stream, 'response');
        await text(stream);
        expectCreated(response[':status']);
      });
    return { count, write };
  },

  async grpc() {
    const grpc = require('@grpc/grpc-js');
    const path = '/shop.Items/Store';
    const server = new grpc.Server();
    const handle = ({ request }, reply) => reply(null, String(written.push(request)));
    server.register(path, handle, Buffer.from, String, 'unary');
    const port = await new Promise((resolve) =>
      server.bindAsync('127.0.0.1:0', grpc.ServerCredentials.createInsecure(), (_, port) => resolve(port)),
    );
    const client = new grpc.Client(`127.0.0.1:${port}`, grpc.credentials.createInsecure());
    const send = (id, headers) =>
      new Promise((resolve, reject) =>
        client.makeUnaryRequest(path, Buffer.from, String, id, grpc.Metadata.fromHttp2Headers(headers), (error) =>
          error ? reject(error) : resolve(),
        ),
      );
    const attributes = { 'rpc.system': 'grpc', 'rpc.service': 'shop.Items', 'rpc.method': 'Store' };
    return { count, write: (id) => traced(path, attributes, (headers) => send(id, headers)) };
  },

  tcp: () => lineClient(() => ({})),

  cache: () => lineClient((id) => ({ 'db.system': 'redis', 'db.statement': `set item:${id} [1 other arguments]` })),
};
