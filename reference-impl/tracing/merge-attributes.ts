import type { Attributes } from './types.ts';

/**
 * Merges two sets of attributes; the second wins. With `{ ...first, ...second }`, Node 20 can give every result its own
 * hidden class, which slows each later read.
 */
export function mergeAttributes(first: Attributes | undefined, second: Attributes | undefined): Attributes {
  return Object.assign({}, first, second);
}
