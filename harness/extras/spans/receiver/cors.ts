/** Lets web pages from named origins export spans (https://fetch.spec.whatwg.org/#http-cors-protocol). */
import type { IncomingMessage, ServerResponse } from 'node:http';

export interface CorsOptions {
  /** Origins whose pages may export, such as `http://localhost:3000`. The port may be `*`. Default: none. */
  readonly corsOrigins?: readonly string[] | undefined;
  /** Called when a page from another origin asks to export. */
  readonly onRefusedOrigin?: (origin: string) => void;
}

/** Adds CORS headers to the response of an export. Returns true if the request was a preflight, which is then answered. */
export function handleCors(
  { corsOrigins = [], onRefusedOrigin }: CorsOptions,
  { headers, method, url = '' }: IncomingMessage,
  response: ServerResponse,
): boolean {
  const { origin } = headers;
  // The status pages stay unreadable for every origin.
  if (origin === undefined || !/^\/+v1\w*\//.test(url)) return false;
  const isAllowed = corsOrigins.includes(origin) || corsOrigins.includes(`${origin.replace(/:\d+$/, '')}:*`);
  if (isAllowed) {
    response.setHeader('access-control-allow-origin', origin);
    // sendBeacon always includes credentials.
    response.setHeader('access-control-allow-credentials', 'true');
    response.setHeader('access-control-expose-headers', 'retry-after');
  }
  if (method !== 'OPTIONS') return false;
  if (isAllowed)
    response.writeHead(204, {
      'access-control-allow-methods': 'POST',
      'access-control-allow-headers': headers['access-control-request-headers'] ?? '',
      'access-control-allow-private-network': 'true',
      'access-control-max-age': '600',
    });
  else {
    onRefusedOrigin?.(origin);
    response.writeHead(403);
  }
  response.end();
  return true;
}
