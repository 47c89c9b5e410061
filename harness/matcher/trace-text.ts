import { isSdkSpan, toOtlp } from './sdk-spans.ts';

const EXPECTED = 'toConformTo: expected an array of spans or events, an in-memory span exporter, a recorder or a trace';

const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null;

/** Whether a value is parsed JSON with a list of objects, such as `{ data: { trace: […] } }`. */
const holdsList = (value: unknown, depth = 3): boolean =>
  Array.isArray(value)
    ? value.some(isObject)
    : depth > 0 && isData(value) && Object.values(value).some((inner) => holdsList(inner, depth - 1));

const isData = (value: unknown): value is object =>
  isObject(value) && Object.getPrototypeOf(Object.getPrototypeOf(value) ?? {}) === null;

const jsonLines = (records: readonly unknown[]): string =>
  records.map((record) => `${JSON.stringify(record)}\n`).join('');

/** Serializes the value under test in a format that `--trace` reads. Returns the empty string if it is empty. */
export function traceText(received: unknown): string {
  if (Array.isArray(received)) return listText(received, true);
  if (typeof received === 'string' && /^\s*[[{]/.test(received)) return received;
  if (!isObject(received))
    throw new TypeError(`${EXPECTED}, but received ${received === null ? 'null' : typeof received}.`);
  return objectText(received);
}

function objectText(received: Readonly<Record<string, unknown>>): string {
  const read = received['getFinishedSpans'] ?? received['trace'];
  if (typeof read === 'function') return traceText(Reflect.apply(read, received, []));
  if (Array.isArray(received['events'])) return listText(received['events'], received['begun'] !== false);
  if ('resourceSpans' in received || holdsList(received)) return jsonLines([received]);
  throw new TypeError('then' in received ? `${EXPECTED}, but received a promise. Await it first.` : `${EXPECTED}.`);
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
