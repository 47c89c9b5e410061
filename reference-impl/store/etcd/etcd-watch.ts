import { type Client, type ClientDuplexStream, Metadata } from '@grpc/grpc-js';
import type { Watcher, WatchMessage, WatchRequest } from '../types.ts';
import { eventsByRevision, WATCH, type WatchReply } from './wire.ts';

const RECONNECT_MS = 200;

/** One watch on its own gRPC stream. After a lost connection it resumes at the first revision not yet delivered. */
export class EtcdWatch implements Watcher {
  /** Resolves when etcd has registered the watch, or the first attempt has ended. */
  readonly opened: Promise<void>;
  readonly #client: Client;
  readonly #request: WatchRequest;
  readonly #handler: (message: WatchMessage) => void;
  readonly #onEnd: () => void;
  #stream: ClientDuplexStream<object, WatchReply>;
  #nextRevision: number;
  #reconnect: NodeJS.Timeout | undefined;
  #isCanceled = false;

  constructor(client: Client, request: WatchRequest, handler: (message: WatchMessage) => void, onEnd: () => void) {
    this.#client = client;
    this.#request = request;
    this.#handler = handler;
    this.#onEnd = onEnd;
    this.#nextRevision = request.startRevision ?? 0;
    this.#stream = this.#connect();
    this.opened = new Promise((resolve) => {
      this.#stream.once('data', resolve).once('status', resolve);
    }).then(() => undefined);
  }

  cancel(): void {
    this.#isCanceled = true;
    clearTimeout(this.#reconnect);
    this.#stream.cancel();
    this.#onEnd();
  }

  requestProgress(): void {
    if (!this.#isCanceled) this.#stream.write({ progress: {} });
  }

  /** Cancels the watch and notifies its handler. */
  end(compactRevision = 0): void {
    this.#deliver({ kind: 'canceled', ...(compactRevision === 0 ? {} : { compactRevision }) });
    this.cancel();
  }

  #connect(): ClientDuplexStream<object, WatchReply> {
    // Without this, a member that is cut off from its cluster keeps the watch open and silent.
    const metadata = new Metadata();
    metadata.set('hasleader', 'true');
    const stream = this.#client.makeBidiStreamRequest(WATCH.path, WATCH.encode, WATCH.decode, metadata);
    stream.on('data', (reply: WatchReply) => {
      this.#receive(reply);
    });
    // Every error is followed by a status.
    stream.on('error', () => undefined);
    stream.once('status', () => {
      if (this.#isCanceled) return;
      this.#reconnect = setTimeout(() => {
        this.#stream = this.#connect();
      }, RECONNECT_MS);
    });
    stream.write({ open: { ...this.#request, startRevision: this.#nextRevision } });
    return stream;
  }

  #receive(reply: WatchReply): void {
    if (reply.canceled) this.end(reply.compactRevision);
    else if (reply.created) this.#nextRevision ||= reply.header.revision + 1;
    else if (reply.events.length === 0) this.#deliver({ kind: 'progress', revision: reply.header.revision });
    for (const [revision, events] of eventsByRevision(reply)) {
      if (revision < this.#nextRevision) continue;
      this.#nextRevision = revision + 1;
      this.#deliver({ kind: 'events', revision, events });
    }
  }

  #deliver(message: WatchMessage): void {
    if (!this.#isCanceled) this.#handler(message);
  }
}
