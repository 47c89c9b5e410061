/** The grid through the client of `conformance`. The reference stands in for the cluster. */
import { afterAll, afterEach, beforeAll, expect, test } from '@jest/globals';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import request from 'supertest';
import { runProgram } from '../../../harness/cli/index.ts';
import { clusterPlane } from '../../../harness/control-plane/grid/cluster-plane.ts';
import { PLAIN } from '../../../harness/grid/index.ts';
import { scenarioOf, squareOf } from '../../../harness/control-plane/grid/squares.ts';
import type { Plane } from '../../../harness/control-plane/grid/types.ts';
import { createTargetSystem } from '../../../harness/control-plane/kubernetes/target/index.ts';
import { Workspace } from '../../../harness/control-plane/kubernetes/target/workspace.ts';
import { PLAIN_START, type RunningSystem } from '../../../harness/control-plane/scenario-runner/index.ts';
import { captureIo } from '../../../harness/testing/cli/capture-io.ts';
import { podNamed, PODS } from '../../../reference-impl/apiserver/testing/test-server.ts';
import { type Cluster, startCluster } from '../../../reference-impl/cluster.ts';
import { writeKubeconfig } from './cluster/files.ts';
import { findLeftovers } from './cluster/leftovers.ts';

const dir = mkdtempSync(join(tmpdir(), 'cluster-grid-'));
let cluster: Cluster;
let kubeconfig: string;

function written(name: string, text: string) {
  writeFileSync(join(dir, name), text);
  return join(dir, name);
}

const diagram = (loop: string) => `sequenceDiagram
  User->>ApiServer: Create ReplicaSet
  loop ${loop}
    ReplicaSetController->>ApiServer: Create Pod
  end
`;
const TRUE = written('true.mmd', diagram('for each replica'));
const FALSE = written('false.mmd', diagram('2 times'));

beforeAll(async () => {
  cluster = await startCluster(PLAIN_START);
  written('server.crt', '');
  kubeconfig = writeKubeconfig(dir, 'test', cluster.apiUrl, {});
});
afterEach(async () => {
  expect(await findLeftovers(kubeconfig, 2000)).toEqual([]);
});
afterAll(async () => {
  await cluster.stop();
  rmSync(dir, { recursive: true });
});

async function run(args: string[]) {
  const io = captureIo();
  const code = await runProgram(io, ['conformance', ...args], '0');
  return { code, text: io.complained() + io.printed() };
}

const grid = (...args: string[]) => run([...args, '--grid', '--kubeconfig', kubeconfig, '--quiet-period=20ms']);
const traced = (...args: string[]) => grid(...args, '--endpoint', cluster.traceUrl);
const result = (code: number, text: RegExp) => ({ code, text: expect.stringMatching(text) });

test('a diagram that holds for one count only fails, and so does its replay', async () => {
  const failure = await traced(FALSE);
  expect(failure).toEqual(result(1, /holds for 2 replicas, fails for 1, 3, 4 and 5/));
  const replay = /replay: .* conformance (.*)/.exec(failure.text)![1]!;
  expect(await run(replay.split(' '))).toEqual(result(1, /to 1 object, not to 2/));
});

test('a pass says that the timing was not varied, and --sure counts that', async () => {
  const pass = await traced(TRUE, '--replay=replicaset=1');
  expect(pass).toEqual(result(0, /timing was not varied/));
  expect(pass.text).not.toContain('Express');
  expect((await traced(TRUE, '--replay=replicaset=1', '--sure')).code).toBe(3);
});

test('a square with delays is not replayed without them', async () => {
  expect(await traced(TRUE, '--replay=replicaset=1/Docker:Kubelet=5')).toEqual(result(2, /cannot be delayed/));
});

test.each([
  ['an empty log', written('empty.log', '')],
  ["another cluster's log", 'tests/control-plane/kubernetes/recordings/1.34/replicaset-create-3.audit.jsonl.gz'],
])('%s is an error', async (_, log) => {
  expect(await grid(TRUE, '--trace', log, '--max-wait=0')).toEqual(result(2, /KUB208 .*no event in the namespace/));
});

