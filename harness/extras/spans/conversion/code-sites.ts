/** Reads where in the source code a span was recorded, and why it failed. */
import { firstText, memoizeShared } from '../../../core/operations/index.ts';
import type { CodeSite } from '../../../core/trace/index.ts';
import { firstLine } from '../../../sources/span-files/formats/exceptions.ts';
import { isLibraryCode } from '../../../sources/span-files/formats/stack-frames.ts';
import type { Span, SpanAttributes, SpanKind } from '../../../sources/span-files/span.ts';

/** The place in the application that the span's `code.*` attributes point to. */
export const codeSiteOf = (span: Span | undefined): CodeSite | undefined =>
  span && siteOf(span.attributes, span.name, span.kind, span.resource.service);

const siteOf = memoizeShared((attributes: SpanAttributes, name: string, kind: SpanKind, service: string) => {
  const location = ownCode(kind, locationOf(attributes));
  return location === undefined ? undefined : { service, span: firstLine(name), location };
});

export function firstCodeSiteOf(spans: readonly Span[]): CodeSite | undefined {
  for (const span of spans) {
    const site = codeSiteOf(span);
    if (site !== undefined) return site;
  }
  return undefined;
}

/** The error of a failed span. Undefined if it did not fail, or records nothing but a status code. */
export function failureOf(span: Span): CodeSite | undefined {
  const { status, attributes, resource, name, kind } = span;
  if (status !== 'error') return undefined;
  const type = firstText(attributes, ['exception.type', 'error.type', 'exception']);
  const details = Object.entries({
    type: type === undefined || /^(?:\d+|_OTHER|none)$/iu.test(type) ? undefined : type,
    message: firstText(attributes, ['exception.message']),
    frame: ownCode(kind, firstText(attributes, ['exception.frame'])),
    location: ownCode(kind, locationOf(attributes)),
  }).flatMap(([key, text]) => (text === undefined ? [] : [[key, firstLine(text)] as const]));
  if (details.length === 0) return undefined;
  return { service: resource.service, span: firstLine(name), isFailed: true, ...Object.fromEntries(details) };
}

/** Stands for the error that the span of a cancelled call does not record. */
export const cancellationOf = (span: Span): CodeSite => ({
  ...(codeSiteOf(span) ?? { service: span.resource.service, span: firstLine(span.name) }),
  isFailed: true,
  message: 'cancelled before a response arrived',
});

/**
 * A client library records its span below the application, so its location would hide the one in an enclosing span. That of
 * a handler is kept, because the application itself may be an installed package.
 */
const ownCode = (kind: SpanKind, location: string | undefined): string | undefined =>
  location === undefined || (kind !== 'server' && kind !== 'consumer' && isLibraryCode(location))
    ? undefined
    : location;

/** `name (file:line)`, from the current attributes or the older ones. */
function locationOf(attributes: SpanAttributes): string | undefined {
  const file = attributes['code.file.path'] ?? attributes['code.filepath'];
  const short = attributes['code.function'];
  const full = attributes['code.function.name'];
  if ((file ?? short ?? full) === undefined) return undefined;
  const line = attributes['code.line.number'] ?? attributes['code.lineno'];
  const name = full ?? (short === undefined ? '' : joined(attributes['code.namespace'], '.', short));
  const place = file === undefined ? '' : joined(file, ':', line);
  return firstLine(name === '' || place === '' ? `${name}${place}` : `${name} (${place})`);
}

type Value = SpanAttributes[string] | undefined;

const joined = (one: Value, separator: string, other: Value): string =>
  one === undefined || other === undefined ? String(one ?? other) : `${one}${separator}${other}`;
