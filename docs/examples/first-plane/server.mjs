// A control plane that only creates ReplicaSets. Usage: node server.mjs PORT
// With BUG=early-status, its kubelet does not wait for the container runtime.
import { createServer } from 'node:http';
import process from 'node:process';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';

/** @type {object[]} */
const trace = [];
/** @type {Record<string, Record<string, number>>} In milliseconds, by sender and receiver. */
let delays = {};

/** @type {(from: string, to: string, message: string, object: object) => Promise<void>} */
async function send(from, to, message, object) {
  const delay = delays[from]?.[to];
  if (delay) await sleep(delay);
  trace.push({ from, to, message, ...object });
}

/** @type {(object: { replicaset: string, pod: string }) => Promise<void>} */
async function runPod(object) {
  await send('ReplicaSet controller', 'API server', 'create pod', object);
  await send('Scheduler', 'API server', 'bind pod', object);
  const started = send('Kubelet', 'Container runtime', 'start container', object);
  if (process.env.BUG !== 'early-status') await started;
  await send('Kubelet', 'API server', 'update status', { ...object, phase: 'Running' });
}

/** @type {(body: { metadata: { name: string }, spec: { replicas: number } }) => Promise<void>} */
async function createReplicaSet({ metadata: { name }, spec: { replicas } }) {
  await send('kubectl', 'API server', 'create replicaset', { replicaset: name, replicas });
  for (let number = 1; number <= replicas; number++) void runPod({ replicaset: name, pod: `${name}-${number}` });
}

/** @type {(request: import('node:http').IncomingMessage) => Promise<[status: number, body: object]>} */
async function handle(request) {
  switch (`${request.method} ${request.url.split('?')[0]}`) {
    case 'POST /apis/apps/v1/namespaces/default/replicasets':
      await createReplicaSet(await json(request));
      return [201, {}];
    case 'GET /trace':
      return [200, trace];
    case 'PUT /trace/delays':
      delays = await json(request);
      return [200, delays];
    default:
      return [404, {}];
  }
}

createServer(async (request, response) => {
  const [status, body] = await handle(request).catch((error) => [400, { message: error.message }]);
  response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
}).listen(Number(process.argv[2]), '127.0.0.1');
