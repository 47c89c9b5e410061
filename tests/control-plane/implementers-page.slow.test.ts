import { once } from 'node:events';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer, request } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { expect, test } from '@jest/globals';
import { runProgram } from '../../harness/cli/index.ts';
import type { RunVerdict } from '../../harness/index.ts';
import { PLAIN_START } from '../../harness/control-plane/scenario-runner/index.ts';
import { HISTORY_ATTRIBUTES } from '../../harness/sources/kubernetes/objects/index.ts';
import { captureIo } from '../../harness/testing/index.ts';
import { startCluster, type Cluster } from '../../reference-impl/cluster.ts';
import { attributesUsed, generatedSections } from './testing/implementers-page.ts';
import { loadAllContracts } from '../specs/testing/simulation.ts';

const FILE = 'docs/kubernetes/implementers.md';
const GENERATED = /(<!-- generated: (\w+) -->\n<!-- prettier-ignore-start -->\n)[^]*?(<!-- prettier-ignore-end -->)/g;
const page = readFileSync(FILE, 'utf8');
const contracts = loadAllContracts();

/** The code spans in the first column of the tables under a heading. */
function firstColumn(heading: string): string[] {
  const section = page.split(/^## /m).find((part) => part.startsWith(`${heading}\n`))!;
  return [...section.matchAll(/^\|([^|]*)\|/gm)].flatMap(([, cell]) => cell!.match(/(?<=`)[^`,][^`]*(?=`)/g) ?? []);
}

const ATTRIBUTES = firstColumn('Attributes');

test('the events are those of the shipped specs (update with npm run test:accept)', () => {
  const sections = generatedSections(contracts);
  const expected = page.replace(
    GENERATED,
    (_, start: string, name: string, end: string) => `${start}${sections[name]!}\n${end}`,
  );
  if (process.env['REWRITE'] === '1') writeFileSync(FILE, expected);
  expect([...page.matchAll(GENERATED)].map((match) => match[2])).toEqual(Object.keys(sections));
  expect(readFileSync(FILE, 'utf8')).toBe(expected);
});

test('the attributes are those that the bindings, the invariants and the situations read', () => {
  const sources = readdirSync('harness/control-plane/scenario-runner', { recursive: true, encoding: 'utf8' })
    .filter((file) => /^invariants.*(?<!\.test)\.ts$/.test(file))
    .map((file) => readFileSync(join('harness/control-plane/scenario-runner', file), 'utf8'));
  const read = sources.flatMap((source) => source.match(/(?<=')(?:k8s|container|process)\.[\w.]+(?=')/g) ?? []);
  const ofAuditLogs = ['k8s.audit.id', 'k8s.dry_run'];
  const ofSituations = HISTORY_ATTRIBUTES.filter((name) => /strategy|template|reason|max_/.test(name));
  const used = new Set(
    [...attributesUsed(contracts), ...read, ...ofSituations].filter((name) => !ofAuditLogs.includes(name)),
  );
  // The matcher, the namespace filter and template strings read these.
  expect(
    ATTRIBUTES.filter(
      (name) => !/^(url\.|http\.|k8s\.namespace\.name|k8s\.\w+\.uid)/.test(name) || used.has(name),
    ).sort(),
  ).toEqual([...used].sort());
});

const NO_VERSION = 'a gitVersion at GET /version';

function withDocumentedAttributes(line: string): string {
  const { attributes = {}, ...event } = JSON.parse(line) as { attributes?: object };
  const kept = Object.entries(attributes).filter(([name]) => ATTRIBUTES.includes(name));
  return JSON.stringify({ ...event, attributes: Object.fromEntries(kept) });
}

/** Notes each API request, and serves the trace with only the attributes on the page. */
function proxyFor({ apiUrl, traceUrl }: Cluster, requests: Set<string>) {
  return createServer((incoming, response) => {
    const { method, headers, url = '' } = incoming;
    const isTrace = url.startsWith('/trace');
    const pattern = url
      .replace(/namespaces\/[^/]+/, 'namespaces/NS')
      .replace(/(pods|replicasets|deployments)\/[^/]+/, '$1/NAME')
      .replace(/%3D.*/, '%3DNAME');
    if (!isTrace) requests.add(`${method!} ${pattern}`);
    // The table is what a target needs that does not claim to be Kubernetes.
    if (url === '/version') return void response.writeHead(404).end();
    const forwarded = request((isTrace ? traceUrl : apiUrl) + url, { method, headers }, (reply) => {
      void text(reply).then((body) => {
        response.writeHead(reply.statusCode!).end(isTrace ? body.replace(/^.+$/gm, withDocumentedAttributes) : body);
      });
    });
    incoming.pipe(forwarded);
  }).listen(0, '127.0.0.1');
}

/** Expands the placeholders in a row: `PODS` is one path, and `OBJECTS` and `WORKLOADS` are several. */
function expand(row: string): string[] {
  const [pods, apps] = ['/api/v1/namespaces/NS/pods', '/apis/apps/v1/namespaces/NS'];
  const workloads = [`${apps}/replicasets`, `${apps}/deployments`];
  const paths = { PODS: [pods], WORKLOADS: workloads, OBJECTS: [pods, ...workloads] };
  const [name, values] = Object.entries(paths).find(([key]) => row.includes(key)) ?? ['', ['']];
  return values.map((value) => row.replace(name, value));
}

test('conformance makes exactly the listed requests, and the listed attributes are enough to pass', async () => {
  const cluster = await startCluster(PLAIN_START);
  const requests = new Set<string>();
  const proxy = proxyFor(cluster, requests);
  await once(proxy, 'listening');
  const url = `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`;
  const io = captureIo();
  try {
    await runProgram(io, ['conformance', '--target', url, '--endpoint', url, '--quiet-period', '100ms', '--json'], '0');
  } finally {
    proxy.close().closeAllConnections();
    await cluster.stop();
  }
  const { outcome, notChecked = [] } = JSON.parse(io.printed()) as RunVerdict;
  expect({ outcome, needs: notChecked.flatMap(({ needs }) => needs) }).toEqual({
    outcome: 'conforms',
    needs: ['access to the container runtime, through --system', NO_VERSION, NO_VERSION],
  });
  expect([...requests].sort()).toEqual(firstColumn('API requests').flatMap(expand).sort());
}, 60_000);
