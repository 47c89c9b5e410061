import { readRequestLine } from '../../core/contract/index.ts';
import { CONVENTIONS } from '../../extras/spans/conventions/index.ts';
import { conventionOf } from '../../core/operations/index.ts';
import { MASK } from '../../core/base/secrets/index.ts';
import type { TraceEvent } from '../../core/trace/index.ts';
import { isNamingKey, isTransport } from './attributes.ts';

/** A word, path segment or separator of a label. */
interface Token {
  readonly text: string;
  /** Set if the token is an ID or another value that changes between requests: a name for its placeholder. */
  readonly variable?: string;
}

/** The label of one event, split into fixed text and IDs. */
export interface LabelShape {
  /** The HTTP method, or null if the event is not an HTTP request. */
  readonly method: string | null;
  /** The path of a request, or else the label, including its separators. */
  readonly tokens: readonly Token[];
}

/** Finds the IDs in the label of each event, so that `GET /orders/17` and `GET /orders/18` have the same shape. */
export function labelShapes(events: readonly TraceEvent[]): readonly LabelShape[] {
  const own = events.map(shapeOf);
  return withOpenPositions(events, withPropagatedValues(events, own));
}

/** Prints a shape. By default each ID becomes `*`. */
export function printShape(
  { method, tokens }: LabelShape,
  placeholder: (name: string, position: number) => string = () => '*',
): string {
  const text = tokens.map(({ text, variable }, at) => (variable === undefined ? text : placeholder(variable, at)));
  return `${method === null ? '' : `${method} `}${text.join('')}`;
}

