/**
 * Appends ` (2)`, ` (3)` and so on to repeated names. Masking can make different instance keys equal, and so can an
 * output format: `asWritten` gives a name as it will be written.
 */
export function withUniqueNames<T extends { readonly name: string }>(
  items: readonly T[],
  asWritten = (name: string): string => name,
): readonly T[] {
  const uses = new Map<string, number>();
  return items.map((item) => {
    const base = asWritten(item.name);
    let { name } = item;
    let count = uses.get(base) ?? 1;
    while (uses.has(asWritten(name))) name = `${item.name} (${++count})`;
    uses.set(asWritten(name), 1).set(base, count);
    return { ...item, name };
  });
}
