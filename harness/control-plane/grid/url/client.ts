/** Performs steps through a server's API, and remembers which requests it accepts and which objects were created. */
import type { Kind } from '../../scenario-runner/index.ts';
import type { NotPlayed } from '../../../grid/index.ts';
import {
  describeReply,
  isSuccess,
  NO_ROUTE,
  RETRIED,
  send,
  throwIfRefused,
  type Access,
  type HttpRequest,
} from './http.ts';
import { requestsFor, type Api, type ApiStep } from './requests.ts';

/** The server does not offer the step, or it does and has failed. */
export type Refusal = NotPlayed | { readonly error: string };

const INVALID = [400, 422];

const keyOf = (step: ApiStep): string => `${step.do} ${step.kind}`;

export class Client {
  readonly #collections = new Map<Kind, string>();
  readonly #api: Api;
  /** By verb and kind: the index of the request that the server has accepted. */
  readonly #accepted = new Map<string, number>();
  /** By verb and kind: the steps for which the server has no route. */
  readonly #missing = new Map<string, NotPlayed>();
  /** The objects that may exist. A creation without a reply may have succeeded. */
  readonly #created = new Map<string, Kind>();
  /** Those that the server has declined to delete. */
  readonly #kept = new Set<string>();
  /** By object: its latest request with the status. */
  readonly replies = new Map<string, string>();
  readonly #access: Access;

  constructor(api: Omit<Api, 'collections'>, access: Access) {
    this.#api = { ...api, collections: this.#collections };
    this.#access = access;
  }

  /** The names of the objects that were not deleted. */
  get leftBehind(): readonly string[] {
    return [...this.#created.keys()];
  }

  /** Undefined if the server has accepted the step. Throws `FuzzError` if it refuses us, or does not reply. */
  async perform(step: ApiStep, signal = this.#access.signal): Promise<Refusal | undefined> {
    const requests = requestsFor(step, this.#api);
    const known = requests.find((_, at) => at === this.#accepted.get(keyOf(step)));
    if (known === undefined) return this.#missing.get(keyOf(step)) ?? this.#discover(step, requests, signal);
    const status = await this.#send(step, known, signal);
    if (isSuccess(status)) return undefined;
    throwIfRefused(known, status);
    // No diagram says that a workload may be empty, or how large it may be.
    return INVALID.includes(status)
      ? { lack: describeReply(known, status) + countText(step) }
      : { error: describeReply(known, status) };
  }

  /** Deletes the objects that were created, until the signal fires. Returns whether the server has deleted any. */
  async cleanUp(signal: AbortSignal): Promise<boolean> {
    const { size } = this.#created;
    for (const [name, kind] of [...this.#created].filter(([one]) => !this.#kept.has(one)))
      // The clean-up is no part of any diagram, so a failure only leaves the object behind.
      await this.perform({ do: 'delete', kind, name }, signal).catch(() => undefined);
    return this.#created.size < size;
  }

  async #discover(step: ApiStep, requests: readonly HttpRequest[], signal: AbortSignal): Promise<Refusal | undefined> {
    const refusals: { readonly request: HttpRequest; readonly status: number; readonly text: string }[] = [];
    for (const [at, request] of requests.entries()) {
      const status = await this.#send(step, request, signal);
      if (isSuccess(status)) {
        this.#accepted.set(keyOf(step), at);
        return undefined;
      }
      refusals.push({ request, status, text: describeReply(request, status) });
      if (RETRIED.includes(status)) break;
    }
    // A gateway may deny the paths that it does not know, so the other forms were tried first.
    for (const { request, status } of refusals) throwIfRefused(request, status);
    const telling = refusals.find(({ status }) => !NO_ROUTE.includes(status));
    if (telling !== undefined) return telling.status < 500 ? { lack: telling.text } : { error: telling.text };
    const missing = { lack: String(refusals[0]?.text) };
    this.#missing.set(keyOf(step), missing);
    return missing;
  }

  async #send(step: ApiStep, request: HttpRequest, signal: AbortSignal): Promise<number> {
    signal.throwIfAborted();
    if (step.do === 'create') this.#created.set(step.name, step.kind);
    const status = await send(request, { ...this.#access, signal });
    this.replies.set(step.name, describeReply(request, status));
    if (step.do === 'create') {
      if (isSuccess(status)) this.#collections.set(step.kind, request.url);
      else this.#created.delete(step.name);
    }
    if (step.do === 'delete') {
      if (isSuccess(status)) this.#created.delete(step.name);
      else this.#kept.add(step.name);
    }
    return status;
  }
}

const countText = (step: ApiStep): string => ('replicas' in step ? ` for ${step.replicas} replicas` : '');
