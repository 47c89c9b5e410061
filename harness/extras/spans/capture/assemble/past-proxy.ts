/** States a gap for each reply that gives its client a proxied server's own URL. */
import { gapPastProxy, type Exchange, type StatedGap } from '../../exchanges/index.ts';

/** An absolute URL in a header or a body, up to its query. */
const ABSOLUTE_URL = /\b(?:http|ws)s?:\/\/[^\s"'<>?#\\]+/g;
const URLS_MAX = 64;

/** Returns the gaps of an exchange whose client only a proxy recorded. `targets` are the URLs behind the proxies. */
export function proxyGaps(targets: readonly string[], all: readonly Exchange[]): (exchange: Exchange) => StatedGap[] {
  const hosts = new Set(targets.filter((url) => URL.canParse(url)).map((url) => hostOf(new URL(url))));
  const urlsOf = (text: string): URL[] =>
    [...new Set(text.replaceAll('\\/', '/').match(ABSOLUTE_URL))]
      .flatMap((url) => (URL.canParse(url) ? new URL(url) : []))
      .filter((url) => hosts.has(hostOf(url)));
  const requested = new Set(all.flatMap(({ request }) => urlsOf(request.url)).map(placeOf));
  return ({ response }) => {
    const { status = 0, headers = [], body } = response ?? {};
    const valuesOf = (wanted: RegExp): string =>
      headers.flatMap(([name, value]) => (wanted.test(name) ? value : [])).join(' ');
    // A client that reached a URL through the proxy builds it by itself. Only a redirect is followed without being asked.
    const isUnseen = (url: URL): boolean => !requested.has(placeOf(url));
    const [location] = urlsOf(valuesOf(/^location$/i).replace(/\?.*/, ''));
    const links = urlsOf(`${valuesOf(/^(?:link|www-authenticate|\w+-location)$/i)} ${body?.text ?? ''}`).filter(
      isUnseen,
    );
    const gaps = links.slice(0, URLS_MAX).map((url) => gapPastProxy(url));
    const isFollowed = location !== undefined && ((status >= 300 && status < 400) || isUnseen(location));
    return isFollowed ? [gapPastProxy(location, status), ...gaps] : gaps;
  };
}

/** A server may call itself `localhost`, and be proxied as `127.0.0.1`. */
const hostOf = ({ host }: URL): string => host.replace(/^(?:127\.0\.0\.1|0\.0\.0\.0|\[::1?\])/, 'localhost');
const placeOf = (url: URL): string => hostOf(url) + url.pathname;
