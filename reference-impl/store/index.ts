export { openDurableStore } from './durable-store.ts';
export { openEtcdStore } from './etcd/index.ts';
export { createMemStore } from './mem-store.ts';
export type { EngineOptions } from './engine.ts';
export { prefixRange } from './mvcc.ts';
export { StoreError } from './types.ts';
export type * from './types.ts';
