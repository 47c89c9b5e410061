/** Remembers the results of a function of one or two arguments, which are compared by identity. */
export function memoized<Args extends readonly [unknown, unknown?], Result>(
  compute: (...args: Args) => Result,
): (...args: Args) => Result {
  const results = new Map<unknown, Map<unknown, { readonly result: Result }>>();
  return (...args) => {
    const own = results.getOrInsertComputed(args[0], () => new Map<unknown, { readonly result: Result }>());
    return own.getOrInsertComputed(args[1], () => ({ result: compute(...args) })).result;
  };
}
