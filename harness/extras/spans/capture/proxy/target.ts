/** A `--proxy VARIABLE=URL` option. */
export interface ProxyTarget {
  readonly variable: string;
  /** As the user wrote it, so that a path and its trailing slash reach the command unchanged. */
  readonly url: string;
}

const OPTION = /^([A-Za-z_][\w.]*)=(\S+)$/;
/** The scheme and credentials, the host, and the port. A JDBC URL has two schemes, and `host:port` has none. */
const AUTHORITY = /^((?:([a-z][a-z\d+.:-]*):\/\/(?:[^/?#]*@)?)?)(\[[\da-f:.]+\]|[\w.-]+)(?::(\d{1,5}))?(?=[/?#;]|$)/i;
/** A variable such as PGPORT holds only a port on this machine. */
const PORT = /^\d+$/;
const DEFAULT_PORTS = [
  [/^(?:http|ws)$/i, 80],
  [/^(?:http|ws)s$/i, 443],
  [/postgres/i, 5432],
  [/mysql|mariadb/i, 3306],
  [/^(?:redis|valkey)/i, 6379],
  [/^mongodb$/i, 27017],
  [/^amqp$/i, 5672],
  [/^amqps$/i, 5671],
] as const;

/** Reads `VARIABLE=` and a URL, `HOST:PORT` or a port. Undefined if the text has another form, or names no single address. */
export function parseProxyTarget(text: string): ProxyTarget | undefined {
  const [, variable, url] = OPTION.exec(text) ?? [];
  if (variable === undefined || url === undefined || tcpAddressOf(url) === undefined) return undefined;
  return isHttpTarget({ variable, url }) && !(url.includes('://') && URL.canParse(url)) ? undefined : { variable, url };
}

/** The address that a URL or `host:port` leads to. */
export function tcpAddressOf(url: string): { readonly host: string; readonly port: number } | undefined {
  const [, , scheme = '', host, given] = AUTHORITY.exec(PORT.test(url) ? `localhost:${url}` : url) ?? [];
  const port = Number(given ?? DEFAULT_PORTS.find(([pattern]) => pattern.test(scheme))?.[1]);
  return host !== undefined && port > 0 && port < 65536 ? { host: host.replace(/^\[|\]$/g, ''), port } : undefined;
}

/** True if the target speaks HTTP, which includes WebSocket. */
export const isHttpTarget = ({ url }: ProxyTarget): boolean => /^(?:http|ws)s?:/i.test(url);

/** The service that a variable such as `PAYMENTS_BASE_URL` names. Undefined for `BASE_URL`. */
export function serviceOf({ variable }: ProxyTarget): string | undefined {
  const words = variable.toLowerCase().split(/[_.]/);
  while (/^(?:url|uri|base|host|endpoint|origin|address|addr|)$/.test(words.at(-1) ?? '-')) words.pop();
  return words.length === 0 ? undefined : words.join('-');
}

/** The target's URL with a proxy's port on loopback as its address. The proxy does not serve TLS. */
export const urlThroughProxy = ({ url }: ProxyTarget, port: number): string =>
  PORT.test(url)
    ? String(port)
    : url.replace(/^(http|ws)s:/i, '$1:').replace(AUTHORITY, (_, start: string) => `${start}127.0.0.1:${port}`);
