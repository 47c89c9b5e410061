import { expect, test } from '@jest/globals';
import { deleteEntry } from './yaml-edits.ts';

const OTHER = '# REVIEW: must be awaited\nunawaited: violate\n';

test.each([
  ['its review mark goes with it', `# REVIEW: no errors\nerrors: violate\n${OTHER}`, OTHER],
  ['the mark of the entry above stays', `${OTHER}errors: violate\n`, OTHER],
  ['a mark after another value stays', 'a: 1 # REVIEW: one\nerrors: violate\n', 'a: 1 # REVIEW: one\n'],
  ["the user's comment stays", '# Ours.\n# REVIEW: no errors\nerrors: violate\na: 1\n', '# Ours.\na: 1\n'],
  ['CRLF makes no difference', 'a: 1\r\n# REVIEW: no errors\r\nerrors: violate\r\n', 'a: 1\r\n'],
])('when an entry is deleted, %s', (_, before, after) => {
  expect(deleteEntry(before, [0, 'errors'])).toBe(after);
});
