import { expect, test } from '@jest/globals';
import type { TraceEvent } from '../trace/index.ts';
import { effectOf } from './effect.ts';
import { labelsOf, normalizeAttributes, recognize } from '../../extras/spans/conventions/index.ts';
import type { Attributes, Effect } from './convention.ts';

const END = { clock: 'a', tickMs: 0 };
const CALL: TraceEvent = { seq: 1, from: 'a', to: 'b', kind: 'call', label: '' };

function callOf(recorded: Attributes): TraceEvent {
  const attributes = normalizeAttributes(recorded);
  const convention = recognize(attributes, 'span');
  const [label = 'span', ...labels] = labelsOf(convention, attributes, 'span');
  const isHousekeeping = convention.isHousekeeping?.(attributes, 'span');
  const { protocol, name } = convention;
  const span = { protocol, convention: name, labels, isHousekeeping, sender: END, receiver: END };
  return { ...CALL, label, attributes, span };
}

const request = (method: string, path: string): Attributes => ({ 'http.request.method': method, 'url.path': path });
const sql = (statement: string): Attributes => ({ 'db.system': 'postgresql', 'db.statement': statement });
const redis = (statement: string): Attributes => ({ 'db.system': 'redis', 'db.statement': statement });
const store = (system: string, operation: string): Attributes => ({
  'db.system': system,
  'db.operation': operation,
  'db.collection.name': 'carts',
});
const procedure = (method: string): Attributes => ({ 'rpc.system': 'grpc', 'rpc.method': method });

test.each<[Effect, Attributes]>([
  ['read', request('GET', '/orders')],
  ['write', request('POST', '/orders')],
  ['write', request('POST', '/checkout')],
  ['write', request('DELETE', '/search')],
  ['unknown', request('POST', '/items/_search')],
  ['unknown', request('POST', '/graphql')],
  ['read', request('POST', '/twirp/shop.Stock/GetItem')],
  ['read', request('POST', '/v1/items:batchGet')],
  ['read', { ...request('POST', '/graphql'), 'graphql.operation.type': 'query' }],
  ['write', { ...request('POST', '/graphql'), 'graphql.operation.type': 'mutation' }],
  ['write', { 'graphql.operation.name': 'Pay', 'graphql.document': 'mutation Pay { pay }' }],
  ['unknown', { 'graphql.operation.name': 'Pay' }],
  ['read', sql('SELECT count(*) FROM orders FOR UPDATE')],
  ['read', sql("SELECT * FROM log WHERE text = '(DELETE FROM x)'")],
  ['write', sql('insert into orders values (?)')],
  ['write', sql('WITH old AS (DELETE FROM carts RETURNING *) SELECT * FROM old')],
  ['unknown', sql('SELECT place_order(?)')],
  ['unknown', sql('CALL close_order(?)')],
  ['read', sql('SET search_path = app')],
  ['read', sql('COMMIT')],
  ['read', redis('hgetall cart:1')],
  ['write', redis('DECRBY stock:1 2')],
  ['unknown', redis('EVALSHA abc')],
  ['read', store('mongodb', 'find')],
  ['write', store('mongodb', 'findAndModify')],
  ['write', store('mongoose', 'save')],
  ['write', store('dynamodb', 'TransactWriteItems')],
  ['read', store('dynamodb', 'BatchGetItem')],
  ['write', store('elasticsearch', 'index')],
  ['read', procedure('shop.Stock/ListItems')],
  ['write', procedure('Charge')],
  ['write', procedure('GetOrCreateCart')],
  ['unknown', procedure('CheckOut')],
  ['unknown', procedure('Settings')],
  ['read', { 'mcp.method.name': 'resources/read' }],
  ['write', { 'mcp.method.name': 'tools/call', 'gen_ai.tool.name': 'delete_file' }],
  ['read', { 'gen_ai.operation.name': 'chat', ...request('POST', '/v1/chat/completions') }],
  ['unknown', { 'faas.invoked_name': 'resize' }],
])('a span is a %s: %j', (effect, attributes) => {
  expect(effectOf(callOf(attributes))).toBe(effect);
});

test('a publish writes, and its delivery does not', () => {
  const span = { protocol: 'messaging', labels: [], sender: END, receiver: END } as const;
  expect(effectOf({ ...CALL, kind: 'async', span })).toBe('write');
  expect(effectOf({ ...CALL, kind: 'async', point: 'receive', span })).toBe('read');
});

test.each<[Effect, string]>([
  ['write', 'PUT /registry/pods/default/a'],
  ['read', 'GET https://shop.example/items?all'],
  ['write', 'INSERT orders'],
  ['write', 'HSET cart:1'],
  ['write', 'mutation Pay'],
  ['write', 'publish order.created'],
  ['read', 'getUser(7)'],
  ['read', 'watch ADDED pods/default/a'],
  ['unknown', 'hello'],
])('a native event is a %s: %s', (effect, label) => {
  expect(effectOf({ ...CALL, label })).toBe(effect);
});

test('a reply writes nothing', () => {
  expect(effectOf({ ...CALL, kind: 'reply', label: 'created' })).toBe('read');
});
