/** Parcel lockers, as logs, spans and HTTP exchanges. Three deliveries overlap, and each has four records. */
import type { Workload } from './workloads.ts';

interface Step {
  readonly parcel: number;
  readonly at: number;
  readonly ms: number;
}

const START_MS = 1.8e12;
const OVERLAP = 3;
const VERBS = ['register', 'weigh', 'store', 'notify'] as const;
const NAMES = ['Okafor', 'Lindqvist', 'Tanaka', 'Moreau', 'Castillo'];

function stepsOf(count: number): Step[] {
  const perBatch = OVERLAP * VERBS.length;
  return Array.from({ length: count - (count % perBatch) }, (_, index) => ({
    parcel: Math.floor(index / perBatch) * OVERLAP + (index % OVERLAP),
    at: Math.floor((index % perBatch) / OVERLAP),
    ms: START_MS + index * 450 + ((index * 37) % 100),
  }));
}

const fieldsOf = ({ parcel }: Step): Record<string, string | number> => ({
  parcelId: `PX-${parcel}`,
  grams: 200 + ((parcel * 7919) % 9000),
  door: parcel % 40,
});

const diagramOf = (...lines: readonly string[]): string => ['sequenceDiagram', ...lines, ''].join('\n');
const linesOf = (lines: readonly string[]): string => `${lines.join('\n')}\n`;

function textOf(step: Step): string {
  const pairs = Object.entries(fieldsOf(step)).map((pair) => pair.join('='));
  const offset = `offset=0/${(4096 + step.parcel * 16 + step.at).toString(16)}`;
  return `INFO calling ${VERBS[step.at]} ${pairs.join(' ')} ${offset} for "${NAMES[step.parcel % NAMES.length]}"`;
}

const lineOf = (step: Step): string => `${new Date(step.ms).toISOString()} ${textOf(step)}`;

const [REGISTER, WEIGH, STORE, NOTIFY] = [
  'Van-)Locker: register (parcelId, grams, door)',
  'Locker-)Scale: weigh (parcelId, grams)',
  'Locker-)Rack: store (parcelId, door)',
  'Rack-)Phone: notify (parcelId)',
];
const PLAIN = diagramOf(REGISTER, WEIGH, STORE, NOTIFY);

const logged = (diagram: string, count: number, code = 0): Workload => ({
  files: { 'visit.mmd': diagram, 'logs/locker.log': linesOf(stepsOf(count).map(lineOf)) },
  code,
});

function withTwoClocks(count: number): Workload {
  const logOf = (isOfRack: boolean): string =>
    linesOf(stepsOf(count).flatMap((step) => ((step.at === 3) === isOfRack ? lineOf(step) : [])));
  return { files: { 'visit.mmd': PLAIN, 'logs/locker.log': logOf(false), 'logs/rack.log': logOf(true) }, code: 0 };
}

function withHex(count: number): Workload {
  const { files } = logged(
    diagramOf(REGISTER, WEIGH, 'Locker-)Rack: store (parcelId, offset)', 'Note over Rack: offset increases', NOTIFY),
    count,
  );
  const binding = "messages: { 'store (parcelId, offset)': { line: 'calling store * offset={offset:hex}' } }\n";
  return { files: { ...files, 'visit.bindings.yaml': binding }, code: 0 };
}

const exported = (document: object): Workload => ({
  files: { 'visit.mmd': PLAIN, 'logs/export.log': JSON.stringify(document) },
  code: 0,
});

/** A stream may have 1,000,000 characters. */
const STREAM_LINES = 2000;

function fromLoki(count: number): Workload {
  const values = stepsOf(count).map((step) => [`${step.ms}000000`, textOf(step)]);
  const result = Array.from({ length: Math.ceil(values.length / STREAM_LINES) }, (_, at) => ({
    stream: { app: 'parcels' },
    values: values.slice(at * STREAM_LINES, (at + 1) * STREAM_LINES),
  }));
  return exported({ status: 'success', data: { resultType: 'streams', result } });
}

