import { setMaxListeners } from 'node:events';
import { Agent } from 'node:http';
import {
  type Binding,
  type DeleteOptions,
  describeRequest,
  isJsonArray,
  isJsonObject,
  type KubernetesObject,
  type List,
  type NewObject,
  own,
  type Pod,
  textAt,
  type WatchEvent,
} from '../api/index.ts';
import {
  API_SERVER,
  type Attributes,
  participantOf,
  REPLY_ID_HEADER,
  REQUEST_ID_HEADER,
  WATCH_HEADER,
  withCause,
} from '../tracing/index.ts';
import { ApiError } from './api-error.ts';
import type { Environment, StoreWatchRequest } from './environment.ts';
import { httpTransport, type Transport, type WireResponse } from './http-exchange.ts';
import { type Location, locate, PODS, type ResourceOf } from './resources.ts';

export interface ApiClientOptions {
  /** Its first word decides which participant of the trace this client is. */
  readonly userAgent: string;
  /** Attributes for every call of this client, such as its node. */
  readonly attributes?: Attributes;
}

/** Query parameters. Undefined values are omitted. */
export type Query = Readonly<Record<string, string | undefined>>;

interface Request {
  readonly method: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';
  readonly path: string;
  readonly query?: Query | undefined;
  readonly body?: unknown;
  readonly contentType?: string;
  /** Further attributes of its trace event. */
  readonly attributes?: Attributes | undefined;
  /** The target object, if the caller knows it, so that the trace can name its owners. */
  readonly about?: KubernetesObject | undefined;
  readonly watch?: boolean;
}

interface Reply {
  readonly body: unknown;
  /** The ID of the reply's event, for use as a cause. */
  readonly replyId: string | undefined;
}

export type PatchType = 'merge' | 'strategic-merge';

export interface WatchOptions<T> {
  readonly query: Query;
  readonly signal: AbortSignal;
  /** Messages sent from this callback have the watch line as their parent. */
  readonly onEvent: (event: WatchEvent<T>, lineId: string | undefined) => void;
}

const SILENCE_MAX_MS = 30_000;
/** The server ends a watch after this time, so a connection that is silent for longer is dead. */
const WATCH_SECONDS = 300;
const WATCH_SILENCE_MAX_MS = (WATCH_SECONDS + 30) * 1000;

/**
 * One component's client of the API server. It records each send and receipt as it happens. An error status rejects
 * with `ApiError`.
 */
export class ApiClient {
  readonly participant: string;
  readonly #baseUrl: string;
  readonly #userAgent: string;
  #attributes: Attributes;
  readonly #recorder: Environment['recorder'];
  readonly #transport: Transport;
  readonly #asDrawn: Environment['asDrawn'];
  readonly #agent = new Agent({ keepAlive: true, keepAliveMsecs: 1000 });
  readonly #stop = new AbortController();

