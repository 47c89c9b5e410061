/** Matches the content of an event (label, request and conditions), regardless of its participants and order. */
import { memoize } from '../../base/collections/index.ts';
import {
  foldLabel,
  foldValueName,
  matchTemplate,
  plainLabel,
  printTemplate,
  printWords,
  readPattern,
  readRequestLine,
  wordsMatcher,
  type Frame,
  type Matcher,
  type RequestLine,
  type UrlTemplate,
} from '../../contract/index.ts';
import { conventionOf } from '../../operations/index.ts';
import { RECORDED_TEXT, type Attribute, type TraceEvent } from '../../trace/index.ts';
import { BoundedMap } from '../base/bounded-map.ts';
import { argumentsTest, foldSpaces } from './arguments.ts';
import { isFramed, unmetFields } from './frames.ts';
import { BY_NAME, IN_FULL, labelRule, type Fit } from './label-rule.ts';
import { FAILURE_ATTRIBUTES } from './refusals.ts';
import { testOf } from './selectors.ts';
import { OUTCOMES_MARK } from './outcome-fields.ts';
import { spanPhrasing } from './span-phrasing.ts';
import { STATUS_ATTRIBUTES } from './status.ts';
import { NO_VALUES, type Values } from './value-sets.ts';

/** Returns the captured parameters, or null if the event does not match. */
export type ContentTest = (event: TraceEvent) => Values | null;
type LabelFit = ReturnType<typeof labelFit>;
type LabelTest = (label: string) => Values | null;

/** Every attribute that the checker reads outside CEL. */
export const MATCHED_ATTRIBUTES: readonly string[] = [
  'http.request.method',
  'url.path',
  'url.query',
  'k8s.resource',
  RECORDED_TEXT,
  ...STATUS_ATTRIBUTES,
  ...FAILURE_ATTRIBUTES,
  OUTCOMES_MARK,
];

const LABELS_CACHED_MAX = 1_000;

/** Compiles the content part of a matcher. */
export function contentOf(match: Matcher): ContentTest {
  const test = testOf(match.when);
  const byFirst = match.frame === undefined ? textTest(match) : frameTest(match.frame, textTest(match));
  const bySecond = match.or && contentOf({ ...match.or, inside: match.inside });
  const byText: ContentTest = bySecond === undefined ? byFirst : (event) => byFirst(event) ?? bySecond(event);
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
    return byText(event) ?? (frame.hasName ? null : NO_VALUES);
  };

/** The test that a reply arrow applies to a non-reply event. Without a label, it matches none. */
export const messageContentOf = ({ orMessage, frame, when, or, inside, ...rest }: Matcher): ContentTest =>
  orMessage === undefined
    ? () => null
    : contentOf({
        label: orMessage,
        also: rest.also ?? [],
        stem: stemOf(rest),
        ...(frame && { frame }),
        ...(when && { when, ...(or && { or }) }),
        inside,
      });

function textTest(match: Matcher): ContentTest {
  const { template, words, label, also = [] } = match;
  if (template !== undefined) return requestTest(template, also[0]?.label ?? printTemplate(template), also);
  if ((words ?? label) === undefined)
    return ({ kind, span }) =>
      span?.isHousekeeping === true && kind !== 'reply' && match.when === undefined ? null : NO_VALUES;
  const fitOf = withAnyArguments(match, withStem(match, withSeparators(match, labelFit(match))));
  const { rivals = [], rankMin = 0 } = match.asDrawn ?? {};
  let others: readonly LabelFit[] | undefined;
  return (event) => {
    const fit = fitOf(event);
    if (fit === null || fit.rank < rankMin) return null;
    if (fit.rank >= IN_FULL + Number(event.span === undefined)) return fit.values;
    others ??= rivals.map(rivalFit);
    return others.some((other) => (other(event)?.rank ?? 0) > fit.rank) ? null : fit.values;
  };
}

const rivalFit = memoize((text) => labelFit({ ...matcherOf(text), asDrawn: { rivals: [] } }));

const BY_SPACED_NAME: Fit = { rank: IN_FULL, values: NO_VALUES };

const NAME = /^[\p{L}\p{N} _-]+$/u;
const JOINED = /[_-]/u;

/**
 * A drawn `OpenSession` also fits a native `Open Session` and `OPEN_SESSION`, and the reverse. Dots matter, and
 * `order-created` is not `order_created`, because the label may be a topic.
 */
function withSeparators({ label = '' }: Matcher, fitOf: LabelFit): LabelFit {
  const text = foldLabel(plainLabel(label));
  if (!NAME.test(text)) return fitOf;
  const name = foldSpaces(text);
  const known = new BoundedMap<boolean>(LABELS_CACHED_MAX);
  const isSpelling = (own: string): boolean => foldSpaces(own) === name && !(JOINED.test(text) && JOINED.test(own));
  const fits = ({ label: own, span }: TraceEvent): boolean =>
    span === undefined && known.getOrInsertComputed(own, () => isSpelling(own));
  return (event) => fitOf(event) ?? (fits(event) ? BY_SPACED_NAME : null);
}

