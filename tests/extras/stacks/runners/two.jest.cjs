test('checkout with a fake clock', () => {
  jest.useFakeTimers({ now: 0, advanceTimers: true, doNotFake: ['nextTick', 'setImmediate'] });
  return require('./checkout.cjs').checkOutTwice();
});
