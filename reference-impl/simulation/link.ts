import type { ServerResponse } from 'node:http';
import type { ComponentName } from '../../harness/system/index.ts';
import { textAt } from '../api/index.ts';
import type { WireRequest, WireResponse } from '../client/index.ts';
import { WATCH_HEADER } from '../tracing/index.ts';
import { createLane } from './event-loop.ts';
import { dispatch } from './in-memory-http.ts';
import { never, type World } from './world.ts';

interface LineReader {
  readonly onLine: (line: string) => void;
  readonly resolve: () => void;
  readonly reject: (error: unknown) => void;
}

/** The network between one process and the API server. Watch, reply and restart faults occur here. */
export class Link {
  readonly #world: World;
  readonly #component: ComponentName;
  readonly #onCrash: () => void;
  readonly #disconnects = new Set<() => void>();
  /** Paths whose next watch finds its history compacted. */
  readonly #expiring = new Set<string>();
  #openCalls = 0;
  #hasCrashed = false;

  constructor(world: World, component: ComponentName, onCrash: () => void) {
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
      this.#survivesDelivery();
    }
  }

  /** Every message that reaches the process is an opportunity for a crash. */
  #survivesDelivery(): boolean {
    if (!this.#hasCrashed && this.#world.faults.fire('restart', this.#component) !== undefined) {
      this.#hasCrashed = true;
      for (const disconnect of this.#disconnects) disconnect();
      this.#onCrash();
    }
    return !this.#hasCrashed;
  }

  #call(wire: WireRequest): Promise<WireResponse> {
    const { loop, faults, apiServer } = this.#world;
    const isWorkloadWrite = wire.method !== 'GET' && wire.target.includes('/namespaces/');
    this.#openCalls++;
    return new Promise((resolve, reject) => {
      const end = (response: ServerResponse, body: string): void => {
        this.#openCalls--;
        loop.send(createLane(`${this.#component}.reply`), () => {
          if (!this.#survivesDelivery()) return;
          if (isWorkloadWrite && faults.fire('lose-reply', this.#component) !== undefined) reject(connectionReset());
          else resolve(responseOf(response, body, never));
        });
      };
      loop.send(createLane(`${this.#component}.request`), () =>
        dispatch(apiServer, wire, { open: ignore, write: ignore, end }),
      );
    });
  }

  async #watch(wire: WireRequest): Promise<WireResponse> {
    const { loop, compact } = this.#world;
    await loop.travel(createLane(`${this.#component}.request`));
    if (this.#hasCrashed) return never();
    if (this.#expiring.delete(pathOf(wire))) compact();
    return new Promise((resolve) => {
      this.#stream(wire, resolve);
    });
  }

  #stream(wire: WireRequest, onOpen: (response: WireResponse) => void): void {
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
    const deliver = (line: string): void => {
      if (reader !== undefined && this.#survivesDelivery() && this.#breaksWatch(wire)) fail(connectionReset());
      try {
        if (reader !== undefined && !this.#hasCrashed) reader.onLine(line);
        else recorder.lose(textAt(JSON.parse(line), 'asdrawn') ?? '');
      } catch (error) {
        fail(error);
      }
    };
    const disconnect = dispatch(apiServer, wire, {
      open: (response) => {
        loop.send(lane, () => {
          if (!this.#hasCrashed) onOpen(responseOf(response, '', lines));
        });
      },
      write: (line) => {
        loop.send(lane, () => {
          deliver(line);
        });
      },
      end: (response, body) => {
        loop.send(lane, () => {
          // Only a rejected watch request ends without having opened.
          if (response.statusCode >= 400) onOpen(responseOf(response, body, never));
          reader?.resolve();
        });
      },
    });
    this.#disconnects.add(disconnect);
  }

  #breaksWatch(wire: WireRequest): boolean {
    const { faults } = this.#world;
    if (faults.fire('expire-watch', this.#component) === undefined)
      return faults.fire('break-watch', this.#component) !== undefined;
    this.#expiring.add(pathOf(wire));
    return true;
  }
}

const pathOf = ({ target }: WireRequest): string => target.replace(/\?.*/, '');
const ignore = (): void => undefined;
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
