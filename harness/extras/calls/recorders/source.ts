/** Lists a project's source files and the names that they declare. It uses patterns, which `parsed-functions.ts` corrects. */
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { extname, join } from 'node:path';
import type { CallsFacts, SourceUnit } from '../../../core/trace/index.ts';
import { TEST_PATTERN } from './protocol.ts';
import { wordsOfLiteral } from './written.ts';

/** The source of a project, without its tests and dependencies. */
export interface ProjectSource {
  readonly units: readonly SourceUnit[];
  /** The names that are declared or called as functions in the files that people edit, so not in build output. */
  readonly functions: ReadonlySet<string>;
  /** The import aliases in those files, and the words of strings such as `'Rooms:assign'`. They may name functions too. */
  readonly mentioned: ReadonlySet<string>;
  /** By name: those of the files that call it. */
  readonly callers?: ReadonlyMap<string, readonly SourceUnit[]>;
  readonly classes?: CallsFacts['classes'];
  readonly hasOpenTelemetry: boolean;
  /** The search stopped at `FILES_MAX` files. */
  readonly isCut: boolean;
}

/** The most source files that are read. */
export const FILES_MAX = 50_000;
/** A larger file is generated. */
const FILE_BYTES_MAX = 1024 * 1024;

const LANGUAGES: Readonly<Record<string, RegExp>> = {
  node: /^\.(?:[cm]?[jt]sx?|vue|svelte)$/u,
  python: /^\.py$/u,
  java: /^\.(?:java|kt|scala|groovy)$/u,
  other: /^\.(?:go|cs|rb|php|rs|swift|dart|c|cc|cpp|h|exs?)$/u,
};
const SKIPPED = /^(?:\..*|node_modules|site-packages|__pycache__|vendor|coverage|target|bower_components)$/u;
const BUILD_OUTPUT = /(?:^|\/)(?:dist|build|out)\//u;
const GENERATED = /\.(?:d\.[cm]?ts|min\.js)$/u;
const TEST = new RegExp(TEST_PATTERN, 'u');

