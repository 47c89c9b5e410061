/** The shapes here are written from the vendors' documentation. None was recorded in a cloud. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from '@jest/globals';
import { collectTrace } from '../../harness/core/trace/index.ts';
import { startsWithEvent } from '../../harness/sources/event-files/index.ts';
import { auditLogFormat } from '../../harness/sources/kubernetes/audit/index.ts';
import { holdsSpans, openSpanSource, spanFormats } from '../../harness/sources/span-files/index.ts';
import { inCopyOf, runIn, testCases } from '../../harness/testing/cli/cases.ts';
import { diagramOf, entriesOf, resultOf, traceOf } from './audit-logs.ts';

const CASES = 'tests/operators/cloud';
const FORMATS = { formats: [...spanFormats, auditLogFormat] };
const FLOW = 'U: create Shop; O: create Secret; O: create Job';
const SECRET = 'hunter2';
const TIME = '2026-01-01T00:00:00.000Z';
const AUDIT_STREAM = 'kube-apiserver-audit-0a1b';
const OTHER_LINE = 'time="2026-01-01T00:00:00Z" level=info msg="access granted" arn="arn:aws:iam::1:role/ci"';

type Entry = Record<string, unknown>;

const logOf = (requests: string): Entry[] =>
  entriesOf(requests).map((entry) => ({ kind: 'Event', requestObject: { data: { key: SECRET } }, ...entry }));
const GOOD = logOf('u create Shop/a; o create Secret/a-tls ^a; o create Job/x ^a');
const BAD = logOf('u create Shop/a; o create Job/x ^a; o create Secret/a-tls ^a');

const textsOf = (entries: readonly Entry[]) => entries.map((entry) => JSON.stringify(entry));
const pretty = (value: unknown) => JSON.stringify(value, null, 2);
const lines = (texts: readonly string[]) => `${texts.join('\n')}\n`;
const jsonLines = (values: readonly unknown[]) => lines(values.map((value) => JSON.stringify(value)));
const inputOf = (content: string) => ({ name: 'export', read: () => [Buffer.from(content)] });

async function read(content: string) {
  expect(await holdsSpans(inputOf(content), FORMATS)).toBe(true);
  const source = await openSpanSource([inputOf(content)], FORMATS);
  const { value, diagnostics } = await collectTrace(source).finally(source.dispose);
  expect(JSON.stringify([value, diagnostics])).not.toContain(SECRET);
  return { trace: value, diagnostics };
}

const resultIn = async (content: string) => resultOf(FLOW, (await read(content)).trace);

const eventsOf = (texts: readonly string[]) => [
  { logStreamName: 'authenticator-0a1b', timestamp: 1, message: OTHER_LINE },
  ...texts.map((message) => ({ logStreamName: AUDIT_STREAM, timestamp: 1, message })),
  { logStreamName: 'kube-scheduler-0a1b', timestamp: 1, message: 'I0101 00:00:00.1 9 a.go:1] bound pod={"a":1} ok' },
];
const recordsOf = (texts: readonly string[]) => [
  { category: 'guard', time: TIME, properties: { log: '{"msg":"token accepted"}\n', stream: 'stderr' } },
  ...texts.map((text) => ({ category: 'kube-audit', time: TIME, properties: { log: `${text}\n`, stream: 'stdout' } })),
];
const queryOf = (texts: readonly string[], recordsMatched = texts.length, status = 'Complete') => ({
  results: texts.toReversed().map((value) => [
    { field: '@logStream', value: AUDIT_STREAM },
    { field: '@message', value },
  ]),
  statistics: { recordsMatched, recordsScanned: 900 },
  status,
});

const SHAPES: Readonly<Record<string, (texts: readonly string[]) => string>> = {
  'filter-log-events': (texts) => pretty({ events: eventsOf(texts), searchedLogStreams: [] }),
  'a list of messages': (texts) => pretty(texts),
  'one quoted message on each line': (texts) => jsonLines(texts),
  'get-query-results': (texts) => pretty(queryOf(texts)),
  'the JSON export of Logs Insights': (texts) =>
    pretty(texts.map((text) => ({ '@timestamp': TIME, '@message': text }))),
  'an S3 export': (texts) => lines(texts.map((text) => `${TIME} ${text}`)),
  'aws logs tail': (texts) => lines(eventsOf(texts).map((one) => `${TIME} ${one.logStreamName} ${one.message}\r`)),
  'a log with much of another stream first': (texts) =>
    lines([...Array.from({ length: 1000 }, () => OTHER_LINE), ...texts]),
  'subscription batches without separators': (texts) =>
    eventsOf(texts)
      .map(({ message }) => JSON.stringify({ subscriptionFilters: ['all'], logEvents: [{ id: '1', message }] }))
      .join(''),
  'a blob in Azure Storage': (texts) => jsonLines(recordsOf(texts)).replaceAll('/', String.raw`\/`),
  'Event Hubs batches': (texts) => jsonLines(recordsOf(texts).map((record) => ({ records: [record] }))),
  AzureDiagnostics: (texts) => pretty(texts.map((text) => ({ Category: 'kube-audit', log_s: text }))),
  "Docker's log": (texts) => jsonLines(texts.map((log) => ({ log, stream: 'stdout', time: TIME }))),
  "a runtime's line in Fluent Bit's record": (texts) =>
    jsonLines(texts.map((text) => ({ log: `${TIME} stdout F ${text}` }))),
  'kubectl logs --prefix': (texts) => lines(texts.map((text) => `[pod/api/api] ${text}`)),
};

testCases(CASES);

describe.each(Object.entries(SHAPES))('%s', (_, wrap) => {
  test('shows a bug in the order of requests', async () => {
    expect(await resultIn(wrap(textsOf(BAD)))).toMatch(/^violates/);
  });

  test.each([2, 12, 150, -1])('is inconclusive if an entry is cut at %i', async (end) => {
    const { trace, diagnostics } = await read(wrap(textsOf(GOOD).with(1, JSON.stringify(GOOD[1]).slice(0, end))));
    expect(diagnostics).toMatchObject([{ code: 'SPN405', severity: 'warning' }]);
    expect(resultOf(FLOW, trace)).toMatch(/^inconclusive.*audit entry/);
  });

  test('gives the events of the plain log', async () => {
    const { trace, diagnostics } = await read(wrap(textsOf(GOOD)));
    expect(diagnostics).toEqual([]);
    expect(trace.events.map(({ event }) => event)).toEqual(traceOf(GOOD).events.map(({ event }) => event));
    expect(resultOf(FLOW, trace)).toMatch(/^conforms/);
  });
});

test('an entry may be an object in its record, and its own fields say nothing about pages', async () => {
  const records = GOOD.map((entry) => ({ tags: ['audit'], '@message': { ...entry, annotations: { next: 'a' } } }));
  expect(await resultIn(pretty(records))).toMatch(/^conforms/);
});

describe('the JSON export of Logs Insights', () => {
  const rowsOf = (entries: readonly Entry[], count: number) =>
    [...textsOf(entries), ...Array.from({ length: count - entries.length }, () => OTHER_LINE)].map((text) => ({
      '@timestamp': TIME,
      '@message': text,
    }));

  test.each([1000, 10_000])('cannot pass with %i rows, which is a usual limit', async (count) => {
    const { trace, diagnostics } = await read(pretty(rowsOf(GOOD, count)));
    expect(resultOf(FLOW, trace)).toMatch(/^inconclusive/);
    expect(JSON.stringify(diagnostics)).toContain(`${count} rows`);
  });

  test.each([999, 1001])('decides with %i rows', async (count) => {
    expect(await resultIn(pretty(rowsOf(GOOD, count)))).toMatch(/^conforms/);
    expect(await resultIn(pretty(rowsOf(BAD, count)))).toMatch(/^violates/);
  });

  test('is the only form of records in which 1,000 are suspect', async () => {
    const records = rowsOf(GOOD, 1000).map((row) => ({ log: row['@message'], stream: 'stdout' }));
    expect(await resultIn(jsonLines(records))).toMatch(/^conforms/);
  });
});

test('an entry that is in two categories counts once', async () => {
  const { trace } = await read(jsonLines(recordsOf(textsOf([...GOOD, ...GOOD]))));
  expect(trace.events.map(({ event }) => event)).toEqual(traceOf(GOOD).events.map(({ event }) => event));
});

test('a damaged entry is reported at its own line', async () => {
  const content = pretty({ events: eventsOf([...textsOf(GOOD), '{"kind":"Ev']) });
  const { diagnostics } = await read(content);
  expect(content.split('\n')[Number(diagnostics[0]?.line) + 2]).toMatch(/"Ev"$/);
});

describe('an export cannot pass', () => {
  const texts = textsOf(GOOD);
  const events = eventsOf(texts);
  const nested = Array.from({ length: 40 }).reduce((inner) => ({ inner }), texts[0]);

  test.each([
    ['with a next page', pretty({ events, nextToken: SECRET }), /"nextToken" is set/],
    ['with --max-items', pretty({ events, searchedLogStreams: [], NextToken: 'a' }), /"NextToken" is set/],
    ['with the tokens of get-log-events', pretty({ events, nextForwardToken: 'f/1' }), /"nextForwardToken" is set/],
    ['with an empty page that has a next one', jsonLines([{ events }, { events: [], nextToken: 'a' }]), /nextToken/],
    ['with a larger total', pretty({ hits: { total: { value: 9 }, hits: GOOD } }), /"total" is 9/],
    ['if the query met its limit', pretty(queryOf(texts, 9)), /3 of 9 records/],
    ['if the query is still running', pretty(queryOf(texts, 3, 'Running')), /not complete/],
    ['with other text in the audit stream', pretty({ events: eventsOf([...texts, '[cut]']) }), /damaged/],
    ['with an empty record of the audit category', jsonLines(recordsOf([...texts, ''])), /damaged/],
    ['with only the end of an entry', lines([String(texts[0]).slice(30), ...texts]), /damaged/],
    ['with too many levels', jsonLines([{ events }, nested]), /32 levels/],
  ])('%s', async (_, content, reason) => {
    const result = await resultIn(content);
    expect(result).toMatch(/^inconclusive/);
    expect(result).toMatch(reason);
  });
});

describe('a body that AKS left out', () => {
  const withoutBody = (requests: string, at: number): string => {
    const entries = logOf(requests);
    return jsonLines(
      recordsOf(textsOf(entries.with(at, { ...entries[at], responseObject: 'skipped-too-big-size-object' }))),
    );
  };

  test.each([
    ['u create Shop/a; o status Shop/a phase=Ready; o create Job/x ^a', 1, /^inconclusive.*has no body/],
    ['u create Shop/a; o status Shop/a phase=Ready; o create Job/x ^a; u update Node/n', 3, /^violates/],
    ['u create Shop/a; o create Job/x ^a; o status Shop/a phase=Ready; u update Node/n', 3, /^conforms/],
  ])('matters only to its own run: %s, entry %i', async (requests, at, result) => {
    const { trace } = await read(withoutBody(requests, at));
    expect(resultOf('U: create Shop; O: create Job; O: mark Ready', trace)).toMatch(result);
  });

  test("is a loss if it has a pod's phase", async () => {
    const { diagnostics } = await read(withoutBody('u create Pod/p; u status Pod/p phase=Running', 1));
    expect(diagnostics.map(({ code }) => code)).toEqual(['KUB101']);
  });
});

test('a record around an entry is no event, whatever its fields are called', () => {
  const records = textsOf(GOOD).map((message) => ({ source: 'api', target: 'sink', message }));
  expect(startsWithEvent(jsonLines(records))).toBe(false);
  expect(startsWithEvent(jsonLines(records.map((record) => ({ ...record, message: 'hello' }))))).toBe(true);
});

describe('the table AKSAudit', () => {
  const rowOf = (entry: Entry, cellOf: (value: unknown) => unknown) => ({
    AuditId: entry['auditID'],
    ObjectRef: cellOf(entry['objectRef']),
    RequestObject: cellOf(entry['requestObject']),
    RequestReceivedTime: entry['requestReceivedTimestamp'],
    RequestUri: entry['requestURI'],
    ResponseObject: cellOf(entry['responseObject']),
    ResponseStatus: cellOf(entry['responseStatus']),
    Stage: entry['stage'],
    StageReceivedTime: entry['stageTimestamp'],
    User: cellOf(entry['user']),
    UserAgent: entry['userAgent'],
    Verb: entry['verb'],
    Annotations: cellOf(undefined),
  });
  const asText = (value: unknown) => (value === undefined ? 'None' : JSON.stringify(value));
  const rows = GOOD.map((entry) => rowOf(entry, asText));

  test.each([
    ['objects', (value: unknown) => value ?? null],
    ['strings', asText],
  ])('may have its dynamic columns as %s', async (_, cellOf) => {
    expect(await resultIn(pretty(BAD.map((entry) => rowOf(entry, cellOf))))).toMatch(/^violates/);
    const { trace } = await read(pretty(GOOD.map((entry) => rowOf(entry, cellOf))));
    expect(trace.events.map(({ event }) => event)).toEqual(traceOf(GOOD).events.map(({ event }) => event));
  });

  test.each([{ ResponseObject: '{"kind":"Sec' }, { StageReceivedTime: 'None' }])(
    'is inconclusive with %j',
    async (cells) => {
      expect(await resultIn(pretty(rows.map((row, at) => (at === 1 ? { ...row, ...cells } : row))))).toMatch(
        /^inconclusive/,
      );
    },
  );

  test('is refused without the columns that every entry needs', async () => {
    const { diagnostics } = await read(pretty(rows.map((row) => ({ ...row, Stage: undefined }))));
    expect(diagnostics.at(-1)).toMatchObject({ severity: 'error', message: expect.stringMatching(/audit entr/) });
  });
});

describe('an export is refused, in the words of audit logs', () => {
  const texts = textsOf(GOOD);
  const quoted = texts.map((text) => `${TIME},"${text.replaceAll('"', '""')}"`);
  const gke = { protoPayload: { serviceName: 'k8s.io', request: { data: SECRET } } };

  test.each([
    ['as CSV', lines(['@timestamp,@message', ...quoted]), /audit/],
    ['as CSV of AKSAudit', lines(['AuditId,"RequestReceivedTime [UTC]",RequestObject', `1,2,${SECRET}`]), /audit/],
    ['with --output text', lines(texts.map((text) => `EVENTS\t1\t${text}\t2`)), /audit/],
    ['with aws logs tail --format json', lines(GOOD.flatMap((entry) => [TIME, pretty(entry)])), /audit/],
    ['with a damaged record', jsonLines(recordsOf(texts)).replace('"stdout"', 'stdout'), /invalid JSON/],
    ['with other lines after a plain entry', lines([...texts, OTHER_LINE, ...texts]), /invalid JSON/],
    ['from GKE as JSON', pretty([gke]), /GKE/],
    ['from GKE as YAML', lines(['---', 'protoPayload:', `  request: ${SECRET}`, '  serviceName: k8s.io']), /GKE/],
  ])('%s', async (_, content, message) => {
    const { diagnostics } = await read(content);
    expect(diagnostics).toMatchObject([
      {
        code: 'SPN401',
        severity: 'error',
        message: expect.stringMatching(message),
        hint: expect.stringMatching(/audit/),
      },
    ]);
    expect(JSON.stringify(diagnostics)).not.toMatch(/span|--field/);
  });
});

test.each([
  pretty({ events: [{ logStreamName: 'shop', message: '{"from":"A","to":"B","message":"pay"}' }] }),
  jsonLines([{ AuditId: 1, RequestUri: '/pay' }]),
  jsonLines([{ protoPayload: { serviceName: 'storage.googleapis.com' } }]),
])('another log is not taken for an audit log: %j', async (content) => {
  expect(await holdsSpans(inputOf(content), FORMATS)).toBe(false);
});

test('in a folder, an export with prefixes is not skipped beside a plain log', () =>
  inCopyOf(join(CASES, 'eks'), async (copy) => {
    writeFileSync(join(copy, 'flow.mmd'), diagramOf(FLOW));
    writeFileSync(join(copy, 'tail.log'), lines(textsOf(BAD).map((text) => `${TIME} ${text}`)));
    expect(await runIn(copy, ['check', 'flow.mmd', '--trace', '.'])).toMatchObject({ code: 1 });
  }));
