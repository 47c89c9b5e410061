import { afterAll, expect, test } from '@jest/globals';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import request from 'supertest';
import { caseCount } from '../harness/testing/index.ts';
import type { KubernetesObject, Pod } from './api/index.ts';
import { deploymentNamed, DEPLOYMENTS, PODS } from './apiserver/testing/test-server.ts';
import { Daemon, waitUntil } from './testing/index.ts';

const KILLS = caseCount(2, 20);
const NAMESPACES = '/api/v1/namespaces';
const dir = mkdtempSync(join(tmpdir(), 'cluster-'));
let cluster: Daemon;
let api: ReturnType<typeof request>;

afterAll(async () => {
  await cluster.stop();
  rmSync(dir, { recursive: true });
});

async function start() {
  cluster = new Daemon(process.execPath, ['reference-impl/main.ts', '--port=0', `--data-dir=${dir}`], process.cwd());
  await cluster.ready(() => cluster.output.includes('Try:'));
  api = request(/http:\S+/.exec(cluster.output)![0]);
}

const list = async <T extends KubernetesObject>(path: string) => (await api.get(path).expect(200)).body.items as T[];

/** A stored status may be from before the crash. Only a container of the new process has logs. */
async function podsWithContainers() {
  const pods = await list<Pod>(PODS);
  const logs = await Promise.all(pods.map(({ metadata }) => api.get(`${PODS}/${metadata.name}/log`)));
  const isLive = (pod: Pod, index: number) =>
    logs[index]!.ok && pod.status?.phase === 'Running' && pod.metadata.deletionTimestamp === undefined;
  return pods.every(isLive) ? pods : [];
}

test(
  `after kill -9 under writes, ${KILLS} times, every acknowledged write is present and the pods converge`,
  async () => {
    const created = new Set<string>();
    const deleted = new Set<string>();
    let sequence = 0;
    let acknowledged = 0;
    let killAt = 0;
    let update = 0;
    const replicasAfter = (count: number) => 1 + (count % 5);

    const create = async () => {
      const name = `n${sequence++}`;
      await api.post(NAMESPACES).send({ metadata: { name } }).expect(201);
      return name;
    };
    const keep = async () => created.add(await create());
    const remove = async () => {
      const name = await create();
      await api.delete(`${NAMESPACES}/${name}`).expect(200);
      deleted.add(name);
    };
    const scale = async () => {
      const patch = {
        metadata: { annotations: { update: String(update + 1) } },
        spec: { replicas: replicasAfter(update + 1) },
      };
      await api
        .patch(`${DEPLOYMENTS}/web`)
        .type('application/merge-patch+json')
        .send(JSON.stringify(patch))
        .expect(200);
      update++;
    };
    const repeatUntilKilled = async (write: () => Promise<unknown>) => {
      try {
        for (;;) {
          await write();
          if (++acknowledged === killAt) cluster.signal('SIGKILL');
        }
      } catch (error) {
        if (acknowledged < killAt) throw error;
      }
    };

    await start();
    await api.post(DEPLOYMENTS).send(deploymentNamed('web')).expect(201);
    for (let round = 0; round < KILLS; round++) {
      killAt = acknowledged + 30 + round * 3;
      await Promise.all([keep, keep, remove, scale].map(repeatUntilKilled));
      await cluster.stop();
      await start();

      const present = new Set((await list(NAMESPACES)).map(({ metadata }) => metadata.name));
      expect([...created].filter((name) => !present.has(name))).toEqual([]);
      expect([...deleted].filter((name) => present.has(name))).toEqual([]);
      const stored = Number((await list(DEPLOYMENTS))[0]!.metadata.annotations!['update']);
      // The update that was in flight may have been stored too.
      expect([update, update + 1]).toContain(stored);
      update = stored;
      let pods: Pod[] = [];
      await waitUntil(async () => (pods = await podsWithContainers()).length === replicasAfter(update), 20_000);
      expect(pods).toHaveLength(replicasAfter(update));
      expect(new Set(pods.map(({ status }) => status?.podIP)).size).toBe(pods.length);
    }
  },
  KILLS * 60_000,
);
