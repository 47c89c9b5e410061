// npm run test:collector: sends 100,000 spans through the OpenTelemetry Collector to three listeners, and compares the
// merged result with one `check`. It needs Go, to build the distribution in collector/, unless COLLECTOR names a program.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { connect, createServer as createHttp2Server, type ServerHttp2Stream } from 'node:http2';
import { createServer, type AddressInfo } from 'node:net';
import { join } from 'node:path';
import { parseDocument } from 'yaml';
import type { RunVerdict } from '../../harness/core/verdict/index.ts';
import { SHOP_SPEC } from '../otlp/systems.ts';
import { folder, post, startListener, startServer, verdictOf, waitFor, type Listener } from './processes.ts';
import { asOneRequest, shopCopy } from './traffic.ts';

const CONFIG = 'docs/examples/collector/collector.yaml';
const UNAVAILABLE = 14;
const SPANS_MIN = 100_000;
const RECORDINGS = ['good-300', 'bug-double-charge', 'bug-skipped-call', 'bug-swapped-order', 'bug-wrong-status'];
/** About 500 spans, which is the SDKs' default batch size. */
const REQUESTS_PER_BATCH = 20;

interface Scenario {
  readonly name: string;
  readonly flags: readonly string[];
  /** Some responses are lost, so the Collector sends acknowledged spans again. */
  readonly losesResponses?: boolean;
  /** A metric that must be above zero, to show that the Collector did retry. */
  readonly evidence?: string;
}

const SCENARIOS: readonly Scenario[] = [
  { name: 'default settings', flags: [] },
  { name: 'full listeners', flags: ['--max-spans', '12000'], evidence: 'asdrawn_spans_refused_total' },
  {
    name: 'lost responses',
    flags: ['--quiet-period', '500ms'],
    losesResponses: true,
    evidence: 'asdrawn_spans_duplicate_total',
  },
];

function buildCollector(): string {
  const program = join(folder, 'collector');
  execFileSync('go', ['build', '-o', program, '.'], { cwd: join(import.meta.dirname, 'collector'), stdio: 'inherit' });
  return program;
}

async function serve(server = createServer()): Promise<{ readonly port: number; readonly close: () => void }> {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return { port: (server.address() as AddressInfo).port, close: () => server.close() };
}

async function freePort(): Promise<number> {
  const { port, close } = await serve();
  close();
  return port;
}

/** A gRPC proxy that forwards every call, but answers every tenth with UNAVAILABLE whatever the listener said. */
function lossyProxy({ url }: Listener): ReturnType<typeof serve> {
  const upstream = connect(url).on('error', () => undefined);
  let calls = 0;
  const server = createHttp2Server().on('close', () => {
    upstream.close();
  });
  server.on('stream', (stream: ServerHttp2Stream, headers) => {
    const call = stream.pipe(upstream.request(headers));
    call.once('response', (response) => {
      const isLost = ++calls % 10 === 0;
      if (isLost || 'grpc-status' in response) {
        call.resume();
        stream.respond({ ...response, ...(isLost && { 'grpc-status': UNAVAILABLE }) }, { endStream: true });
        return;
      }
      stream.respond(response, { waitForTrailers: true });
      call.pipe(stream).once('wantTrailers', () => {
        stream.sendTrailers({ 'grpc-status': 0 });
      });
    });
  });
  return serve(server);
}

/** The documented configuration, with free ports, no telemetry of its own, and a file exporter. */
function writeConfig(httpPort: number, listenerPorts: readonly number[], exported: string): string {
  const config = parseDocument(readFileSync(CONFIG, 'utf8'));
  const hostnames = listenerPorts.map((port) => `127.0.0.1:${port}`);
  config.setIn(['receivers', 'otlp', 'protocols'], { http: { endpoint: `127.0.0.1:${httpPort}` } });
  config.setIn(['exporters', 'load_balancing', 'resolver', 'static', 'hostnames'], hostnames);
  config.setIn(['exporters', 'file'], { path: exported });
  config.addIn(['service', 'pipelines', 'traces', 'exporters'], 'file');
  config.setIn(['service', 'telemetry'], { metrics: { level: 'none' } });
  const file = join(folder, 'collector.yaml');
  writeFileSync(file, config.toString());
  return file;
}

