import { expect, test } from '@jest/globals';
import { labelsOf, normalizeAttributes, peerOf, recognize } from './index.ts';
import type { Attributes } from '../../../core/operations/index.ts';

function read(recorded: Attributes, name = 'span') {
  const attributes = normalizeAttributes(recorded);
  const convention = recognize(attributes, name);
  return {
    convention: convention.name,
    labels: labelsOf(convention, attributes, name),
    peers: peerOf(convention, attributes, name).aliases,
    isHousekeeping: convention.isHousekeeping?.(attributes, name) === true,
  };
}

test.each<[convention: string, label: string, attributes: Attributes]>([
  ['http', 'PURGE /a', { 'http.request.method': '_OTHER', 'http.request.method_original': 'purge', 'url.path': '/a' }],
  ['http', 'GET /a/<int:id>', { 'http.method': 'GET', 'http.route': 'a/<int:id>' }],
  ['http', 'GET /a/{id}', { method: 'GET', uri: '/a/{id}', status: '200', outcome: 'SUCCESS' }],
  ['rpc', 'Stock/Get', { 'rpc.system.name': 'grpc', 'rpc.method': 'shop.Stock/Get' }],
  ['rpc', 'Get', { 'rpc.method': '_OTHER', 'rpc.method_original': 'shop.Stock/Get' }],
  ['database', 'INSERT items', { 'db.system.name': 'mysql', 'db.query.summary': 'BATCH INSERT items' }],
  ['database', 'CALL Close', { 'db.system': 'mssql', 'db.operation': 'EXECUTE', 'db.stored_procedure.name': 'Close' }],
  ['database', 'UPDATE items', { 'jdbc.query[0]': 'update items set n = ?' }],
  ['graphql', 'mutation addReview', { 'graphql.operation.type': 'mutation', 'graphql.source': '{ r: addReview }' }],
  ['faas', 'Invoke resize', { 'faas.invoked_name': 'resize' }],
  ['mcp', 'prompts/get review', { 'mcp.method.name': 'prompts/get', 'gen_ai.prompt.name': 'review' }],
  ['gen-ai', 'embeddings e-1', { 'openinference.span.kind': 'EMBEDDING', 'embedding.model_name': 'e-1' }],
  ['gen-ai-component', 'search', { 'traceloop.span.kind': 'tool', 'traceloop.entity.name': 'search' }],
])('the %s convention gives the label "%s"', (convention, label, attributes) => {
  expect(read(attributes)).toMatchObject({ convention, labels: expect.arrayContaining([label]) });
});

test.each<[name: string, attributes: Attributes]>([
  ['Stock', { 'rpc.method': 'shop.StockService/Get' }],
  ['orders db', { 'db.system': 'postgresql', 'db.name': 'orders' }],
  ['catalog', { 'http.method': 'GET', 'http.url': 'catalog:8081' }],
  ['llm', { 'gen_ai.operation.name': 'chat', 'gen_ai.system': 'anthropic' }],
])('a peer may be drawn as "%s"', (name, attributes) => {
  expect(read(attributes).peers).toContain(name);
});

test.each([
  ['SELECT 1', true],
  ['SELECT ?', true],
  ["SET search_path = 'app'", true],
  ['-- ping', true],
  ["select nextval('orders_seq')", true],
  ['SELECT typname FROM pg_type', true],
  ['SELECT 1 FROM orders WHERE id = ?', false],
  ['SELECT place_order(?)', false],
  ['UPDATE orders SET paid = true', false],
  ['BEGIN place_order(?); END', false],
])('whether "%s" is housekeeping: %s', (statement, expected) => {
  expect(read({ 'db.statement': statement }).isHousekeeping).toBe(expected);
});