test('a trace is required', async () => {
  expect(await grid(TRUE)).toEqual(result(2, /KUB209/));
});

/** A plane whose audit log has only the requests with a path that `logged` matches. */
function stageWith(logged: RegExp, change = (running: RunningSystem) => running) {
  const system = createTargetSystem({
    connection: { server: cluster.apiUrl },
    images: ['pause', 'pause:2'],
    quietMs: 0,
    waitMaxMs: 200,
    readTrace(namespace) {
      const runId = namespace.replace('asdrawn-', '');
      const attributes = {
        'k8s.audit.id': '1',
        'http.request.method': 'GET',
        'k8s.resource': 'pods',
        'k8s.namespace.name': namespace,
      };
      const events = [
        'pods/asdrawn-end-earlier',
        `pods/asdrawn-start-${runId}`,
        'replicasets',
        `pods/asdrawn-end-${runId}`,
      ]
        .filter((path) => logged.test(path))
        .map(
          (path, seq) =>
            ({
              seq,
              from: 'User',
              to: 'ApiServer',
              kind: 'call',
              label: `GET /api/v1/namespaces/${namespace}/${path}`,
              attributes,
            }) as const,
        )
        .map((event) => ({ event, source: 'audit.log', line: event.seq + 1 }));
      return Promise.resolve({ value: { events, begun: true, ended: true }, diagnostics: [] });
    },
  });
  return clusterPlane({ ...system, start: (options) => system.start(options).then(change) }, {});
}

async function playSquare(plane: Plane, id = 'replicaset=0') {
  const results = [];
  for await (const one of plane.play([scenarioOf(squareOf(id))], PLAIN)) results.push(one);
  return results;
}

test('an audit log counts only if it has the start and end of this scenario', async () => {
  await expect(playSquare(stageWith(/start|replicasets/))).rejects.toThrow(/last request is not in it/);
  await expect(playSquare(stageWith(/earlier|replicasets/))).rejects.toThrow(/last request is not in it/);
  await expect(playSquare(stageWith(/replicasets|end/))).rejects.toThrow(/first request is not in it/);
  await expect(playSquare(stageWith(/replicasets/))).rejects.toThrow(/may be incomplete/);
  expect(await playSquare(stageWith(/./))).toMatchObject([{ played: { stuck: null } }]);
});

test('a scenario that gets stuck ends the grid', async () => {
  await cluster.pause('scheduler');
  const stuck = await traced(TRUE, '--wait-timeout=50ms').finally(() => cluster.resume('scheduler'));
  expect(stuck).toEqual(result(2, /got stuck/));
});

test.each(['cordon', 'crash', 'pressure', 'relabel'])('a cluster does not get the operation %s', async (action) => {
  expect(await playSquare(stageWith(/./), `replicaset=1,${action}`)).toEqual([{ lack: expect.any(String) }]);
});

test('a refusal is an error, and does not hide a failed clean-up', async () => {
  const plane = stageWith(/./, (running) => ({
    ...running,
    fetch: () => Promise.resolve(new Response('forbidden', { status: 403 })),
    stop: () => running.stop().then(() => Promise.reject(new Error('delete these objects by hand'))),
  }));
  await expect(playSquare(plane)).rejects.toThrow(/403/);
  expect((await plane.close()).notes).toEqual(['delete these objects by hand']);
});

test('an object is deleted although its creation was interrupted', async () => {
  const workspace = new Workspace({ server: cluster.apiUrl }, 'default');
  const interruption = new AbortController();
  const creation = workspace.fetch(cluster.apiUrl + PODS, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(podNamed('web')),
    signal: interruption.signal,
  });
  interruption.abort();
  await workspace.close();
  expect((await creation).status).toBe(201);
  expect(await findLeftovers(kubeconfig, 0)).toEqual([]);
});

test('the script finds an object that was left behind', async () => {
  await request(cluster.apiUrl).post(PODS).send(podNamed('left')).expect(201);
  expect(await findLeftovers(kubeconfig, 0)).toEqual(['/api/v1/pods/left']);
  await request(cluster.apiUrl).delete(`${PODS}/left`);
});
