/** Performs steps through a server's API, and remembers which requests it accepts and which objects were created. */
import type { Kind } from '../../scenario-runner/index.ts';
import type { NotPlayed } from '../types.ts';
import { isSuccess, NO_ROUTE, send, type HttpRequest } from './http.ts';
import { requestsFor, type Api, type ApiStep } from './requests.ts';

/** The server does not offer the step, or it does and has failed. */
export type Refusal = NotPlayed | { readonly error: string };

const INVALID = [400, 422];

const describe = ({ method, url }: HttpRequest, status: number): string =>
  `${method} ${new URL(url).pathname} returned ${status}`;

const keyOf = (step: ApiStep): string => `${step.do} ${step.kind}`;

export class Client {
  /** The number of created objects that the server would not delete. */
  leftBehind = 0;
  readonly #collections = new Map<Kind, string>();
  readonly #api: Api;
  /** By verb and kind: the index of the request that the server has accepted. */
  readonly #accepted = new Map<string, number>();
  /** By verb and kind: the steps for which the server has no route. */
  readonly #missing = new Map<string, NotPlayed>();
  readonly #created = new Map<string, Kind>();

  constructor(api: Omit<Api, 'collections'>) {
    this.#api = { ...api, collections: this.#collections };
  }

  /** Undefined if the server has accepted the step. */
  async perform(step: ApiStep): Promise<Refusal | undefined> {
    const requests = requestsFor(step, this.#api);
    const known = requests.find((_, at) => at === this.#accepted.get(keyOf(step)));
    if (known === undefined) return this.#missing.get(keyOf(step)) ?? this.#discover(step, requests);
    const status = await this.#send(step, known);
    if (isSuccess(status)) return undefined;
    // No diagram says that a workload may be empty, or how large it may be.
    return INVALID.includes(status)
      ? { lack: describe(known, status) + countText(step) }
      : { error: describe(known, status) };
  }

  /** Deletes the objects that were created. Returns whether the server has deleted any. */
  async cleanUp(): Promise<boolean> {
    const { size } = this.#created;
    for (const [name, kind] of [...this.#created])
      // The clean-up is no part of any diagram, so a failure is only counted.
      await this.perform({ do: 'delete', kind, name }).catch(() => undefined);
    const left = this.#created.size;
    this.#created.clear();
    this.leftBehind += left;
    return left < size;
  }

  async #discover(step: ApiStep, requests: readonly HttpRequest[]): Promise<Refusal | undefined> {
    const refusals: { readonly status: number; readonly text: string }[] = [];
    for (const [at, request] of requests.entries()) {
      const status = await this.#send(step, request);
      if (isSuccess(status)) {
        this.#accepted.set(keyOf(step), at);
        return undefined;
      }
      refusals.push({ status, text: describe(request, status) });
    }
    const telling = refusals.find(({ status }) => !NO_ROUTE.includes(status));
    if (telling !== undefined) return telling.status < 500 ? { lack: telling.text } : { error: telling.text };
    const missing = { lack: String(refusals[0]?.text) };
    this.#missing.set(keyOf(step), missing);
    return missing;
  }

  async #send(step: ApiStep, request: HttpRequest): Promise<number> {
    const status = await send(request);
    if (!isSuccess(status)) return status;
    if (step.do === 'delete') this.#created.delete(step.name);
    if (step.do === 'create') {
      this.#created.set(step.name, step.kind);
      this.#collections.set(step.kind, request.url);
    }
    return status;
  }
}

const countText = (step: ApiStep): string => ('replicas' in step ? ` for ${step.replicas} replicas` : '');
