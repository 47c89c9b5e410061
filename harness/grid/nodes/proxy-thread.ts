/** The proxies of all links. They have a thread of their own, so that starting a process or checking a log delays no message. */
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { connect, createServer, type Server, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { parentPort } from 'node:worker_threads';
import { Brake } from './faults/brake.ts';
import {
  UNKNOWN_SENDER,
  type End,
  type Link,
  type LinkStrike,
  type ProxyReply,
  type ProxyRequest,
  type Timing,
  type Traffic,
} from './proxy-types.ts';
import { Senders } from './senders.ts';
import { wireNowMs } from './wire/clock.ts';
import { Gates } from './wire/gates.ts';
import { Tap, type Drained } from './wire/tap.ts';

const HOST = '127.0.0.1';
/** Every message takes this long, so that logs with milliseconds show its receipt after its send. */
const LATENCY_MS = 2;
/** In some protocols, the server speaks first. */
const REQUEST_WAIT_MS = 200;
/** A sender waits while so many of its bytes are held back. */
const HELD_BYTES_MAX = 8 * 1024 * 1024;

/** Returns the function to call when the chunk is delivered, if it is recorded. */
type ChunkRecorder = (chunk: Buffer, readMs: number) => (() => void) | undefined;

/** The links of one cluster. */
class Network {
  readonly senders = new Senders();
  readonly gates = new Gates();
  readonly brake = new Brake();
  /** Present while the wire may be the trace. */
  tap: Tap | undefined;
  readonly #servers: Server[] = [];
  /** Each with the names of its two ends. */
  readonly #sockets = new Map<Socket, readonly string[]>();
  /** The messages between such ends are held back, until this is resolved. */
  #partition: (PromiseWithResolvers<undefined> & { readonly cuts: (ends: readonly string[]) => boolean }) | undefined;
  #timing: Timing = { delaysMs: {} };
  /** By sender and receiver: the number of chunks so far. */
  #counts = new Map<string, number>();
  #routes = new Set<string>();
  /** The nodes whose connections are being reset. */
  #cutOff: readonly string[] = [];
  #isClosed = false;
  #held = 0;
  #activeAt = 0;

  async open(link: Link): Promise<void> {
    const server = createServer({ allowHalfOpen: true, noDelay: true, pauseOnConnect: true }, (near) => {
      if (link.from.name === UNKNOWN_SENDER.name) void this.#joinShared(near, link);
      else this.#join(near, link);
    });
    this.#servers.push(server);
    await once(server.listen(link.port, HOST), 'listening');
  }

  /** A new scenario counts its messages from the start. */
  begin(timing: Timing): void {
    this.tap?.begin();
    this.#timing = timing;
    this.#counts = new Map();
    this.#routes = new Set();
  }

  /** The messages that are held stay held. */
  endDelays(): void {
    this.#timing = { delaysMs: {} };
  }

  traffic(): Traffic {
    return { held: this.#held, quietMs: performance.now() - this.#activeAt, routes: [...this.#routes] };
  }

  close(): void {
    this.#isClosed = true;
    this.heal();
    this.gates.set({});
    this.brake.watch([]);
    for (const server of this.#servers) server.close();
    for (const socket of this.#sockets.keys()) socket.destroy();
  }

  strike({ fault, nodes, spared }: LinkStrike): void {
    const cuts = (ends: readonly string[]): boolean => hasAny(ends, nodes) && !hasAny(ends, spared);
    if (fault === 'reset') this.#reset(nodes);
    else this.#partition = { cuts, ...Promise.withResolvers() };
  }

  heal(): void {
    this.#partition?.resolve(undefined);
    [this.#partition, this.#cutOff] = [undefined, []];
  }

  #reset(nodes: readonly string[]): void {
    this.#cutOff = nodes;
    for (const [socket, ends] of this.#sockets) if (hasAny(ends, nodes)) abort(socket);
  }

  #join(near: Socket, { from, to, target }: Link): void {
    const far = connect({ host: HOST, port: target, allowHalfOpen: true, noDelay: true });
    const listen = this.tap?.listen(from.name, to.name);
    this.#pipe(near, far, { from, to }, (chunk, readMs) => this.tap && listen?.(0, chunk, readMs));
    this.#pipe(far, near, { from: to, to: from }, (chunk, readMs) => this.tap && listen?.(1, chunk, readMs));
    if (!hasAny([from.name, to.name], this.#cutOff)) return;
    far.destroy();
    void this.#refuse(near);
  }

  /** On the wire, its request is read first. Otherwise a run would seem not to have tried that arrow. */
  async #refuse(socket: Socket): Promise<void> {
    const request = new Promise((resolve) => socket.once('data', resolve));
    if (this.tap !== undefined && socket.bytesRead === 0) await Promise.race([request, sleep(REQUEST_WAIT_MS)]);
    abort(socket);
  }

  /** Its bytes wait until its sender is known. */
  async #joinShared(near: Socket, link: Link): Promise<void> {
    near.on('error', () => undefined);
    this.#held++;
    const from = await this.senders.of(near);
    this.#held--;
    if (near.destroyed || this.#isClosed) near.destroy();
    else this.#join(near, { ...link, from });
  }

  /** A replay gives the nth chunk of a link the same delay. */
  #delayOf(from: End, to: End): number {
    const { delaysMs, order } = this.#timing;
    const link = `${from.name}:${to.name}`;
    const count = (this.#counts.get(link) ?? 0) + 1;
    this.#counts.set(link, count);
    const isLate =
      order === undefined || createHash('sha1').update(`${order} ${link} ${count}`).digest().readUInt8() < 64;
    return isLate ? Math.max(...routesOf(from, to).map((route) => delaysMs[route] ?? 0)) : 0;
  }

  /** One direction of one connection. Its bytes, its end and its failure keep their order. */
  #pipe(source: Socket, target: Socket, { from, to }: Pick<Link, 'from' | 'to'>, record: ChunkRecorder): void {
    let queue: Promise<unknown> = Promise.resolve();
    let bytes = 0;
    const later = (delayMs: number, deliver: () => unknown, readMs = wireNowMs()): void => {
      this.#held += Math.sign(delayMs);
      this.#activeAt = performance.now();
      queue = Promise.all([queue, sleep(Math.max(LATENCY_MS, delayMs))]).then(async () => {
        await this.gates.pass(from.name, to.name, readMs);
        if (this.#partition?.cuts([from.name, to.name]) === true) await this.#partition.promise;
        this.#held -= Math.sign(delayMs);
        this.#activeAt = performance.now();
        deliver();
      });
    };
    this.#sockets.set(source, [from.name, to.name]);
    source.on('close', () => this.#sockets.delete(source));
    source.on('data', (chunk: Buffer) => {
      for (const route of routesOf(from, to)) {
        this.#routes.delete(route);
        this.#routes.add(route);
      }
      bytes += chunk.length;
      if (bytes > HELD_BYTES_MAX) source.pause();
      const readMs = wireNowMs();
      const noteDelivery = record(chunk, readMs);
      const deliver = (): void => {
        if (!target.destroyed) noteDelivery?.();
        target.write(chunk, () => {
          bytes -= chunk.length;
          if (bytes <= HELD_BYTES_MAX) source.resume();
        });
      };
      later(this.#delayOf(from, to), deliver, readMs);
    });
    source.resume();
    source.on('end', () => {
      later(0, () => target.end());
    });
    source.on('error', ({ code }: NodeJS.ErrnoException) => {
      later(0, () => (code === 'ECONNREFUSED' ? this.#refuse(target) : abort(target)));
    });
  }
}

const hasAny = (ends: readonly string[], names: readonly string[]): boolean => ends.some((end) => names.includes(end));

/** The other end must see a refused or broken connection as a failure, and not as an empty reply. */
const abort = (socket: Socket): Socket =>
  ['open', 'writeOnly'].includes(socket.readyState) ? socket.resetAndDestroy() : socket.destroy();

/** A route may name each end by its participant or by its node. */
const routesOf = (from: End, to: End): readonly string[] =>
  [from.role, from.name].flatMap((sender) => [to.role, to.name].map((receiver) => `${sender}:${receiver}`));

const networks = new Map<number, Network>();

async function serve(request: ProxyRequest): Promise<Traffic> {
  const network = networks.get(request.cluster) ?? new Network();
  networks.set(request.cluster, network);
  if (request.kind === 'open') await network.open(request.link);
  if (request.kind === 'launched') network.senders.byPid.set(request.pid, request.sender);
  if (request.kind === 'begin') network.begin(request.timing);
  if (request.kind === 'end-delays') network.endDelays();
  orderFault(network, request);
  const drained = orderTap(network, request);
  if (request.kind === 'close') {
    network.close();
    networks.delete(request.cluster);
  }
  return { ...network.traffic(), drained };
}

function orderTap(network: Network, request: ProxyRequest): Drained | undefined {
  if (request.kind === 'tap') network.tap = new Tap();
  if (request.kind === 'untap') network.tap = undefined;
  if (request.kind === 'client') network.tap?.ids.add(request.id);
  if (request.kind === 'gates') {
    network.gates.set(request.table);
    network.brake.watch(request.watched ?? []);
  }
  return request.kind === 'drain' ? network.tap?.drain() : undefined;
}

function orderFault(network: Network, request: ProxyRequest): void {
  if (request.kind === 'strike') network.strike(request);
  if (request.kind === 'leave') network.brake.leave(request.pid);
  if (request.kind === 'heal') network.heal();
}

parentPort?.on('message', ({ id, request }: { id: number; request: ProxyRequest }) => {
  void serve(request)
    .then(
      (traffic): ProxyReply => ({ id, traffic }),
      (error: unknown): ProxyReply => ({ id, error: String(error) }),
    )
    .then((reply) => {
      parentPort?.postMessage(reply);
    });
});
