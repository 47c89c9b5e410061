// The clients for harness/extras/spans/inject/testdata/requests.cjs. CLIENTS names those to run.
const { context } = require('@opentelemetry/api');
const { suppressTracing } = require('@opentelemetry/core');
const { randomUUID } = require('node:crypto');
const { once } = require('node:events');
const { text } = require('node:stream/consumers');
const { setTimeout: sleep } = require('node:timers/promises');

const { CLIENTS, REDIS_URL, MONGODB_URL, AMQP_URL, KAFKA_BROKER } = process.env;
const ignore = () => undefined;
const untraced = (action) => context.with(suppressTracing(context.active()), action);
const countIn = (ids) => (id) => ids.filter((one) => one === id).length;

exports.instrumentations = ['amqplib', 'grpc', 'http', 'ioredis', 'kafkajs', 'mongodb', 'pg', 'redis', 'undici'].map(
  (name) => {
    const exported = Object.entries(require(`@opentelemetry/instrumentation-${name}`));
    const [, Instrumentation] = exported.find(([key]) => key.toLowerCase() === `${name}instrumentation`);
    return new Instrumentation();
  },
);

async function postgres(table, query) {
  const pool = new (require('pg').Pool)().on('error', ignore);
  const reader = new (require('pg').Pool)({ max: 1 });
  await reader.query(`CREATE TABLE IF NOT EXISTS ${table} (id text)`);
  return {
    write: (id) => pool.query({ ...query, text: `INSERT INTO ${table} VALUES ($1)`, values: [id] }),
    count: async (id) => (await untraced(() => reader.query(`SELECT 1 FROM ${table} WHERE id = $1`, [id]))).rowCount,
  };
}

function redis(client, reader) {
  return {
    write: (id) => client.incr(`count:${id}`),
    count: async (id) => Number(await untraced(() => reader.get(`count:${id}`))),
    recover: () => untraced(() => client.ping()),
  };
}

async function rabbit(createChannel, publish) {
  const [amqp, queue, received] = [require('amqplib'), `test-${randomUUID()}`, []];
  const reader = await (await amqp.connect(AMQP_URL)).createChannel();
  await reader.assertQueue(queue, { exclusive: true });
  await reader.consume(queue, ({ content }) => received.push(String(content)), { noAck: true });
  let channel;
  const recover = async () => {
    await sleep(500);
    channel ??= await createChannel((await amqp.connect(AMQP_URL)).on('error', () => (channel = undefined)));
  };
  await recover();
  return { write: (id) => publish(channel, queue, Buffer.from(id)), count: countIn(received), recover };
}

const clients = {
  async fetch() {
    const received = [];
    const server = require('node:http').createServer(async (request, response) => {
      response.end(String(received.push(await text(request))));
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const write = async (id) => {
      const response = await fetch(`http://127.0.0.1:${server.address().port}/items`, { method: 'POST', body: id });
      await response.text();
      if (!response.ok) throw new Error(String(response.status));
    };
    return { write, count: countIn(received) };
  },

  async grpc() {
    const [grpc, received] = [require('@grpc/grpc-js'), []];
    const codec = { requestSerialize: Buffer.from, responseSerialize: Buffer.from };
    const store = { path: '/shop.Items/Store', ...codec, requestDeserialize: String, responseDeserialize: String };
    const server = new grpc.Server();
    server.addService({ store }, { store: ({ request }, reply) => reply(null, String(received.push(request))) });
    const port = await new Promise((resolve) =>
      server.bindAsync('127.0.0.1:0', grpc.ServerCredentials.createInsecure(), (_, port) => resolve(port)),
    );
    const Client = grpc.makeGenericClientConstructor({ store }, 'Items');
    const client = new Client(`127.0.0.1:${port}`, grpc.credentials.createInsecure());
    return { write: require('node:util').promisify(client.store.bind(client)), count: countIn(received) };
  },

  pg: () => postgres('items', {}),

  'pg-prepared': () => postgres('prepared_items', { name: 'insert-item' }),

  ioredis() {
    const connect = () => new (require('ioredis'))(REDIS_URL).on('error', ignore);
    return redis(connect(), connect());
  },

  async redis() {
    const connect = () => require('redis').createClient({ url: REDIS_URL }).on('error', ignore).connect();
    return redis(await connect(), await connect());
  },

  async mongodb() {
    const connect = async () => (await require('mongodb').MongoClient.connect(MONGODB_URL)).db().collection('items');
    const [items, reader] = [await connect(), await connect()];
    return { write: (id) => items.insertOne({ id }), count: (id) => untraced(() => reader.countDocuments({ id })) };
  },

  amqplib: () =>
    rabbit(
      (connection) => connection.createChannel(),
      async (channel, queue, body) => channel.sendToQueue(queue, body),
    ),

  'amqplib-confirm': () =>
    rabbit(
      (connection) => connection.createConfirmChannel(),
      (channel, queue, body) =>
        new Promise((resolve, reject) =>
          channel.sendToQueue(queue, body, {}, (error) => (error ? reject(error) : resolve())),
        ),
    ),

  async kafkajs() {
    const { Kafka, logLevel } = require('kafkajs');
    const kafka = new Kafka({ brokers: [KAFKA_BROKER], logLevel: logLevel.NOTHING });
    const [topic, received] = [`test-${randomUUID()}`, []];
    const [admin, producer, consumer] = [kafka.admin(), kafka.producer(), kafka.consumer({ groupId: topic })];
    await admin.createTopics({ topics: [{ topic }], waitForLeaders: false });
    await Promise.all([producer.connect(), consumer.subscribe({ topic, fromBeginning: true })]);
    await consumer.run({ eachMessage: async ({ message }) => void received.push(String(message.value)) });
    const write = (id) => producer.send({ topic, messages: [{ value: id }] });
    return { write, count: countIn(received), recover: () => sleep(500) };
  },
};

exports.clients = Object.fromEntries(CLIENTS.split(',').map((name) => [name, clients[name]]));
