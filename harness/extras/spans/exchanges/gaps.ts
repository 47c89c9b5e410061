/** Writes and reads the gaps that a recorder states on a span. */
import type { Attribute, StatedGap } from '../../../core/trace/index.ts';
import { fieldsOf, parseJson, textOf } from './bodies.ts';

/** A JSON list of `StatedGap` objects. */
export const GAPS = 'asdrawn.gaps';

type Attributes = Readonly<Record<string, Attribute>>;

const KINDS: readonly StatedGap['hides'][] = ['calls', 'requests', 'cause', 'order', 'status'];
const REASON_CHARS_MAX = 400;

/** The value of the attribute after adding gaps to it. */
export const withGaps = (attributes: Attributes, gaps: readonly StatedGap[]): string =>
  JSON.stringify([...(gapsOf(attributes) ?? []), ...gaps]);

/** The gaps of a span. Entries of another form are left out. */
export function gapsOf(attributes: Attributes): readonly StatedGap[] | undefined {
  if (attributes[GAPS] === undefined) return undefined;
  return [parseJson(String(attributes[GAPS]))].flat().flatMap((entry) => {
    const { hides: kind, reason, path, isLikely } = fieldsOf(entry);
    const hides = KINDS.find((one) => one === kind);
    if (hides === undefined || typeof reason !== 'string') return [];
    const line = reason.replace(/\p{Cc}/gu, ' ').slice(0, REASON_CHARS_MAX);
    return [{ hides, reason: line, path: textOf(path), isLikely: isLikely === true || undefined }];
  });
}

/** The gap of a reply that has a proxied server's own URL. `status` is given if the URL is its `Location`. */
export function gapPastProxy({ origin, pathname }: URL, status?: number): StatedGap {
  const source = status === undefined ? 'a URL in a reply' : `a redirect (${status} with Location)`;
  return {
    hides: 'requests',
    reason: `${source} leads the client past --proxy, straight to ${origin} (make the server send relative URLs, or use --capture)`,
    path: pathname,
    // The `Location` of a 201 only names what was created.
    isLikely: (status !== undefined && status > 201) || undefined,
  };
}

/** Release 0.2.0 stated no gaps. Its proxy kept its own address as the `Host`, which shows that it recorded the exchange. */
export function gapsOfEarlierProxy(attributes: Attributes): readonly StatedGap[] | undefined {
  const { 'http.response.header.location': location, 'http.request.header.host': host, 'url.full': url } = attributes;
  if (typeof location !== 'string' || !URL.canParse(location) || !String(host).startsWith('127.0.0.1:'))
    return undefined;
  const next = new URL(location);
  if (next.host === host || !String(url).startsWith(`${next.origin}/`)) return undefined;
  return [gapPastProxy(next, Number(attributes['http.response.status_code']))];
}
