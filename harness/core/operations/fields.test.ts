import { expect, test } from '@jest/globals';
import type { TraceEvent } from '../trace/index.ts';
import { suppliedFields } from './fields.ts';

const END = { clock: 'shop', tickMs: 0 };
const fieldsOf = (kind: TraceEvent['kind'], attributes: NonNullable<TraceEvent['attributes']>) =>
  suppliedFields({
    ...{ seq: 1, from: 'Shop', to: 'Bank', kind, label: 'POST /charges', attributes },
    span: { protocol: 'http', labels: [], sender: END, receiver: END },
  });

const EXCHANGE = {
  'http.request.method': 'POST',
  'url.query': 'currency=EUR&sig=REDACTED',
  'http.request.header.x-tenant': 'acme',
  'http.request.body': '{…}',
  'http.request.body.amount': 500,
  'http.request.body.password': '•••',
  'http.response.header.date': 'Mon, 04 Jan 2027 10:00:00 GMT',
  'http.response.body.charge': '{…}',
  'http.response.body.charge.amount': 450,
};

test('a request has its query, body and headers, without the values that were replaced', () => {
  expect(fieldsOf('call', EXCHANGE)).toEqual({
    currency: 'EUR',
    amount: 500,
    'header.x-tenant': 'acme',
    'header.tenant': 'acme',
  });
});

test('a reply has none of the fields of its request', () => {
  expect(fieldsOf('reply', EXCHANGE)).toEqual({ 'charge.amount': 450 });
});

test('a span has the attributes of the application, and not those of the transport', () => {
  const attributes = { 'db.name': 'shop', 'order.id': 7, 'messaging.kafka.offset': 3, 'server.port': 80 };
  expect(fieldsOf('call', attributes)).toEqual({ 'order.id': 7, 'messaging.kafka.offset': 3 });
});

test('a list in a body is one field', () => {
  const body = { items: '[…]', 'items.0': '{…}', 'items.0.sku': 'a', 'items.0.count': 2, 'items.1': 'b', none: '[…]' };
  const attributes = Object.entries(body).map(([name, value]) => [`http.request.body.${name}`, value] as const);
  expect(fieldsOf('call', Object.fromEntries(attributes))).toEqual({
    items: '[{"sku":"a","count":2},"b"]',
    none: '[]',
  });
});
