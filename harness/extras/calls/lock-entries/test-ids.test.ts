import { expect, test } from '@jest/globals';
import { readTestId, stableTitle, testId } from './test-ids.ts';

test.each([
  ['loads 0b9e7c1e-52f1-4c7a-9d0e-3f6a8b2c4d5e', 'loads {uuid}'],
  ['expires at 2026-03-01T10:15:00.123Z', 'expires at {time}'],
  ['at Sun Mar 01 2026 10:15:00 GMT+0000 (Coordinated Universal Time) too', 'at {time} too'],
  ['user-1772360100123 signs up', 'user-{time} signs up'],
  ['test_read[/tmp/pytest-of-me/pytest-7/a.csv]', 'test_read[{tmp}]'],
  [String.raw`reads C:\Users\me\AppData\Local\Temp\x1\a.csv twice`, 'reads {tmp} twice'],
  ['parses 2026-03-01 and 10:15 in src/tmp/a, 1500 times', 'parses 2026-03-01 and 10:15 in src/tmp/a, 1500 times'],
])('the title "%s" is locked as "%s"', (title, locked) => {
  expect([stableTitle(title), stableTitle(locked)]).toEqual([locked, locked]);
});

test.each([
  ['Till#charge > pays', 'test/till.test.ts', 'test/till.test.ts#Till#charge > pays'],
  ['tests/test_a.py::test_pays', 'tests/test_a.py', 'tests/test_a.py::test_pays'],
  ['test_a.py::test_pays', 'api/test_a.py', 'api/test_a.py#test_a.py::test_pays'],
  ['till.js > pays', undefined, 'till.js > pays'],
])('"%s" in %s has an ID that gives both back', (title, file, id) => {
  expect([testId({ title, file }), readTestId(id)]).toEqual([id, { title, file }]);
});
