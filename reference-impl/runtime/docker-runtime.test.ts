import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from '@jest/globals';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type Docker from 'dockerode';
import { type DockerEngine, startDockerEngine, waitUntil } from '../testing/index.ts';
import { connectToDocker, type ContainerConfig, type ContainerEvent, DockerRuntime } from './index.ts';

const engineOrReason = await startDockerEngine();
const withEngine = typeof engineOrReason === 'string' ? describe.skip : describe;

const config = (image: string, podUid = 'u1'): ContainerConfig => ({
  name: 'main',
  image,
  podNamespace: 'default',
  podName: 'web',
  podUid,
  attempt: 0,
  env: { GREETING: 'héllo' },
});

withEngine(`on a real Docker Engine${typeof engineOrReason === 'string' ? ` (${engineOrReason})` : ''}`, () => {
  const engine = engineOrReason as DockerEngine;
  let docker: Docker;
  let runtime: DockerRuntime;
  const open = (owner: string) => new DockerRuntime({ docker, owner, pull: 'never' });
  const nextEvent = (of = runtime) => new Promise<ContainerEvent>((resolve) => of.events(resolve));

  beforeAll(async () => {
    docker = await connectToDocker(engine.socketPath);
    await engine.addImage('pause', 'trap "exit 0" TERM; echo ready; /busybox sleep 600 & wait');
    await engine.addImage('stubborn', 'trap "" TERM; echo ready; /busybox sleep 600');
    await engine.addImage('fails', 'echo $GREETING; echo oops >&2; exit 3');
  });
  afterAll(() => engine.stop());
  beforeEach(() => {
    runtime = open('test');
  });
  afterEach(() => runtime.close());

  async function started(image: string) {
    await runtime.pullImage(image);
    const id = await runtime.createContainer(config(image));
    await runtime.startContainer(id);
    await waitUntil(async () => (await runtime.containerLogs(id)).length > 0, 20_000);
    return id;
  }

  test.each([
    ['pause', 30_000, 0],
    ['stubborn', 0, 137],
  ])('a %s container stopped with a grace period of %d ms exits with %d', async (image, graceMs, exitCode) => {
    const id = await started(image);
    expect(await runtime.containerStatus(id)).toMatchObject({ config: config(image), state: { kind: 'running' } });
    await runtime.stopContainer(id, graceMs);
    expect((await runtime.containerStatus(id)).state).toMatchObject({ kind: 'exited', exitCode });
    await runtime.removeContainer(id);
    await expect(runtime.containerStatus(id)).rejects.toMatchObject({ code: 'no-such-container' });
  });

  test('a container that exits at once is reported, keeps its output and cannot be started again', async () => {
    const died = nextEvent();
    const id = await started('fails');
    expect((await died).container).toMatchObject({ id, state: { kind: 'exited', exitCode: 3 } });
    expect((await runtime.containerLogs(id)).map(({ text }) => text).sort()).toEqual(['héllo\n', 'oops\n']);
    await expect(runtime.startContainer(id)).rejects.toMatchObject({ code: 'wrong-state' });
  });

  test('a second runtime with the same owner adopts a container, and notices its removal by `docker rm`', async () => {
    const id = await started('pause');
    const successor = open('test');
    const died = nextEvent(successor);
    expect(await successor.listContainers()).toMatchObject([{ id, config: config('pause') }]);
    await docker.getContainer(id).remove({ force: true });
    expect((await died).container.state).toMatchObject({ kind: 'exited', exitCode: 137 });
    await successor.close();
  });

  test("closing removes the runtime's own containers and no others", async () => {
    const other = open('other');
    const kept = await runtime.createContainer(config('pause'));
    await other.createContainer(config('pause', 'u2'));
    await other.close();
    expect((await docker.listContainers({ all: true })).map(({ Id }) => Id)).toEqual([kept]);
  });

  test.each(['absent', '../version'])('the image %s is not found', async (image) => {
    await expect(runtime.pullImage(image)).rejects.toMatchObject({ code: 'image-not-found' });
  });
});

test('a mock engine is asked to pull one tag of a missing image, and a failed pull is reported', async () => {
  const dir = await mkdtemp(join(tmpdir(), 'docker-mock-'));
  const pulls: string[] = [];
  const server = createServer(({ method, url = '' }, response) => {
    if (method === 'POST') pulls.push(url);
    const progress = url.includes('broken') ? { error: 'manifest unknown' } : { status: 'Done' };
    response.writeHead(method === 'POST' ? 200 : 404).end(`${JSON.stringify(progress)}\r\n`);
  }).listen(join(dir, 'mock.sock'));
  await once(server, 'listening');
  try {
    const docker = await connectToDocker(join(dir, 'mock.sock'));
    const runtime = new DockerRuntime({ docker, owner: 'test', pull: 'missing' });
    await runtime.pullImage('app');
    expect(pulls).toEqual([expect.stringContaining('fromImage=app&tag=latest')]);
    await expect(runtime.pullImage('broken:1')).rejects.toThrow('image broken:1: manifest unknown');
  } finally {
    server.close().closeAllConnections();
    await rm(dir, { recursive: true });
  }
});
