/** Finds what a command has left in a cluster that was new. */
import { setTimeout as sleep } from 'node:timers/promises';
import { fetchFrom, type Connection } from '../../../../harness/control-plane/kubernetes/target/connection.ts';
import { readKubeconfig } from '../../../../harness/control-plane/kubernetes/target/index.ts';
import { listAt, textAt } from '../../../../harness/sources/kubernetes/audit/index.ts';

const COLLECTIONS = ['/api/v1/namespaces', '/api/v1/pods', '/apis/apps/v1/replicasets', '/apis/apps/v1/deployments'];
const BUILT_IN = /\/namespaces\/(?:default|kube-system|kube-public|kube-node-lease)$/;
/** Kubernetes removes a namespace at least 5 s after it was deleted. */
const WAIT_MS = 60_000;
const REQUEST_MS = 10_000;
const POLL_MS = 500;

/** The namespaces and workloads that still exist after the wait. Throws if they cannot be listed. */
export async function findLeftovers(kubeconfig: string, waitMs = WAIT_MS): Promise<readonly string[]> {
  const connection = readKubeconfig(kubeconfig);
  const deadline = performance.now() + waitMs;
  for (;;) {
    const lists = await Promise.all(COLLECTIONS.map((path) => listObjects(connection, path)));
    const left = lists.flat().filter((path) => !BUILT_IN.test(path));
    if (left.length === 0 || performance.now() >= deadline) return left;
    await sleep(POLL_MS);
  }
}

async function listObjects(connection: Connection, path: string): Promise<readonly string[]> {
  const response = await fetchFrom(connection, connection.server + path, { signal: AbortSignal.timeout(REQUEST_MS) });
  if (!response.ok) throw new Error(`GET ${path} returned ${response.status}`);
  return listAt(await response.json(), 'items').map((item) => `${path}/${String(textAt(item, 'metadata', 'name'))}`);
}
