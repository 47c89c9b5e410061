import protobuf from 'protobufjs';
import { StoreError } from '../types.ts';
import type {
  Compare,
  KeyValue,
  Operation,
  OperationResponse,
  RangeResponse,
  StoreEvent,
  TxnRequest,
  TxnResponse,
} from '../types.ts';

/**
 * The part of etcd's v3 protocol that the store uses. Keys and values are declared as strings, which are encoded like
 * bytes. Enums are declared as numbers, because a misspelled enum name would silently be sent as 0.
 */
const { root } = protobuf.parse(`
  syntax = "proto3";
  message Header { int64 revision = 3; }
  message KeyValue { string key = 1; int64 createRevision = 2; int64 modRevision = 3; int64 version = 4; string value = 5; }

  message RangeRequest { string key = 1; string rangeEnd = 2; int64 limit = 3; int64 revision = 4; }
  message RangeResponse { Header header = 1; repeated KeyValue kvs = 2; bool more = 3; int64 count = 4; }

  message Put { string key = 1; string value = 2; bool prevKv = 4; }
  message PutResult { KeyValue previous = 2; }
  message Delete { string key = 1; string rangeEnd = 2; bool prevKv = 3; }
  message DeleteResult { repeated KeyValue deleted = 3; }
  message Operation { RangeRequest range = 1; Put put = 2; Delete delete = 3; }
  message Result { RangeResponse range = 1; PutResult put = 2; DeleteResult delete = 3; }
  message Compare {
    int32 result = 1; int32 target = 2; string key = 3;
    oneof operand { int64 version = 4; int64 create = 5; int64 mod = 6; string value = 7; }
  }
  message TxnRequest { repeated Compare compare = 1; repeated Operation success = 2; repeated Operation failure = 3; }
  message TxnResponse { Header header = 1; bool succeeded = 2; repeated Result responses = 3; }

  message CompactRequest { int64 revision = 1; }
  message CompactResponse { Header header = 1; }

  message CreateWatch { string key = 1; string rangeEnd = 2; int64 startRevision = 3; bool prevKv = 6; }
  message Progress {}
  message WatchRequest { CreateWatch open = 1; Progress progress = 3; }
  message Event { bool isDelete = 1; KeyValue kv = 2; KeyValue previous = 3; }
  message WatchResponse {
    Header header = 1; bool created = 3; bool canceled = 4; int64 compactRevision = 5; repeated Event events = 11;
  }
`);

interface Reply {
  readonly header: { readonly revision: number };
}

type RangeReply = Reply & Omit<RangeResponse, 'revision'>;

interface Result {
  readonly range: RangeReply | null;
  readonly put: { readonly previous: KeyValue | null } | null;
  readonly delete: { readonly deleted: readonly KeyValue[] } | null;
}

interface TxnReply extends Reply {
  readonly succeeded: boolean;
  readonly responses: readonly Result[];
}

/** One message of a watch stream. It may hold the events of several revisions. */
export interface WatchReply extends Reply {
  readonly created: boolean;
  readonly canceled: boolean;
  readonly compactRevision: number;
  readonly events: readonly { readonly isDelete: boolean; readonly kv: KeyValue; readonly previous: KeyValue | null }[];
}

/** A gRPC method with its codecs. */
export interface Method<T> {
  readonly path: string;
  readonly encode: (request: object) => Buffer;
  readonly decode: (bytes: Buffer) => T;
}

export const RANGE: Method<RangeReply> = method('KV', 'Range');
export const TXN: Method<TxnReply> = method('KV', 'Txn');
export const COMPACT: Method<Reply> = method('KV', 'Compact');
export const WATCH: Method<WatchReply> = method('Watch', 'Watch');

function method<T>(service: string, name: string): Method<T> {
  const request = root.lookupType(`${name}Request`);
  const response = root.lookupType(`${name}Response`);
  return {
    path: `/etcdserverpb.${service}/${name}`,
    encode: (value) => Buffer.from(request.encode(value).finish()),
    // The schema above fixes the shape, and `defaults` fills in every absent field.
    decode: (bytes) => response.toObject(response.decode(bytes), { longs: Number, defaults: true }) as T,
  };
}

const RESULTS: Readonly<Record<Compare['result'], number>> = { '=': 0, '>': 1, '<': 2, '!=': 3 };
const TARGETS: Readonly<Record<Compare['target'], number>> = { version: 0, create: 1, mod: 2, value: 3 };

/** Converts a transaction to etcd's request message. */
export function toTxnMessage({ compare = [], success, failure = [] }: TxnRequest): object {
  const toOperation = (operation: Operation): object => ({ [operation.kind]: { ...operation, prevKv: true } });
  return {
    compare: compare.map(({ key, result, target, operand }) => ({
      key,
      result: RESULTS[result],
      target: TARGETS[target],
      [target]: operand,
    })),
    success: success.map(toOperation),
    failure: failure.map(toOperation),
  };
}

/** Converts etcd's reply to a range request. */
export function fromRangeReply({ header, ...range }: RangeReply): RangeResponse {
  return { revision: header.revision, ...range };
}

/** Converts etcd's reply to a transaction. */
export function fromTxnReply({ header, succeeded, responses }: TxnReply): TxnResponse {
  return { revision: header.revision, succeeded, responses: responses.map(fromResult) };
}

function fromResult({ range, put, delete: deletion }: Result): OperationResponse {
  if (range !== null) return { kind: 'range', ...fromRangeReply(range) };
  if (put !== null) return { kind: 'put', ...(put.previous === null ? {} : { previous: put.previous }) };
  if (deletion !== null) return { kind: 'delete', deleted: deletion.deleted };
  throw new StoreError('unavailable', 'etcd replied to a transaction with an unknown kind of result');
}

/** Groups the events of a watch message by revision, in order. */
export function eventsByRevision(reply: WatchReply): ReadonlyMap<number, readonly StoreEvent[]> {
  const groups = new Map<number, StoreEvent[]>();
  for (const { isDelete, kv, previous } of reply.events) {
    const { key, modRevision } = kv;
    const event: StoreEvent = isDelete ? { kind: 'delete', key, modRevision } : { kind: 'put', kv };
    const group = groups.get(modRevision) ?? [];
    group.push(previous === null ? event : { ...event, previous });
    groups.set(modRevision, group);
  }
  return groups;
}
