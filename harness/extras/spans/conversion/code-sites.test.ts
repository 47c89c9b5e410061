import { expect, test } from '@jest/globals';
import type { Span, SpanAttributes, SpanKind } from '../../../sources/span-files/span.ts';
import { failureOf, firstCodeSiteOf } from './code-sites.ts';

const spanOf = (kind: SpanKind, attributes: SpanAttributes): Span =>
  ({ kind, attributes, name: 'work', status: 'error', resource: { service: 'shop' } }) as Span;

test.each<[SpanKind, string, boolean]>([
  ['client', 'send (.venv/lib/python3.11/site-packages/requests/adapters.py:742)', false],
  ['internal', 'connect (node:net:1595)', false],
  ['client', 'charge (shop/pay.py:12)', true],
  ['server', 'charge (.venv/lib/python3.11/site-packages/shop/pay.py:12)', true],
])('a %s span that failed at %s names that frame: %s', (kind, frame, isNamed) => {
  const failure = failureOf(spanOf(kind, { 'exception.type': 'OSError', 'exception.frame': frame }));
  expect([failure?.type, failure?.frame]).toEqual(['OSError', isNamed ? frame : undefined]);
});

test('the location of a library gives way to that of the application', () => {
  const library = spanOf('client', { 'code.file.path': '/go/pkg/mod/gorm.io/gorm@v1.25.0/callbacks.go' });
  const handler = spanOf('server', { 'code.file.path': 'orders.go', 'code.line.number': 7 });
  expect(firstCodeSiteOf([library, handler])?.location).toBe('orders.go:7');
});
