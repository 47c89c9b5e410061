// Runs the service that OTEL_SERVICE_NAME names. BUG plants a bug.
import { once } from 'node:events';
import { createRequire } from 'node:module';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';

// The instrumentations patch libraries as they are required.
const require = createRequire(import.meta.url);
const { NodeSDK, resources } = require('@opentelemetry/sdk-node');
const sdk = new NodeSDK({
  resourceDetectors: [resources.envDetector, resources.serviceInstanceIdDetector],
  instrumentations: [
    new (require('@opentelemetry/instrumentation-http').HttpInstrumentation)(),
    new (require('@opentelemetry/instrumentation-grpc').GrpcInstrumentation)(),
    new (require('@opentelemetry/instrumentation-amqplib').AmqplibInstrumentation)(),
    new (require('@opentelemetry/instrumentation-ioredis').IORedisInstrumentation)(),
  ],
});
sdk.start();
const http = require('node:http');
const grpc = require('@grpc/grpc-js');
const { Pricing } = grpc.loadPackageDefinition(require('@grpc/proto-loader').loadSync('pricing.proto')).pricing;

const { BUG, OTEL_SERVICE_NAME, AMQP_PORT, REDIS_PORT, QUOTES_PORT, PRICING_PORT, MAILER_PORT } = process.env;
const HOST = '127.0.0.1';

/** @returns {Promise<void>} */
async function quotes() {
  const redis = new (require('ioredis'))(Number(REDIS_PORT), HOST);
  await redis.flushdb();
  const channel = await openChannel();
  const client = new Pricing(`${HOST}:${PRICING_PORT}`, grpc.credentials.createInsecure());
  /** @type {(method: string, request: object) => Promise<number>} */
  const rpc = (method, request) =>
    new Promise((resolve, reject) => client[method](request, (error, reply) => (error ? reject(error) : resolve(reply.cents))));
  const publish = () => channel.publish('quotes', 'quote.created', Buffer.from('{}'));

  /** @type {(sku: string) => Promise<number>} */
  const priceOf = async (sku) => {
    const cached = await redis.get(`price:${sku}`);
    const cents = cached === null ? await rpc('GetPrice', { sku }) : Number(cached);
    if (cached !== null) await redis.expire(`price:${sku}`, 60);
    else if (BUG !== 'no-cache-write') await redis.set(`price:${sku}`, cents);
    return cents;
  };

  await serve(QUOTES_PORT, async (request) => {
    if (request.url === '/healthz') return redis.ping().then(() => 200);
    let cents = 0;
    for (const sku of await json(request)) cents += await priceOf(sku);
    if (BUG === 'early-publish') await sleep(5, publish());
    const tax = rpc('CalculateTax', { cents });
    if (BUG !== 'missing-await') await tax;
    if (BUG !== 'early-publish') publish();
    if (BUG === 'double-publish') publish();
    return 201;
  });
}

/** @returns {Promise<void>} */
async function pricing() {
  const server = new grpc.Server();
  server.addService(Pricing.service, {
    GetPrice: (_call, reply) => reply(null, { cents: 500 }),
    CalculateTax: ({ request }, reply) => setTimeout(reply, 15, null, { cents: request.cents / 5 }),
  });
  await new Promise((resolve, reject) =>
    server.bindAsync(`${HOST}:${PRICING_PORT}`, grpc.ServerCredentials.createInsecure(), (error) => (error ? reject(error) : resolve())),
  );
}

/** @returns {Promise<void>} */
async function notifier() {
  const channel = await openChannel();
  await channel.assertQueue('notifications', { exclusive: true });
  await channel.bindQueue('notifications', 'quotes', 'quote.*');
  await channel.consume('notifications', async (message) => {
    if (BUG !== 'no-email') {
      const [response] = await once(http.request(`http://${HOST}:${MAILER_PORT}/emails`, { method: 'POST' }).end(), 'response');
      await once(response.resume(), 'end');
    }
    channel.ack(message);
  });
}

/** @returns {Promise<void>} */
const mailer = () => serve(MAILER_PORT, async () => 202);

/** @returns {Promise<import('amqplib').Channel>} */
async function openChannel() {
  const channel = await (await require('amqplib').connect(`amqp://${HOST}:${AMQP_PORT}`)).createChannel();
  await channel.assertExchange('quotes', 'topic');
  return channel;
}

/**
 * @param {string} port
 * @param {(request: import('node:http').IncomingMessage) => Promise<number>} handle Returns the status.
 */
async function serve(port, handle) {
  const server = http.createServer(async (request, response) => response.writeHead(await handle(request)).end());
  await once(server.listen(Number(port), HOST), 'listening');
}

await { quotes, pricing, notifier, mailer }[OTEL_SERVICE_NAME]();
process.once('disconnect', () => sdk.shutdown().finally(() => process.exit()));
process.send('ready');
