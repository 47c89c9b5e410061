import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { NONSTANDARD } from './vocabulary.ts';

const FOLDERS = ['.ci', 'bench', 'docs', 'harness', 'reference-impl', 'specs', 'tests'];
const SOURCE = /\.[cm]?[jt]s$/;

// Regular expressions instead of a parser, because parsing the whole repository takes too long for `npm test`.
const BLOCK_COMMENT = /(?<![^\s(])\/\*[*\s][^]*?\*\//g;
const LINE_COMMENTS = /(?<!\S)\/\/ .*(?:\n *\/\/.*)*/g;
/** The first argument of `test(`, `it(` or `describe(`, or of a chained call such as `test.each(...)(`. */
const TEST_NAME = /(?:(?<![\w.])(?:test|it|describe)(?:\.\w+)?|\))\(\s*(['"`])((?:\\.|(?!\1).)*)\1,/g;
/** The name of a row in a table of cases. */
const CASE_NAME = /\b(?:claim|name|what|why):\s*(['"`])((?:\\.|(?!\1).)*)\1,/g;
const STANZA_PURPOSE = /(?<=^|\n\n)#.*(?:\n#.*)*/g;

function filesIn(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (!entry.isDirectory()) return [path];
    return /^(node_modules|dist|\..*)$/.test(entry.name) ? [] : filesIn(path);
  });
}

function proseIn(file: string, text: string): string[] {
  if (!SOURCE.test(file)) return text.includes('\n----\n') ? (text.match(STANZA_PURPOSE) ?? []) : [];
  const cases = file.includes('.test.') ? text.matchAll(CASE_NAME) : [];
  const names = [...text.matchAll(TEST_NAME), ...cases].map(([, , name = '']) => name.replace(/\$\{.*?\}|\$\w+/g, ''));
  return [...(text.match(BLOCK_COMMENT) ?? []), ...(text.match(LINE_COMMENTS) ?? []), ...names];
}

/** Joins wrapped lines, and ignores code in backticks, file names and the Unicode term for line characters. */
function nonstandardWords(file: string, text: string): string[] {
  return proseIn(file, text).flatMap(
    (prose) =>
      prose
        .replace(/\n *(\*|\/\/|#) */g, ' ')
        .replace(/`[^`]*`|[\w/-]+\.(ts|txt|md)\b|box.drawing/g, '')
        .match(NONSTANDARD) ?? [],
  );
}

const findingsIn = (files: readonly string[]) =>
  files
    .filter((file) => (SOURCE.test(file) || file.endsWith('.txt')) && !file.includes('.generated.'))
    .flatMap((file) => nonstandardWords(file, readFileSync(file, 'utf8')).map((word) => `${file}: ${word}`));

test('the scan finds words in comments and test names, but not in code or backticks', () => {
  const source = [
    '/*' + '*\n * A run under\n * way, see `judge` in drawing.ts.\n */',
    "const told = judge('http://nobody'); /" + '/ It is owed.',
    'test' + "('a drawing', () => {});",
    'test.each([1])' + '(\n  "isn\'t judged: $remarks", () => {});',
    '{ claim' + ": 'a keyless event', text: 'nobody' }",
  ].join('\n');
  expect(nonstandardWords('a.test.ts', source)).toEqual(['under way', 'owed', 'drawing', 'judged', 'keyless']);
});

test('the scan finds words in the purpose of a stanza, but not in its input or output', () => {
  const transcript = '# It is owed.\ncheck\n# nobody\n----\ntold\n\n# A drawing.\ncheck\n----\nconforms\n';
  expect(nonstandardWords('a.txt', transcript)).toEqual(['owed', 'drawing']);
});

test.each(FOLDERS)('comments, test names and stanza purposes in %s use standard terms', (folder) => {
  expect(findingsIn(filesIn(folder))).toEqual([]);
});

test('comments in the top-level configuration files use standard terms', () => {
  expect(findingsIn(readdirSync('.').filter((file) => SOURCE.test(file)))).toEqual([]);
});
