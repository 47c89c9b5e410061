/** Writes a generated program as the files of a project: its source, its tests and its diagram. */
import type { Program } from './generate.ts';
import { LIBRARY_FILES, LIBRARY_IMPORT, libraryOf } from './library.ts';
import { NOTHING, type Code, type Language, type Lines } from './scope.ts';

/** The text of each file, by its path. */
export type Files = Readonly<Record<string, string>>;

export const DIAGRAM_FILE = 'docs/handle.md';
export const NODE_TEST_FILE = 'desk.test.js';

/** One test. It turns on at most one flag. */
interface Test {
  readonly flag: string | undefined;
  readonly count: number;
  readonly setup: Code;
}

/** In Node, the participant Shelf is a library whose queries run when something calls their `then`. */
const SHELF_LIBRARY: Files = {
  'node_modules/shelf/package.json': '{ "name": "shelf", "type": "module", "main": "index.js" }\n',
  'node_modules/shelf/index.js': 'export const shelf = { findMany: () => ({ then: (done) => setImmediate(done) }) };\n',
};

/** A text with the names that the language's programmers would use. */
export const inStyleOf = (language: Language, text: string): string =>
  language === 'node' ? text : text.replace(/\b([a-z]+)([A-Z][a-z]+)\b/gu, (name) => snakeCase(name));

const snakeCase = (name: string): string => name.replace(/[A-Z]/gu, (letter) => `_${letter.toLowerCase()}`);

export function filesOf(program: Program, language: Language): Files {
  const heading = ['# Handle a parcel', '', '```mermaid', 'sequenceDiagram'];
  const arrows = inStyleOf(language, textOf([program.arrows]));
  const code = language === 'node' ? nodeFiles(program) : pythonFiles(program);
  return { ...code, ...libraryFiles(program, language), [DIAGRAM_FILE]: textOf(heading) + arrows + textOf(['```']) };
}

function libraryFiles({ writes }: Program, language: Language): Files {
  const manifest = { 'node_modules/relay/package.json': '{ "name": "relay", "type": "module", "main": "index.js" }\n' };
  const files = {
    ...(language === 'node' && manifest),
    [LIBRARY_FILES[language]]: textOf(libraryOf(writes)[language]),
  };
  return writes.length === 0 ? {} : files;
}

const withLibrary = (lines: Lines, language: Language): Lines =>
  /\b(?:db|bus|router)\./u.test(textOf(lines)) ? [...LIBRARY_IMPORT[language], ...lines] : lines;

export function textOf(lines: Lines, indent = ''): string {
  return lines.map((line) => (typeof line === 'string' ? `${indent}${line}\n` : textOf(line, `${indent}  `))).join('');
}

/** Every path has a test with one item and a test with several, so that a call can be skipped in only one of them. */
const testsOf = ({ flags }: Program): Test[] =>
  [{ name: undefined, setup: NOTHING }, ...flags].flatMap(({ name, setup }) =>
    [1, 3].map((count) => ({ flag: name, count, setup })),
  );

/** The classes whose name or instance the code uses. */
const usedIn = (text: string, classes: readonly string[]): string[] =>
  classes.filter((name) => new RegExp(String.raw`\b${name}[.(,]`, 'iu').test(text));

function nodeFiles(program: Program): Files {
  const classes = [...program.classes.keys()];
  const withImports = (folder: string, lines: Lines, self?: string): string => {
    const imports = usedIn(textOf(lines), classes)
      .filter((name) => name !== self)
      .map((name) => nodeImport(name, folder));
    return textOf([...imports, ...withLibrary(lines, 'node')]);
  };
  const sources = [...program.classes]
    .filter(([name]) => name !== 'Shelf')
    .map(([name, members]): [string, string] => {
      const instance = `export const ${name.toLowerCase()} = new ${name}();`;
      const lines = [`export class ${name} {`, ...members.map(({ node }) => node), '}', instance];
      return [`src/${name.toLowerCase()}.js`, withImports('.', lines, name)];
    });
  const tests = testsOf(program).flatMap((test) => nodeTest(test, program));
  return {
    'package.json': '{ "name": "depot", "type": "module" }\n',
    ...(classes.includes('Shelf') && SHELF_LIBRARY),
    ...Object.fromEntries(sources),
    [NODE_TEST_FILE]: withImports('./src', ["import test from 'node:test';", ...tests]),
  };
}

function nodeImport(name: string, folder: string): string {
  const instance = name.toLowerCase();
  if (name === 'Shelf') return "import { shelf } from 'shelf';";
  return `import { ${name === 'Ticket' ? name : instance} } from '${folder}/${instance}.js';`;
}

const nodeTest = ({ flag, count, setup }: Test, { beforeEntry, afterEntry }: Program): Lines => [
  `test('handles ${count} items ${flag ?? 'plainly'}', async (t) => {`,
  [
    'let release;',
    `const o = { count: ${count}, released: new Promise((done) => (release = done)), again: (o) => desk.handle(o) };`,
    ...(flag === undefined ? [] : [`o.${flag} = true;`]),
    ...[setup, ...beforeEntry].flatMap(({ node }) => node),
    'await desk.handle(o);',
    ...afterEntry.flatMap(({ node }) => node),
  ],
  '});',
];

function pythonFiles(program: Program): Files {
  const sources = [...program.classes].map(([name, members]): [string, string] => {
    const body = members.flatMap(({ python }) => python);
    const imports = textOf(body).includes('Ticket(') ? [pythonImport('Ticket')] : [];
    return [`depot/${name.toLowerCase()}.py`, pythonText(['import asyncio', ...imports, `class ${name}:`, body])];
  });
  return { 'depot/__init__.py': '', ...Object.fromEntries(sources), 'test_desk.py': pythonText(pythonTests(program)) };
}

const pythonText = (lines: Lines): string => inStyleOf('python', textOf(withLibrary(lines, 'python')));
const pythonImport = (name: string): string => `from depot.${name.toLowerCase()} import ${name}`;

function pythonTests(program: Program): Lines {
  const classes = [...program.classes.keys()].filter((name) => name !== 'Ticket');
  return [
    'import asyncio',
    'from types import SimpleNamespace',
    'from unittest import TestCase, mock',
    ...classes.map(pythonImport),
    'class Order(SimpleNamespace):',
    [`${program.flags.map(({ name }) => `${name} = `).join('')}released = False`],
    'def connect():',
    [
      `app = SimpleNamespace(${classes.map((name) => `${name.toLowerCase()}=${name}()`).join(', ')})`,
      'for part in vars(app).values():',
      ['vars(part).update(vars(app))'],
      'return app',
    ],
    'class DeskTest(TestCase):',
    testsOf(program).flatMap((test) => pythonTest(test, program)),
  ];
}

const pythonTest = ({ flag, count, setup }: Test, { beforeEntry, afterEntry }: Program): Lines => [
  `def test_handles_${count}_items_${flag ?? 'plainly'}(self):`,
  [
    'app = connect()',
    'async def again(o):',
    ['await app.desk.handle(o)'],
    'async def run():',
    [
      `o = Order(count=${count}, released=asyncio.Future(), again=again)`,
      ...(flag === undefined ? [] : [`o.${flag} = True`]),
      ...[setup, ...beforeEntry].flatMap(({ python }) => python),
      'await app.desk.handle(o)',
      ...afterEntry.flatMap(({ python }) => python),
    ],
    'asyncio.run(run())',
  ],
];
