/** Of values that are sorted so that those of which it holds come first: how many these are. */
export function countWhile<Value>(sorted: readonly Value[], holds: (value: Value) => boolean): number {
  let [low, high] = [0, sorted.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (holds(sorted[middle] as Value)) low = middle + 1;
    else high = middle;
  }
  return low;
}