/** The name that a request and its response share, unless the trace uses the drawn text. */
export const stemOf = ({ stem, usedAs }: Partial<Matcher>): string | undefined =>
  usedAs === undefined ? stem : undefined;

function withStem(match: Matcher, fitOf: LabelFit): LabelFit {
  const stem = stemOf(match);
  if (stem === undefined) return fitOf;
  return (event) =>
    fitOf(event) ?? (event.span === undefined && foldValueName(event.label) === stem ? BY_SPACED_NAME : null);
}

const BY_ARGUMENTS: Fit = { rank: BY_NAME, values: NO_VALUES };

/** A drawn `Prepare(n)` also fits a native `Prepare(5)`, unless the trace has the drawn text itself. */
function withAnyArguments({ label = '', asDrawn, usedAs }: Matcher, fitOf: LabelFit): LabelFit {
  const hasArguments = asDrawn !== undefined && usedAs !== 'verbatim' ? argumentsTest(label) : undefined;
  if (hasArguments === undefined) return fitOf;
  return (event) => fitOf(event) ?? (event.span === undefined && hasArguments(event.label) ? BY_ARGUMENTS : null);
}

function matcherOf(text: string): Pick<Matcher, 'label' | 'words'> {
  const pattern = /[{*]/u.test(text) ? readPattern(text) : undefined;
  return pattern?.kind === 'words' ? { words: pattern.words } : { label: text };
}

/**
 * How well the label of a matcher fits an event. A pattern from a binding fits a native event only as it is written, and
 * never fits with prose around the name.
 */
export function labelFit(
  match: Pick<Matcher, 'label' | 'words' | 'also' | 'asDrawn'>,
): (event: TraceEvent) => Fit | null {
  const { label = '', words, also = [], asDrawn } = match;
  const text = words === undefined ? label : printWords(words);
  const bySpelling = labelTest([match, ...also]);
  // `send("orders")` may have its target in the arguments, so its name alone is not enough.
  const inFull = text.includes('(') ? labelTest([match, matcherOf(plainLabel(text))]) : bySpelling;
  const byPath = relativePathTest(text);
  let byPhrasing: ContentTest | undefined;
  let byRule: ReturnType<typeof labelRule> | undefined;
  return (event) => {
    const { kind, span } = event;
    const byLabel = kind === 'reply' || conventionOf(span).targetIn === undefined ? bySpelling : inFull;
    let values = byLabel(event.label);
    // An identical label beats `getUser(id)` in a native trace, which may have both labels.
    if (values !== null) return { rank: IN_FULL + Number(span === undefined), values };
    for (const other of span?.labels ?? []) values ??= byLabel(other);
    if (kind === 'reply' || (span === undefined && asDrawn === undefined)) return values && { rank: IN_FULL, values };
    values ??= byPath?.(event) ?? null;
    if (span !== undefined) values ??= (byPhrasing ??= spanPhrasing(text))(event);
    if (values !== null && asDrawn === undefined) return { rank: IN_FULL, values };
    const fit = (byRule ??= labelRule(text))(event);
    if (values !== null) return { rank: fit?.rank === BY_NAME ? BY_NAME : IN_FULL, values };
    const allowsProse = asDrawn !== undefined && span?.isHousekeeping !== true;
    return fit !== null && (allowsProse || fit.rank >= BY_NAME) ? fit : null;
  };
}

/** `GET api/cart` may be a cache key, or a request whose path lacks the first slash. This tests for the request. */
function relativePathTest(text: string): ContentTest | undefined {
  const [, method, path] = /^([A-Z]+)\s+([\w-]+\/\S+)$/u.exec(plainLabel(text.replace(/<br\s*\/?>/giu, ' '))) ?? [];
  const pattern = method === undefined ? undefined : readPattern(`${method} /${path ?? ''}`);
  return pattern?.kind === 'template' ? requestTest(pattern.template, text) : undefined;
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
    captures ??= labels.size > 0 && labels.has(foldLabel(label)) ? NO_VALUES : null;
    if (cache.size < LABELS_CACHED_MAX) cache.set(label, captures);
    return captures;
  };
}

/**
 * A request matches by its method and path. A label or route that is identical to the arrow's text always matches, and an
 * event that is no request may have one of the `spellings` of that text.
 */
function requestTest(template: UrlTemplate, text: string, spellings: Matcher['also'] = []): ContentTest {
  // With `except`, a value may belong to a more specific arrow, which the words cannot tell.
  const bySpelling = labelTest(template.except === undefined ? spellings : spellings.slice(0, 1));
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
    const request = requestOf(event);
    const captures = request === null ? bySpelling(event.label) : match(request);
    if (captures !== null) return captures;
    if (event.label === text) return NO_VALUES;
    // Behind a proxy that rewrites paths, the server's path differs from the path that the client requested. So the
    // arrow may also match one of the span's other labels.
    if (event.span === undefined || template.except !== undefined) return null;
    return event.span.labels.some(isRequest) ? NO_VALUES : null;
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
