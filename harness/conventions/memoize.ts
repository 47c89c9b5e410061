const ENTRIES_MAX = 1_000;

/** Caches a function of text that repeats across spans. The cache is emptied when it is full. */
export function memoize<Result extends object | boolean | null>(
  compute: (text: string) => Result,
): (text: string) => Result {
  const cache = new Map<string, Result>();
  return (text) => {
    const known = cache.get(text);
    if (known !== undefined) return known;
    if (cache.size >= ENTRIES_MAX) cache.clear();
    const result = compute(text);
    cache.set(text, result);
    return result;
  };
}
