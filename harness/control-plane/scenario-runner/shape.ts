/** Compares parsed JSON with a declared shape. The models of the settled state and of the API are written in shapes. */
import { fieldAt } from './field-at.ts';

/** A test of one value, and the words for what it wants. */
export class Rule {
  readonly wanted: string;
  readonly accepts: (value: unknown) => boolean;

  constructor(wanted: string, accepts: (value: unknown) => boolean) {
    this.wanted = wanted;
    this.accepts = accepts;
  }
}

/**
 * What a value must look like. An object may have more fields than its shape, and `undefined` allows anything. A list
 * needs the same length. If the value is a list and the shape an object, its keys select entries by `type` or `name`.
 */
export type Shape = Rule | RegExp | string | number | boolean | undefined | readonly Shape[] | Fields;
export interface Fields {
  readonly [field: string]: Shape;
}

export const ABSENT = new Rule('absent', (value) => value === undefined || value === null);
export const TEXT = new Rule('a text', (value) => typeof value === 'string' && value !== '');
export const TIME = new Rule('a time', (value) => /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ$/.test(String(value)));
export const oneOf = (...values: readonly unknown[]): Rule =>
  new Rule(values.join(' or '), (value) => values.includes(value));

/** The shape that accepts a part of another object. */
export const sameAs = (object: unknown, ...path: readonly (string | number)[]): Shape =>
  // Parsed JSON is a shape, apart from `null`, which `differences` treats like `undefined`.
  fieldAt(object, ...path) as Shape;

export interface Difference {
  readonly path: string;
  /** The field is not there at all, so the system may not implement it. */
  readonly isMissing: boolean;
  /** `status.phase is "Pending", but should be "Running"`. */
  readonly text: string;
}

const LISTED_MAX = 5;
const TEXT_MAX = 200;

/** Describes a value or a shape by what identifies it, so that a message never shows a piece of JSON. */
function inWords(value: unknown): string {
  if (value === undefined || value === null) return 'missing';
  if (typeof value === 'string' && value.length > TEXT_MAX)
    return `a text of ${value.length} characters that starts with ${JSON.stringify(value.slice(0, TEXT_MAX / 2))}`;
  if (typeof value !== 'object') return JSON.stringify(value);
  const entries = Array.isArray(value) ? value.map(identityOf) : Object.keys(value);
  const more = entries.length > LISTED_MAX ? ` and ${entries.length - LISTED_MAX} more` : '';
  const listed = entries.slice(0, LISTED_MAX).join(', ') + more;
  if (!Array.isArray(value)) return entries.length === 0 ? 'an empty object' : `an object with the fields ${listed}`;
  if (entries.length === 0) return 'an empty list';
  return `a list of ${entries.length}${entries.includes('') ? '' : ` (${listed})`}`;
}

/** `ADDED web` for a watch event, `web` for an object, and the field for the cause of an error. */
const identityOf = (entry: unknown): string =>
  [['type'], ['object', 'metadata', 'name'], ['metadata', 'name'], ['name'], ['field'], []]
    .map((path) => fieldAt(entry, ...path))
    .filter((part) => typeof part === 'string')
    .join(' ');

const patternInWords = ({ source }: RegExp): string => source.replaceAll('.*', '…').replaceAll('\\/', '/');

/** The fields of the value that do not have their shape. */
export function differences(value: unknown, shape: Shape | null, path = ''): readonly Difference[] {
  const unless = (isRight: boolean, wanted: string): Difference[] => {
    if (isRight) return [];
    const isMissing = ABSENT.accepts(value);
    return [{ path, isMissing, text: `${path || 'the body'} is ${inWords(value)}, but should be ${wanted}` }];
  };
  if (shape === undefined || shape === null) return [];
  if (shape instanceof Rule) return unless(shape.accepts(value), shape.wanted);
  if (shape instanceof RegExp)
    return unless(typeof value === 'string' && shape.test(value), `a text like "${patternInWords(shape)}"`);
  // Kubernetes leaves out a field that is 0, false or empty.
  if (typeof shape !== 'object')
    return unless(value === shape || (value === undefined && !shape), JSON.stringify(shape));
  const entries = Object.entries<Shape>(shape as Fields);
  if (Array.isArray(shape) && (!Array.isArray(value) || value.length !== shape.length))
    return unless(false, inWords(shape));
  const partOf = (key: string): unknown =>
    Array.isArray(value) && !Array.isArray(shape)
      ? value.find((one) => (fieldAt(one, 'type') ?? fieldAt(one, 'name')) === key)
      : fieldAt(value, key);
  const found = entries.flatMap(([key, part]) => differences(partOf(key), part, path === '' ? key : `${path}.${key}`));
  const first = found[0]?.path.slice(path === '' ? 0 : path.length + 1);
  return ABSENT.accepts(value) ? unless(first === undefined, `present, with ${first ?? ''}`) : found;
}