/** The separators between tokens. A dot counts only next to a number, as in the topic `order.17.created`. */
const SEPARATOR = /([\s/:,;()[\]="'`|]+|(?<=\p{L})\.(?=\d)|(?<=\.\d{1,20})\.(?=\p{L}))/u;
const ROUTE_PARAMETER = /^(?::(\w+)\??|\{(\w+)[^}]*\}|<(?:\w+:)?(\w+)>|\[(\w+)\]|\*+)$/u;
/**
 * Numbers, UUIDs, hashes, and names that end in a number or begin with a long one. Versions such as `v1` are excluded.
 */
const IDENTIFIER =
  /^(?:\d+|\d{3,}[-_][\w.-]+|[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f-]{14,}|(?=[^\d]*\d)[0-9a-f]{8,}|(?!v\d)[a-z][\w.]*[-_.](?=[^\d]*\d)[0-9a-z]+)$/iu;
/** Words that contain a digit but are not IDs. */
const NUMBERED_NAME =
  /^(?:v\d+(?:\.\d+)*(?:(?:alpha|beta)\d*)?|\d\.\d|oauth\d|saml2|s3|ec2|[23](?:fa|ds)|[a-z]\d{1,2}[a-z]|ipv\d|sha\d+)$/iu;
/** Labels with more tokens are not compared with each other. */
const TOKENS_MAX = 60;

function shapeOf(event: TraceEvent): LabelShape {
  if (event.kind === 'reply') return { method: null, tokens: [{ text: event.label }] };
  const request = requestOf(event);
  const texts = (request?.path ?? event.label).split(request === null ? SEPARATOR : /(\/)/u).filter(Boolean);
  const route = request === null ? [] : routeOf(event, texts);
  const tokens = texts.map((text, at): Token => {
    const parameter = ROUTE_PARAMETER.exec(route[at] ?? text);
    if (parameter !== null) return { text, variable: parameter.slice(1).find(Boolean) ?? 'id' };
    if (route[at] !== undefined || namesOperation(event)) return { text };
    return isId(text, texts[at - 1], event) ? { text, variable: 'id' } : { text };
  });
  return { method: request?.method ?? null, tokens };
}

function requestOf({ attributes, label, span }: TraceEvent): { readonly method: string; readonly path: string } | null {
  if (conventionOf(span).hidesUrl === true) return readRequestLine(label);
  const [method, path] = [attributes?.['http.request.method'], attributes?.['url.path']];
  return typeof method === 'string' && typeof path === 'string' ? { method, path } : readRequestLine(label);
}

/**
 * The tokens of the server's route (`http.route`), if it matches this path. Empty for a catch-all route, which does not
 * say where the IDs are.
 */
function routeOf({ attributes }: TraceEvent, path: readonly string[]): readonly string[] {
  const route = String(attributes?.['http.route'] ?? '')
    .split(/(\/)/u)
    .filter(Boolean);
  const fits = route.every((text, at) => text === path[at] || (!text.includes('*') && ROUTE_PARAMETER.test(text)));
  return fits && route.length === path.length ? route : [];
}

/**
 * Whether the label names a table or a method, and so has no IDs even if it contains digits. All conventions are tried,
 * because an event of a native trace does not say which one it follows.
 */
const namesOperation = ({ label, attributes = {} }: TraceEvent): boolean =>
  CONVENTIONS.some((convention) => convention.hasFixedLabel?.(attributes, label) === true);

function isId(text: string, before: string | undefined, { attributes = {} }: TraceEvent): boolean {
  if (text.includes(MASK)) return true;
  if (before === undefined || NUMBERED_NAME.test(text) || /^[^\d]*[._-]v\d+$/iu.test(text)) return false;
  if ((text.length <= 200 && IDENTIFIER.test(text)) || /\w(?:@|%40)\w/u.test(text)) return true;
  if (/\d/u.test(text) && (/[/:=(]$/u.test(before) || /\d{3}|^#/u.test(text) || text.length >= 20)) return true;
  return Object.entries(attributes).some(([key, value]) => String(value) === text && namesEntity(key));
}

const namesEntity = (key: string): boolean =>
  isNamingKey(key) && !isTransport(key) && !/^(?:service|span|peer|host|express|graphql)\./u.test(key);

/** A value that is an ID in one event is an ID throughout its trace: `GET /users/:name`, then `GET profile:alice`. */
function withPropagatedValues(events: readonly TraceEvent[], shapes: readonly LabelShape[]): readonly LabelShape[] {
  const names = new Map<string, string>();
  const keyOf = (event: number, text: string): string => `${events[event]?.traceId ?? ''} ${text}`;
  for (const [event, { tokens }] of shapes.entries())
    for (const { text, variable } of tokens)
      if (variable !== undefined && !names.has(keyOf(event, text))) names.set(keyOf(event, text), variable);
  return shapes.map(({ method, tokens }, event) => ({
    method,
    tokens: tokens.map((token, at) => {
      const variable = names.get(keyOf(event, token.text));
      const isCandidate = at > 1 && token.variable === undefined && !isFixed(events[event]);
      return variable !== undefined && isCandidate ? { ...token, variable } : token;
    }),
  }));
}

const isFixed = (event: TraceEvent | undefined): boolean =>
  event === undefined || namesOperation(event) || /^[^*]+$/u.test(String(event.attributes?.['http.route'] ?? ''));

/** Path segments that follow a collection name without being IDs. */
const ACTIONS: ReadonlySet<string> = new Set(
  `me new all list search login logout register create update delete add remove get count status health batch bulk cancel
   confirm validate verify check reserve release refund charge capture authorize start stop send sync import export`.split(
    /\s+/u,
  ),
);

/** Finds IDs that look like words (`/users/alice`) by comparing labels that differ in a single token. */
function withOpenPositions(events: readonly TraceEvent[], shapes: readonly LabelShape[]): readonly LabelShape[] {
  const positions = new Map<string, { count: number; readonly values: Set<string> }>();
  const seen = shapes.map((shape, index) =>
    shape.tokens.map(({ text, variable }, at) => {
      const event = events[index];
      if (at < 2 || variable !== undefined || shape.tokens.length > TOKENS_MAX) return undefined;
      if (event === undefined || isFixed(event) || SEPARATOR.test(text) || ACTIONS.has(text)) return undefined;
      // A name that the span itself goes by is an operation, as in `RunActivity:charge_card`.
      if (event.span?.labels.includes(text) === true) return undefined;
      const rest = printShape({ ...shape, tokens: shape.tokens.with(at, { text: '\0' }) });
      const key = `${event.from}\0${event.to}\0${rest}`;
      const position = positions.getOrInsertComputed(key, () => ({ count: 0, values: new Set<string>() }));
      position.count += 1;
      position.values.add(text);
      return position;
    }),
  );
  return shapes.map(({ method, tokens }, index) => ({
    method,
    tokens: tokens.map((token, at) => {
      const { count = 0, values = new Set() } = seen[index]?.[at] ?? {};
      const isMostlyUnique = method === null && values.size >= 8 && values.size * 2 > count;
      return isMostlyUnique || (values.size >= 3 && followsCollection(tokens, at))
        ? { ...token, variable: 'id' }
        : token;
    }),
  }));
}

/** True for `alice` in `/users/alice` and in `user:alice`. */
function followsCollection(tokens: readonly Token[], at: number): boolean {
  const [word, separator] = [tokens[at - 2], tokens[at - 1]?.text];
  if (word === undefined || word.variable !== undefined) return false;
  if (separator === ':') return tokens[at + 2]?.variable === undefined;
  return separator === '=' || (separator === '/' && word.text.endsWith('s') && word.text !== 'apis');
}
