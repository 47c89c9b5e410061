import { expect, test } from '@jest/globals';
import { removalOf } from './history.ts';
import { maskLiterals } from './call-kinds.ts';
import { collectionCallsIn } from './collection-calls.ts';
import { parsedUnit } from './parsed-functions.ts';
import { unitOf } from './source.ts';

test.each([
  [
    'a.ts',
    'export default class Cart {\n  async add<T>(item: T): Promise<void> {\n  }\n  total = () => 1;\n}',
    ['Cart'],
    ['Cart', 'add', 'total'],
  ],
  [
    'a.js',
    'export const api = {\n  list: async (page) => page,\n};\nconst pool = new Pool();\n  if (x) {',
    ['api'],
    ['list'],
  ],
  ['a.js', 'exports.show = wrap(async (request) => {\n});\nfunction* rows() {}', ['rows'], ['show', 'rows']],
  ['a.ts', 'export interface Gateway {\n  name: string;\n}', [], []],
  [
    'a.py',
    'class Book(Base):\n    async def lend(self):\n        pass\ndef open_book():\n    pass',
    ['Book', 'open_book'],
    ['Book', 'lend', 'open_book'],
  ],
  ['A.java', 'public interface Loans {\n  Optional<Loan> findById(long id);\n}', ['Loans'], ['Loans', 'findById']],
])('the declarations of %s are found: %j', (file, source, owners, functions) => {
  expect(unitOf(file, source)).toEqual({ file, owners, functions });
});

test.each([
  [
    "SELECT a1 FROM t2 WHERE name = 'O''Hara' AND age > 41.5 -- for Ann",
    'SELECT a1 FROM t2 WHERE name = ? AND age > ? ',
  ],
  ['INSERT INTO "users" ("name") VALUES ("Ann", $1, 7)', 'INSERT INTO "users" ("name") VALUES (?, $1, ?)'],
  ["UPDATE t SET note = 'two\nlines', body = $$a\nb$$", 'UPDATE t SET note = ?, body = ?'],
])('a statement keeps no literal: %j', (statement, masked) => {
  expect(maskLiterals(statement)).toBe(masked);
});

const patch = (file: string, lines: string): string =>
  `diff --git a/${file} b/${file}\n--- a/${file}\n+++ b/${file}\n@@ -1 +1 @@\n${lines}\n`;

test('a name was renamed only if one other name took its place', () => {
  expect(removalOf('load', patch('a.py', '-def load(path):\n+def read(path):'))).toEqual({ renamedTo: 'read' });
  expect(removalOf('load', patch('a.py', '-def load(path):\n+import os'))).toEqual({});
  expect(removalOf('load', patch('a.py', '-def reload(path):'))).toBeUndefined();
  expect(removalOf('load', patch('a.py', '-PROMPT = "first load the file"'))).toBeUndefined();
  expect(removalOf('load', patch('a.js', '-const load = async (path) => {'))).toEqual({});
  expect(removalOf('load', patch('tests/test_a.py', '-def load(path):'))).toBeUndefined();
});

test.each([
  ['a.py', 'LIMIT = (\n  1\n)\ndef report():\n    line = (\n        1\n    )\n    send(\n        line)\n', ['report']],
  [
    'a.js',
    'function sum(rows) {\n  const line = (\n    1);\n  const ids = rows.map((row) => row.id);\n  send(ids,\n    line);\n}',
    ['sum'],
  ],
  ['a.js', 'class Cart { add() {} }\nexports.show = wrap(async () => {\n});', ['Cart', 'show', 'add']],
  ['A.java', 'interface Loans {\n  Loan find(long id);\n}', ['Loans', 'find']],
  ['a.js', 'function broken( {', ['broken']],
])('a parsed %s has its functions, and no variables or calls: %j', async (file, text, functions) => {
  expect((await parsedUnit(unitOf(file, text), text)).functions).toEqual(functions);
});

test('a call is on a collection only if its file assigns one to the variable', () => {
  const text =
    'near: Map<string, Row> = new Map();\nfar = new Redis();\nthis.near.get(1); this.far.get(1); near.clear();';
  expect(collectionCallsIn('a.ts', text, ['get'])).toEqual([{ file: 'a.ts', variable: 'near', name: 'get' }]);
});
