import { createMemStore, type Store } from '../store/index.ts';
import { currentCause } from '../tracing/index.ts';
import { createLane, type EventLoop } from './event-loop.ts';
import type { FaultSchedule } from './fault-schedule.ts';

/** Outside the API server's keys, so writing it notifies no watcher. */
const COMPACTION_KEY = 'compact_rev_key';

/** The in-memory store behind a simulated connection, and a function that discards its history. */
export function createSimulatedStore(loop: EventLoop, faults: FaultSchedule): { store: Store; compact: () => void } {
  const [calls, notifications] = [createLane('store'), createLane('store.watch')];
  const inner = createMemStore({
    schedule: (step) => {
      loop.send(notifications, step);
    },
  });
  const store: Store = {
    range: (request) => loop.travel(calls, { eventId: currentCause }).then(() => inner.range(request)),
    txn: async (request) => {
      await loop.travel(calls, { eventId: currentCause });
      const update = request.compare?.find(({ operand }) => operand !== 0);
      if (update !== undefined && faults.fire('write-conflict', currentCause) !== undefined)
        await rewrite(inner, update.key);
      return inner.txn(request);
    },
    watch: (request, handler) => inner.watch(request, handler),
    compact: (revision) => inner.compact(revision),
    close: () => inner.close(),
  };
  const compact = (): void => {
    // The write gives a new revision to compact to, so that even the latest change is discarded.
    void inner
      .txn({ success: [{ kind: 'put', key: COMPACTION_KEY, value: '' }] })
      .then(({ revision }) => inner.compact(revision));
  };
  return { store, compact };
}

/** Simulates a concurrent writer: the value stays the same, but its revision changes. */
async function rewrite(store: Store, key: string): Promise<void> {
  const [current] = (await store.range({ key })).kvs;
  if (current !== undefined) await store.txn({ success: [{ kind: 'put', key, value: current.value }] });
}