const NAME = String.raw`([\p{L}_$][\p{L}\p{N}_$]*)`;
const pattern = (source: string): RegExp => new RegExp(source, 'gmu');
const CLASS = pattern(String.raw`^[ \t]*(?:[a-z]+ +)*(?:class|record|struct|object) +${NAME}|^type ${NAME} struct`);
/** A Java interface has calls through its proxies. A TypeScript interface does not exist at run time. */
const INTERFACE = pattern(String.raw`^[ \t]*(?:[a-z]+ +)*interface +${NAME}`);
/** A class with the rest of its header, which names the types that it extends. */
const CLASS_HEADER = pattern(String.raw`^[ \t]*(?:[a-z]+ +)*(?:class|record|interface) +${NAME}([^{:;]{0,400})`);
/** The same in older JavaScript. */
const INHERITS = pattern(String.raw`\binherits\(${NAME}, *${NAME}\)`);
const TOP_LEVEL = pattern(
  String.raw`^(?:[a-z]+ +)*(?:function\*?|def) +${NAME}|^(?:export +)?(?:const|let|var) +${NAME}[^=\n]*= *(?:\{|async\b|function\b|\()`,
);
const FUNCTION = pattern(
  [
    String.raw`\b(?:function\*?|def|fun|fn|func(?: \([^)\n]*\))?) +${NAME}`,
    // A method in a language with braces, or in a Java interface.
    String.raw`^[ \t]+(?:[\w<>\[\],.?@*]+ +){0,6}[#*]?${NAME}(?:<[^>\n]*>)?\((?:(?:[^;\n]*(?:\{ *\}?|[(,])|)\r?$|[^()\n]*\)(?:: [^;={\n]+)? *\{)`,
    String.raw`^[ \t]+(?!return|await|throw|new)(?:[\w<>\[\],.?]+ +){1,6}${NAME}\([^=\n]*\)[\w ,]*;`,
    String.raw`(?<![\w$])${NAME}(?:: *[\w.<>]+)? *[=:] *(?:[\w.]+\( *)?(?:async\b|function\b|\([^()\n]*\)[^=;\n]*=>|\w+ *=>|\(\r?$)`,
  ].join('|'),
);
const PYTHON_FUNCTION = pattern(String.raw`^[ \t]*(?:async +)?def +${NAME}`);
const CALLED = /(?<![\w$])[A-Za-z_$][\w$]*(?=(?:\?\.|<[^<>()\n]{0,99}>)?\()/gu;
const IMPORT = String.raw`\bimport\b(?<imported>[^'"\n({#/]*(?:[({][^'")}]*)?)|(?:\bfrom |\brequire\()['"].*?['"]`;
const STRING = String.raw`"{3}[^]*?"{3}|'{3}[^]*?'{3}|(?<quote>['"\x60])(?<literal>(?:\\.|[^\\\n]){0,400}?)\k<quote>`;
/** Comments and module paths are matched only to skip them. */
const PYTHON_MENTION = pattern(`#.*|${IMPORT}|${STRING}`);
const MENTION = pattern(String.raw`//.*|/\*[^]*?(?:\*/|(?![^]))|${IMPORT}|${STRING}`);
const KEYWORD = /^(?:if|for|while|switch|catch|return|function|await|super|constructor)$/u;

/** The language family of a source file, as a `ProcessRecord` names it. Undefined for any other file. */
export const languageOf = (file: string): string | undefined =>
  Object.keys(LANGUAGES).find((language) => LANGUAGES[language]?.test(extname(file)));

/** Reads the source below `root`. Files and folders that cannot be read are left out. */
export function readSource(root: string): ProjectSource {
  const files = sourceFiles(root);
  const [functions, mentioned] = [new Set<string>(), new Set<string>()];
  const callers = new Map<string, SourceUnit[]>();
  const classes: NonNullable<CallsFacts['classes']>[] = [];
  let hasOpenTelemetry = false;
  const units = files.slice(0, FILES_MAX).flatMap((file): SourceUnit[] => {
    const text = attempt(() =>
      statSync(join(root, file)).size > FILE_BYTES_MAX ? '' : readFileSync(join(root, file), 'utf8'),
    );
    if (text === undefined || text === '') return [];
    const unit = unitOf(file, text);
    hasOpenTelemetry ||= text.includes('opentelemetry');
    if (BUILD_OUTPUT.test(file)) return [unit];
    classes.push(classesOf(text));
    const called = new Set(text.match(CALLED));
    for (const name of [...unit.functions, ...called]) functions.add(name);
    for (const name of called) if (callers.get(name)?.push(unit) === undefined) callers.set(name, [unit]);
    for (const name of mentionsOf(file, text)) mentioned.add(name);
    return [unit];
  });
  return {
    units,
    functions,
    mentioned,
    callers,
    classes: classes.flat(),
    hasOpenTelemetry,
    isCut: files.length > FILES_MAX,
  };
}

/** The names that a file declares. A class counts as a function too, because its constructor is one. */
export function unitOf(file: string, source: string): SourceUnit {
  // Very long lines are data, and would make the patterns slow.
  const text = source.replace(/^.{400,}$/gmu, '');
  const namesOf = (found: RegExp): string[] =>
    [...text.matchAll(found)]
      .flatMap((match) => match.slice(1).find(Boolean) ?? [])
      .filter((name) => !KEYWORD.test(name));
  const classes = [...namesOf(CLASS), ...(languageOf(file) === 'java' ? namesOf(INTERFACE) : [])];
  return {
    file,
    owners: [...new Set([...classes, ...namesOf(TOP_LEVEL)])],
    functions: [...new Set([...classes, ...namesOf(languageOf(file) === 'python' ? PYTHON_FUNCTION : FUNCTION)])],
  };
}

/** The classes and interfaces of a file. Any capitalized word in a header counts as a base type. */
export function classesOf(text: string): NonNullable<CallsFacts['classes']> {
  return [...text.matchAll(CLASS_HEADER), ...text.matchAll(INHERITS)].map(([, name = '', header = '']) => ({
    name,
    bases: header.match(/(?<![\w$])\p{Lu}[\w$]*/gu) ?? [],
  }));
}

/** The words of a file, and its pairs of the form `variable.member`. */
export function wordsOfFile(root: string, file: string): ReadonlySet<string> {
  const words = [...textOfFile(root, file).matchAll(/([\p{L}\p{N}_$]+)(?=\s*[?!]?\.([\p{L}\p{N}_$]+)|)/gu)];
  return new Set(words.flatMap(([word, , member]) => (member === undefined ? word : [word, `${word}.${member}`])));
}

/** Empty if the file cannot be read. */
export const textOfFile = (root: string, file: string): string =>
  attempt(() => readFileSync(join(root, file), 'utf8')) ?? '';

/** The import aliases of a file, and the words of its strings that are neither sentences nor relative paths. */
export function mentionsOf(file: string, text: string): string[] {
  return [...text.matchAll(languageOf(file) === 'python' ? PYTHON_MENTION : MENTION)].flatMap(({ groups }) => {
    const { imported = '', literal = '' } = groups ?? {};
    const words = literal.startsWith('.') ? [] : wordsOfLiteral(literal.replace(/\$?\{.*?\}/gu, '*'));
    return [...(imported.match(/(?<=\bas +)[\w$]+/gu) ?? []), ...words];
  });
}

/** The paths of the source files below `root`, without dependencies. */
export function sourceFiles(root: string, { hasTests = false } = {}): string[] {
  const isLeftOut = (path: string): boolean => !hasTests && TEST.test(path);
  const files: string[] = [];
  const folders = [''];
  for (const folder of folders) {
    if (files.length > FILES_MAX) break;
    for (const entry of attempt(() => readdirSync(join(root, folder), { withFileTypes: true })) ?? []) {
      const path = `${folder}${entry.name}`;
      if (entry.isFile() && languageOf(path) !== undefined && !GENERATED.test(path) && !isLeftOut(path))
        files.push(path);
      if (!entry.isDirectory() || SKIPPED.test(entry.name) || isLeftOut(`${path}/`)) continue;
      if (!isForeign(join(root, path))) folders.push(`${path}/`);
    }
  }
  return files.sort();
}

/** A Python environment, or another work tree of the repository. A submodule's `.git` file names no work tree. */
function isForeign(folder: string): boolean {
  const has = (name: string): boolean => existsSync(join(folder, name));
  const link = has('.git') ? attempt(() => readFileSync(join(folder, '.git'), 'utf8')) : undefined;
  return has('pyvenv.cfg') || has('conda-meta') || /\/worktrees\/[^/]+$/u.test(link?.trim() ?? '');
}

function attempt<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}
