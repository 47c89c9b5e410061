import { expect, test } from '@jest/globals';
import type { LockedPath, LockEntry } from '../../../core/contract/index.ts';
import { lockChanges } from './lock-changes.ts';

const [BUY, SAVE, MAIL] = ['User -> Shop: buy()', 'Shop -> Store: save()', 'Shop -> Mailer: send()'];
const path = (run: LockedPath['run'], name: string, ...calls: string[]): LockedPath => ({ run, calls, tests: [name] });
const entry = (paths: LockedPath[], checked: string[] = []): LockEntry => ({ paths, checked, undrawn: [], drawn: [] });

test('the loss of one of two equal calls is reported', () => {
  const twice = entry([path('follows', 'sells', BUY, SAVE, SAVE)], [SAVE, SAVE]);
  const once = entry([path('follows', 'sells', BUY, SAVE)]);
  expect(lockChanges(twice, once)).toEqual([`no longer checked: ${SAVE}, 1 of 2 times ("sells")`]);
  expect(lockChanges(once, twice)).toEqual(['accepted: Shop -> Store: save() ("sells")']);
});

test('the loss of a checked call that no path lists is reported', () => {
  const paths = [path('follows', 'sells', BUY)];
  expect(lockChanges(entry(paths, [MAIL]), entry(paths))).toEqual([`no longer checked: ${MAIL}`]);
});

test('an accepted path of a new test names the calls that it skips', () => {
  const paths = [path('follows', 'sells', BUY, SAVE, MAIL)];
  expect(lockChanges(entry(paths), entry([...paths, path('skips', 'gives away', BUY, MAIL)]))).toEqual([
    'accepted for any test: the undrawn path buy(), send(), which skips save() ("gives away")',
  ]);
});
