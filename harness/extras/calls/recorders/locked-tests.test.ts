import { expect, test } from '@jest/globals';
import { testId } from '../lock-entries/index.ts';
import { statusesOfTests } from './locked-tests.ts';

const notRun = (files: Record<string, string>, locked: readonly string[], ran: readonly string[]): string[] =>
  statusesOfTests(locked, new Set(ran), { list: () => Object.keys(files), read: (file) => files[file] })
    .filter(({ status }) => status === 'not-run')
    .map(({ id }) => id);

const JS = "test('pays', () => {});\n";
const ROWS = "test.each(['cash', 'card'])('pays by %s', (kind) => {});";
const SUITES = "describe('A', () => { it('ships', () => {}); });\ndescribe('B', () => { it('pays', () => {}); });";
const PY = 'class TestTill:\n    def test_pays(self, kind=["cash", "card"]): ...\n';
const JAVA = 'class TillTest {\n  @Test void pays() {}\n  @Disabled @Test void refunds() {}\n}';

test.each<[string, string, string, string, string[], boolean]>([
  ['is skipped', 'a.test.js', `${JS}test.skip("it\\'s > 3", () => {});`, "it's > 3", ['pays'], true],
  ['is declared by a wrapper', 'a.test.js', `${JS}withDb(\n  'refunds',\n  () => {});`, 'refunds', ['pays'], true],
  ['was deleted', 'a.test.js', JS, 'refunds', ['pays'], false],
  ['is commented out', 'a.test.js', `${JS}// test('refunds', () => {});`, 'refunds', ['pays'], false],
  ['was the last in its file', 'a.test.js', "import test from 'node:test';", 'refunds', [], false],
  ['is in a file that did not run', 'a.test.js', 'sharedSuite(new Till());', 'refunds', [], true],
  ['has a renamed suite', 'a.test.js', SUITES, 'C > pays', ['A > ships'], false],
  ['was deleted, and another suite has its name', 'a.test.js', SUITES, 'A > pays', ['B > pays'], false],
  [
    'has a computed suite',
    'a.test.js',
    `describe(Till.name, () => { ${JS} it('x', f) });`,
    'Till > pays',
    ['Till > x'],
    true,
  ],
  [
    'was deleted from a computed suite',
    'a.test.js',
    `describe(Till.name, () => { ${JS} });`,
    'Till > x',
    ['Till > pays'],
    false,
  ],
  ['is another row of a table', 'a.test.js', ROWS, 'pays by card', ['pays by cash'], true],
  ['is a removed row', 'a.test.js', ROWS, 'pays by cheque', ['pays by cash'], false],
  ['is a row from another file', 'a.test.js', 'for (const row of rows) test(row.name, f);', 'euro', ['yen'], true],
  ['has a template', 'a.test.js', `${JS}test(\`sends \${a} to \${b}\`, f);`, 'sends 2 to Oslo', ['pays'], true],
  ['fits no template', 'a.test.js', `${JS}test(\`sends \${a} to \${b}\`, f);`, 'sends 2', ['pays'], false],
  [
    'is another parameter',
    'test_a.py',
    PY,
    'test_a.py::TestTill::test_pays[card]',
    ['test_a.py::TestTill::test_pays[cash]'],
    true,
  ],
  [
    'has a dot in its parameter',
    'test_a.py',
    PY,
    'test_a.py::TestTill::test_pays[1.5]',
    ['test_a.py::TestTill::test_pays[2]'],
    true,
  ],
  [
    'is a deleted function',
    'test_a.py',
    PY,
    'test_a.py::test_refunds',
    ['test_a.py::TestTill::test_pays[cash]'],
    false,
  ],
  [
    'is a method',
    'test_a.py',
    `${PY}    def test_refunds(self): ...`,
    'TestTill.test_refunds',
    ['TestTill.test_pays'],
    true,
  ],
  ['has an accent', 'test_a.py', `${PY}def test_café(): ...`, 'test_a.py::test_café', ['TestTill.test_pays'], true],
  ['is disabled', 'TillTest.java', JAVA, 'TillTest.refunds', ['TillTest.pays'], true],
  ['is a deleted method', 'TillTest.java', JAVA, 'TillTest.voids', ['TillTest.pays'], false],
])('a test that %s', (...row) => {
  const [, file, text, title, ran, exists] = row;
  const id = testId({ title, file });
  const others = ran.map((other) => testId({ title: other, file }));
  expect(notRun({ [file]: text }, [id], others)).toEqual(exists ? [id] : []);
});

test('a test may be declared in a helper that its file names, but not in any other file', () => {
  const files = { 'a.test.js': `import './shared.js';\n${JS}`, 'b.test.js': JS, 'shared.js': "test('refunds', f);" };
  const [locked, ran] = ['refunds', 'pays'].map((title) => [`a.test.js#${title}`, `b.test.js#${title}`]);
  expect(notRun(files, locked!, ran!)).toEqual(['a.test.js#refunds']);
});

test('a test without a file, or whose file has moved, is looked for by its title', () => {
  const files = { 'new.test.js': JS, 'any.test.js': 'test(row.name, f);' };
  expect(notRun(files, ['pays', 'refunds'], [])).toEqual(['new.test.js#pays']);
  expect(notRun(files, ['old.test.js#pays', 'old.test.js#refunds'], [])).toEqual(['new.test.js#pays']);
  expect(notRun(files, ['pays'], ['new.test.js#pays'])).toEqual([]);
});
