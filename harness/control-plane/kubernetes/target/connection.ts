import { proxyNote, type RequestSettings, retryOn, sendRequest } from '../../../sources/endpoint/index.ts';
import { messageOf, TargetError } from './target-error.ts';

/** What identifies the user to the API server. */
export interface Credentials {
  readonly headers: Readonly<Record<string, string | string[]>>;
  readonly cert?: string | undefined;
  readonly key?: string | undefined;
}

/** How to reach an API server. */
export interface Connection {
  /** The base URL, without a trailing slash. */
  readonly server: string;
  readonly tls?: RequestSettings['tls'];
  /** That of the kubeconfig's context. */
  readonly namespace?: string | undefined;
  /** Called for every request, because tokens expire. */
  readonly credentials?: () => Promise<Credentials>;
}

const PROBE_MS = 15_000;
/** Less than the callers' time limits, so that they report the status. */
const RETRY_MS = 8000;
const STATUSES_WITHOUT_BODY = [204, 205, 304];

/** Validates the URL of an API server. The error does not repeat the URL, which may hold a password. */
export function parseServerUrl(text: string): string {
  const url = URL.canParse(text) ? new URL(text) : undefined;
  if (url === undefined || !/^https?:$/.test(url.protocol) || url.username + url.password + url.search !== '') {
    throw new TargetError(
      'KUB201',
      'the API server must be an http or https URL without credentials or a query',
      'write it like http://127.0.0.1:8001, and put credentials in a kubeconfig',
    );
  }
  return url.origin + url.pathname.replace(/\/+$/, '');
}

/** Like `fetch`, with the connection's TLS settings and credentials. Redirects are not followed. */
export async function fetchFrom({ tls, credentials }: Connection, url: string, init: RequestInit): Promise<Response> {
  const isSecure = url.startsWith('https:');
  // As in kubectl, credentials are never sent in clear text.
  const { headers, ...certificate }: Partial<Credentials> = (isSecure ? await credentials?.() : undefined) ?? {};
  const settings: RequestSettings = {
    method: init.method,
    headers: { accept: 'application/json', ...Object.fromEntries(new Headers(init.headers)), ...headers },
    body: typeof init.body === 'string' ? init.body : '',
    tls: { ...tls, ...certificate },
    signal: init.signal ?? undefined,
  };
  // A scenario may expect a conflict, so its driver decides what follows a 409.
  const limits = { timeoutMs: RETRY_MS, ...(init.signal && { signal: init.signal }) };
  const { statusCode: status, body } = await retryOn([429], () => sendRequest(new URL(url), settings), limits);
  if (!STATUSES_WITHOUT_BODY.includes(status)) return new Response(body, { status });
  body.resume();
  return new Response(null, { status });
}

/** Throws `TargetError` unless the server can be reached and accepts the credentials. */
export async function checkConnection(connection: Connection): Promise<void> {
  const { server } = connection;
  // A login may take longer than the probe.
  if (server.startsWith('https:')) await connection.credentials?.();
  const response = await fetchFrom(connection, `${server}/api`, { signal: AbortSignal.timeout(PROBE_MS) }).catch(
    (error: unknown) => {
      if (error instanceof TargetError) throw error;
      const problem = messageOf(error);
      throw /cert|ssl|tls|pem|decoder/i.test(problem)
        ? new TargetError(
            'KUB205',
            `TLS connection to ${server} failed: ${problem}`,
            'use --kubeconfig, and check its certificate-authority, client-certificate and client-key',
          )
        : new TargetError(
            'KUB204',
            `cannot connect to ${server}: ${problem}`,
            `check the address, and that the API server is running${proxyNote(server)}`,
          );
    },
  );
  await response.body?.cancel();
  if (response.status === 401 || response.status === 403) {
    throw new TargetError(
      'KUB206',
      `${server} denied access (${response.status}) to GET ${server}/api`,
      'use --kubeconfig with a valid token or client certificate; credentials are sent over https only',
    );
  }
}
