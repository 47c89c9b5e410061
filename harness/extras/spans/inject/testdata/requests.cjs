// Makes traced requests with each client that the module in the first argument exports, and prints their outcomes.
const { SpanKind, trace } = require('@opentelemetry/api');
const resources = require('@opentelemetry/resources');
const { NodeSDK } = require('@opentelemetry/sdk-node');
const { randomUUID } = require('node:crypto');
const { setTimeout: sleep } = require('node:timers/promises');

const { instrumentations, clients } = require(process.argv[2]);
const sdk = new NodeSDK({ instrumentations, resourceDetectors: [resources.envDetector] });
sdk.start();

const ALONE = 5;
const TOGETHER = 3;
const ROUNDS = 4;

/** Makes one call in a new trace. */
function request(client, entry, id) {
  return trace.getTracer('test').startActiveSpan(entry, { kind: SpanKind.SERVER, root: true }, async (span) => {
    const startMs = performance.now();
    const error = await client.write(id).then(
      () => undefined,
      (error) => String(error.cause?.code ?? error.code ?? error.message),
    );
    span.end();
    return { entry, id, traceId: span.spanContext().traceId, error, ms: performance.now() - startMs };
  });
}

async function exercise(name, connect) {
  const client = await connect();
  const outcomes = [];
  for (let count = 0; count < ALONE; count++) {
    const id = randomUUID();
    const outcome = request(client, `${name} alone`, id);
    // The first request is the delayed one.
    const earlyEffects = count === 0 ? await sleep(30).then(() => client.count(id)) : undefined;
    outcomes.push({ ...(await outcome), earlyEffects });
    await client.recover?.();
  }
  for (let round = 0; round < ROUNDS; round++) {
    const requests = Array.from({ length: TOGETHER }, () => request(client, `${name} together`, randomUUID()));
    outcomes.push(...(await Promise.all(requests)));
    await client.recover?.();
  }
  for (const outcome of outcomes) console.log(JSON.stringify({ ...outcome, effects: await client.count(outcome.id) }));
}

Promise.all(Object.entries(clients).map(([name, connect]) => exercise(name, connect)))
  .then(() => sdk.shutdown())
  .then(() => process.exit());
