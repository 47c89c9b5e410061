/** Adds a value to the group with this name. */
export function append<Name, Value>(groups: Map<Name, Value[]>, name: Name, value: Value): void {
  const group = groups.get(name);
  if (group === undefined) groups.set(name, [value]);
  else group.push(value);
}

/** The groups of `Map.groupBy` without their keys. */
export const groupsOf = <Value>(values: readonly Value[], keyOf: (value: Value) => unknown): [Value, ...Value[]][] =>
  // A group is only made for a value, so none is empty.
  [...Map.groupBy(values, keyOf).values()] as [Value, ...Value[]][];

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

/** An object with those of these keys that `source` has. */
export const pick = <Source extends object, Key extends keyof Source>(
  source: Source,
  keys: readonly Key[],
): Pick<Source, Key> =>
  // A key that is left out is optional in `Source` too.
  Object.fromEntries(keys.filter((key) => key in source).map((key) => [key, source[key]])) as Pick<Source, Key>;

/** Enough for the statements of one batch of events, which several steps read in turn. */
const MEMOIZED_MAX = 2_500;

/** Caches a function of text that repeats across events. The cache is emptied when it is full. */
export function memoize<Result extends object | string | boolean | null>(
  compute: (text: string) => Result,
): (text: string) => Result {
  const cache = new Map<string, Result>();
  return (text) => {
    const known = cache.get(text);
    if (known !== undefined) return known;
    if (cache.size >= MEMOIZED_MAX) cache.clear();
    const result = compute(text);
    cache.set(text, result);
    return result;
  };
}
