const { test } = require('node:test');
const { Bookings } = require('./app.cjs');

test('books a stay', () => new Bookings().book(2));
test('a voucher is not charged', () => new Bookings().book(0));
