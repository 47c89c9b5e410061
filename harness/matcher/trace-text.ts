import { isSdkSpan, toOtlp } from './sdk-spans.ts';

const EXPECTED =
  'toConformTo: expected an array of spans or events, an in-memory span exporter, a recorder, a trace or the text of a log';

const ENVELOPE_LEVELS_MAX = 6;

const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null;

/** Whether a value is parsed JSON with a list of objects, such as `{ data: { trace: […] } }`. */
const holdsList = (value: unknown, depth = 3): boolean =>
  Array.isArray(value)
    ? value.some(isObject)
    : depth > 0 && isData(value) && Object.values(value).some((inner) => holdsList(inner, depth - 1));

const isData = (value: unknown): value is object =>
  isObject(value) && Object.getPrototypeOf(Object.getPrototypeOf(value) ?? {}) === null;

function jsonLines(records: readonly unknown[]): string {
  try {
    return records.map((record) => `${JSON.stringify(record)}\n`).join('');
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    throw new TypeError(
      'toConformTo: the trace is too large, or an event has more than 32 levels of nesting. Leave out message bodies.',
      { cause: error },
    );
  }
}

/** Serializes the value under test in a format that `--trace` reads. Returns the empty string if it is empty. */
export function traceText(received: unknown): string {
  if (Array.isArray(received)) return listText(received, true);
  // A test has the whole log, so its last line is not cut.
  if (typeof received === 'string' && /^\s*[[{]|\S\s+\S/.test(received)) return received.replace(/\n?$/, '\n');
  if (!isObject(received))
    throw new TypeError(`${EXPECTED}, but received ${received === null ? 'null' : typeof received}.`);
  return objectText(received);
}

function objectText(received: Readonly<Record<string, unknown>>): string {
  const read = received['getFinishedSpans'] ?? received['trace'];
  if (typeof read === 'function') return traceText(Reflect.apply(read, received, []));
  if (Array.isArray(received['events']))
    return withEnvelope(received, listText(received['events'], received['begun'] !== false));
  if ('resourceSpans' in received || holdsList(received)) return jsonLines([received]);
  throw new TypeError('then' in received ? `${EXPECTED}, but received a promise. Await it first.` : `${EXPECTED}.`);
}

/** The fields around plain events may say that these are only one page of the trace. Each event keeps its line. */
function withEnvelope(holder: Readonly<Record<string, unknown>>, lines: string): string {
  const fields = 'begun' in holder ? '{}' : JSON.stringify(withoutLists(holder, ENVELOPE_LEVELS_MAX) ?? {});
  if (fields === '{}' || !lines.startsWith('{"kind":"begin"')) return lines;
  return `{"events":[${lines.trimEnd().replaceAll('\n', ',\n')}],${fields.slice(1)}`;
}

function withoutLists(value: unknown, levels: number): unknown {
  if (!isObject(value)) return typeof value === 'bigint' ? String(value) : value;
  if (levels === 0 || !isData(value)) return undefined;
  return Object.fromEntries(Object.entries(value).map(([name, inner]) => [name, withoutLists(inner, levels - 1)]));
}

function listText(items: readonly unknown[], isBegun: boolean): string {
  if (!items.every(isObject)) throw new TypeError(`${EXPECTED}, but the array has an item that is not an object.`);
  const spans = items.flatMap((item) => (isSdkSpan(item) ? [toOtlp(item)] : []));
  if (spans.length === items.length) return jsonLines(spans);
  if (spans.length > 0)
    throw new TypeError('toConformTo: the array mixes spans with other values. Pass only spans, or only events.');
  if (items.every((item) => 'resourceSpans' in item)) return jsonLines(items);
  const events = items.map((item) => (isObject(item['event']) && 'from' in item['event'] ? item['event'] : item));
  // The trace format has no place for the clocks and aliases of converted spans, so the verdict could differ.
  if (events.some((event) => isObject(event['span']) && 'sender' in event['span']))
    throw new TypeError(
      'toConformTo: these events were converted from spans. Pass the SDK spans or the OTLP/JSON requests instead.',
    );
  // Without this marker, a run that lacks its first message would count as having started before the trace.
  return jsonLines(isBegun && events[0]?.['kind'] !== 'begin' ? [{ kind: 'begin' }, ...events] : events);
}
