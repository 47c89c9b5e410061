/** Reads the `Link` header (RFC 8288). */
import Link from 'http-link-header';

/** Where a response says that its next page is, or why that page is not requested. */
export type NextLink = URL | 'elsewhere' | 'unreadable';

const QUOTED = String.raw`"(?:[^"\\]|\\.)*"`;
/** Valid syntax that the library misreads: a parameter without a value or with an encoded one, and empty list items. */
const MISREAD = new RegExp(
  String.raw`(<[^<>]*>|${QUOTED})|;\s*(?:[\w-]+\s*|[\w-]+\*=[^;,"]*)?(?=[;,]|$)|^[\s,]+|(?<=,)[\s,]+|\s+(?=,)`,
  'g',
);
const TARGET_OR_TITLE = new RegExp(String.raw`<[^<>"]*>|title\s*=\s*${QUOTED}`, 'gi');

/**
 * The link to the next page. `page` is the URL after redirects. A third origin is not followed, because its events need
 * not be those of this trace.
 */
export function nextLinkIn(header: string, page: URL, endpoint: URL): NextLink | undefined {
  const target = nextTargetIn(header);
  if (target === undefined) return /\bnext\b/i.test(header.replace(TARGET_OR_TITLE, '')) ? 'unreadable' : undefined;
  if (!URL.canParse(target, page.href)) return 'unreadable';
  const next = new URL(target, page);
  next.hash = '';
  return [page.origin, endpoint.origin].includes(next.origin) ? next : 'elsewhere';
}

function nextTargetIn(header: string): string | undefined {
  try {
    return Link.parse(header.replace(MISREAD, '$1')).rel('next')[0]?.uri;
  } catch {
    return undefined;
  }
}
