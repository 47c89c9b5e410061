import type { Response } from 'express';
import { attributesOf, numberAt, own, textAt } from '../api/index.ts';
import type { JsonObject, Resource, WatchEvent } from '../api/index.ts';
import { pause } from '../client/index.ts';
import { API_SERVER } from '../tracing/index.ts';
import type { Attributes, Message, Recorder } from '../tracing/index.ts';
import type { Delays } from './delays.ts';
import type { Exchange } from './exchange.ts';
import { atRevision } from './stored-object.ts';

/** A queued watch line. */
export interface Line {
  readonly event: WatchEvent<JsonObject>;
  /** The revision of the change, which links the line to the store's notification. */
  readonly revision: number | undefined;
  /** The event that made the server send it. */
  readonly cause: string;
  /** The change set the object's deletion timestamp. */
  readonly startsDeletion?: boolean;
}

/** The most lines and bytes to buffer for a slow reader. Beyond that, it is disconnected and has to list again. */
const LINES_MAX = 10_000;
const BYTES_MAX = 16 * 1024 * 1024;

/** Writes the lines of one watch in order, each after its delay. */
export class WatchStream {
  readonly #response: Response;
  readonly #exchange: Exchange;
  readonly #recorder: Recorder;
  readonly #delays: Delays;
  readonly #resource: Resource;
  readonly #present: ((object: JsonObject) => JsonObject) | undefined;
  /** Whether lines carry the id of their event. */
  readonly #isTraced: boolean;
  readonly #lines: { readonly line: Line; readonly dueAt: number }[] = [];
  #isWriting = false;
  #endsWhenIdle = false;

  constructor(options: {
    readonly response: Response;
    readonly exchange: Exchange;
    readonly recorder: Recorder;
    readonly delays: Delays;
    readonly resource: Resource;
    readonly isTraced: boolean;
    readonly present?: ((object: JsonObject) => JsonObject) | undefined;
  }) {
    this.#response = options.response;
    this.#exchange = options.exchange;
    this.#recorder = options.recorder;
    this.#delays = options.delays;
    this.#resource = options.resource;
    this.#present = options.present;
    this.#isTraced = options.isTraced;
  }

  send(line: Line): void {
    if (this.#lines.length >= LINES_MAX || this.#response.writableLength > BYTES_MAX) {
      this.#response.destroy();
      return;
    }
    const delayMs = this.#delays.next() + this.#recorder.delays.msOf(API_SERVER, this.#exchange.participant);
    this.#lines.push({ line, dueAt: this.#delays.clock.now() + delayMs });
    if (!this.#isWriting) void this.#writeAll();
  }

  /** Ends the stream after the queued lines. */
  end(): void {
    if (this.#isWriting) this.#endsWhenIdle = true;
    else this.#response.end();
  }

  /** Writes synchronously unless a delay is due. */
  async #writeAll(): Promise<void> {
    this.#isWriting = true;
    for (let next = this.#lines[0]; next !== undefined && this.#isOpen(); next = this.#lines[0]) {
      const waitMs = next.dueAt - this.#delays.clock.now();
      if (waitMs > 0) await pause(this.#delays.clock, waitMs);
      this.#lines.shift();
      if (this.#isOpen()) this.#write(next.line);
    }
    this.#isWriting = false;
    if (this.#endsWhenIdle) this.#response.end();
  }

  #isOpen(): boolean {
    return !this.#response.destroyed && !this.#response.writableEnded;
  }

  #write(line: Line): void {
    const id = this.#record(line);
    const { type, object } = line.event;
    const event = {
      type,
      object: type === 'ERROR' || type === 'BOOKMARK' ? object : (this.#present?.(object) ?? object),
      asdrawn: this.#isTraced ? id : undefined,
    };
    this.#response.write(`${JSON.stringify(event)}\n`);
  }

  #record({ event, revision, cause, startsDeletion }: Line): string {
    const message: Message = {
      from: API_SERVER,
      to: this.#exchange.participant,
      kind: 'async',
      label: `watch ${event.type} ${this.#subject(event.object)}`,
      parent: cause,
      attributes: {
        'k8s.watch.type': event.type,
        'k8s.resource': this.#resource.name,
        ...(revision === undefined
          ? {}
          : {
              'etcd.revision': revision,
              'k8s.object.resource_version': textAt(event.object, 'metadata', 'resourceVersion') ?? '',
            }),
        ...(event.type === 'ERROR' || event.type === 'BOOKMARK' ? {} : attributesOf(event.object)),
        ...statusOf(event.object),
        ...(startsDeletion === true ? { 'k8s.deletion.started': true } : {}),
      },
    };
    return this.#isTraced ? this.#recorder.send(message) : this.#recorder.sendOnly(message);
  }

  #subject(object: unknown): string {
    const parts = [textAt(object, 'metadata', 'namespace'), textAt(object, 'metadata', 'name')];
    return [this.#resource.name, ...parts].filter((part) => part !== undefined).join('/');
  }
}

function statusOf(object: unknown): Attributes {
  const code = own(object, 'kind') === 'Status' ? numberAt(object, 'code') : undefined;
  return code === undefined ? {} : { 'http.response.status_code': code };
}

/** A bookmark, which says that all changes up to the revision have been sent. */
export function bookmark(resource: Resource, revision: number, endsInitial: boolean): WatchEvent<JsonObject> {
  const { apiVersion, kind } = resource;
  const metadata = endsInitial ? { annotations: { 'k8s.io/initial-events-end': 'true' } } : {};
  return { type: 'BOOKMARK', object: atRevision({ apiVersion, kind, metadata }, revision) };
}
