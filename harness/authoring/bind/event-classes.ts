import { foldName, readRequestLine, type RequestLine } from '../../diagrams/contract/index.ts';
import { MASK } from '../../base/secrets/index.ts';
import type { Trace, TraceEvent } from '../../traces/trace/index.ts';
import { wordsOf } from './words.ts';

/** A piece of a path or label: fixed text, or a variable with the attribute that has the same value, if any. */
export type Piece =
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'varies'; readonly attribute: string | null };

/** Events between the same two participants that differ only in names and numbers. */
export interface EventClass {
  readonly from: string;
  readonly to: string;
  readonly kind: TraceEvent['kind'];
  /** The HTTP method, or null if the events are not requests. */
  readonly method: string | null;
  /** The segments of the path, or else the words and separators of the label. */
  readonly pieces: readonly Piece[];
  /** Positions in the trace. */
  readonly events: readonly number[];
  readonly words: readonly string[];
  /** The label of the first event. */
  readonly sample: string;
}

/** Only this many of the most frequent classes are kept. */
const CLASSES_MAX = 2_000;

/**
 * Groups a trace's events into classes, most frequent first. Replies are left out, because their calls identify them.
 */
export function classesOf(trace: Trace): readonly EventClass[] {
  const vary = new Varying(trace);
  const classes = new Map<
    string,
    { readonly first: number; readonly pieces: readonly Piece[]; readonly events: number[] }
  >();
  for (const [index, { event }] of trace.events.entries()) {
    if (event.kind === 'reply') continue;
    const pieces = vary.piecesOf(event);
    const shape = pieces.map((piece) => (piece.kind === 'text' ? `t${piece.text}` : 'v'));
    const key = JSON.stringify([foldName(event.from), foldName(event.to), event.kind, methodOf(event), shape]);
    const known = classes.get(key);
    if (known !== undefined) known.events.push(index);
    else classes.set(key, { first: index, pieces, events: [index] });
  }
  return [...classes.values()]
    .sort((a, b) => b.events.length - a.events.length || a.first - b.first)
    .slice(0, CLASSES_MAX)
    .flatMap(({ first, pieces, events }) => {
      const event = trace.events[first]?.event;
      if (event === undefined) return [];
      const texts = pieces.flatMap((piece) => (piece.kind === 'text' ? [piece.text] : []));
      const words = wordsOf([methodOf(event) ?? '', ...texts].join(' '));
      const { from, to, kind, label } = event;
      return [{ from, to, kind, method: methodOf(event), pieces, events, words, sample: label }];
    });
}

const methodOf = (event: TraceEvent): string | null => requestOf(event)?.method ?? null;

/** Method and path from OpenTelemetry's HTTP attributes, else from a label of that form. */
function requestOf(event: TraceEvent): RequestLine | null {
  const [method, path] = [event.attributes?.['http.request.method'], event.attributes?.['url.path']];
  if (typeof method !== 'string' || typeof path !== 'string') return readRequestLine(event.label);
  return { method, path, query: null };
}