  constructor(environment: Environment, options: ApiClientOptions) {
    this.participant = participantOf(options.userAgent);
    this.#baseUrl = environment.apiUrl;
    this.#recorder = environment.recorder;
    this.#transport = environment.transport ?? httpTransport;
    this.#asDrawn = environment.asDrawn;
    this.#userAgent = options.userAgent;
    this.#attributes = options.attributes ?? {};
    // Every pending request adds a listener, so a high count is not a leak.
    setMaxListeners(0, this.#stop.signal);
  }

  async get<T extends KubernetesObject>(of: ResourceOf<T>, at: Location, about?: T): Promise<T> {
    return objectIn(of, await this.#exchange({ method: 'GET', path: locate(of, at), about }));
  }

  /** The objects, the revision at which they were read, and the event of the reply. */
  async list<T extends KubernetesObject>(
    of: ResourceOf<T>,
    options: {
      readonly namespace?: string | undefined;
      readonly query?: Query;
      readonly about?: KubernetesObject;
    } = {},
  ): Promise<{ readonly list: List<T>; readonly replyId: string | undefined }> {
    const { namespace, query, about } = options;
    const reply = await this.#exchange({ method: 'GET', path: locate(of, { namespace }), query, about });
    return { list: listIn(of, reply), replyId: reply.replyId };
  }

  async create<T extends KubernetesObject>(of: ResourceOf<T>, object: NewObject<T>): Promise<T> {
    const path = locate(of, { namespace: object.metadata.namespace });
    return objectIn(of, await this.#exchange({ method: 'POST', path, body: object }));
  }

  /** The patch names the object's UID, so that it cannot change a later object of the same name. */
  async patch<T extends KubernetesObject>(
    of: ResourceOf<T>,
    object: T,
    patch: { readonly metadata?: object; readonly [field: string]: unknown },
    options: { readonly type: PatchType; readonly subresource?: 'status'; readonly attributes?: Attributes },
  ): Promise<T> {
    const { namespace, name, uid } = object.metadata;
    const { type, subresource } = options;
    const reply = await this.#exchange({
      method: 'PATCH',
      path: locate(of, { namespace, name, ...(subresource === undefined ? {} : { subresource }) }),
      body: { ...patch, metadata: { uid, ...patch.metadata } },
      contentType: `application/${type}-patch+json`,
      about: object,
      attributes: options.attributes,
    });
    return objectIn(of, reply);
  }

  /** Assigns a pod to a node. */
  async bind(pod: Pod, node: string): Promise<void> {
    if (this.#asDrawn !== undefined) {
      const bound = { ...pod, spec: { ...pod.spec, nodeName: node } };
      await this.patch(PODS, bound, { spec: { nodeName: node } }, { type: 'merge', subresource: 'status' });
      return;
    }
    const { namespace, name, uid } = pod.metadata;
    const binding: Binding = {
      apiVersion: 'v1',
      kind: 'Binding',
      metadata: { name, uid, ...(namespace === undefined ? {} : { namespace }) },
      target: { apiVersion: 'v1', kind: 'Node', name: node },
    };
    const path = locate(PODS, { namespace, name, subresource: 'binding' });
    await this.#exchange({ method: 'POST', path, body: binding, about: pod });
  }

  async delete<T extends KubernetesObject>(of: ResourceOf<T>, object: T, options: DeleteOptions): Promise<void> {
    const { namespace, name } = object.metadata;
    const path = locate(of, { namespace, name });
    const body = { apiVersion: 'v1', kind: 'DeleteOptions', ...options };
    await this.#exchange({ method: 'DELETE', path, body, about: object });
  }

  /** Resolves when the server ends the stream; rejects when it breaks or is aborted. */
  async watch<T extends KubernetesObject>(of: ResourceOf<T>, options: WatchOptions<T>): Promise<void> {
    if (this.#asDrawn !== undefined)
      return this.#asDrawn.watchStore({
        participant: this.participant,
        resource: of.row,
        queryString: queryString(options.query),
        signal: options.signal,
        // The resource decides the type; the API server has validated what it stored.
        onEvent: options.onEvent as StoreWatchRequest['onEvent'],
      });
    const query = { ...options.query, watch: 'true', timeoutSeconds: String(WATCH_SECONDS) };
    const path = locate(of, {});
    const response = await this.#send({ method: 'GET', path, query, watch: true }, options.signal);
    this.#received(response);
    if (response.status >= 400) throw await readError(`watch ${path}`, response);
    await response.lines((line) => {
      const event = watchEventIn<T>(line);
      const id = event.asdrawn;
      if (id !== undefined) this.#recorder.receive(id);
      withCause(id, () => {
        options.onEvent(event, id);
      });
    });
  }

  /** Adds attributes to the calls that are sent while `run` is active. Only for a client with one worker. */
  async withAttributes(attributes: Attributes, run: () => Promise<void>): Promise<void> {
    const before = this.#attributes;
    this.#attributes = { ...before, ...attributes };
    try {
      await run();
    } finally {
      this.#attributes = before;
    }
  }

  /** Records something that happened inside the component, so that the trace explains its recovery. */
  recordLocal(label: string, attributes: Attributes): void {
    const { participant } = this;
    this.#recorder.pass({ from: participant, to: participant, kind: 'self', label, attributes });
  }

