import { expect, test } from '@jest/globals';
import { spansToEvents } from '../index.ts';
import type { Span } from '../span.ts';
import { decodeJaegerJson } from './jaeger.ts';
import { decodeOtlpJson } from './otlp-json.ts';

const ORIGIN = { source: 'spans', line: 1 };
const [TRACE, SPAN] = ['a'.repeat(32), 'b'.repeat(16)];
const statement = (text: string) => [{ key: 'db.statement', value: { stringValue: text } }];
const events = [
  { name: 'query', timeUnixNano: '8000000', attributes: statement('INSERT INTO parcels VALUES (1)') },
  { name: 'log', timeUnixNano: '5000000', attributes: [] },
  { name: 'query', timeUnixNano: '4000000', attributes: statement('SELECT id FROM slots') },
];
const times = { startTimeUnixNano: '1000000', endTimeUnixNano: '9000000' };
const request = { traceId: TRACE, spanId: SPAN, name: 'store', kind: 2, ...times, events };

const otlp = (...spans: object[]) => decodeOtlpJson({ resourceSpans: [{ scopeSpans: [{ spans }] }] }, ORIGIN).spans;
const callsOf = (spans: readonly Span[]): string[] =>
  spansToEvents(spans).flatMap(({ event }) => (event.kind === 'call' ? event.label : []));

test('statements in span events are queries, in the order of their times', () => {
  expect(callsOf(otlp(request))).toEqual(['store', 'SELECT slots', 'INSERT parcels']);
});

test('a statement that a span records too counts once', () => {
  const attributes = statement('SELECT id FROM slots');
  const query = { traceId: TRACE, spanId: 'c'.repeat(16), parentSpanId: SPAN, kind: 3, attributes };
  const spans = otlp(request, { ...query, startTimeUnixNano: '2000000', endTimeUnixNano: '3000000' });
  expect(callsOf(spans)).toEqual(['store', 'SELECT slots', 'INSERT parcels']);
});

test.each([SPAN, 'span-1'])("Jaeger's logs count too, in a span with the ID %s", (spanID) => {
  const logs = [{ timestamp: 4000, fields: [{ key: 'db.query.text', value: 'SELECT id FROM slots' }] }];
  const span = { traceID: TRACE, spanID, operationName: 'store', startTime: 1000, duration: 8000, logs };
  const { spans } = decodeJaegerJson({ data: [{ traceID: TRACE, spans: [span] }] }, ORIGIN);
  expect(callsOf(spans)).toEqual(['SELECT slots']);
});
