// Sends the spans of one order. With BUG, the card is charged twice.
const attributes = (values) => Object.entries(values).map(([key, stringValue]) => ({ key, value: { stringValue } }));
const span = (id, kind, path, start, end) => ({
  traceId: (process.env.BUG ? 'b' : 'a').repeat(32),
  spanId: String(id).repeat(16),
  ...(id > 1 && { parentSpanId: '1'.repeat(16) }),
  name: `POST ${path}`,
  kind,
  startTimeUnixNano: `17000000000${start}0000000`,
  endTimeUnixNano: `17000000000${end}0000000`,
  attributes: [
    ...attributes({ 'http.request.method': 'POST', 'url.path': path, ...(id > 1 && { 'peer.service': 'bank' }) }),
    { key: 'http.response.status_code', value: { intValue: 201 } },
  ],
});
const spans = [span(1, 2, '/orders', 0, 9), span(2, 3, '/charges', 1, 2)];
if (process.env.BUG) spans.push(span(3, 3, '/charges', 3, 4));

const resource = { attributes: attributes({ 'service.name': 'shop' }) };
await fetch(`${process.env.OTEL_EXPORTER_OTLP_ENDPOINT}/v1/traces`, {
  method: 'POST',
  headers: { 'content-type': 'application/json' },
  body: JSON.stringify({ resourceSpans: [{ resource, scopeSpans: [{ spans }] }] }),
});
