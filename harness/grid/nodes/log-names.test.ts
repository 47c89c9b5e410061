import { expect, test } from '@jest/globals';
import { withNames } from './log-names.ts';

const NAMES = { byPort: new Map([[20_001, 'db-1']]), byAlias: new Map([['8e9e05c5.2', 'db-2']]) };

test.each([
  '127.0.0.1:20001',
  '127.0.0.1 20001',
  '127.0.0.1#20001',
  '127.0.0.1 port 20001',
  '127.0.0.1, port 20001',
  '127.0.0.1 port=20001',
  'localhost:20001',
  '0.0.0.0:20001',
  '[::1]:20001',
  '::ffff:127.0.0.1:20001',
  '/127.0.0.1:20001',
  'localhost/127.0.0.1:20001',
  "('127.0.0.1', 20001)",
  'http://127.0.0.1:20001',
  'redis://localhost:20001',
])('%s is the name of its node', (address) => {
  expect(withNames(`from ${address}, peer="${address}"`, NAMES)).toBe('from db-1, peer="db-1"');
});

test.each([
  ['GET http://127.0.0.1:20001/orders/7', 'GET http://db-1/orders/7'],
  ['GET http://localhost:20001/orders/7', 'GET http://db-1/orders/7'],
  ['peer:127.0.0.1:20001', 'peer:db-1'],
  ['vote for 8e9e05c5.2.', 'vote for db-2.'],
])('%s becomes %s', (text, named) => {
  expect(withNames(text, NAMES)).toBe(named);
});

test.each(['127.0.0.1:200011', '127.0.0.1:20002', '10.0.0.0:20001', 'port 20001', 'a8e9e05c5.2', '8e9e05c5x2'])(
  '%s is no node',
  (text) => {
    expect(withNames(text, NAMES)).toBe(text);
  },
);
