/** A `--proxy VARIABLE=URL` option. */
export interface ProxyTarget {
  readonly variable: string;
  /** As the user wrote it, so that a path and its trailing slash reach the command unchanged. */
  readonly url: string;
}

const OPTION = /^([A-Za-z_][\w.]*)=([a-z][a-z\d+.:-]*:\/\/\S+)$/i;

/** Reads `VARIABLE=URL`. Undefined if the text has another form or the URL has no host. */
export function parseProxyTarget(text: string): ProxyTarget | undefined {
  const [, variable, url] = OPTION.exec(text) ?? [];
  if (variable === undefined || url === undefined || !URL.canParse(url)) return undefined;
  return new URL(url).hostname === '' ? undefined : { variable, url };
}

/** True if the target speaks HTTP, which includes WebSocket. */
export const isHttpTarget = ({ url }: ProxyTarget): boolean => /^(?:http|ws)s?:/i.test(url);

/** The target's URL with a proxy's port on loopback as its address. The proxy does not serve TLS. */
export const urlThroughProxy = ({ url }: ProxyTarget, port: number): string =>
  url
    .replace(/^(http|ws)s:/i, '$1:')
    .replace(/^([^/]+\/\/(?:[^/?#]*@)?)[^/?#]*/, (_, start: string) => `${start}127.0.0.1:${port}`);
