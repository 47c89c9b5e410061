/** The API and the trace have no authentication, so a page in the user's browser must not reach them through loopback. */
import type { IncomingHttpHeaders, RequestListener } from 'node:http';
import { isIP } from 'node:net';

/** Refuses the requests of web pages before `serve` sees or records them. `host` is the name that the server listens on. */
export function withoutWebPages(serve: RequestListener, host: string): RequestListener {
  return (request, response) => {
    const refusal = refusalOf(request.headers, host);
    if (refusal === undefined) serve(request, response);
    else response.writeHead(403, { 'content-type': 'text/plain', connection: 'close' }).end(refusal);
  };
}

function refusalOf(headers: IncomingHttpHeaders, ownHost: string): string | undefined {
  const { origin, host = 'localhost', 'sec-fetch-site': site = 'none' } = headers;
  // These servers have no page of their own, so every origin is foreign. `none` is a URL that the user has typed.
  if (origin !== undefined || site !== 'none') return 'requests from web pages are refused';
  return isOwnName(host, ownHost) ? undefined : 'this host name is refused; use localhost or an IP address';
}

/** A site can point its own name at loopback, and its reads then have no `Origin`. Any port may be that of a proxy. */
function isOwnName(host: string, ownHost: string): boolean {
  const name = host.replace(/:\d+$/, '').replace(/^\[(.*)\]$/, '$1');
  return isIP(name) !== 0 || ['localhost', ownHost.toLowerCase()].includes(name.toLowerCase());
}