/** Splits a label that is not a request. The separators are kept, because a pattern must contain them. */
const SEPARATORS = /([\s/:,;()[\]{}="'`|]+)/u;
const PIECES_MAX = 60;

function rawPieces(event: TraceEvent): readonly string[] {
  const request = requestOf(event);
  if (request === null) return event.label.split(SEPARATORS, PIECES_MAX).filter((piece) => piece !== '');
  return request.path
    .split('/')
    .filter((segment) => segment !== '')
    .slice(0, PIECES_MAX);
}

/**
 * Numbers, UUIDs, hashes, and names that end in a number or begin with a long one. Versions such as `v1` are excluded.
 */
const IDENTIFIER =
  /^(?:\d+|\d{3,}[-_][\w.-]+|[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f-]{14,}|(?=[^\d]*\d)[0-9a-f]{8,}|(?!v\d)[a-z][\w.]*[-_.](?=[^\d]*\d)[0-9a-z]+)$/iu;

export const looksLikeIdentifier = (text: string): boolean => text.length <= 200 && IDENTIFIER.test(text);

/** Attribute names that suggest an identifier: `k8s.pod.name`, `order_id`, `orderId`. */
const NAMING_KEY = /(?:^|[._-])(?:name|id|uid|uuid|key|number)$|[a-z](?:Id|ID|Name|Key|Uuid)$/u;
/** A label position or attribute with this many distinct values is assumed to hold identifiers. */
const VALUES_MAX = 8;
/** Attributes that describe the transport rather than the application's data. */
const TRANSPORT = /^(?:http|url|server|client|net|network|user_agent|rpc|db|messaging|thread|code|telemetry|otel)\./u;

export const isTransport = (key: string): boolean => TRANSPORT.test(key);

interface Group {
  readonly values: Map<string, Set<string>>;
  readonly places: Map<number, Set<string>>;
}

/** Finds the variable pieces of labels, by comparing events of the same form between the same participants. */
class Varying {
  readonly #groups = new Map<string, Group>();

  constructor(trace: Trace) {
    for (const { event } of trace.events) {
      if (event.kind === 'reply') continue;
      const raw = rawPieces(event);
      const key = groupOf(event, raw);
      const group = this.#groups.get(key) ?? { values: new Map(), places: new Map() };
      this.#groups.set(key, group);
      for (const [name, value] of Object.entries(event.attributes ?? {})) add(group.values, name, String(value));
      for (const [place, text] of raw.entries()) add(group.places, place, text);
    }
  }

  piecesOf(event: TraceEvent): readonly Piece[] {
    const raw = rawPieces(event);
    const group = this.#groups.get(groupOf(event, raw));
    return raw.map((text, place): Piece => {
      if (SEPARATORS.test(text)) return { kind: 'text', text };
      if (text.includes(MASK)) return { kind: 'varies', attribute: null };
      const attribute = this.#attributeFor(text, event, group);
      if (attribute !== null || looksLikeIdentifier(text)) return { kind: 'varies', attribute };
      // A compound such as `7-cup` varies if one of its parts does.
      const parts = text.length > 200 ? [] : text.split(/[-_.:]/u);
      if (parts.length > 1 && parts.some((part) => this.#attributeFor(part, event, group) !== null))
        return { kind: 'varies', attribute: null };
      const isOpen = (group?.places.get(place)?.size ?? 0) >= VALUES_MAX;
      return isOpen ? { kind: 'varies', attribute: null } : { kind: 'text', text };
    });
  }

  /** The event's attribute with this value, if it looks like an identifier or varies within the group. */
  #attributeFor(text: string, event: TraceEvent, group: Group | undefined): string | null {
    for (const [key, value] of Object.entries(event.attributes ?? {})) {
      if (isTransport(key) || String(value) !== text) continue;
      const values = group?.values.get(key)?.size ?? 0;
      if (looksLikeIdentifier(text)) return key;
      if (values >= VALUES_MAX || (values >= 2 && NAMING_KEY.test(key))) return key;
    }
    return null;
  }
}

function groupOf(event: TraceEvent, raw: readonly string[]): string {
  const first = requestOf(event) === null ? raw[0] : methodOf(event);
  return JSON.stringify([foldName(event.from), foldName(event.to), event.kind, first, raw.length]);
}

function add<Key>(sets: Map<Key, Set<string>>, key: Key, value: string): void {
  const known = sets.get(key);
  if (known === undefined) sets.set(key, new Set([value]));
  // Stop collecting at 1,000 values, since the count is only compared with much lower thresholds.
  else if (known.size < 1_000) known.add(value);
}

/** Whether an attribute's name suggests an identifier. */
export const isNamingKey = (key: string): boolean => NAMING_KEY.test(key);
