import { fieldAt } from './field-at.ts';
import { within } from './timeouts.ts';
import type { Kind } from './scenario.ts';
import type { RunningSystem } from './types.ts';

export const USER_AGENT = 'asdrawn-driver';
const DEFAULT_IMAGES = ['pause', 'pause:2'] as const;

/** The API replied with an error status. */
export class RejectedRequest extends Error {
  readonly status: number;

  constructor(request: string, status: number, body: string) {
    super(`${request} returned ${status}: ${reasonIn(body)}`);
    this.status = status;
  }
}

/** The message of a `Status` object, or the start of any other body. */
export function reasonIn(body: string): string {
  const [, message] = /"message"\s*:\s*"((?:[^"\\]|\\.)*)"/.exec(body) ?? [];
  return (message?.replaceAll('\\"', '"') ?? body).slice(0, 300);
}

interface Reply {
  readonly status: number;
  readonly text: string;
}

/** Sends Kubernetes API requests as the participant User, with limits on time and response size. */
export class UserClient {
  readonly images: readonly [string, string];
  readonly namespace: string;
  readonly #system: RunningSystem;
  readonly #timeoutMs: number;
  readonly #signal: AbortSignal | undefined;

  constructor(system: RunningSystem, timeoutMs: number, signal?: AbortSignal, namespace = system.namespace) {
    this.namespace = namespace ?? 'default';
    this.images = system.images ?? DEFAULT_IMAGES;
    this.#system = system;
    this.#timeoutMs = timeoutMs;
    this.#signal = signal;
  }

  /** The path of an object, or of its collection. */
  path(kind: Kind | 'node', name?: string, namespace = this.namespace): string {
    const collection =
      kind === 'node'
        ? '/api/v1/nodes'
        : `/${kind === 'pod' ? 'api' : 'apis/apps'}/v1/namespaces/${namespace}/${kind}s`;
    return name === undefined ? collection : `${collection}/${encodeURIComponent(name)}`;
  }

  /** A request as messages name it. */
  describe(method: string, path: string): string {
    return `${method} ${this.#system.apiUrl}${path}`;
  }

  async get(path: string): Promise<unknown> {
    const text = await this.send('GET', path);
    try {
      return JSON.parse(text);
    } catch {
      throw new Error(`${this.describe('GET', path)} returned a body that is not JSON`);
    }
  }

  async list(kind: Kind | 'node', query = ''): Promise<readonly unknown[]> {
    const items = fieldAt(await this.get(this.path(kind) + query), 'items');
    return Array.isArray(items) ? (items as readonly unknown[]) : [];
  }

  /** Returns the response body. Throws `RejectedRequest` for an error status. */
  async send(method: string, path: string, body?: unknown): Promise<string> {
    const { status, text } = await this.exchange(method, path, body === undefined ? undefined : JSON.stringify(body));
    if (status < 200 || status >= 300) throw new RejectedRequest(this.describe(method, path), status, text);
    return text;
  }

  /** Returns the reply, whatever its status. */
  async exchange(
    method: string,
    path: string,
    body?: string,
    type = method === 'PATCH' ? 'application/merge-patch+json' : 'application/json',
  ): Promise<Reply> {
    const url = this.#system.apiUrl + path;
    const what = this.describe(method, path);
    const abandoned = new AbortController();
    const init: RequestInit = {
      method,
      headers: { 'user-agent': USER_AGENT, 'content-type': type },
      signal: abandoned.signal,
      ...(body === undefined ? {} : { body }),
    };
    const request = async (): Promise<Reply> => {
      const response = await (this.#system.fetch?.(url, init) ?? fetch(url, init)).catch((error: unknown) => {
        throw new Error(`${what} failed${causeOf(error)}`);
      });
      return { status: response.status, text: await bodyOf(response, what) };
    };
    try {
      return await within(this.#timeoutMs, what, request, this.#signal);
    } catch (error) {
      abandoned.abort();
      throw error;
    }
  }
}

function causeOf(error: unknown): string {
  const message = fieldAt(error, 'cause', 'message') ?? fieldAt(error, 'message');
  return typeof message === 'string' && message !== '' ? `: ${message}` : '';
}

const BODY_BYTES_MAX = 64 * 1024 * 1024;

async function bodyOf(response: Response, what: string): Promise<string> {
  const decoder = new TextDecoder();
  let bytes = 0;
  let text = '';
  if (response.body === null) return text;
  const body: AsyncIterable<Uint8Array> = response.body;
  for await (const chunk of body) {
    bytes += chunk.byteLength;
    if (bytes > BODY_BYTES_MAX) throw new Error(`${what} returned more than ${BODY_BYTES_MAX} bytes`);
    text += decoder.decode(chunk, { stream: true });
  }
  return text + decoder.decode();
}
