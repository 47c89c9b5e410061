const { Bookings } = require('../stay/bookings.js');

test('cancels a stay', () => new Bookings().cancel());
