/** Opens the store and the container runtime that the command line asks for. */
import { randomUUID } from 'node:crypto';
import type { ClusterOptions } from './cluster.ts';
import { connectToDocker, DockerRuntime, type DockerRuntimeOptions, ProcessRuntime } from './runtime/index.ts';
import {
  createMemStore,
  openDurableStore,
  openEtcdStore,
  prefixRange,
  type Store,
  StoreError,
  type StoreErrorCode,
} from './store/index.ts';

export interface BackendOptions {
  readonly store:
    | { readonly kind: 'memory' }
    | { readonly kind: 'folder'; readonly dir: string }
    | { readonly kind: 'etcd'; readonly address: string };
  readonly runtime:
    | { readonly kind: 'process' }
    | { readonly kind: 'docker'; readonly socketPath: string; readonly pull: DockerRuntimeOptions['pull'] };
  readonly logLinesMax: number;
}

type Backends = Required<Pick<ClusterOptions, 'store' | 'createRuntime'>>;

const CLUSTER_ID_KEY = '/asdrawn/cluster-id';

const STORE_HINTS: Partial<Record<StoreErrorCode, string>> = {
  locked: 'stop that cluster, or choose another --data-dir',
  corrupt: 'the file was not changed; restore it from a backup, or choose another --data-dir',
  'unsupported-version': 'upgrade asdrawn, or choose another --data-dir',
};

/** Throws an error with a hint if a backend cannot be used. */
export async function openBackends(options: BackendOptions): Promise<Backends> {
  const store = await openStore(options.store);
  try {
    await rejectForeignData(store);
    return { store, createRuntime: await runtimeFactory(options, store) };
  } catch (error) {
    await store.close();
    throw error;
  }
}

async function openStore(options: BackendOptions['store']): Promise<Store> {
  if (options.kind === 'memory') return createMemStore();
  try {
    return await (options.kind === 'etcd' ? openEtcdStore(options.address) : openDurableStore(options.dir));
  } catch (error) {
    const general =
      options.kind === 'etcd'
        ? 'start etcd, and pass its client port; TLS is not supported'
        : '--data-dir must be a writable folder';
    throw withHint(
      'cannot open the store',
      error,
      (error instanceof StoreError ? STORE_HINTS[error.code] : undefined) ?? general,
    );
  }
}

/** A real API server uses the same keys, with values in protobuf. Its data must not be touched. */
async function rejectForeignData(store: Store): Promise<void> {
  const [namespace] = (await store.range({ ...prefixRange('/registry/namespaces/'), limit: 1 })).kvs;
  if (namespace === undefined || namespace.value.startsWith('{')) return;
  throw withHint('cannot use the store', 'it belongs to another Kubernetes cluster', 'use a separate etcd');
}

async function runtimeFactory(
  { runtime, logLinesMax }: BackendOptions,
  store: Store,
): Promise<Backends['createRuntime']> {
  if (runtime.kind === 'process') return () => new ProcessRuntime({ logLinesMax });
  const docker = await connectToDocker(runtime.socketPath);
  try {
    await docker.ping();
  } catch (error) {
    throw withHint(
      'cannot reach Docker',
      error,
      'start the engine, and check the path and permissions of --docker-socket',
    );
  }
  const id = await clusterIdOf(store);
  return (node) => new DockerRuntime({ docker, owner: `${id}/${node}`, pull: runtime.pull, logLinesMax });
}

/** The ID is kept in the store, so that a restarted cluster finds its containers and two clusters can share an engine. */
async function clusterIdOf(store: Store): Promise<string> {
  const [known] = (await store.range({ key: CLUSTER_ID_KEY })).kvs;
  if (known !== undefined) return known.value;
  const value = randomUUID();
  await store.txn({ success: [{ kind: 'put', key: CLUSTER_ID_KEY, value }] });
  return value;
}

function withHint(problem: string, cause: unknown, hint: string): Error {
  return new Error(`${problem}: ${cause instanceof Error ? cause.message : String(cause)}\nhint: ${hint}`, { cause });
}
