import type { DefinedError } from 'ajv';
import { isMap, isNode, isScalar, LineCounter, parseDocument, visit, type Document } from 'yaml';
import {
  editDistance,
  explainPastedYaml,
  withLineFeeds,
  type Diagnostic,
  type Read,
} from '../../core/base/diagnostics/index.ts';
import { configValidator } from './schema-validator.ts';
import type { Config } from './schema.ts';

export type ConfigPath = readonly (string | number)[];
type Problem = Pick<Diagnostic, 'code' | 'message' | 'hint'>;

/** A valid config, and a way to report an error at one of its keys. */
export interface ConfigFile {
  readonly config: Config;
  readonly errorAt: (path: ConfigPath, problem: Problem) => Diagnostic;
}

/** `value` is null if the file has errors. `reportPaths` is filled even then, so that stale reports can be removed. */
export interface ConfigRead extends Read<ConfigFile | null> {
  /** By key under `reports`. */
  readonly reportPaths: Readonly<Record<string, string>>;
}

/** Parses and validates the text of a config file. */
export function readConfig(source: string, file: string): ConfigRead {
  const text = withLineFeeds(source);
  const read = parseConfig(text, file);
  const diagnose = (corrected: string): readonly Diagnostic[] => parseConfig(corrected, file).diagnostics;
  return { ...read, diagnostics: explainPastedYaml({ text, file, code: 'CFG101' }, read.diagnostics, diagnose) };
}

function parseConfig(text: string, file: string): ConfigRead {
  const lineCounter = new LineCounter();
  const document = parseDocument(text, { lineCounter, prettyErrors: false, logLevel: 'error' });
  const errorAtOffset = (offset: number, problem: Problem): Diagnostic => {
    const { line, col } = lineCounter.linePos(offset);
    return { ...problem, severity: 'error', file, line: Math.max(1, line), column: Math.max(1, col) };
  };
  const errorAt: ConfigFile['errorAt'] = (path, problem) => errorAtOffset(offsetOf(document, path), problem);
  const reportPaths = Object.fromEntries(
    ['html', 'junit', 'sarif', 'markdown', 'svg', 'badge'].flatMap((name) => {
      const path = document.getIn(['reports', name]);
      return typeof path === 'string' ? [[name, path] as const] : [];
    }),
  );
  const failed = (diagnostics: readonly Diagnostic[]): ConfigRead => ({ value: null, diagnostics, reportPaths });

  const [syntaxError] = document.errors;
  if (syntaxError !== undefined) return failed([errorAtOffset(syntaxError.pos[0], invalidYaml(syntaxError.message))]);
  let config: unknown;
  try {
    config = document.toJS();
  } catch (error) {
    return failed([
      errorAtOffset(unresolvedAliasOffset(document), invalidYaml(String(error).replace(/^\w*Error: /, ''))),
    ]);
  }
  const validate = configValidator();
  // The schema uses only built-in keywords, so every error is a DefinedError.
  if (!validate(config)) return failed((validate.errors as DefinedError[]).map((error) => errorAt(...explain(error))));

  const { values = [], attributes = [] } = config.mask ?? {};
  const invalid = Object.entries({ values, attributes }).flatMap(([key, sources]) =>
    sources.flatMap((source, index) => expressionProblems(source).map((one) => errorAt(['mask', key, index], one))),
  );
  const errors = [...invalid, ...systemProblems(config).map((one) => errorAt(['conformance'], one))];
  if (errors.length > 0) return failed(errors);

  const [first, second] = ['trace', 'endpoint', 'command'].filter((key) => key in config);
  if (first === undefined || second === undefined) return { value: { config, errorAt }, diagnostics: [], reportPaths };
  const message = `"${first}" and "${second}" are both trace sources`;
  return failed([errorAt([second], { code: 'CFG104', message, hint: 'keep one of them' })]);
}

