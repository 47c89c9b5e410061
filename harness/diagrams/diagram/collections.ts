/** Grouping and searching, for the code that reads, prints and compiles diagrams. */

export { append, groupBy } from '../../base/collections/index.ts';

/** Counts the leading values that satisfy a predicate, by binary search. Those values must all come first. */
export function countWhile<Value>(sorted: readonly Value[], holds: (value: Value) => boolean): number {
  let [low, high] = [0, sorted.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    const value = sorted[middle];
    if (value !== undefined && holds(value)) low = middle + 1;
    else high = middle;
  }
  return low;
}
