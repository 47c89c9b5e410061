/** Asks a server to delay the messages on some routes, through `PUT` to its trace's URL plus `/delays`. */
import { FuzzError } from '../../../core/base/diagnostics/index.ts';
import { compare } from '../../../core/checker/index.ts';
import type { Contract } from '../../../core/contract/index.ts';
import type { Trace, TraceEvent } from '../../../core/trace/index.ts';
import type { Schedule } from '../../../grid/index.ts';
import { describeReply, isSuccess, NO_ROUTE, send, type Access } from './http.ts';
import { isAboutObject } from './own-events.ts';

/** The name of an event's route in a schedule. */
export const routeOf = ({ from, to }: TraceEvent): string => `${from}:${to}`;

/** The routes of these traces that join two participants of the diagram, in the order of their first use. */
export function drawnRoutes(contract: Contract, traces: readonly Trace[]): readonly string[] {
  const messages = traces.flatMap(({ events }) => events.filter(isAboutObject)).map(({ event }) => event);
  const examples = new Map(messages.filter(({ from, to }) => from !== to).map((event) => [routeOf(event), event]));
  const isDrawn = (event: TraceEvent, name: string): boolean =>
    contract.messages.some((message) => {
      const differences = compare(contract, message, { ...event, from: name, to: name });
      return !differences.includes('sender') || !differences.includes('receiver');
    });
  return [...examples.values()].filter((event) => isDrawn(event, event.from) && isDrawn(event, event.to)).map(routeOf);
}

export class Delays {
  readonly url: string;
  /** The routes of a replay that have no message. A schedule is made for a whole column, so that is no error. */
  readonly unused = new Set<string>();
  readonly #access: Access;
  /** By route: the server's own names of its ends. A kubelet may have one for each node. */
  readonly #ends = new Map<string, Map<string, readonly [from: string, to: string]>>();
  #areSet = false;

  constructor(traceUrl: string, access: Access) {
    const url = new URL(traceUrl);
    url.pathname = `${url.pathname.replace(/\/$/, '')}/delays`;
    this.url = url.href;
    this.#access = access;
  }

  /** Notes what the server calls the participants. */
  learn({ events }: Trace): void {
    for (const { event } of events) {
      const { 'recorded.from': from = event.from, 'recorded.to': to = event.to } = event.attributes ?? {};
      const ends = [String(from), String(to)] as const;
      this.#ends.getOrInsertComputed(routeOf(event), () => new Map<string, typeof ends>()).set(ends.join('\n'), ends);
    }
  }

  /** Ends any delays, also those of a grid that was killed. Returns why the server has no such route, if it has none. */
  async reset(): Promise<string | undefined> {
    // A server without the route may drop the connection.
    return this.#put({}).catch(() => `PUT ${this.url} got no reply`);
  }

  /** Replaces the delays. */
  async set(delaysMs: Schedule['delaysMs']): Promise<void> {
    const hasDelays = Object.keys(delaysMs).length > 0;
    if (!hasDelays && !this.#areSet) return;
    const body = this.#inOwnNames(delaysMs);
    this.#areSet = true;
    const refusal = await this.#put(body);
    if (refusal !== undefined) throw new FuzzError(refusal, 'see "Vary the timing" in docs/kubernetes/implementers.md');
    this.#areSet = hasDelays;
  }

  /** Ends the delays. Returns whether the server may still have them, which it cannot without the route or after a crash. */
  async end(signal: AbortSignal): Promise<{ readonly mayRemain: boolean }> {
    if (!this.#areSet) return { mayRemain: false };
    const mayRemain = await send({ method: 'PUT', url: this.url, body: {} }, { ...this.#access, signal }).then(
      (status) => !isSuccess(status) && !NO_ROUTE.includes(status),
      (error: unknown) => !String(error).includes('ECONNREFUSED'),
    );
    return { mayRemain };
  }

  #inOwnNames(delaysMs: Schedule['delaysMs']): object {
    const bySender = new Map<string, Readonly<Record<string, number>>>();
    for (const [route, ms] of Object.entries(delaysMs)) {
      const ends = this.#ends.get(route);
      if (ends === undefined) this.unused.add(route);
      for (const [from, to] of ends?.values() ?? []) bySender.set(from, { ...bySender.get(from), [to]: ms });
    }
    return Object.fromEntries(bySender);
  }

  async #put(body: object): Promise<string | undefined> {
    const request = { method: 'PUT', url: this.url, body };
    const status = await send(request, this.#access);
    return isSuccess(status) ? undefined : describeReply(request, status);
  }
}
