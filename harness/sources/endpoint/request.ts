/**
 * Sends one HTTP request. The clients of a trace endpoint and of a control plane's API both use it.
 * It does not use `fetch`, which accepts a truncated gzip body, forwards custom headers to other origins, and refuses
 * ports such as 6000.
 */
import { once } from 'node:events';
import { Agent as HttpAgent, type IncomingMessage, request as httpRequest } from 'node:http';
import { Agent as HttpsAgent } from 'node:https';
import { addAbortSignal, type Readable } from 'node:stream';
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
  const { method, headers, body = '', signal } = settings;
  const proxy = proxyFor(url);
  const request = httpRequest(url, {
    agent: createAgent(url, proxy?.value, settings),
    method,
    // Node states no length for the body of a DELETE.
    headers: { ...(body !== '' && { 'content-length': Buffer.byteLength(body) }), ...headers },
    signal,
  });
  request.on('error', () => undefined).end(body);
  const [response] = (await once(request, 'response')) as [IncomingMessage];
  // A body without a length would otherwise end normally when its connection is reset.
  request.on('error', (error) => response.complete || response.destroy(error));
  // Destroying an unread body emits an error. A reader still gets every error.
  response.on('error', () => undefined);
  const { statusCode = 0 } = response;
  if (statusCode === 407) {
    response.destroy();
    throw new Error('407 Proxy Authentication Required');
  }
  return { statusCode, headers: response.headers, body: response };
}

function createAgent(url: URL, proxy: string | undefined, { tls, signal }: RequestSettings): HttpAgent {
  // Node would ignore such a value, and connect directly.
  if (proxy !== undefined && !/^https?:\/\//.test(proxy)) throw new Error('the proxy is not an http or https URL');
  const options = { ...tls, proxyEnv: { http_proxy: proxy, https_proxy: proxy } };
  const agent = url.protocol === 'https:' ? new HttpsAgent(options) : new HttpAgent(options);
  if (signal === undefined) return agent;
  // The signal of a request does not end the wait for a proxy's tunnel.
  const connect = agent.createConnection.bind(agent);
  agent.createConnection = (...parts) => {
    const socket = connect(...parts);
    return socket && addAbortSignal(signal, socket);
  };
  return agent;
}

/** The variable that names the proxy for a URL. Undefined if the URL is reached directly. */
function proxyFor(url: URL): Variable | undefined {
  if (LOOPBACK.test(url.hostname) || isInNoProxy(url)) return undefined;
  return firstVariable(`${url.protocol.slice(0, -1)}_proxy`, 'http_proxy');
}

/** As in curl and Go, `example.com` includes its subdomains. In Node's own reading of NO_PROXY, it does not. */
function isInNoProxy({ protocol, hostname, port }: URL): boolean {
  const withPort = `${hostname}:${port || (protocol === 'https:' ? 443 : 80)}`;
  const names = [hostname.replace(/[[\]]/g, ''), hostname, withPort];
  const entries =
    firstVariable('no_proxy')
      ?.value.toLowerCase()
      .split(/[,\s]+/) ?? [];
  const isListed = (entry: string): boolean =>
    entry === '*' || names.some((name) => `.${name}`.endsWith(entry.replace(/^(?:\*?\.)?/, '.')));
  return entries.filter(Boolean).some(isListed);
}

interface Variable {
  readonly name: string;
  readonly value: string;
}

/** The first of these environment variables that has a value, in lowercase or else in uppercase. */
const firstVariable = (...names: readonly string[]): Variable | undefined =>
  names
    .flatMap((name) => [name, name.toUpperCase()])
    .map((name) => ({ name, value: process.env[name] ?? '' }))
    .find(({ value }) => value !== '');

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
  const target = new URL(url);
  const proxy = proxyFor(target);
  if (proxy === undefined) return '';
  return `. ${proxy.name} is set: check that proxy, or add ${target.hostname} to NO_PROXY to connect directly`;
}
