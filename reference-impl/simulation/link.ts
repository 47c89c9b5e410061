import { type ServerResponse, STATUS_CODES } from 'node:http';
import type { ComponentName } from '../../harness/control-plane/scenario-runner/index.ts';
import { textAt } from '../api/index.ts';
import type { WireRequest, WireResponse } from '../client/index.ts';
import { currentCause, REPLY_ID_HEADER, REQUEST_ID_HEADER, WATCH_HEADER } from '../tracing/index.ts';
import { createLane } from './event-loop.ts';
import type { EventId, Holds } from './fault-schedule.ts';
import { never, type World } from './world.ts';

interface LineReader {
  readonly onLine: (line: string) => void;
  readonly resolve: () => void;
  readonly reject: (error: unknown) => void;
}

/** How long a crashed process stays down, unless the fault says otherwise. */
export const DOWNTIME_MS = 50;

interface Crash {
  readonly downtimeMs: number;
  readonly isNodeFailure: boolean;
}

/** The network between one process and the API server. Request, watch, reply and restart faults occur here. */
export class Link {
  readonly #world: World;
  readonly #component: ComponentName;
  readonly #onCrash: (crash: Crash) => void;
  readonly #disconnects = new Set<() => void>();
  /** For each open watch, a function that makes it expire. */
  readonly #expirations = new Set<() => void>();
  /** Paths whose next watch finds its history compacted. */
  readonly #expiring = new Set<string>();
  #openCalls = 0;
  #hasCrashed = false;

  constructor(world: World, component: ComponentName, onCrash: (crash: Crash) => void) {
    this.#world = world;
    this.#component = component;
    this.#onCrash = onCrash;
  }

  hasCrashed(): boolean {
    return this.#hasCrashed;
  }

  /** Calls that were sent before a crash still take effect. */
  hasOpenCalls(): boolean {
    return this.#openCalls > 0;
  }

