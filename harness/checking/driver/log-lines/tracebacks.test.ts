import { expect, test } from '@jest/globals';
import { shortTraceback } from './tracebacks.ts';

test.each([
  [
    [
      'ERROR charge failed',
      'Traceback (most recent call last):',
      '  File "/srv/app/main.py", line 3, in run',
      '  File "/srv/app/shop.py", line 13, in charge',
      '    raise self.retry()',
      '  File "/opt/venv/lib/python3.11/site-packages/celery/app/task.py", line 942, in retry',
      'TimeoutError: gateway',
    ],
    'ERROR charge failed … File "app/shop.py", line 13, in charge … TimeoutError: gateway',
  ],
  [
    [
      'ERROR charge failed',
      'TypeError: fetch failed',
      '    at send (/srv/app/node_modules/got/index.js:9:1)',
      '    at charge (/srv/app/shop.js:13:5)',
      '    at run (/srv/app/main.js:3:1)',
      '}',
    ],
    'ERROR charge failed … TypeError: fetch failed … at charge (app/shop.js:13:5) … }',
  ],
  [['ERROR failed', 'Error: refused password=sunshine', 'end'], 'ERROR failed … Error: refused password=••• … end'],
  [['first', 'second', 'third'], 'first … third'],
])('a traceback keeps its error and its place in the program: %#', (lines, short) => {
  expect(shortTraceback(lines.join('\n'))).toBe(short);
});
