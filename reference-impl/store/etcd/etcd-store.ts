import { Client, credentials, Metadata, type ServiceError, status } from '@grpc/grpc-js';
import { checkKey, checkTxn } from '../mvcc.ts';
import { StoreError } from '../types.ts';
import type {
  RangeRequest,
  RangeResponse,
  Store,
  StoreErrorCode,
  TxnRequest,
  TxnResponse,
  Watcher,
  WatchMessage,
  WatchRequest,
} from '../types.ts';
import { EtcdWatch } from './etcd-watch.ts';
import { COMPACT, fromRangeReply, fromTxnReply, type Method, RANGE, toTxnMessage, TXN } from './wire.ts';

const TIMEOUT_MS = 5000;

/** A store backed by a real etcd. */
export class EtcdStore implements Store {
  readonly #address: string;
  readonly #timeoutMs: number;
  readonly #client: Client;
  readonly #watches = new Set<EtcdWatch>();
  readonly #calls = new Set<Promise<unknown>>();
  #closing: Promise<void> | undefined;

  constructor(address: string, timeoutMs: number = TIMEOUT_MS) {
    this.#address = address;
    this.#timeoutMs = timeoutMs;
    this.#client = new Client(address, credentials.createInsecure(), {
      // The API server reads all objects in one range at start-up. etcd's own quota bounds that reply.
      'grpc.max_receive_message_length': -1,
      'grpc.enable_http_proxy': 0,
      'grpc.initial_reconnect_backoff_ms': 50,
      'grpc.max_reconnect_backoff_ms': 1000,
    });
  }

  async range(request: RangeRequest): Promise<RangeResponse> {
    checkKey(request.key);
    return fromRangeReply(await this.#call(RANGE, request));
  }

  async txn(request: TxnRequest): Promise<TxnResponse> {
    checkTxn(request);
    return fromTxnReply(await this.#call(TXN, toTxnMessage(request)));
  }

  async compact(revision: number): Promise<void> {
    await this.#call(COMPACT, { revision });
  }

  watch(request: WatchRequest, handler: (message: WatchMessage) => void): Watcher {
    this.#checkOpen();
    checkKey(request.key);
    const watch: EtcdWatch = new EtcdWatch(this.#client, request, handler, () => this.#watches.delete(watch));
    this.#watches.add(watch);
    return watch;
  }

  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  async #close(): Promise<void> {
    for (const watch of [...this.#watches]) watch.end();
    await Promise.allSettled(this.#calls);
    this.#client.close();
  }

  #checkOpen(): void {
    if (this.#closing !== undefined) throw new StoreError('closed', 'the store is closed');
  }

  #call<T>(method: Method<T>, request: object): Promise<T> {
    this.#checkOpen();
    // A write made after `watch` has returned must reach that watch, so it may not overtake the watch's registration.
    const opened = Promise.all([...this.#watches].map((watch) => watch.opened));
    const call = opened.then(() => this.#send(method, request));
    this.#calls.add(call);
    return call.finally(() => this.#calls.delete(call));
  }

  #send<T>({ path, encode, decode }: Method<T>, request: object): Promise<T> {
    const metadata = new Metadata({ waitForReady: true });
    const options = { deadline: Date.now() + this.#timeoutMs };
    return new Promise((resolve, reject) => {
      this.#client.makeUnaryRequest(path, encode, decode, request, metadata, options, (error, reply) => {
        if (error === null && reply !== undefined) resolve(reply);
        else reject(this.#toStoreError(error));
      });
    });
  }

  #toStoreError(error: ServiceError | null): StoreError {
    if (error === null || error.code === status.DEADLINE_EXCEEDED) {
      return new StoreError('unavailable', `etcd at ${this.#address} did not respond within ${this.#timeoutMs} ms`);
    }
    return new StoreError(codeOf(error), `etcd at ${this.#address}: ${error.details}`);
  }
}

function codeOf({ code, details }: ServiceError): StoreErrorCode {
  if (code === status.OUT_OF_RANGE) return details.includes('compacted') ? 'compacted' : 'future-revision';
  return code === status.INVALID_ARGUMENT ? 'invalid-argument' : 'unavailable';
}
