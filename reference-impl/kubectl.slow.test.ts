import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import request from 'supertest';
import { PLAIN_START } from '../harness/control-plane/scenario-runner/index.ts';
import type { KubernetesEvent } from './api/index.ts';
import { deploymentNamed, DEPLOYMENTS, podNamed, PODS } from './apiserver/testing/test-server.ts';
import { TestWatch } from './apiserver/testing/test-watch.ts';
import { type Cluster, startCluster } from './cluster.ts';
import { findProgram, waitUntil } from './testing/index.ts';
import { localImages } from './runtime/index.ts';

const TABLE = { accept: 'application/json;as=Table;v=v1;g=meta.k8s.io,application/json' };
const EVENTS = '/api/v1/namespaces/default/events';
const HOUR_MS = 3_600_000;
const TALKER =
  "process.on('SIGUSR2', () => { console.error('three'); process.stdin.destroy(); }); console.log('one\\ntwo'); process.stdin.resume()";

let cluster: Cluster;
let api: ReturnType<typeof request>;

/** Polls a path until its body matches, and fails with the last body otherwise. */
async function eventually(path: string, pattern: RegExp) {
  let text = '';
  await waitUntil(async () => pattern.test((text = (await api.get(path)).text)), 20_000);
  expect(text).toMatch(pattern);
}

const createPod = (name: string, image: string, spec = {}) =>
  api
    .post(PODS)
    .send({ metadata: { name }, spec: { containers: [{ name: 'main', image }], ...spec } })
    .expect(201);

beforeAll(async () => {
  cluster = await startCluster({
    ...PLAIN_START,
    nodes: 1,
    restartBackoffMs: 50,
    housekeeping: { eventTtlMs: HOUR_MS },
    images: (name) => (name === 'talker' ? { argv: [process.execPath, '-e', TALKER] } : localImages(name)),
  });
  api = request(cluster.apiUrl);
  await api.post(DEPLOYMENTS).send(deploymentNamed('web')).expect(201);
  await eventually(DEPLOYMENTS, /"availableReplicas":1/);
});
afterAll(() => cluster.stop());

test.each([
  [`${PODS}?labelSelector=app=web`, /^web-\S+ 1\/1 Running 0 \d+s 127\.\S+ node-1$/],
  [`${DEPLOYMENTS}/web`, /^web 1\/1 1 1 \d+s main app:1 app=web$/],
  ['/api/v1/nodes', /^node-1 Ready <none> /],
])('%s is served as a table on request', async (path, row) => {
  const { body } = await api.get(path).set(TABLE);
  const cells = body.rows[0].cells as string[];
  expect(cells.join(' ')).toMatch(row);
  expect(body.columnDefinitions).toHaveLength(cells.length);
});

test('a deployment records its revision, which a rollback needs, and an empty strategy gets its defaults', async () => {
  await eventually(`${DEPLOYMENTS}/web`, /"deployment.kubernetes.io\/revision":"1"/);
  const { spec } = deploymentNamed('idle') as { spec: object };
  const { body } = await api
    .post(DEPLOYMENTS)
    .send({ metadata: { name: 'idle' }, spec: { ...spec, replicas: 0, strategy: {} } });
  expect(body.spec.strategy).toEqual({
    type: 'RollingUpdate',
    rollingUpdate: { maxSurge: '25%', maxUnavailable: '25%' },
  });
  await api.delete(`${DEPLOYMENTS}/idle`).expect(200);
});

test('a watch sends table rows on request', async () => {
  const watch = await TestWatch.open(`${cluster.apiUrl}${DEPLOYMENTS}?watch=true`, TABLE);
  await watch.lines(1);
  watch.close();
  expect(watch.events[0]).toMatchObject({
    type: 'ADDED',
    object: { kind: 'Table', rows: [{ cells: expect.arrayContaining(['1/1']) }] },
  });
});

test("logs are the container's output, and can be cut and followed", async () => {
  const before = await cluster.containerPids();
  const log = `${PODS}/talker/log`;
  await createPod('talker', 'talker', { restartPolicy: 'Never' });
  await eventually(log, /^one\ntwo\n$/);
  await api.get(`${log}?tailLines=1`).expect(200, 'two\n');
  await api.get(`${log}?limitBytes=2`).expect(200, 'on');
  await api.get(`${log}?sinceTime=2999-01-01T00:00:00Z`).expect(200, '');
  await api.get(`${log}?timestamps=true`).expect(200, /^\S+Z one\n/);
  await api.get(`${log}?container=other`).expect(400, /choose a container of pod talker: main/);
  const followed = await fetch(`${cluster.apiUrl}${log}?follow=true`);
  process.kill(
    (await cluster.containerPids()).find((pid) => !before.includes(pid))!,
    'SIGUSR2',
  );
  expect(await followed.text()).toBe('one\ntwo\nthree\n');
});

