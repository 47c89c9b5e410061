/** Reads the names that a release's manual shows, and that users' programs may therefore depend on. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** The contents of `manual.json`. */
export interface ManualNames {
  /** The flags of each command, separated by spaces. */
  readonly commands: Readonly<Record<string, string>>;
  readonly bindingKeys: readonly string[];
  readonly configKeys: readonly string[];
  /** The subpaths of the package, such as `./jest`. */
  readonly entries: readonly string[];
  readonly exports: readonly string[];
}

/** Returns what the CLI prints for these arguments. */
type Help = (...args: string[]) => string;

/** Reads the names in the manual of a checkout. Its CLI reference is generated from the help, which is easier to read. */
export function manualNamesOf(root: string, help: Help): ManualNames {
  const words = wordsOfManual(root);
  const isShown = (name: string): boolean => words.has(/\w*$/.exec(name)?.[0] ?? '');
  const commands = help('--help').match(/(?<=^ {2})(?!help )[a-z]+(?= {2})/gm) ?? [];
  const flagsOf = (command: string): string[] => help(command, '--help-all').match(FLAG) ?? [];
  return {
    commands: Object.fromEntries(commands.map((command) => [command, distinct(flagsOf(command)).join(' ')])),
    bindingKeys: keysOf(root, 'binding').filter(isShown),
    configKeys: keysOf(root, 'config').filter(isShown),
    entries: entriesOf(root),
    exports: exportsOf(root).filter(isShown),
  };
}

/** A flag at the start of a line of help, in its long or short form. */
const FLAG = /(?<=^ {2}(?:-\w, )?)--?[\w-]+/gm;

const distinct = (names: readonly string[]): string[] => [...new Set(names)].sort();

/** The words in code spans and code blocks. */
function wordsOfManual(root: string): Set<string> {
  const pages = readdirSync(join(root, 'docs'), { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.md') && !file.startsWith('contributing'))
    .map((file) => readFileSync(join(root, 'docs', file), 'utf8'));
  const code = pages.flatMap((page) => page.match(/```[^]*?```|`[^`\n]+`/g) ?? []);
  return new Set(code.flatMap((text) => text.split(/\W+/)));
}

/** The subpaths that the package exports. */
export function entriesOf(root: string): string[] {
  const { exports } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as { exports: object };
  return Object.keys(exports);
}

/** The library's values and types. */
export function exportsOf(root: string): string[] {
  const lists = readFileSync(join(root, 'harness/index.ts'), 'utf8').match(/(?<=^export (?:type )?\{)[^}]*/gm) ?? [];
  return distinct(lists.flatMap((list) => list.match(/\w+(?=\s*(?:,|$))/g) ?? []));
}

/** The keys that a binding or config may have, such as `messages.*.fold` and `order=strict`. */
export function keysOf(root: string, kind: 'binding' | 'config'): string[] {
  const schema = JSON.parse(readFileSync(join(root, `specs/${kind}.schema.json`), 'utf8')) as Schema;
  return distinct(schemaKeys(schema, '', [schema]));
}

interface Schema {
  readonly $ref?: string;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly additionalProperties?: Schema;
  readonly items?: Schema;
  readonly anyOf?: readonly Schema[];
  readonly oneOf?: readonly Schema[];
  readonly allOf?: readonly Schema[];
  readonly then?: Schema;
  readonly else?: Schema;
  readonly enum?: readonly unknown[];
}

/** `parents` starts with the root, and ends a cycle of references. */
function schemaKeys(schema: Schema, path: string, parents: readonly Schema[]): string[] {
  const below = (child: Schema | undefined, at: string): string[] =>
    typeof child !== 'object' || parents.includes(child) ? [] : schemaKeys(child, at, [...parents, child]);
  const under = (key: string): string => (path === '' ? key : `${path}.${key}`);
  const referenced = schema.$ref
    ?.split('/')
    .slice(1)
    .reduce((parent, key) => Reflect.get(parent ?? {}, key) as Schema, parents[0]);
  const alternatives = [schema.anyOf, schema.oneOf, schema.allOf].flatMap((list) => list ?? []);
  return [
    ...Object.entries(schema.properties ?? {}).flatMap(([key, child]) => [under(key), ...below(child, under(key))]),
    ...below(schema.additionalProperties, under('*')),
    ...[referenced, schema.items, schema.then, schema.else, ...alternatives].flatMap((child) => below(child, path)),
    ...(schema.enum ?? []).map((value) => `${path}=${String(value)}`),
  ];
}
