import { expect, test } from '@jest/globals';
import { check } from '../../checking/driver/index.ts';
import { compileContract } from '../../sources/index.ts';
import { readDocument } from '../../notations/index.ts';
import { createResource, traceOfSpans, type Span } from '../../sources/span-files/index.ts';
import { recordDiagrams } from './index.ts';

function request(operation: string, path: string) {
  const server: Span = {
    traceId: 't',
    spanId: 'a',
    parentSpanId: undefined,
    name: 'POST /rides',
    kind: 'server',
    startMs: 0,
    endMs: 50,
    status: 'unset',
    attributes: { 'http.method': 'POST', 'http.target': '/rides', 'http.status_code': 201 },
    links: [],
    resource: createResource({ 'service.name': 'api' }),
    scope: '',
    source: 'spans',
    line: 1,
  };
  const attributes = {
    'rpc.system': 'aws-api',
    'rpc.service': 'Store',
    'rpc.method': operation,
    'http.method': 'POST',
    'http.url': `https://store.example${path}`,
  };
  return traceOfSpans([
    server,
    { ...server, spanId: 'b', parentSpanId: 'a', name: operation, kind: 'client', startMs: 10, endMs: 20, attributes },
  ]);
}

test('an AWS call is recorded by its operation, whatever its URL', () => {
  const { text } = recordDiagrams(request('PutItem', '/')).diagrams[0]!;
  const contract = compileContract(readDocument(text, 'rides.mmd').value[0]!, []).value;
  expect(check(contract, request('DeleteItem', '/')).outcome).toBe('violates');
  expect(check(contract, request('PutItem', '/receipt-2')).outcome).toBe('conforms');
});