function countsOf({ exitCode, specs }: RunVerdict): object {
  return specs.map(({ outcome, counts, coverage, arrows, instances, unlisted = 0 }) => {
    const outcomes: Record<string, number> = { conforms: unlisted };
    for (const instance of instances) outcomes[instance.outcome] = (outcomes[instance.outcome] ?? 0) + 1;
    const arrowCounts = arrows.map((arrow) => [arrow.events, arrow.instances, arrow.violations]);
    return { exitCode, outcome, outcomes, counts, coverage, arrowCounts };
  });
}

const sumOf = async (listeners: readonly Listener[], metric: string): Promise<number> =>
  (await Promise.all(listeners.map((listener) => listener.metric(metric)))).reduce((sum, value) => sum + value);

async function run({ name, flags, losesResponses = false, evidence }: Scenario, expected: object): Promise<void> {
  const [results, exported] = [join(folder, name), join(folder, `${name}.jsonl`)];
  const listeners = await Promise.all(
    [1, 2, 3].map((shard) => startListener([...flags, '--save-result', join(results, `${shard}.json`)])),
  );
  const proxies = losesResponses ? await Promise.all(listeners.map(lossyProxy)) : undefined;
  const ports = proxies?.map(({ port }) => port) ?? listeners.map(({ url }) => Number(new URL(url).port));
  const port = await freePort();
  const collector = await startServer(program, ['--config', writeConfig(port, ports, exported)], /Everything is ready/);
  for (const batch of batches) assert.equal(await post(`http://127.0.0.1:${port}`, batch), 200, collector.output());
  await drain(listeners);
  assert.equal(await collector.stop(), 0, collector.output());
  const retried = evidence === undefined ? undefined : await sumOf(listeners, evidence);
  await Promise.all(listeners.map((listener) => listener.stop()));
  for (const proxy of proxies ?? []) proxy.close();
  assert.notEqual(retried, 0, 'the Collector did not retry');
  assert.deepEqual(countsOf(verdictOf('merge', results, '--shards', '3')), expected);
  assert.deepEqual(countsOf(verdictOf('check', SHOP_SPEC, '--trace', exported)), expected);
  console.log(
    `${name}: the same counts from merge and from the file exporter${evidence === undefined ? '' : `; ${evidence} ${String(retried)}`}`,
  );
}

/** The Collector drops what it is still retrying when it stops, so this waits until the listeners have every span. */
async function drain(listeners: readonly Listener[]): Promise<void> {
  await waitFor('the Collector to deliver all spans', async () => {
    const accepted = await sumOf(listeners, 'asdrawn_spans_accepted_total');
    return accepted - (await sumOf(listeners, 'asdrawn_spans_duplicate_total')) >= spanCount;
  });
}

const program = process.env['COLLECTOR'] ?? buildCollector();
const batches: string[] = [];
let spanCount = 0;
for (let copy = 0; spanCount < SPANS_MIN; copy++) {
  const requests = shopCopy(RECORDINGS[copy % RECORDINGS.length] ?? '', copy);
  for (let at = 0; at < requests.length; at += REQUESTS_PER_BATCH)
    batches.push(asOneRequest(requests.slice(at, at + REQUESTS_PER_BATCH)));
  for (const request of requests) spanCount += request.split('"startTimeUnixNano"').length - 1;
}
writeFileSync(join(folder, 'all.jsonl'), batches.join('\n'));
const reference = countsOf(verdictOf('check', SHOP_SPEC, '--trace', join(folder, 'all.jsonl')));
console.log(
  `${spanCount} spans: ${JSON.stringify(reference, ['exitCode', 'outcomes', 'conforms', 'violates', 'inconclusive'])}`,
);
for (const scenario of SCENARIOS) if (scenario.name.includes(process.argv[2] ?? '')) await run(scenario, reference);
