/** Sends one HTTP request. The clients of a trace endpoint and of a control plane's API both use it. */
import { request as httpRequest, type IncomingMessage } from 'node:http';
import { request as httpsRequest, type RequestOptions } from 'node:https';

/**
 * Resolves when the response begins. Each request has its own connection, because a small server may refuse one without
 * reading its body. Node's shared agent would reuse a connection that we asked to close, unless the response says so too.
 */
export function sendRequest(url: URL, options: RequestOptions, body?: string): Promise<IncomingMessage> {
  const request = url.protocol === 'https:' ? httpsRequest : httpRequest;
  return new Promise((resolve, reject) => {
    request(url, { ...options, agent: false }, resolve)
      .on('error', reject)
      .end(body);
  });
}

/** How long the server asks us to wait, given in seconds or as an HTTP date (RFC 9110, section 10.2.3). */
export function retryAfterMsOf({ headers: { 'retry-after': header = '' } }: IncomingMessage): number | null {
  const ms = /^\d+(?:\.\d+)?$/.test(header) ? Number(header) * 1000 : Date.parse(header) - Date.now();
  return Number.isNaN(ms) ? null : Math.max(0, ms);
}

const LOOPBACK = /^(?:localhost|\[::1\]|127(?:\.\d+){3})$/;

/** The end of a hint about a failed connection, if the environment names a proxy that other tools would use for it. */
export function proxyNote(url: string, env = process.env): string {
  const { protocol, hostname } = new URL(url);
  const names = [`${protocol.slice(0, -1)}_proxy`, 'all_proxy'].flatMap((name) => [name.toUpperCase(), name]);
  const name = names.find((one) => Boolean(env[one]));
  return name === undefined || LOOPBACK.test(hostname)
    ? ''
    : `. ${name} is set, but asdrawn uses no proxy: forward the port to this machine, as with ssh -L or kubectl port-forward`;
}
