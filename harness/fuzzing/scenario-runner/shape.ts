/** Compares parsed JSON with a declared shape. The models of the settled state and of the API are written in shapes. */
import { fieldAt } from './user-client.ts';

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

/** The fields of the value that do not have their shape. */
export function differences(value: unknown, shape: Shape | null, path = ''): readonly Difference[] {
  const unless = (isRight: boolean, wanted: string): Difference[] => {
    if (isRight) return [];
    const isMissing = ABSENT.accepts(value);
    const found = isMissing ? 'missing' : JSON.stringify(value).slice(0, 200);
    return [{ path, isMissing, text: `${path || 'it'} is ${found}, but should be ${wanted}` }];
  };
  if (shape === undefined || shape === null) return [];
  if (shape instanceof Rule) return unless(shape.accepts(value), shape.wanted);
  if (shape instanceof RegExp) return unless(typeof value === 'string' && shape.test(value), `like ${String(shape)}`);
  // Kubernetes leaves out a field that is 0, false or empty.
  if (typeof shape !== 'object')
    return unless(value === shape || (value === undefined && !shape), JSON.stringify(shape));
  const entries = Object.entries<Shape>(shape as Fields);
  if (Array.isArray(shape) && (!Array.isArray(value) || value.length !== shape.length))
    return unless(false, `a list of ${shape.length}`);
  const partOf = (key: string): unknown =>
    Array.isArray(value) && !Array.isArray(shape)
      ? value.find((one) => (fieldAt(one, 'type') ?? fieldAt(one, 'name')) === key)
      : fieldAt(value, key);
  const found = entries.flatMap(([key, part]) => differences(partOf(key), part, path === '' ? key : `${path}.${key}`));
  return ABSENT.accepts(value) ? unless(found.length === 0, 'present') : found;
}
