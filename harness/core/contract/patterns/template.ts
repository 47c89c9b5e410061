import { memoize } from '../../base/collections/index.ts';
import type { ExpressionError } from '../expressions/syntax-error.ts';
import type { QueryParameter, TemplateSegment, UrlTemplate } from '../types.ts';
import { readRequestLine } from './request-line.ts';
import { matchSegment, parametersIn, printSegment, readSegment } from './segments.ts';

/** The segments of a path, ignoring one leading and one trailing slash. */
export const segmentsOf = (path: string): string[] => {
  const segments = path.split('/');
  if (segments[0] === '') segments.shift();
  if (segments.at(-1) === '') segments.pop();
  return segments;
};

/** Decodes the parameters of a raw query. The value is null for a key without `=`. */
export const queryOf = (query: string | null): UrlTemplate['query'] =>
  (query ?? '')
    .split('&')
    .filter((part) => part !== '')
    .map((part) => {
      const equals = part.indexOf('=');
      if (equals < 0) return { key: decodedQuery(part), value: null };
      return { key: decodedQuery(part.slice(0, equals)), value: decodedQuery(part.slice(equals + 1)) };
    });

/** Parses `METHOD /path` with `*` and `{name}`. Null if the text is not a request. */
export function readTemplate(pattern: string): UrlTemplate | ExpressionError | null {
  const request = readRequestLine(pattern);
  if (request === null) return null;
  const segments: TemplateSegment[] = [];
  for (const segment of segmentsOf(request.path)) {
    const read: TemplateSegment = segment === '...' ? { kind: 'any', many: true } : readSegment(segment);
    const parts = read.kind === 'any' ? (read.parts ?? []) : [read];
    if (parts.some((part) => part.kind === 'text' && /[{}]/u.test(part.text)))
      return { error: `"${segment}" has a malformed placeholder: write {name} or *`, offset: pattern.indexOf(segment) };
    segments.push(read.kind === 'text' ? { kind: 'text', text: decoded(segment).normalize() } : read);
  }
  const query = queryOf(request.query).map((one) => {
    const pattern = readSegment(one.value ?? '');
    return parametersIn(pattern).length === 0 ? one : anyValue(one.key, pattern);
  });
  return { method: request.method, segments, query };
}

/** A query parameter with any value, which is captured if the segment has placeholders. */
export const anyValue = (key: string, pattern: TemplateSegment): QueryParameter =>
  parametersIn(pattern).length === 0 ? { key, value: null } : { key, value: null, pattern };

/**
 * Matches a request against a template, and returns the captured parameters or null. A trailing slash and extra query
 * parameters are ignored, and percent escapes are decoded. `query` is the raw text after `?`.
 */
export function matchTemplate(
  template: UrlTemplate,
  method: string,
  path: string,
  query: string | null,
): ReadonlyMap<string, string> | null {
  if (method !== template.method) return null;
  const captures = matchPath(template.segments, valuesOf(path));
  if (captures === null || (template.query.length > 0 && !hasQuery(template.query, query))) return null;
  for (const parameter of template.query)
    for (const [name, value] of matchQuery(parameter, query) ?? []) if (!captures.has(name)) captures.set(name, value);
  return template.except?.some((other) => matchTemplate(other, method, path, query) !== null) === true
    ? null
    : captures;
}

/** One path is matched against several templates, in several passes. */
const valuesOf = memoize((path): readonly string[] => segmentsOf(path).map((value) => decoded(value).normalize()));

/** Wildcard matching: after a mismatch, the latest ellipsis consumes one more segment. */
function matchPath(segments: readonly TemplateSegment[], values: readonly string[]): Map<string, string> | null {
  if (values.length < segments.length) return null;
  let captures = new Map<string, string>();
  let retry: { readonly index: number; at: number; readonly captures: Map<string, string> } | undefined;
  let index = 0;
  for (let at = 0; at < values.length; at++, index++) {
    const segment = segments[index];
    if (segment?.kind === 'any' && segment.many === true) retry = { index, at, captures: new Map(captures) };
    else if (segment === undefined || !matchSegment(segment, values[at] ?? '', captures)) {
      if (retry === undefined) return null;
      index = retry.index;
      at = ++retry.at;
      captures = new Map(retry.captures);
    }
  }
  return index === segments.length ? captures : null;
}

function hasQuery(wanted: UrlTemplate['query'], query: string | null): boolean {
  if (query === REDACTED_QUERY) return true;
  const given = queryOf(query);
  return wanted.every(({ key, value }) =>
    given.some((one) => one.key === key && (value === null || one.value === value || isRedacted(one.value))),
  );
}

/**
 * The captures in the value of a query parameter. Null if the parameter is missing, repeated, redacted or does not
 * match.
 */
export function matchQuery({ key, pattern }: QueryParameter, query: string | null): ReadonlyMap<string, string> | null {
  if (pattern === undefined) return null;
  const [given, ...others] = queryOf(query).filter((one) => one.key === key);
  if (given?.value == null || others.length > 0 || isRedacted(given.value)) return null;
  const captures = new Map<string, string>();
  return matchSegment(pattern, given.value.normalize(), captures) ? captures : null;
}

/** The .NET SDK redacts a query by replacing all of it with `*`. Other SDKs keep the keys and redact the values. */
const REDACTED_QUERY = '*';
const isRedacted = (value: string | null): boolean => value === 'Redacted' || value === 'REDACTED';

/** Whether the SDK hid a part of the query that the template requires. Such a query matches. */
export function hasRedactedValue({ query: wanted }: UrlTemplate, query: string): boolean {
  if (wanted.length === 0) return false;
  const hidden = queryOf(query).filter(({ value }) => isRedacted(value));
  return (
    query === REDACTED_QUERY || wanted.some(({ key, value }) => value !== null && hidden.some((one) => one.key === key))
  );
}

const decodedQuery = (text: string): string => decoded(text.replaceAll('+', ' '));

/** Decodes percent escapes. */
export function decoded(text: string): string {
  if (!text.includes('%')) return text;
  try {
    return decodeURIComponent(text);
  } catch {
    // Not a valid escape, such as a literal percent sign in a store key.
    return text;
  }
}

/** A template as the author would write it. */
export function printTemplate(template: UrlTemplate): string {
  const path = template.segments.map((segment) => `/${printSegment(segment)}`).join('');
  const query = template.query
    .map(({ key, value, pattern }) => {
      const text = pattern === undefined ? value : printSegment(pattern);
      return text === null ? key : `${key}=${text}`;
    })
    .join('&');
  return `${template.method} ${path === '' ? '/' : path}${query === '' ? '' : `?${query}`}`;
}
