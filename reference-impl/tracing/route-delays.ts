import { setTimeout as sleep } from 'node:timers/promises';

const DELAY_MAX_MS = 10_000;

const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

const isDelay = (value: unknown): value is number => typeof value === 'number' && value >= 0 && value <= DELAY_MAX_MS;

/** The delays that `PUT /trace/delays` has asked for, by the names in the trace. */
export class RouteDelays {
  #delaysMs = new Map<string, number>();
  /** By route: the last of the messages that wait in `deliver`. */
  readonly #queues = new Map<string, Promise<void>>();

  /** Replaces all delays with those of `{"Docker":{"Kubelet":50}}`. Returns the problem if the body is invalid. */
  replace(body: unknown): string | undefined {
    const problem = `Send JSON such as {"Docker":{"Kubelet":50}}, with 0 to ${DELAY_MAX_MS} milliseconds.`;
    if (!isObject(body)) return problem;
    const delaysMs = new Map<string, number>();
    for (const [from, receivers] of Object.entries(body)) {
      if (!isObject(receivers)) return problem;
      for (const [to, ms] of Object.entries(receivers)) {
        if (!isDelay(ms)) return problem;
        delaysMs.set(`${from} ${to}`, ms);
      }
    }
    this.#delaysMs = delaysMs;
    return undefined;
  }

  msOf(from: string, to: string): number {
    return this.#delaysMs.get(`${from} ${to}`) ?? 0;
  }

  /** Sends after the route's delay. Without one it sends synchronously, so a simulation keeps its order. */
  before<T>(from: string, to: string, send: () => Promise<T>): Promise<T> {
    const ms = this.msOf(from, to);
    return ms === 0 ? send() : sleep(ms).then(send);
  }

  /** Delays a call, and then its reply on the way back. */
  around<T>(from: string, to: string, call: () => Promise<T>): Promise<T> {
    const result = this.before(from, to, call);
    const ms = this.msOf(to, from);
    return ms === 0 ? result : result.finally(() => sleep(ms));
  }

  /** Delivers a message of a stream, which keeps its order when the delay changes. */
  deliver(from: string, to: string, receive: () => void): void {
    const route = `${from} ${to}`;
    const earlier = this.#queues.get(route);
    const ms = this.msOf(from, to);
    if (ms === 0 && earlier === undefined) {
      receive();
      return;
    }
    const delivered = Promise.all([earlier, sleep(ms)]).then(() => {
      if (this.#queues.get(route) === delivered) this.#queues.delete(route);
      receive();
    });
    this.#queues.set(route, delivered);
  }
}
