import { printShape, type CallTree } from '../scaffold/index.ts';
import type { Request } from './discover.ts';

/** The requests that start with the same message. */
export interface EntryPoint {
  readonly receiver: string;
  /** The first message, with `{id}` for each ID. */
  readonly label: string;
  readonly requests: Request[];
}

/** Groups the events of a trace by trace ID, or else by call tree. */
export function requestsOf({ events, roots, parents }: CallTree): readonly Request[] {
  const requests = new Map<string | number, { readonly roots: number[]; readonly events: number[] }>();
  const causes = new Set(parents);
  for (const [index, root] of roots.entries()) {
    const key = events[root]?.traceId ?? root;
    const request = requests.get(key) ?? { roots: [], events: [] };
    requests.set(key, request);
    request.events.push(index);
    const kind = events[index]?.kind;
    if (root === index && kind !== 'reply' && (kind !== 'self' || causes.has(index))) request.roots.push(index);
  }
  return [...requests.values()].filter((request) => request.roots.length > 0);
}

/** Groups requests by their first message, the most frequent first. */
export function entryPointsOf({ events, shapes }: CallTree, requests: readonly Request[]): readonly EntryPoint[] {
  const entries = new Map<string, EntryPoint>();
  for (const request of requests) {
    const [first = -1] = request.roots;
    const [event, shape] = [events[first], shapes[first]];
    if (event === undefined || shape === undefined) continue;
    const key = [event.from, event.to, printShape(shape)].join('\0');
    const entry = entries.get(key) ?? {
      receiver: event.to,
      label: printShape(shape, (name) => `{${name}}`),
      requests: [],
    };
    entries.set(key, entry);
    entry.requests.push(request);
  }
  return [...entries.values()].sort((a, b) => b.requests.length - a.requests.length);
}

const NAME_LENGTH_MAX = 60;

const slug = (text: string): string =>
  (
    text
      .replace(/(\p{Ll})(\p{Lu})/gu, '$1 $2')
      .slice(0, NAME_LENGTH_MAX)
      .toLowerCase()
      .match(/[\p{L}\p{N}]+/gu) ?? ['request']
  ).join('-');

/** A distinct file name without extension for each entry point: `post-checkout`, with the service first if needed. */
export function fileNamesOf(entries: readonly EntryPoint[]): ReadonlyMap<EntryPoint, string> {
  const counts = new Map<string, number>();
  for (const { label } of entries) counts.set(slug(label), (counts.get(slug(label)) ?? 0) + 1);
  const taken = new Set<string>();
  return new Map(
    entries.map((entry) => {
      const base = slug(counts.get(slug(entry.label)) === 1 ? entry.label : `${entry.receiver} ${entry.label}`);
      let name = base;
      for (let count = 2; taken.has(name); count += 1) name = `${base}-${count}`;
      taken.add(name);
      return [entry, name];
    }),
  );
}