  request(wire: WireRequest): Promise<WireResponse> {
    if (this.#hasCrashed) return never();
    return WATCH_HEADER in wire.headers ? this.#watch(wire) : this.#call(wire);
  }

  /** A call to the node's container runtime. The process can crash before it sees the result. */
  async callRuntime<T>(call: () => Promise<T>): Promise<T> {
    if (this.#hasCrashed) return never();
    this.#openCalls++;
    try {
      return await call();
    } finally {
      this.#openCalls--;
      this.#survivesDelivery(currentCause);
    }
  }

  crash(crash: Crash): void {
    if (this.#hasCrashed) return;
    this.#hasCrashed = true;
    for (const disconnect of this.#disconnects) disconnect();
    this.#onCrash(crash);
  }

  /** Breaks every open watch, so that it cannot resume. */
  expireWatches(): void {
    for (const expire of this.#expirations) expire();
  }

  /** Every message that reaches the process is an opportunity for a crash. */
  #survivesDelivery(eventId: EventId): boolean {
    if (this.#hasCrashed) return false;
    const { faults } = this.#world;
    const nodeFailure = this.#component === 'kubelet' ? faults.fire('node-failure', eventId) : undefined;
    const fault = nodeFailure ?? faults.fire('restart', eventId, this.#component);
    if (fault === undefined) return true;
    this.crash({ downtimeMs: fault.ms ?? DOWNTIME_MS, isNodeFailure: nodeFailure !== undefined });
    return false;
  }

  #call(wire: WireRequest): Promise<WireResponse> {
    const { faults, apiServer, writesInFlight } = this.#world;
    if (isWorkloadWrite(wire)) writesInFlight.add(wire);
    this.#openCalls++;
    const eventId = idOf(wire);
    const holds = faults.hold(this.#component, `${wire.method} ${pathOf(wire)}`, eventId);
    return new Promise((resolve, reject) => {
      const end = (response: ServerResponse, body: string): void => {
        this.#openCalls--;
        const wasServerUp = apiServer.isUp();
        this.#send(wire, 'reply', holds, () => {
          writesInFlight.delete(wire);
          if (!this.#survivesDelivery(eventId)) return;
          if (!wasServerUp || this.#losesReply(wire, holds)) reject(connectionReset());
          else resolve(responseOf(response, body, never));
        });
      };
      this.#send(wire, 'request', holds, () => {
        const failure = this.#fail(wire, holds);
        if (failure !== undefined) {
          this.#openCalls--;
          writesInFlight.delete(wire);
          resolve(failure);
          return;
        }
        apiServer.call(wire, end);
        const restart = faults.fire('api-restart', eventId);
        if (restart !== undefined) apiServer.restart(restart.ms);
      });
    });
  }

  #losesReply(wire: WireRequest, { reply }: Holds): boolean {
    if (reply?.fails === true) return true;
    return isWorkloadWrite(wire) && this.#world.faults.fire('lose-reply', idOf(wire), this.#component) !== undefined;
  }

  /** Sends a call or its reply. */
  #send(wire: WireRequest, direction: 'request' | 'reply', holds: Holds, deliver: () => void): void {
    const { loop, faults } = this.#world;
    const channel = `${this.#component}.${direction}` as const;
    const eventId = idOf(wire);
    const fault = isWorkloadWrite(wire) ? faults.fire('delay-write', eventId, channel) : undefined;
    loop.send(createLane(channel), deliver, { eventId, delayMs: (holds[direction] ?? fault)?.ms });
  }

  async #watch(wire: WireRequest): Promise<WireResponse> {
    const { loop, faults, compact } = this.#world;
    const eventId = idOf(wire);
    const holds = faults.hold(this.#component, `WATCH ${pathOf(wire)}`, eventId);
    await loop.travel(createLane(`${this.#component}.request`), { eventId, delayMs: holds.request?.ms });
    if (this.#hasCrashed) return never();
    const failure = this.#fail(wire, holds);
    if (failure !== undefined) return failure;
    if (this.#expiring.delete(pathOf(wire))) compact();
    return new Promise((resolve) => {
      this.#stream(wire, holds, resolve);
    });
  }

  /** The result of a request that fails before it takes effect. Undefined if it reaches the server's handlers. */
  #fail(wire: WireRequest, holds: Holds): Promise<WireResponse> | undefined {
    const { loop, recorder } = this.#world;
    const status = this.#failureOf(wire, holds);
    if (status === undefined) return undefined;
    const id = wire.headers[REQUEST_ID_HEADER] ?? '';
    if (status === 'refused') recorder.lose(id);
    const response = status === 'refused' ? undefined : this.#errorResponse(id, status);
    return loop.travel(createLane(`${this.#component}.reply`), { eventId: idOf(wire) }).then(() => {
      if (!this.#survivesDelivery(idOf(wire))) return never();
      if (response === undefined) throw new Error('connection refused (injected fault)');
      return response;
    });
  }

  #failureOf(wire: WireRequest, { request }: Holds): number | 'refused' | undefined {
    const { faults, apiServer } = this.#world;
    if (!apiServer.isUp()) return 'refused';
    return request?.fails === true ? 500 : faults.fire('fail-request', idOf(wire), this.#component)?.status;
  }

  /** Replies as a filter in front of the handlers does, such as the one that limits the request rate. */
  #errorResponse(callId: string, status: number): WireResponse {
    const { recorder } = this.#world;
    recorder.receive(callId);
    const { from = '', to = '', attributes } = recorder.find(callId) ?? {};
    const replyId = recorder.send({
      from: to,
      to: from,
      kind: 'reply',
      label: `${status} ${STATUS_CODES[status] ?? ''}`,
      replyTo: callId,
      parent: callId,
      status,
      attributes: { ...attributes, 'http.response.status_code': status },
    });
    const reason = status === 429 ? 'TooManyRequests' : 'InternalError';
    const body = JSON.stringify({ kind: 'Status', code: status, reason, message: 'injected fault' });
    return {
      status,
      header: (name) => (name === REPLY_ID_HEADER ? replyId : undefined),
      text: () => Promise.resolve(body),
      lines: never,
    };
  }

  #stream(wire: WireRequest, holds: Holds, onOpen: (response: WireResponse) => void): void {
    const { loop, apiServer, recorder } = this.#world;
    const lane = createLane(`${this.#component}.watch`);
    let reader: LineReader | undefined;
    const lines: WireResponse['lines'] = (onLine) =>
      new Promise((resolve, reject) => (reader = { onLine, resolve, reject }));
    const fail = (error: unknown): void => {
      reader?.reject(error);
      reader = undefined;
      disconnect();
    };
    const expire = (): void => {
      if (reader === undefined) return;
      this.#expiring.add(pathOf(wire));
      fail(connectionReset());
    };
    const deliver = (line: string): void => {
      const eventId = idOfLine(line);
      if (reader !== undefined && this.#survivesDelivery(eventId) && this.#breaksWatch(wire, eventId))
        fail(connectionReset());
      try {
        if (reader !== undefined && !this.#hasCrashed) reader.onLine(line);
        else recorder.lose(eventId() ?? '');
      } catch (error) {
        fail(error);
      }
    };
    const disconnect = apiServer.watch(wire, {
      open: (response) => {
        const arrive = (): void => {
          if (this.#hasCrashed) return;
          this.#expirations.add(expire);
          onOpen(responseOf(response, '', lines));
        };
        loop.send(lane, arrive, { eventId: idOf(wire), delayMs: holds.reply?.ms });
      },
      write: (line) => {
        const arrive = (): void => {
          deliver(line);
        };
        loop.send(lane, arrive, { eventId: idOfLine(line) });
      },
      end: (response, body) => {
        loop.send(lane, () => {
          // Only a rejected watch request ends without having opened.
          if (response.statusCode >= 400) onOpen(responseOf(response, body, never));
          this.#expirations.delete(expire);
          reader?.resolve();
        });
      },
    });
    this.#disconnects.add(disconnect);
  }

  #breaksWatch(wire: WireRequest, eventId: EventId): boolean {
    const { faults } = this.#world;
    if (faults.fire('expire-watch', eventId, this.#component) === undefined)
      return faults.fire('break-watch', eventId, this.#component) !== undefined;
    this.#expiring.add(pathOf(wire));
    return true;
  }
}

const isWorkloadWrite = ({ method, target }: WireRequest): boolean =>
  method !== 'GET' && target.includes('/namespaces/');
const pathOf = ({ target }: WireRequest): string => target.replace(/\?.*/, '');
const idOf =
  ({ headers }: WireRequest): EventId =>
  () =>
    headers[REQUEST_ID_HEADER];
const idOfLine =
  (line: string): EventId =>
  () =>
    textAt(JSON.parse(line), 'asdrawn');
const connectionReset = (): Error => new Error('connection reset (injected fault)');

function responseOf(response: ServerResponse, body: string, lines: WireResponse['lines']): WireResponse {
  return {
    status: response.statusCode,
    header(name) {
      return response.getHeader(name);
    },
    text() {
      return Promise.resolve(body);
    },
    lines,
  };
}
