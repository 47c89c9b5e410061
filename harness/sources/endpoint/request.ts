/**
 * Sends one HTTP request with undici. The clients of a trace endpoint and of a control plane's API both use it.
 * It does not use undici's `fetch`, which accepts a truncated gzip body, forwards custom headers to other origins, and
 * refuses ports such as 6000.
 */
import type { Readable } from 'node:stream';
import type { ConnectionOptions } from 'node:tls';

/** A request, apart from its URL. */
export interface RequestSettings {
  readonly method?: string | undefined;
  /** If two names differ only in case, the later one is sent. */
  readonly headers?: Readonly<Record<string, string | string[]>>;
  readonly body?: string;
  readonly tls?: Pick<ConnectionOptions, 'ca' | 'cert' | 'key' | 'servername' | 'rejectUnauthorized'>;
  /** The only time limit. It also ends a connection that is still being opened. */
  readonly signal: AbortSignal | undefined;
}

/** The caller must read the body to its end, or destroy it. */
export interface HttpResponse {
  readonly statusCode: number;
  readonly headers: Readonly<Record<string, string | string[] | undefined>>;
  readonly body: Readable;
}

/** A proxy would take these for its own machine. `URL` has already normalized the spelling of an address. */
const LOOPBACK = /^(?:(?:.+\.)?localhost\.?|127(?:\.\d+){3}|0\.0\.0\.0|\[::1?\]|\[::ffff:7f\w\w:\w+\])$/;

/**
 * Resolves when the response begins, and follows no redirect. Each request has its own connection, because a small
 * server may refuse one without reading its body.
 */
export async function sendRequest(url: URL, settings: RequestSettings): Promise<HttpResponse> {
  const { Agent, EnvHttpProxyAgent, request } = await import('undici');
  const { method = 'GET', headers = {}, body = null, tls, signal } = settings;
  // A socket never removes its listener, and the caller's signal may serve many attempts.
  const socket = { signal: signal && AbortSignal.any([signal]), timeout: 0 };
  const options = { connect: { ...tls, ...socket }, headersTimeout: 0, bodyTimeout: 0 };
  const dispatcher = LOOPBACK.test(url.hostname)
    ? new Agent(options)
    : // Many proxies open a tunnel only for HTTPS.
      new EnvHttpProxyAgent({ ...options, proxyTls: socket, proxyTunnel: false });
  const response = await request(url, {
    dispatcher,
    method,
    headers: Object.fromEntries(Object.entries(headers).map(([name, value]) => [name.toLowerCase(), value])),
    body,
    signal: signal ?? null,
    reset: true,
  });
  // Destroying an unread body emits an error. A reader still gets every error.
  response.body.on('error', () => undefined);
  return response;
}

/** The value of a header, with repeated fields joined by commas. It is empty if the header is absent. */
export const headerOf = ({ headers }: HttpResponse, name: string): string => [headers[name]].flat().join();

/** How long the server asks us to wait, given in seconds or as an HTTP date (RFC 9110, section 10.2.3). */
export function retryAfterMsOf(response: HttpResponse): number | null {
  const header = headerOf(response, 'retry-after');
  const ms = /^\d+(?:\.\d+)?$/.test(header) ? Number(header) * 1000 : Date.parse(header) - Date.now();
  return Number.isNaN(ms) ? null : Math.max(0, ms);
}

/** The end of a hint about a failed connection, if a proxy may be the cause. */
export function proxyNote(url: string): string {
  const { protocol, hostname } = new URL(url);
  const names = [`${protocol.slice(0, -1)}_proxy`, 'http_proxy'].flatMap((name) => [name, name.toUpperCase()]);
  const name = names.find((one) => Boolean(process.env[one]));
  if (name === undefined || LOOPBACK.test(hostname)) return '';
  return `. ${name} is set: check that proxy, or add ${hostname} to NO_PROXY to connect directly`;
}