function fromCloudWatch(count: number): Workload {
  const eventOf = (step: Step): object => ({
    logStreamName: 'parcels',
    timestamp: step.ms,
    ingestionTime: step.ms,
    message: textOf(step),
  });
  return exported({ events: stepsOf(count).map(eventOf) });
}

const attributesOf = (fields: Readonly<Record<string, string | number>>): object[] =>
  Object.entries(fields).map(([key, value]) => ({ key, value: { stringValue: String(value) } }));

/** The first step of a delivery is the server's span, and the others are its requests. */
function spanLineOf(step: Step): string {
  const { parcel, at, ms } = step;
  const spanIdOf = (place: number): string => (parcel * VERBS.length + place + 1).toString(16).padStart(16, '0');
  const request = { 'http.request.method': 'POST', 'url.path': `/${VERBS[at]}`, 'server.address': 'rack' };
  const span = {
    traceId: (parcel + 1).toString(16).padStart(32, '0'),
    spanId: spanIdOf(at),
    name: `POST /${VERBS[at]}`,
    startTimeUnixNano: `${ms}000000`,
    attributes: attributesOf({ ...request, 'http.response.status_code': 200, ...fieldsOf(step) }),
    ...(at === 0
      ? { kind: 2, endTimeUnixNano: `${ms + 4500}000000` }
      : { kind: 3, endTimeUnixNano: `${ms + 30}000000`, parentSpanId: spanIdOf(0) }),
  };
  const resource = { attributes: attributesOf({ 'service.name': 'Locker' }) };
  return JSON.stringify({ resourceSpans: [{ resource, scopeSpans: [{ spans: [span] }] }] });
}

function entryOf(step: Step): object {
  const postData = { mimeType: 'application/json', text: JSON.stringify(fieldsOf(step)) };
  const url = `http://rack.test/parcels/PX-${step.parcel}/${VERBS[step.at]}`;
  return {
    startedDateTime: new Date(step.ms).toISOString(),
    time: 30,
    request: { method: 'POST', url, headers: [], postData },
    response: { status: 200, headers: [], content: { mimeType: 'text/plain', text: '' } },
  };
}

/** `note` stands below the third arrow. */
function spans(count: number, fields: string, note: readonly string[] = []): Workload {
  const arrows = VERBS.map((verb, at) => `${at === 0 ? 'Van->>Locker' : 'Locker->>Rack'}: POST /${verb} ${fields}`);
  const diagram = diagramOf(...arrows.toSpliced(3, 0, ...note));
  return { files: { 'visit.mmd': diagram, 'logs/spans.otlp': linesOf(stepsOf(count).map(spanLineOf)) }, code: 0 };
}

function exchanges(count: number, fields: string, note: readonly string[] = []): Workload {
  const arrows = VERBS.map((verb) => `Van->>Rack: POST /parcels/{parcelId}/${verb} ${fields}`);
  const har = JSON.stringify({ log: { version: '1.2', entries: stepsOf(count).map(entryOf) } });
  return { files: { 'visit.mmd': diagramOf(...arrows.toSpliced(3, 0, ...note)), 'logs/van.har': har }, code: 0 };
}

const VALUES = '(parcelId, grams)';
const RULE = ['Note over Rack: once per parcelId'];

/** Each takes the number of lines, spans or exchanges. */
export const LOCKER_WORKLOADS: Readonly<Record<string, (count: number) => Workload>> = {
  'two-clocks': withTwoClocks,
  'minimum-wait': (count) =>
    logged(diagramOf(REGISTER, WEIGH, STORE, 'Note over Rack: at least 1 s after weigh', NOTIFY), count),
  hex: withHex,
  'hidden-words': (count) => logged(diagramOf(REGISTER, STORE, WEIGH, NOTIFY), count, 1),
  loki: fromLoki,
  cloudwatch: fromCloudWatch,
  spans: (count) => spans(count, ''),
  'span-values': (count) => spans(count, VALUES),
  'span-rule': (count) => spans(count, VALUES, RULE),
  har: (count) => exchanges(count, ''),
  'har-values': (count) => exchanges(count, VALUES),
  'har-rule': (count) => exchanges(count, VALUES, RULE),
};
