import type { CallTree } from '../bind/index.ts';

/**
 * Finds the calls that a service makes once per request, but under varying parents: it makes them while handling
 * whichever of several messages arrives last. Drawn below each of those messages, they would appear many times and be
 * optional everywhere.
 */
export function sharedWorkOf(
  { nodeOf }: CallTree,
  requests: readonly { readonly events: readonly number[] }[],
): ReadonlySet<number> {
  const calls = new Map<string, { readonly index: number; readonly nodes: ReadonlySet<unknown> }[]>();
  for (const { events } of requests) {
    const nodes = new Set(events.map((index) => nodeOf.get(index)));
    for (const index of events) {
      const { from, to, kind, text, parent = null } = nodeOf.get(index) ?? {};
      if (kind !== 'call' || parent === null) continue;
      calls.getOrInsertComputed([from, to, text].join('\0'), () => []).push({ index, nodes });
    }
  }
  const shared = [...calls.values()].filter((own) => {
    const parents = [...new Set(own.flatMap(({ index }) => nodeOf.get(index)?.parent ?? []))];
    const isOnceEach = own.length === requests.length && new Set(own.map(({ nodes }) => nodes)).size === own.length;
    return isOnceEach && parents.length > 1 && own.every(({ nodes }) => parents.every((one) => nodes.has(one)));
  });
  return new Set(shared.flat().map(({ index }) => index));
}
