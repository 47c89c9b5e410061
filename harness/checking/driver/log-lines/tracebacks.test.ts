import { expect, test } from '@jest/globals';
import { shortTraceback } from './tracebacks.ts';

test.each([
  [
    ['ERROR failed', 'Traceback (most recent call last):', 'TimeoutError: gateway'],
    'ERROR failed … TimeoutError: gateway',
  ],
  [['ERROR failed', 'TypeError: fetch failed', '  code: 7', '}'], 'ERROR failed … TypeError: fetch failed … }'],
  [['ERROR failed', 'Error: refused password=sunshine', 'end'], 'ERROR failed … Error: refused password=••• … end'],
])('a traceback keeps its error: %j', (lines, short) => {
  expect(shortTraceback(lines.join('\n'))).toBe(short);
});
