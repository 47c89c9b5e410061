/** Matches the content of an event (label, request and conditions), regardless of its participants and order. */
import {
  foldLabel,
  matchTemplate,
  printTemplate,
  printWords,
  readRequestLine,
  wordsMatcher,
  type Frame,
  type Matcher,
  type RequestLine,
  type UrlTemplate,
} from '../../contract/index.ts';
import { conventionOf } from '../../conventions/index.ts';
import type { Attribute, TraceEvent } from '../../trace/index.ts';
import { isFramed, unmetFields } from './frames.ts';
import { testOf } from './selectors.ts';
import { spanPhrasing } from './span-phrasing.ts';
import { STATUS_ATTRIBUTES } from './status.ts';
import type { Values } from './value-sets.ts';

/** Returns the captured parameters, or null if the event does not match. */
export type ContentTest = (event: TraceEvent) => Values | null;
type LabelTest = (label: string) => Values | null;

/** Every attribute that the checker reads outside CEL. */
export const MATCHED_ATTRIBUTES: readonly string[] = [
  'http.request.method',
  'url.path',
  'url.query',
  ...STATUS_ATTRIBUTES,
];

const NOTHING_CAPTURED: Values = new Map();
const LABELS_CACHED_MAX = 1_000;

/** Compiles the content part of a matcher. */
export function contentOf(match: Matcher): ContentTest {
  const test = testOf(match.when);
  const byText = match.frame === undefined ? textTest(match) : frameTest(match.frame, textTest(match));
  if (test === null) return byText;
  return (event) => {
    const captures = byText(event);
    return captures !== null && test(event) ? captures : null;
  };
}

/**
 * The test for an arrow whose label contains JSON. A stream message must have the drawn fields, and also the name in
 * front of the JSON if there is one. Other events are matched by the text.
 */
const frameTest =
  (frame: Frame, byText: ContentTest): ContentTest =>
  (event) => {
    if (!isFramed(event)) return byText(event);
    if (unmetFields(frame, event).length > 0) return null;
    return byText(event) ?? (frame.hasName ? null : NOTHING_CAPTURED);
  };

/** The test that a reply arrow applies to a non-reply event. Without a label, it matches none. */
export const messageContentOf = ({ orMessage, frame, inside }: Matcher): ContentTest =>
  orMessage === undefined ? () => null : contentOf({ label: orMessage, ...(frame && { frame }), inside });

function textTest(match: Matcher): ContentTest {
  const { template, words, label, also = [] } = match;
  if (template !== undefined) return requestTest(template, also[0]?.label ?? printTemplate(template));
  const text = words === undefined ? label : printWords(words);
  if (text === undefined)
    return ({ kind, span }) =>
      span?.isHousekeeping === true && kind !== 'reply' && match.when === undefined ? null : NOTHING_CAPTURED;
  const byLabel = labelTest([match, ...also]);
  let byPhrasing: ContentTest | undefined;
  return (event) => {
    let captures = byLabel(event.label);
    if (captures !== null || event.span === undefined) return captures;
    for (const other of event.span.labels) captures ??= byLabel(other);
    return captures ?? (byPhrasing ??= spanPhrasing(text))(event);
  };
}

function labelTest(spellings: NonNullable<Matcher['also']>): LabelTest {
  const labels = new Set(spellings.flatMap(({ label }) => (label === undefined ? [] : [foldLabel(label)])));
  const patterns = spellings.flatMap(({ words }) => (words === undefined ? [] : [wordsMatcher(words)]));
  // Results are cached by label, because labels repeat and normalizing one (`foldLabel`) costs more than the rest of
  // the match.
  const cache = new Map<string, Values | null>();
  return (label) => {
    let captures = cache.get(label);
    if (captures !== undefined) return captures;
    for (const pattern of patterns) captures ??= pattern(label);
    captures ??= labels.size > 0 && labels.has(foldLabel(label)) ? NOTHING_CAPTURED : null;
    if (cache.size < LABELS_CACHED_MAX) cache.set(label, captures);
    return captures;
  };
}

/** A request matches by its method and path. A label or route that is identical to the arrow's text always matches. */
function requestTest(template: UrlTemplate, text: string): ContentTest {
  const match = (request: RequestLine | null): Values | null =>
    request === null ? null : matchTemplate(template, request.method, request.path, request.query);
  const isGeneric =
    template.method === 'GET' &&
    template.segments.length > 0 &&
    template.segments.every(
      (segment) => segment.kind === 'capture' || (segment.kind === 'any' && segment.parts === undefined),
    );
  const isRequest = (label: string): boolean =>
    label.startsWith(`${template.method} /`) &&
    match({ method: template.method, path: label.slice(template.method.length + 1), query: null }) !== null;
  return (event) => {
    if (event.span?.convention !== undefined && namesOtherOperation(text, event)) return null;
    // A generic path such as `GET /{code}` does not match the requests that a client makes on its own, such as
    // `/favicon.ico` (`SpanFacts.isHousekeeping`).
    if (isGeneric && event.span?.isExchange === true && event.span.isHousekeeping === true) return null;
    const captures = match(requestOf(event));
    if (captures !== null) return captures;
    if (event.label === text) return NOTHING_CAPTURED;
    // Behind a proxy that rewrites paths, the server's path differs from the path that the client requested. So the
    // arrow may also match one of the span's other labels.
    if (event.span === undefined || template.except !== undefined) return null;
    return event.span.labels.some(isRequest) ? NOTHING_CAPTURED : null;
  };
}

/** Whether the text of an arrow, such as `POST /graphql mutation Pay`, names another operation on the same URL. */
function namesOtherOperation(text: string, { label, span }: TraceEvent): boolean {
  const operation = conventionOf(span).operationIn?.(text)?.toLowerCase();
  return operation !== undefined && ![label, ...(span?.labels ?? [])].some((one) => one.toLowerCase() === operation);
}

/** The method, path and query of an event, from its HTTP attributes or else its label. */
export function requestOf(event: TraceEvent): RequestLine | null {
  const method = attributeOf(event, 'http.request.method');
  const path = attributeOf(event, 'url.path');
  if (typeof method !== 'string' || typeof path !== 'string') return readRequestLine(event.label);
  const query = attributeOf(event, 'url.query');
  return { method, path, query: typeof query === 'string' ? query : null };
}

/** Reads an own attribute, so that a name such as `constructor` does not reach the prototype. */
export function attributeOf({ attributes }: TraceEvent, name: string): Attribute | undefined {
  return attributes !== undefined && Object.hasOwn(attributes, name) ? attributes[name] : undefined;
}
