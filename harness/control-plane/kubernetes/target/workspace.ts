import { randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { listAt, PROBE_NAMESPACE, textAt } from '../../../sources/kubernetes/audit/index.ts';
import { type Connection, fetchFrom } from './connection.ts';
import { markerName } from './markers.ts';
import { messageOf } from './target-error.ts';

const NAMESPACES = '/api/v1/namespaces';
const REQUEST_MS = 10_000;
const WAIT_MS = 10_000;
const POLL_MS = 100;
/** How long a creation may still take after its caller has given up. */
const GRACE_MS = 1000;

const NOT_IMPLEMENTED = [404, 405, 501];

/** The target does not implement the creation of namespaces. */
class NoNamespaces extends Error {}

/** The user may not create one. */
class NamespaceForbidden extends Error {}

interface Reply {
  /** The method and the URL. */
  readonly request: string;
  readonly status: number;
  readonly body: unknown;
}

/** The namespace of one run. It remembers the objects that the run creates, and deletes exactly those. */
export class Workspace {
  namespace: string;
  readonly #connection: Connection;
  #isExisting: boolean;
  readonly #runId = randomBytes(5).toString('hex');
  /** UIDs by path, in order of creation. */
  readonly #created = new Map<string, string | undefined>();
  readonly #creations: Promise<Response>[] = [];

  constructor(connection: Connection, existingNamespace: string | undefined) {
    this.#connection = connection;
    this.#isExisting = existingNamespace !== undefined;
    this.namespace = existingNamespace ?? `asdrawn-${this.#runId}`;
  }

  /** Creates the namespace, or checks that the existing one has no workloads that a scenario could change. */
  async open(): Promise<void> {
    if (this.#isExisting) return this.#requireEmpty();
    await this.#createNamespace(this.namespace).catch((error: unknown) => this.#useContextAfter(error));
  }

  /** The context's namespace often has the user's real workloads, so it is only the second choice. */
  async #useContextAfter(error: unknown): Promise<void> {
    const { namespace = '' } = this.#connection;
    if (namespace === '' || !(error instanceof NamespaceForbidden)) throw error;
    this.namespace = namespace;
    this.#isExisting = true;
    await this.#requireEmpty();
  }

  /** Like `open`, but a target that has no namespaces is used in `default`, as the diagrams draw it. Returns whether it is. */
  async openOrUseDefault(): Promise<boolean> {
    try {
      await this.open();
      return false;
    } catch (error) {
      if (!(error instanceof NoNamespaces)) throw error;
    }
    this.namespace = 'default';
    await this.#requireEmpty();
    return true;
  }

  async #requireEmpty(): Promise<void> {
    if (await this.#isEmpty()) return;
    throw new Error(`the namespace ${this.namespace} has pods, replica sets or deployments; use an empty one`);
  }

  /** Whether the target reports a version of Kubernetes, and so claims to behave like it. */
  async hasVersion(): Promise<boolean> {
    return textAt((await this.#send('GET', '/version')).body, 'gitVersion') !== undefined;
  }

  /** A run that was given a namespace stays in it. */
  async openProbeNamespace(): Promise<string | undefined> {
    if (this.#isExisting) return undefined;
    await this.#createNamespace(PROBE_NAMESPACE + this.#runId);
    return PROBE_NAMESPACE + this.#runId;
  }

  async #createNamespace(name: string): Promise<void> {
    const metadata = { name, labels: { 'app.kubernetes.io/managed-by': 'asdrawn' } };
    const reply = await this.#send('POST', NAMESPACES, { apiVersion: 'v1', kind: 'Namespace', metadata });
    const failure = `cannot create a namespace (${describe(reply)})`;
    if (NOT_IMPLEMENTED.includes(reply.status)) throw new NoNamespaces(failure);
    const refusal = `${failure}; use --namespace with an empty one`;
    if (reply.status === 403) throw new NamespaceForbidden(refusal);
    if (reply.status >= 300) throw new Error(refusal);
    // Kubernetes rejects pods until a controller has created the default service account. Other targets have none.
    await waitUntil(async () => {
      const { status, body } = await this.#send('GET', `${NAMESPACES}/${name}/serviceaccounts`);
      return status !== 200 || listAt(body, 'items').length > 0;
    });
  }

  /** Sends a request, and notes the object if the request creates one. */
  async fetch(url: string, init: RequestInit): Promise<Response> {
    if (init.method !== 'POST' || url.endsWith('/binding')) return fetchFrom(this.#connection, url, init);
    // The server may create the object although the caller has given up, and only the reply has its UID.
    const creation = this.#create(url, { ...init, signal: afterGracePeriod(init.signal) });
    this.#creations.push(creation);
    return creation;
  }

  async #create(url: string, init: RequestInit): Promise<Response> {
    const response = await fetchFrom(this.#connection, url, init);
    if (!response.ok) return response;
    const name = textAt(parseJson(init.body), 'metadata', 'name');
    const uid = textAt(parseJson(await response.clone().text()), 'metadata', 'uid');
    if (name !== undefined) this.#created.set(`${url.slice(this.#connection.server.length)}/${name}`, uid);
    return response;
  }

  /** The names of the objects that the run has created in its namespace. */
  objectNames(): readonly string[] {
    const paths = [...this.#created.keys()].filter((path) => path.includes(`/${this.namespace}/`));
    return paths.map((path) => path.slice(path.lastIndexOf('/') + 1));
  }

  /** Reads a pod that does not exist, and returns its name. The request marks this moment in the trace. */
  async mark(moment: 'start' | 'end'): Promise<string> {
    const name = markerName(moment, this.#runId);
    await this.#send('GET', `${NAMESPACES}/${this.namespace}/pods/${name}`);
    return name;
  }

  /** Deletes what the run created, newest first. Throws an error that lists anything left behind. */
  async close(): Promise<void> {
    await Promise.allSettled(this.#creations.splice(0));
    const created = [...this.#created].reverse();
    this.#created.clear();
    const failures: string[] = [];
    for (const [path, uid] of created) {
      await this.#delete(path, uid).catch((error: unknown) => failures.push(`${path} (${messageOf(error)})`));
    }
    if (failures.length > 0) throw new Error(`delete these objects by hand: ${failures.join(', ')}`);
    // Wait for the pods to go, because the next run needs the nodes' capacity or the same namespace.
    if (created.length > 0) await waitUntil(() => this.#isEmpty().catch(() => true));
  }

  async #delete(path: string, uid: string | undefined): Promise<void> {
    const options = {
      apiVersion: 'v1',
      kind: 'DeleteOptions',
      propagationPolicy: 'Background',
      preconditions: { uid },
    };
    const reply = await this.#send('DELETE', path, options);
    // 409: another object has the name now.
    if (reply.status >= 300 && reply.status !== 404 && reply.status !== 409) throw new Error(describe(reply));
  }

  async #isEmpty(): Promise<boolean> {
    for (const resource of ['pods', 'replicasets', 'deployments']) {
      const group = resource === 'pods' ? 'api' : 'apis/apps';
      const reply = await this.#send('GET', `/${group}/v1/namespaces/${this.namespace}/${resource}?limit=1`);
      if (reply.status !== 200 && reply.status !== 404) throw new Error(`cannot list ${resource} (${describe(reply)})`);
      if (listAt(reply.body, 'items').length > 0) return false;
    }
    return true;
  }

  async #send(method: string, path: string, body?: object): Promise<Reply> {
    const url = this.#connection.server + path;
    const response = await this.fetch(url, {
      method,
      headers: { 'user-agent': 'asdrawn-driver', 'content-type': 'application/json' },
      body: body === undefined ? null : JSON.stringify(body),
      signal: AbortSignal.timeout(REQUEST_MS),
    });
    return { request: `${method} ${url}`, status: response.status, body: parseJson(await response.text()) };
  }
}

function afterGracePeriod(signal: RequestInit['signal']): AbortSignal {
  const later = new AbortController();
  const abort = (): void => {
    later.abort(signal?.reason);
  };
  signal?.addEventListener('abort', () => setTimeout(abort, GRACE_MS).unref());
  return later.signal;
}

/** Polls a condition. It gives up silently, because the request that needed the condition will report the problem. */
async function waitUntil(isMet: () => Promise<boolean>): Promise<void> {
  const deadline = performance.now() + WAIT_MS;
  while (!(await isMet()) && performance.now() < deadline) await sleep(POLL_MS);
}

function describe({ request, status, body }: Reply): string {
  return `${request} returned ${status} ${textAt(body, 'message')?.slice(0, 300) ?? ''}`.trim();
}

function parseJson(text: unknown): unknown {
  try {
    return typeof text === 'string' ? JSON.parse(text) : undefined;
  } catch {
    return undefined;
  }
}
