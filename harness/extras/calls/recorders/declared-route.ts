/** Gives the route patterns of all frameworks one spelling. */
import { decoded, segmentsOf } from '../../../core/contract/index.ts';

/** Patterns in which a parameter may cover several segments. */
const CATCH_ALL = /<path:|:path\}|(?<!\\)\.[*+]/u;
/** `(?P<id>\d+)`, `<int:id>`, `{id:\d+}` and `:id(\d+)`. */
const PARAMETER =
  /\(\?P<(\w+)>[^()]*\)|<(?:[^<>]*:)?(\w+)>|\{(\w+)(?::(?:[^{}]|\{[\d,]+\})*)?\}|:(\w+)(?:\([^()]*\))?/gu;
const WITH_PARAMETERS = /^[\w.@~-]*(?:\{\w+\}[\w.@~-]*)+$/u;

/**
 * The route with one segment for each of the URL's, such as `/rooms/{room}`. A router does not know the pattern of the
 * prefix at which it is mounted, so each segment of that is `*`. Undefined if the segments cannot be paired.
 */
export function declaredRoute(pattern: string | undefined, url: string): string | undefined {
  if (pattern === undefined || CATCH_ALL.test(pattern)) return undefined;
  const declared = segmentsOf(pattern.replace(PARAMETER, '{$1$2$3$4}').replace(/^\^|(?:\/\?)?\$$|\\(?=\W)/gu, ''));
  const path = segmentsOf(url.replace(/^\w+:\/\/[^/]*|\?.*/gu, '')).map(decoded);
  const offset = path.length - declared.length;
  const fits = declared.every((segment, at) => segment === path[offset + at] || WITH_PARAMETERS.test(segment));
  return fits && offset >= 0 ? `/${path.map((_, at) => declared[at - offset] ?? '*').join('/')}` : undefined;
}
