const SHARED_ENTRIES_MAX = 8192;
/** The most results for one shared value, which are searched one by one. */
const VARIANTS_MAX = 16;

/**
 * Caches a function of a value that many spans share, such as their attributes, and of up to three further arguments.
 * Only a frozen value counts as shared. Results are shared too, so they must not be modified.
 */
export function memoizeShared<Shared extends object, Result, A = void, B = void, C = void>(
  compute: (shared: Shared, a: A, b: B, c: C) => Result,
): (shared: Shared, a: A, b: B, c: C) => Result {
  const cache = new Map<Shared, { readonly a: A; readonly b: B; readonly c: C; readonly result: Result }[]>();
  let entries = 0;
  return (shared, a, b, c) => {
    const variants = cache.get(shared);
    if (variants !== undefined)
      for (const known of variants) if (known.a === a && known.b === b && known.c === c) return known.result;
    const result = compute(shared, a, b, c);
    if (variants === undefined ? !Object.isFrozen(shared) : variants.length === VARIANTS_MAX) return result;
    if (variants?.push({ a, b, c, result }) === undefined) cache.set(shared, [{ a, b, c, result }]);
    if (++entries % SHARED_ENTRIES_MAX === 0) cache.clear();
    return result;
  };
}

/** Freezes `derived` if `source` is shared, so that functions of it are cached too. */
export const sharedLike = <Derived extends object>(source: object, derived: Derived): Readonly<Derived> =>
  Object.isFrozen(source) ? Object.freeze(derived) : derived;

/** Caches a function that combines two values, if both are shared. Its result is then shared too. */
export function memoizeSharedPair<Value extends object>(
  combine: (one: Value, other: Value) => Value,
): (one: Value, other: Value) => Value {
  const cached = memoizeShared((one: Value, other: Value) => sharedLike(one, combine(one, other)));
  return (one, other) => (Object.isFrozen(other) ? cached(one, other) : combine(one, other));
}
