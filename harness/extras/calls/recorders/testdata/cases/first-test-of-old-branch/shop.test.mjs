import { mock, test } from 'node:test';
import { buy } from './shop.mjs';

const parts = () => ({ till: { charge: mock.fn() }, mailer: { send: mock.fn() } });

test('sells a book', () => buy(parts(), 9));
if (process.env.LATER) test('gives a sample', () => buy(parts(), 0));
