/** The option that says which field of a record is which: `--field`, and `fields` in the config and the library. */
import { pick } from '../../base/collections/index.ts';
import {
  compileExpression,
  ExpressionErrors,
  foldValueName,
  namesRead,
  type CompiledExpression,
  type ExpressionScope,
} from '../../contract/index.ts';
import { FIELD_KEYS, ROLES, type FieldMap } from './field-keys.ts';
import type { Role } from './fields.ts';
import { joinTime, timePartsIn, type TimePart } from './time-parts.ts';

/** One entry of a `FieldMap`. */
export interface MappedField {
  readonly key: string;
  readonly role: Role;
  readonly source: string;
  /** For a record that has no field with the name `source`. */
  readonly expression: CompiledExpression | undefined;
  /** The fields that together hold a time, as in `ts.sec + ts.nsec`. */
  readonly parts?: readonly TimePart[] | undefined;
  /** Why `source` can only be the name of a field. */
  readonly syntaxError: string | undefined;
  /** The names of the fields that it uses, as `celName` writes them. */
  readonly reads: readonly string[];
}

/** The flattened fields of a record. */
interface FlatRecord {
  readonly names: readonly string[];
  readonly values: readonly unknown[];
  readonly texts: readonly string[];
}

const PATH = /^(?!true$)[\w.]*$/;

/** Why this cannot be an entry of a `FieldMap`. */
export function problemOfField(key: string, source: unknown): string | undefined {
  if (!FIELD_KEYS.includes(key)) return `${JSON.stringify(key)} is not one of ${FIELD_KEYS.join(', ')}`;
  return typeof source === 'string' ? undefined : `the value for ${key} must be a string`;
}

/** Compiles the valid entries. */
export const compileFields = (fields: FieldMap): readonly MappedField[] =>
  Object.entries(ROLES).flatMap(([key, role]) => {
    const source: unknown = Reflect.get(fields, key);
    if (typeof source !== 'string') return [];
    const parts = role === 'time' ? timePartsIn(source) : undefined;
    return [{ key, role, source, ...(parts === undefined ? compileSource(source) : sourceOfParts(parts)) }];
  });

/** Says that a field has no role by its name, in any spelling. */
export const valueField = (name: string): MappedField => ({
  key: foldValueName(name),
  role: 'value',
  source: '',
  expression: undefined,
  syntaxError: undefined,
  reads: [],
});

/** Whether a field is one of those that `valueField` has named. */
export const isValueField = (name: string, mapped: readonly MappedField[]): boolean =>
  mapped.some(({ role, key }) => role === 'value' && key === foldValueName(name));

const sourceOfParts = (parts: readonly TimePart[]): Omit<MappedField, 'key' | 'role' | 'source'> => ({
  parts,
  expression: undefined,
  syntaxError: undefined,
  reads: parts.map(({ name }) => celName(name)),
});

function compileSource(source: string): Pick<MappedField, 'expression' | 'syntaxError' | 'reads'> {
  const path = { expression: undefined, syntaxError: undefined, reads: [celName(source)] };
  if (PATH.test(source)) return path;
  const expression = compileExpression(source);
  if ('error' in expression) return { ...path, syntaxError: expression.error };
  return { ...path, expression, reads: [...path.reads, ...namesRead(source).map(({ name }) => name)] };
}

/** A field's name in an expression: `Source Port` is `Source_Port`, and `@timestamp` is `_timestamp`. */
export const celName = (name: string): string => name.replace(/[^\w.]|\.$/g, '_');

/** Whether a mapped field uses the field with this name. */
export const readsField = ({ reads }: MappedField, name: string): boolean =>
  reads.some((read) => `${celName(name)}.`.startsWith(`${read}.`));

/** The text of each mapped field in a record, which is empty if it has none. */
export function valuesOf(
  mapped: readonly MappedField[],
  record: FlatRecord,
): { readonly found: readonly (readonly [Role, string])[]; readonly failure: string | undefined } {
  let scope: ExpressionScope | undefined;
  let failure: string | undefined;
  const found = mapped.map(({ role, source, expression, parts }) => {
    if (parts !== undefined)
      return [role, joinTime(parts, (name) => record.texts[record.names.indexOf(name)] ?? '')] as const;
    const at = source === '' ? -1 : record.names.indexOf(source);
    if (at >= 0) return [role, record.texts[at] ?? ''] as const;
    if (expression === undefined) return [role, ''] as const;
    const value = expression.value((scope ??= scopeOf(record)));
    if (value === undefined) failure ??= failureOf(expression, scope);
    return [role, String(value ?? '').trim()] as const;
  });
  return { found, failure };
}

/** A blank cell is an absent field. */
function scopeOf({ names, values, texts }: FlatRecord): ExpressionScope {
  const attributes: Record<string, unknown> = {};
  names.forEach((name, at) => {
    if (texts[at] !== '') attributes[celName(name)] = TEXT_FIELDS.has(name) ? texts[at] : values[at];
  });
  // Expressions read these names from the event itself, and treat one that is undefined as missing.
  return { ...pick(attributes, [...TEXT_FIELDS, 'seq', 'status', 'time']), attributes } as unknown as ExpressionScope;
}

const TEXT_FIELDS: ReadonlySet<string> = new Set(['from', 'to', 'kind', 'label']);

/** Undefined if the expression has no value only because a field is missing. */
function failureOf(expression: CompiledExpression, scope: ExpressionScope): string | undefined {
  const errors = new ExpressionErrors();
  errors.collect(() => expression.value(scope));
  const failed = errors.remarks().find(({ kind }) => kind === 'failed');
  return failed && `${expression.text} fails on it: ${/on some events \(([^]*)\), so/.exec(failed.text)?.[1]}`;
}
