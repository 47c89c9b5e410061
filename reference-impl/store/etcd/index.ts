import type { Store } from '../types.ts';

/** Connects to etcd's v3 gRPC API at `HOST:PORT`, without TLS. Rejects with `unavailable` if etcd does not respond. */
export async function openEtcdStore(address: string, options: { readonly timeoutMs?: number } = {}): Promise<Store> {
  // gRPC takes long to load, and the default store does not need it.
  const { EtcdStore } = await import('./etcd-store.ts');
  const store = new EtcdStore(address, options.timeoutMs);
  try {
    await store.range({ key: '/' });
  } catch (error) {
    await store.close();
    throw error;
  }
  return store;
}
