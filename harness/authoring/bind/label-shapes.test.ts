import { expect, test } from '@jest/globals';
import { labelShapes, printShape } from './label-shapes.ts';

const call = (label: string, attributes = {}) => ({
  seq: 1,
  from: 'a',
  to: 'b',
  kind: 'call' as const,
  label,
  attributes,
});
const shapes = (events: Parameters<typeof labelShapes>[0]) => [
  ...new Set(labelShapes(events).map((shape) => printShape(shape))),
];

test.each([
  [['GET /api/v2/orders/17'], 'GET /api/v2/orders/*'],
  [['GET /files/3f2504e0-4f89-11d3-9a0c-0305e82c3301/meta'], 'GET /files/*/meta'],
  [['DECRBY stock:sku0'], 'DECRBY stock:*'],
  [['GET /users/ann@example.com'], 'GET /users/*'],
  [['GET /users/ann', 'GET /users/bob', 'GET /users/cy'], 'GET /users/*'],
  [['GET price:tea', 'GET price:cup', 'GET price:pot'], 'GET price:*'],
  [['order.17.created'], 'order.*.created'],
])('%j has the shape %s', (labels, shape) => {
  expect(shapes(labels.map((label) => call(label)))).toEqual([shape]);
});

test.each([
  [['POST /oauth2/token', 'SELECT orders_2024', 'order.created.v1', 'shop.v1.Cart/Get']],
  [['POST /users/login', 'POST /users/logout', 'POST /users/register']],
  ['abcdefghij'.split('').flatMap((name) => [`SELECT ${name}`, `GET /api/${name}`])],
])('%j have no IDs', (labels) => {
  expect(shapes(labels.map((label) => call(label)))).toEqual(labels);
});

test('a route parameter is an ID in the other labels of its trace too', () => {
  const events = [call('GET /u/ann', { 'http.route': '/u/:name' }), call('GET profile:ann')];
  expect(shapes(events)).toEqual(['GET /u/*', 'GET profile:*']);
});
