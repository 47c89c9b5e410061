// Adds the public types of a checkout to types.json. Usage: npx tsx tests/releases/type-fields.ts CHECKOUT
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import ts from 'typescript';

const ENTRIES = { library: 'harness/index.ts', matchers: 'harness/matcher/index.ts' };
const FILE = join(import.meta.dirname, 'types.json');

const [checkout] = process.argv.slice(2);
assert.ok(checkout !== undefined, 'usage: type-fields.ts CHECKOUT');
const root = resolve(checkout);
const program = ts.createProgram(
  Object.values(ENTRIES).map((file) => join(root, file)),
  { strict: true, module: ts.ModuleKind.NodeNext, lib: ['lib.es2023.d.ts'], types: [] },
);
const checker = program.getTypeChecker();

/** A type with the way to it from an export, such as `library.RunVerdict specs`. */
type Reached = readonly [path: string, type: ts.Type];

function exportsOf(entry: string, file: string): Reached[] {
  const source = program.getSourceFile(join(root, file));
  const module = source && checker.getSymbolAtLocation(source);
  if (module === undefined) return [];
  return checker.getExportsOfModule(module).map((one) => {
    const symbol = one.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(one) : one;
    const isType = (symbol.flags & ts.SymbolFlags.Type) !== 0;
    return [`${entry}.${one.name}`, isType ? checker.getDeclaredTypeOfSymbol(symbol) : checker.getTypeOfSymbol(symbol)];
  });
}

/** The alternatives of a type, looking through arrays and promises. */
function alternativesOf(type: ts.Type): ts.Type[] {
  if (type.isUnion()) return type.types.flatMap(alternativesOf);
  const isWrapper = checker.isArrayType(type) || type.getSymbol()?.name === 'Promise';
  return isWrapper ? checker.getTypeArguments(type as ts.TypeReference).flatMap(alternativesOf) : [type];
}

const isOurs = ({ name, declarations = [] }: ts.Symbol): boolean =>
  /^[a-z]\w*$/i.test(name) && declarations.some((one) => one.getSourceFile().fileName.startsWith(`${root}/harness`));

/** The fields of a type. Those of a function are the positions of its parameters, and `()` for its result. */
const fieldsOf = (type: ts.Type): Reached[] => [
  ...type
    .getProperties()
    .filter(isOurs)
    .map((field): Reached => [field.name, checker.getTypeOfSymbol(field)]),
  ...type
    .getCallSignatures()
    .slice(-1)
    .flatMap((call): Reached[] => [
      ...call.parameters.map((one, at): Reached => [String(at), checker.getTypeOfSymbol(one)]),
      ['()', call.getReturnType()],
    ]),
];

const stored = JSON.parse(readFileSync(FILE, 'utf8')) as Record<string, string>;
const seen = new Set<ts.Type>();

/** Stores the fields and string values of a type on the first visit, and returns the fields. */
function visit([path, type]: Reached): Reached[] {
  const alternatives = alternativesOf(type).filter((one) => !seen.has(one));
  for (const one of alternatives) if (!one.isStringLiteral()) seen.add(one);
  const fields = alternatives.flatMap(fieldsOf);
  const values = alternatives.flatMap((one) => (one.isStringLiteral() ? `=${one.value}` : []));
  const names = new Set([...(stored[path]?.split('|') ?? []), ...fields.map(([name]) => name), ...values]);
  if (names.size > 0) stored[path] = [...names].join('|');
  return fields.map(([name, field]) => [`${path} ${name}`, field]);
}

let level = Object.entries(ENTRIES).flatMap(([entry, file]) => exportsOf(entry, file));
while (level.length > 0) level = level.flatMap(visit);
writeFileSync(FILE, `${JSON.stringify(stored, Object.keys(stored).sort(), 2)}\n`);