  /** Closes all connections and rejects pending requests. Idempotent. */
  stop(): void {
    this.#stop.abort();
    this.#agent.destroy();
  }

  async #exchange(request: Request): Promise<Reply> {
    const response = await this.#recorder.delays.before(this.participant, API_SERVER, () =>
      this.#send(request, this.#stop.signal),
    );
    const text = await response.text();
    const replyId = this.#received(response);
    const body: unknown = text === '' ? undefined : JSON.parse(text);
    const status = response.status;
    if (status >= 400) throw new ApiError(`${request.method} ${request.path}`, status, body);
    return { body, replyId };
  }

  #send(request: Request, signal: AbortSignal): Promise<WireResponse> {
    const target = request.path + queryString(request.query);
    const body = request.body === undefined ? undefined : JSON.stringify(request.body);
    const id = this.#recordCall(request, target);
    return this.#transport({
      method: request.method,
      origin: this.#baseUrl,
      target,
      body,
      agent: this.#agent,
      signal,
      silenceMaxMs: request.watch === true ? WATCH_SILENCE_MAX_MS : SILENCE_MAX_MS,
      headers: {
        accept: 'application/json',
        'user-agent': this.#userAgent,
        ...(body === undefined ? {} : { 'content-type': request.contentType ?? 'application/json' }),
        ...(id === '' ? {} : { [REQUEST_ID_HEADER]: id }),
        ...(request.watch === true ? { [WATCH_HEADER]: '1' } : {}),
      },
    }).catch((error: unknown) => {
      if (!signal.aborted) this.recordLocal('ConnectionFailed', this.#recorder.find(id)?.attributes ?? {});
      throw error;
    });
  }

  #recordCall({ method, about, body, attributes: more }: Request, url: string): string {
    // A write records the phase that it sets, not the previous one.
    const object = method === 'GET' || about === undefined ? about : { ...about, status: undefined };
    const { label, attributes } = describeRequest({ method, url, userAgent: this.#userAgent, body, object });
    return this.#recorder.send({
      from: this.participant,
      to: API_SERVER,
      kind: 'call',
      label,
      attributes: { ...this.#attributes, ...attributes, ...more },
    });
  }

  #received(response: WireResponse): string | undefined {
    const id = response.header(REPLY_ID_HEADER);
    if (typeof id !== 'string') return undefined;
    this.#recorder.receive(id);
    return id;
  }
}

function queryString(query: Query | undefined): string {
  if (query === undefined) return '';
  const parameters = new URLSearchParams();
  for (const [key, value] of Object.entries(query)) if (value !== undefined) parameters.append(key, value);
  return parameters.size === 0 ? '' : `?${parameters.toString()}`;
}

async function readError(request: string, response: WireResponse): Promise<ApiError> {
  const text = await response.text();
  let body: unknown;
  try {
    body = JSON.parse(text);
  } catch {
    body = undefined;
  }
  return new ApiError(request, response.status, body);
}

function isObject(value: unknown): value is KubernetesObject {
  return textAt(value, 'metadata', 'name') !== undefined && textAt(value, 'metadata', 'uid') !== undefined;
}

function objectIn<T extends KubernetesObject>({ row }: ResourceOf<T>, { body }: Reply): T {
  if (!isObject(body) || body.kind !== row.kind) throw new Error(`expected one ${row.kind} from the API server`);
  // The kind decides the type; the API server has validated the fields.
  return body as T;
}

function listIn<T extends KubernetesObject>({ row }: ResourceOf<T>, { body }: Reply): List<T> {
  const items = own(body, 'items');
  if (textAt(body, 'kind') !== `${row.kind}List` || !isJsonArray(items) || !items.every(isObject)) {
    throw new Error(`expected a list of ${row.kind} from the API server`);
  }
  return body as List<T>;
}

function watchEventIn<T>(line: string): WatchEvent<T> {
  const event: unknown = JSON.parse(line);
  if (!isJsonObject(event) || !isJsonObject(own(event, 'object')) || textAt(event, 'type') === undefined) {
    throw new Error('expected a watch event from the API server');
  }
  return event as unknown as WatchEvent<T>;
}
