import { expect, test } from '@jest/globals';
import { dayOf } from './local-times.ts';

test.each([
  ['30 2 2026', 'd M yyyy'],
  ['1 13 2026', 'd M yyyy'],
  ['0 1 2026', 'd M yyyy'],
  ['1 1 26', 'd M yyyy'],
  ['1 Foo 2026', 'd MMM yyyy'],
  ['1 1 2026 1', 'd M yyyy'],
])('%s is no date in the format %s', (date, format) => {
  expect(dayOf(date, format)).toBeNaN();
});

test.each([
  ['29 02 2028', 'd M yyyy', '2028-02-29'],
  ['MAR 4 60', 'MMM d yy', '2060-03-04'],
  ['61 3 4', 'yy M d', '1961-03-04'],
  ['20260314', 'yyyyMMdd', '2026-03-14'],
])('%s in the format %s is %s', (date, format, iso) => {
  expect(dayOf(date, format)).toBe(Date.parse(iso));
});
