import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** The names that programs and scripts of users may depend on. */
export type Interface = Record<
  'entries' | 'exports' | 'flags' | 'bindingKeys' | 'configKeys' | 'diagnosticCodes',
  readonly string[]
>;

type Help = (...args: string[]) => Promise<string>;

/** Reads the interface of a checkout. `help` returns what its CLI prints. */
export async function interfaceOf(root: string, help: Help): Promise<Interface> {
  const files = readdirSync(root + '/harness', { recursive: true, encoding: 'utf8' }).map((file) => `harness/${file}`);
  const read = (file: string): string => readFileSync(join(root, file), 'utf8');
  const keysOf = (name: string): string[] => {
    if (!readdirSync(join(root, 'specs')).includes(name)) return [];
    const schema = JSON.parse(read(`specs/${name}`)) as Schema;
    return distinct(schemaKeys(schema, '', [schema]));
  };
  const sources = files.filter((file) => file.endsWith('.ts') && !/\.test\.ts$|\/test(?:ing|data)\//.test(file));
  return {
    entries: Object.keys((JSON.parse(read('package.json')) as { exports: object }).exports),
    exports: exportsOf(read('harness/index.ts')),
    flags: await flagsOf(help),
    bindingKeys: keysOf('binding.schema.json'),
    configKeys: keysOf('config.schema.json'),
    diagnosticCodes: distinct(sources.flatMap((file) => read(file).match(/\b(?!SHA|RFC)[A-Z]{3}\d{3}\b/g) ?? [])),
  };
}

const distinct = (names: readonly string[]): string[] => [...new Set(names)].sort();

/** Such as `check` and `type Trace`. */
const exportsOf = (source: string): string[] =>
  distinct(
    [...source.matchAll(/^export (type )?\{([^}]*)\}/gm)].flatMap(([, type = '', list = '']) =>
      (list.match(/(?:type )?\w+(?=\s*(?:,|$))/g) ?? []).map((name) => type + name),
    ),
  );

/** Such as `check --json`. */
async function flagsOf(help: Help): Promise<string[]> {
  const flags: string[] = [];
  for (const command of (await help('--help')).match(/(?<=^ {2})(?!help )[a-z]+(?= \[options\]| {2})/gm) ?? []) {
    const text = (await help(command, '--help')) + (await help(command, '--help-all'));
    for (const flag of text.match(/(?<=^ {2}(?:-\w, )?)--?[\w-]+/gm) ?? []) flags.push(`${command} ${flag}`);
  }
  return distinct(flags);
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

/** Such as `messages.*.fold` and `order=strict`. `parents` starts with the root, and ends a cycle of references. */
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
