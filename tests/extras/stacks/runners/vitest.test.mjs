import { test, vi } from 'vitest';
import { checkOutTwice } from './checkout.cjs';

test('checkout with a fake clock', () => {
  vi.useFakeTimers({ now: 0, toFake: ['Date', 'hrtime', 'performance'] });
  return checkOutTwice();
});