/** `conformance` describes a server or a system of nodes. */
function systemProblems({ conformance }: Config): readonly Problem[] {
  if (conformance === undefined) return [];
  const [server, nodes] = [
    ['target', 'endpoint', 'command'],
    ['nodes', 'client', 'fresh', 'faults', 'addresses', 'lists', 'setup', 'read', 'trace'],
  ].map((keys) => keys.find((key) => key in conformance));
  const hint = 'give the "target" of a control plane, or the "nodes" and the "client" of any other system';
  if (server !== undefined && nodes !== undefined)
    return [{ code: 'CFG104', message: `"${server}" and "${nodes}" describe two systems`, hint }];
  const missing = (nodes === undefined ? ['target'] : ['nodes', 'client']).filter((key) => !(key in conformance));
  return missing.map((key) => ({ code: 'CFG103', message: `"conformance" has no "${key}"`, hint }));
}

const invalidYaml = (reason: string): Problem => ({
  code: 'CFG101',
  message: `invalid YAML: ${reason}`,
  hint: 'check the indentation, and quote values that start with * or { or contain ": "',
});

function expressionProblems(source: string): readonly Problem[] {
  try {
    RegExp(source);
    return [];
  } catch (error) {
    const message = `invalid regular expression: ${String(error).replace(/^[^]*: /, '')}`;
    return [{ code: 'CFG103', message, hint: 'write it in single quotes, without slashes or flags' }];
  }
}

function explain(error: DefinedError): readonly [ConfigPath, Problem] {
  const path = error.instancePath
    .split('/')
    .slice(1)
    .map((part) => part.replaceAll('~1', '/').replaceAll('~0', '~'));
  // The failing part of CONFIG_SCHEMA.
  const schema = error.parentSchema as { description?: string; properties?: object };
  if (error.keyword === 'additionalProperties') {
    const key = error.params.additionalProperty;
    const known = Object.keys(schema.properties ?? {});
    const similar = known.find((name) => editDistance(name.toLowerCase(), key.toLowerCase()) <= 2);
    const hint = similar === undefined ? `valid keys: ${known.join(', ')}` : `did you mean "${similar}"?`;
    return [[...path, key], { code: 'CFG102', message: `unknown key "${key}"`, hint }];
  }
  const subject = path.length === 0 ? 'the config' : `"${path.join('.')}"`;
  if (isQuotedByMistake(error))
    return [path, { code: 'CFG103', message: `${subject} is in quotes, so it is a string`, hint: 'remove the quotes' }];
  const hint = schema.description ?? 'write a non-empty string, in quotes if it looks like a number';
  const fault = error.keyword === 'required' ? `has no "${error.params.missingProperty}"` : 'has an invalid value';
  return [path, { code: 'CFG103', message: `${subject} ${fault}`, hint }];
}

/** Whether the value is a string that spells the number or boolean that the schema asks for. */
function isQuotedByMistake({ keyword, data, schema }: DefinedError): boolean {
  if (typeof data !== 'string') return false;
  const allowed: readonly unknown[] = [schema].flat();
  if (keyword === 'enum' || keyword === 'const') return allowed.map(String).includes(data);
  if (keyword !== 'type') return false;
  if (/^(?:true|false)$/.test(data)) return allowed.includes('boolean');
  return /^\d+(?:\.\d+)?$/.test(data) && (allowed.includes('number') || allowed.includes('integer'));
}

/** The offset of a key or list item, or of its nearest ancestor that has one. */
function offsetOf(document: Document, path: ConfigPath): number {
  if (path.length === 0) return 0;
  const parent = document.getIn(path.slice(0, -1), true);
  const node = isMap(parent)
    ? parent.items.find(({ key }) => isScalar(key) && key.value === path.at(-1))?.key
    : document.getIn(path, true);
  return (isNode(node) ? node.range?.[0] : undefined) ?? offsetOf(document, path.slice(0, -1));
}

/** YAML reads an unquoted glob such as `*.md` as an alias, and reports it without a position. */
function unresolvedAliasOffset(document: Document): number {
  let offset: number | undefined;
  visit(document, {
    Alias: (_key, alias) => {
      if (alias.resolve(document) === undefined) offset ??= alias.range?.[0];
    },
  });
  return offset ?? 0;
}
