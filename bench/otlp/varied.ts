/** Rewrites a copy of a recording so that its requests do not repeat: each gets its own values, timings and undrawn reads. */

interface Attribute {
  readonly key: string;
  value: { readonly stringValue?: string; readonly intValue?: number | string };
}

interface Span {
  readonly traceId: string;
  readonly spanId: string;
  readonly parentSpanId?: string;
  readonly name: string;
  readonly attributes?: readonly Attribute[];
  startTimeUnixNano: string;
  endTimeUnixNano: string;
}

interface ExportRequest {
  readonly resourceSpans: readonly { readonly scopeSpans: readonly { readonly spans: Span[] }[] }[];
}

/** Returns a number from 0 up to 1. */
type Random = () => number;

/** Varies the OTLP JSON requests of one copy. The same seed gives the same result. */
export function vary(requests: readonly Buffer[], seed: number): Buffer[] {
  const random = randomOf(seed);
  const parsed = requests.map((request) => JSON.parse(request.toString()) as ExportRequest);
  const traces = new Map<string, Span[]>();
  for (const { spans } of parsed
    .flatMap(({ resourceSpans }) => resourceSpans)
    .flatMap(({ scopeSpans }) => scopeSpans)) {
    spans.unshift(...spans.flatMap((span) => readsBefore(span, random)));
    for (const span of spans) traces.set(span.traceId, [...(traces.get(span.traceId) ?? []), span]);
  }
  for (const spans of traces.values()) {
    varyValues(spans, random);
    const ids = new Set(spans.map(({ spanId }) => spanId));
    for (const root of spans.filter(({ parentSpanId = '' }) => !ids.has(parentSpanId)))
      retime(root, BigInt(root.startTimeUnixNano), spans, random);
  }
  return parsed.map((request) => Buffer.from(JSON.stringify(request)));
}

/** A linear congruential generator. */
function randomOf(seed: number): Random {
  let state = Math.imul(seed, 0x9e3779b1);
  return () => ((state = Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0) / 2 ** 32;
}

const below = (limit: number, random: Random): number => Math.floor(random() * limit);

const STATEMENT = /^db\.(?:statement|query\.text)$/u;
const SQL = /^(?:select .* from|insert|update) /iu;
const DESCRIBES_STATEMENT = /^db\.(?:statement|query|operation|sql|collection)/u;
/** No diagram draws these tables. */
const TABLES = ['users', 'addresses', 'prices', 'coupons', 'settings', 'currencies', 'regions', 'features'];
const READS_MAX = 2;

/** Up to `READS_MAX` reads of other tables, just before a SQL statement. A diagram allows reads that it does not draw. */
function readsBefore(span: Span, random: Random): Span[] {
  const { attributes = [], spanId, startTimeUnixNano } = span;
  const statement = attributes.find(({ key }) => STATEMENT.test(key));
  if (statement === undefined || !SQL.test(statement.value.stringValue ?? '')) return [];
  const connection = attributes.filter(({ key }) => !DESCRIBES_STATEMENT.test(key));
  return Array.from({ length: below(READS_MAX + 1, random) }, (_, at) => {
    const stringValue = `SELECT * FROM ${TABLES[below(TABLES.length, random)] ?? ''} WHERE id = ?`;
    return {
      ...span,
      spanId: `${spanId.slice(0, 7)}${((parseInt(spanId.charAt(7), 16) + at + 1) % 16).toString(16)}${spanId.slice(8)}`,
      name: 'SELECT',
      attributes: [...connection.map((one) => ({ ...one })), { key: statement.key, value: { stringValue } }],
      endTimeUnixNano: startTimeUnixNano,
    };
  });
}

const ID = /(?<=\/(?:orders|reservations|events|shipments)\/|stock:sku)\d+/gu;
const PARAMETER = /\$\d+|%s|\?/gu;
const MEASURE = /^(?:client\.port|net(?:work)?\.(?:local|peer)\.port|thread\.id|.*\.size|.*content_length.*)$/u;
const DATABASE_OR_CLIENT = /^(?:db\.system|url\.full|http\.url)/u;

/** Gives a trace its own IDs, equal wherever they were equal, and its own statement parameters, client ports and sizes. */
function varyValues(spans: readonly Span[], random: Random): void {
  const offset = below(1e9, random);
  for (const { attributes = [] } of spans) {
    // The peer's port of an outgoing call identifies the server.
    const isOutgoing = attributes.some(({ key }) => DATABASE_OR_CLIENT.test(key));
    for (const attribute of attributes) {
      const { key, value } = attribute;
      if (value.stringValue !== undefined) {
        const text = value.stringValue.replace(ID, (id) => String(Number(id) + offset));
        const stringValue = SQL.test(text) ? text.replace(PARAMETER, () => String(below(1e9, random))) : text;
        attribute.value = { stringValue };
      } else if (MEASURE.test(key) && !(isOutgoing && key.includes('peer')))
        attribute.value = { intValue: 32_768 + below(28_000, random) };
    }
  }
}

/** The JavaScript SDK rounds start times, so a span can seem to overlap the next one by this much. */
const OVERLAP_NS = 2_000_000n;

/** From 0.1 to 20 ms, with short pauses the most frequent. */
const pauseNs = (random: Random): bigint => BigInt(Math.round(100_000 * 200 ** random()));

interface End {
  readonly recorded: bigint;
  readonly retimed: bigint;
}

/**
 * Gives a span and its descendants random durations, and returns their ends. A span still waits for the spans that ended
 * before it in the recording. Parallel calls and queued work are timed independently, so they interleave in new ways.
 */
function retime(span: Span, start: bigint, trace: readonly Span[], random: Random): End[] {
  const ends: End[] = [];
  let latestStart = start;
  const timeAfter = (recordedTime: string): bigint => {
    const awaited = ends.filter(({ recorded }) => recorded <= BigInt(recordedTime) + OVERLAP_NS);
    return awaited.reduce((time, { retimed }) => (retimed > time ? retimed : time), latestStart) + pauseNs(random);
  };
  const children = trace
    .filter(({ parentSpanId }) => parentSpanId === span.spanId)
    .sort((a, b) => Number(BigInt(a.startTimeUnixNano) - BigInt(b.startTimeUnixNano)));
  for (const child of children) {
    latestStart = timeAfter(child.startTimeUnixNano);
    ends.push(...retime(child, latestStart, trace, random));
  }
  const end = { recorded: BigInt(span.endTimeUnixNano), retimed: timeAfter(span.endTimeUnixNano) };
  [span.startTimeUnixNano, span.endTimeUnixNano] = [String(start), String(end.retimed)];
  return [...ends, end];
}
