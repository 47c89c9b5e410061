test('checkout', () => require('./checkout.cjs').checkOutTwice());
