const { Bookings } = require('./bookings.js');

test('books a stay', () => new Bookings().book(2));