test('each component records its events, and a repeated event is counted', async () => {
  await createPod('broken', 'asdrawn/missing');
  await eventually(`${EVENTS}?fieldSelector=reason=Failed,type=Warning`, /"count":[2-9]/);
  await api.get(`${PODS}/broken/log`).expect(400, /has not started yet/);
  const events = (await api.get(EVENTS)).body.items as KubernetesEvent[];
  const ofWeb = events.filter(({ metadata }) => metadata.name.startsWith('web'));
  expect(ofWeb.map(({ reason }) => reason).sort()).toEqual([
    'ScalingReplicaSet',
    'Scheduled',
    'Started',
    'SuccessfulCreate',
  ]);
});

test('an event is deleted when its time is up', async () => {
  const lastTimestamp = new Date(Date.now() - HOUR_MS + 100).toISOString();
  await api
    .post(EVENTS)
    .send({ metadata: { name: 'old' }, lastTimestamp })
    .expect(201);
  await eventually(`${EVENTS}/old`, /NotFound/);
});

test('deleting a namespace deletes its pods, and the default namespace cannot be deleted', async () => {
  await api
    .post('/api/v1/namespaces')
    .send({ metadata: { name: 'shop' } })
    .expect(201);
  await api.post('/api/v1/namespaces/shop/pods').send(podNamed('cart')).expect(201);
  await api.delete('/api/v1/namespaces/shop').expect(200);
  await eventually('/api/v1/namespaces/shop/pods', /"items":\[\]/);
  await api.delete('/api/v1/namespaces/default').expect(400);
});

test('a server-side dry run is rejected and changes nothing', async () => {
  await api.post(`${PODS}?dryRun=All`).send(podNamed('dry')).expect(400);
  await api
    .delete(`${DEPLOYMENTS}/web`)
    .send({ dryRun: ['All'] })
    .expect(400);
  await api.get(`${PODS}/dry`).expect(404);
  await api.get(`${DEPLOYMENTS}/web`).expect(200);
});

(findProgram('kubectl') === undefined ? test.skip : test)(
  'kubectl runs the commands that the manual lists (needs kubectl on PATH)',
  async () => {
    const dir = mkdtempSync(join(tmpdir(), 'kubectl-'));
    writeFileSync(join(dir, 'config'), '');
    const flags = [`--kubeconfig=${join(dir, 'config')}`, `--cache-dir=${dir}`, `--server=${cluster.apiUrl}`];
    const env = { PATH: process.env['PATH'], HOME: dir };
    const kubectl = async (line: string) =>
      (await promisify(execFile)('kubectl', [...flags, ...line.split(' ')], { env })).stdout;
    try {
      await kubectl('create deployment api --image pause --replicas 2 --port 80');
      await eventually(`${DEPLOYMENTS}/api`, /"availableReplicas":2/);
      writeFileSync(join(dir, 'pod.json'), JSON.stringify({ apiVersion: 'v1', kind: 'Pod', ...podNamed('applied') }));
      const transcript: [string, RegExp][] = [
        ['get all', /deployment.apps\/api +2\/2/],
        ['set image deployment/api *=pause:2', /image updated/],
        ['rollout status deployment/api', /successfully rolled out/],
        ['annotate deployment/api kubernetes.io/change-cause=upgrade', /annotated/],
        ['describe deployment/api', /revision: 2[^]*StrategyType: +RollingUpdate/],
        ['rollout history deployment/api', /^1 +<none>\n2 +upgrade/m],
        ['rollout undo deployment/api', /rolled back/],
        ['rollout status deployment/api', /successfully rolled out/],
        ['rollout history deployment/api', /^2 +upgrade\n3 +<none>/m],
        ['get deployment/api -o wide', / pause +app=api/],
        ['rollout pause deployment/api', /paused/],
        ['scale deployment/api --replicas 1', /scaled/],
        ['rollout resume deployment/api', /resumed/],
        ['rollout restart deployment/api', /restarted/],
        [`apply -f ${join(dir, 'pod.json')}`, /pod\/applied created/],
        ['run hello --image asdrawn/hello', /pod\/hello created/],
        ['wait --for=condition=Ready pod/hello', /condition met/],
        ['label pod/hello tier=front', /labeled/],
        ['events', /Started/],
        ['logs hello', /./],
        ['cordon node-1', /cordoned/],
        ['delete pod/hello', /deleted/],
      ];
      for (const [line, expected] of transcript)
        expect(`${line}\n${await kubectl(line)}`).toMatch(new RegExp(`\n[^]*${expected.source}`, expected.flags));
    } finally {
      rmSync(dir, { recursive: true });
    }
  },
  120_000,
);
