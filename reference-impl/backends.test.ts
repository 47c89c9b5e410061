import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openBackends } from './backends.ts';
import { startCluster } from './cluster.ts';
import { parseCommandLine } from './options.ts';
import { openDurableStore } from './store/index.ts';

let dir: string;
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'backends-'));
});
afterEach(() => {
  rmSync(dir, { recursive: true });
});

async function start(...args: string[]) {
  const { cluster, backends } = parseCommandLine(['--port=0', ...args]);
  return startCluster({ ...cluster, ...(await openBackends(backends)) });
}

test.each([
  ['--nodes=0', '--nodes must be an integer from 1 to 1000'],
  ['--store=redis://127.0.0.1:1', 'etcd://HOST:PORT'],
  ['--store=etcd://127.0.0.1:1 --data-dir=x', 'use one of them'],
  ['--runtime=podman', '"process" or "docker"'],
  ['--runtime=docker', 'add --docker-socket PATH'],
  ['--docker-socket=x', 'needs --runtime docker'],
])('%s is rejected', (args, message) => {
  expect(() => parseCommandLine(args.split(' '))).toThrow(message);
});

test('a data folder is used by one cluster at a time, with at least its stored nodes', async () => {
  const first = await start('--data-dir', dir, '--nodes=3');
  await expect(start('--data-dir', dir)).rejects.toThrow('hint: stop that cluster');
  await first.stop();
  await expect(start('--data-dir', dir)).rejects.toThrow('hint: start it with --nodes 3');
  await (await start('--data-dir', dir, '--nodes=3')).stop();
});

test('a file as --data-dir and a missing Docker socket are reported with a hint', async () => {
  writeFileSync(join(dir, 'file'), '');
  await expect(start('--data-dir', join(dir, 'file'))).rejects.toThrow('must be a writable folder');
  await expect(start('--runtime=docker', '--docker-socket', join(dir, 'none.sock'))).rejects.toThrow(
    'cannot reach Docker',
  );
});

test('a store with the data of a real API server is not used', async () => {
  const store = await openDurableStore(dir);
  await store.txn({ success: [{ kind: 'put', key: '/registry/namespaces/default', value: 'k8s\0' }] });
  await store.close();
  await expect(start('--data-dir', dir)).rejects.toThrow('belongs to another Kubernetes cluster');
});
