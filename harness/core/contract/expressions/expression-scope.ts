/** The value of an event attribute. */
export type ExpressionValue = string | number | boolean;

/** The event fields that an expression can read. Every trace event has this shape. */
export interface ExpressionScope {
  readonly seq: number;
  readonly from: string;
  readonly to: string;
  readonly kind: string;
  readonly label: string;
  readonly status?: number;
  readonly time?: number;
  readonly traceId?: string;
  readonly attributes?: Readonly<Record<string, ExpressionValue>>;
}

/** Reads one name; undefined where the event has no such value. */
export type Reader = (scope: ExpressionScope) => ExpressionValue | undefined;

const FIELDS: ReadonlyMap<string, Reader> = new Map<string, Reader>([
  ['seq', (scope) => scope.seq],
  ['from', (scope) => scope.from],
  ['to', (scope) => scope.to],
  ['kind', (scope) => scope.kind],
  ['label', (scope) => scope.label],
  ['status', (scope) => scope.status],
  ['time', (scope) => scope.time],
  ['traceId', (scope) => scope.attributes?.traceId ?? scope.traceId],
]);

/** Whether a name is that of a field of the event, and not of an attribute. */
export const isEventField = (name: string): boolean => FIELDS.has(name);

const isValue = (value: unknown): value is ExpressionValue =>
  typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean';

/** A field of the event, else the attribute of exactly this dotted name. */
export function readerOf(name: string): Reader {
  const field = FIELDS.get(name);
  if (field !== undefined) return field;
  return (scope) => {
    // The type test also keeps inherited names (`constructor`) from being attributes.
    const value: unknown = scope.attributes?.[name];
    return isValue(value) ? value : undefined;
  };
}

/** CEL distinguishes 1 from 1.0 and JSON does not, so a number without a fraction is an int. */
export const toCelValue = (value: unknown): unknown => (Number.isSafeInteger(value) ? BigInt(Number(value)) : value);

/** Whether a value is an integer beyond 2^53, which attributes hold as a decimal string. */
export const isLargeInteger = (value: unknown): boolean =>
  typeof value === 'string' && /^-?[1-9]\d{15,19}$/.test(value) && !Number.isSafeInteger(Number(value));

/** The list that an attribute holds as JSON text, or the map of the attributes under a prefix, or else the plain value. */
export function collectionOf(scope: ExpressionScope, name: string, value: ExpressionValue | undefined): unknown {
  if (value === undefined) return attributesUnder(scope, `${name}.`);
  if (value === OBJECT || value === LIST) return bodyPartOf(scope, name, value);
  if (typeof value !== 'string' || !value.startsWith('[')) return toCelValue(value);
  try {
    return JSON.parse(value, (_key, element: unknown) => toCelValue(element));
  } catch {
    return value;
  }
}

/**
 * The values that mark an object or a list in an HTTP body. Its fields and elements are separate attributes, whose
 * names extend the name of the marker.
 */
const [OBJECT, LIST] = ['{…}', '[…]'];

function bodyPartOf({ attributes = {} }: ExpressionScope, root: string, marker: string): unknown {
  const create = (value: unknown): unknown => (value === OBJECT ? new Map() : value === LIST ? [] : toCelValue(value));
  const parts = new Map([[root, create(marker)]]);
  // Sorting by length puts parents first.
  const names = Object.keys(attributes).filter((name) => name.startsWith(`${root}.`));
  for (const name of names.sort((one, other) => one.length - other.length)) {
    // A key may itself contain dots.
    let dot = name.lastIndexOf('.');
    while (dot > root.length && typeof parts.get(name.slice(0, dot)) !== 'object') dot = name.lastIndexOf('.', dot - 1);
    const [parent, key, part] = [parts.get(name.slice(0, dot)), name.slice(dot + 1), create(attributes[name])];
    parts.set(name, part);
    if (isBranch(parent)) parent.set(key, part);
    else if (Array.isArray(parent) && Number(key) < names.length) parent[Number(key)] = part;
  }
  return parts.get(root);
}

type Branch = Map<string, unknown>;
const isBranch = (value: unknown): value is Branch => value instanceof Map;

function attributesUnder({ attributes = {} }: ExpressionScope, prefix: string): Branch | undefined {
  const root: Branch = new Map();
  for (const [name, value] of Object.entries(attributes))
    if (name.startsWith(prefix)) insert(root, name.slice(prefix.length).split('.'), value);
  return root.size === 0 ? undefined : root;
}

function insert(root: Branch, path: readonly string[], value: ExpressionValue): void {
  let branch = root;
  for (const name of path.slice(0, -1)) {
    const next = branch.get(name);
    const child = isBranch(next) ? next : new Map<string, unknown>();
    branch.set(name, child);
    branch = child;
  }
  const leaf = path.at(-1) ?? '';
  // Given both `k8s.pod` and `k8s.pod.name`, the map holds the longer name.
  if (!isBranch(branch.get(leaf))) branch.set(leaf, toCelValue(value));
}
