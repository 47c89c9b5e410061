/**
 * etcd's data model. Keys are printable ASCII in byte order, and values are strings. The semantics are those of etcd
 * v3, as tested by testing/contract-suite.ts.
 */
export interface Store {
  /** Reads keys, now or at a past revision. */
  range(request: RangeRequest): Promise<RangeResponse>;
  /** Compares, then executes one branch atomically. A branch without writes creates no revision. */
  txn(request: TxnRequest): Promise<TxnResponse>;
  /**
   * Delivers each revision from `startRevision` on exactly once, in order, with all its events together. The handler is
   * never called before `watch` returns. Delivery may precede or follow the writer's reply.
   */
  watch(request: WatchRequest, handler: (message: WatchMessage) => void): Watcher;
  /** Discards values superseded before `revision`. Reads and watches of earlier revisions then fail. */
  compact(revision: number): Promise<void>;
  /** Waits for pending writes, then cancels watches and rejects further requests. Idempotent. */
  close(): Promise<void>;
}

export interface KeyValue {
  readonly key: string;
  readonly value: string;
  /** The revisions that most recently created and modified the key. */
  readonly createRevision: number;
  readonly modRevision: number;
  /** The number of writes to the key since its creation, starting at 1. */
  readonly version: number;
}

/** A single key, or the keys from `key` up to but excluding `rangeEnd`. */
export interface KeyRange {
  readonly key: string;
  readonly rangeEnd?: string;
}

export interface RangeRequest extends KeyRange {
  /** The maximum number of keys. The default, 0, means no limit. */
  readonly limit?: number;
  /** The default, 0, means the latest revision. */
  readonly revision?: number;
}

export interface RangeResponse {
  /** The store's revision at the time of the reply. */
  readonly revision: number;
  /** In key order. */
  readonly kvs: readonly KeyValue[];
  /** The number of keys in the range, regardless of the limit. */
  readonly count: number;
  readonly more: boolean;
}

/** An absent key has revisions and version 0, and no value: a comparison of its value is false. */
export type Compare = { readonly key: string; readonly result: '=' | '!=' | '<' | '>' } & (
  | { readonly target: 'mod' | 'create' | 'version'; readonly operand: number }
  | { readonly target: 'value'; readonly operand: string }
);

export type Operation =
  | { readonly kind: 'put'; readonly key: string; readonly value: string }
  | ({ readonly kind: 'delete' } & KeyRange)
  | ({ readonly kind: 'range' } & RangeRequest);

export interface TxnRequest {
  /** The success branch runs if all comparisons hold, or if there are none. */
  readonly compare?: readonly Compare[];
  readonly success: readonly Operation[];
  readonly failure?: readonly Operation[];
}

export type OperationResponse =
  | { readonly kind: 'put'; readonly previous?: KeyValue }
  | { readonly kind: 'delete'; readonly deleted: readonly KeyValue[] }
  | ({ readonly kind: 'range' } & RangeResponse);

export interface TxnResponse {
  readonly revision: number;
  readonly succeeded: boolean;
  /** One for each operation of the branch taken. */
  readonly responses: readonly OperationResponse[];
}

export interface WatchRequest extends KeyRange {
  /** The first revision to deliver. The default, 0, means the next one. */
  readonly startRevision?: number;
  /** Whether events carry the previous value. */
  readonly prevKv?: boolean;
}

/** `delete`: the key is gone; `modRevision` is the revision of the deletion. `previous` is absent once compacted. */
export type StoreEvent =
  | { readonly kind: 'put'; readonly kv: KeyValue; readonly previous?: KeyValue }
  | { readonly kind: 'delete'; readonly key: string; readonly modRevision: number; readonly previous?: KeyValue };

export type WatchMessage =
  | { readonly kind: 'events'; readonly revision: number; readonly events: readonly StoreEvent[] }
  /** All events up to `revision` have been delivered. */
  | { readonly kind: 'progress'; readonly revision: number }
  /** The last message. If the start was compacted, `compactRevision` is the earliest revision that can be watched. */
  | { readonly kind: 'canceled'; readonly compactRevision?: number };

export interface Watcher {
  /** Stops the watch. No further message is delivered, not even `canceled`. */
  cancel(): void;
  /** Asks for a `progress` message, in order with the events. */
  requestProgress(): void;
}

export type StoreErrorCode =
  | 'compacted'
  | 'future-revision'
  | 'duplicate-key'
  | 'invalid-argument'
  | 'closed'
  | 'unavailable'
  | 'corrupt'
  | 'unsupported-version'
  | 'locked';

/** The error with which store methods reject. */
export class StoreError extends Error {
  readonly code: StoreErrorCode;

  constructor(code: StoreErrorCode, message: string) {
    super(message);
    this.name = 'StoreError';
    this.code = code;
  }
}
