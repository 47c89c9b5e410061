/** A component's own watch on the store, as the ReplicaSet diagram draws it. In Kubernetes, only the API server has one. */
import { attributesOf, textAt, type JsonObject, type WatchEvent } from '../api/index.ts';
import type { StoreWatchRequest } from '../client/index.ts';
import { prefixRange, type Store, type StoreEvent } from '../store/index.ts';
import { STORE, withCause, type Recorder } from '../tracing/index.ts';
import { groupedKeyOf } from './keys.ts';
import { queryOf, selectionOf, type Selection } from './selection.ts';
import { expired } from './status-error.ts';
import { atRevision, decode } from './stored-object.ts';

export interface StoreWatchTools {
  readonly store: Store;
  readonly recorder: Recorder;
  /** Resolves when watchers may hear of this revision. The diagram replies to the writer first. */
  readonly released: (revision: number) => Promise<void>;
}

/** Delivers the changes after the request's `resourceVersion`, in order, until its signal is aborted. */
export function watchStore(tools: StoreWatchTools, request: StoreWatchRequest): Promise<void> {
  const { resource, signal, onEvent } = request;
  const query = queryOf(request.queryString);
  const selects = selectionOf(query);
  const startRevision = (query.count('resourceVersion') ?? 0) + 1;
  return new Promise((resolve, reject) => {
    signal.throwIfAborted();
    let delivered = Promise.resolve();
    const enqueue = (task: () => Promise<void> | void): void => {
      delivered = delivered.then(task).catch(reject);
    };
    const range = { ...prefixRange(groupedKeyOf(resource)), startRevision, prevKv: true };
    const watcher = tools.store.watch(range, (message) => {
      if (message.kind === 'events')
        for (const change of message.events) enqueue(() => deliver(tools, request, watchEventOf(change, selects)));
      if (message.kind === 'canceled')
        enqueue(() => {
          onEvent({ type: 'ERROR', object: expired('the store cancelled the watch').status }, undefined);
        });
    });
    signal.addEventListener('abort', () => {
      watcher.cancel();
      resolve();
    });
  });
}

/** Entering the watcher's selection is ADDED, and leaving it is DELETED. */
function watchEventOf(change: StoreEvent, selects: Selection): WatchEvent<JsonObject> | undefined {
  const before = change.previous && decode(change.previous).object;
  const after = change.kind === 'put' ? decode(change.kv).object : undefined;
  const wasSelected = before !== undefined && selects(before);
  if (after !== undefined && selects(after)) return { type: wasSelected ? 'MODIFIED' : 'ADDED', object: after };
  const { modRevision } = change.kind === 'put' ? change.kv : change;
  return wasSelected ? { type: 'DELETED', object: atRevision(before, modRevision) } : undefined;
}

async function deliver(
  { recorder, released }: StoreWatchTools,
  { participant, resource, signal, ready, onEvent }: StoreWatchRequest,
  event: WatchEvent<JsonObject> | undefined,
): Promise<void> {
  if (event === undefined) return;
  const metadata = (field: string): string | undefined => textAt(event.object, 'metadata', field);
  const revision = Number(metadata('resourceVersion'));
  await recorder.delays.before(STORE, participant, () => released(revision));
  await ready?.();
  if (signal.aborted) return;
  const id = withCause(undefined, () =>
    recorder.pass({
      from: STORE,
      to: participant,
      kind: 'async',
      label: `watch ${event.type} ${groupedKeyOf(resource, metadata('namespace'), metadata('name'))}`,
      attributes: { 'k8s.watch.type': event.type, 'etcd.revision': revision, ...attributesOf(event.object) },
    }),
  );
  withCause(id, () => {
    onEvent(event, id);
  });
}
