import { withSpacedWords } from '../../core/base/words/index.ts';
import { conventionOf } from '../../core/operations/index.ts';
import { printShape, type CallTree } from '../bind/index.ts';
import type { TraceEvent } from '../../core/trace/index.ts';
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
    if (isHeartbeat(events[root])) continue;
    const key = events[root]?.traceId ?? root;
    const request = requests.getOrInsertComputed(key, () => ({ roots: [], events: [] }));
    request.events.push(index);
    const kind = events[index]?.kind;
    if (root === index && kind !== 'reply' && (kind !== 'self' || causes.has(index))) request.roots.push(index);
  }
  return [...requests.values()].flatMap((request) => (request.roots.length > 0 ? [withEntry(events, request)] : []));
}

/**
 * Whether a stream message is housekeeping, such as a ping, and so is not drawn. MCP notifications are drawn although
 * `check` treats them as housekeeping, because they are steps of that protocol.
 */
const isHeartbeat = (event: TraceEvent | undefined): boolean =>
  event?.span?.stream === 'message' &&
  event.span.isHousekeeping === true &&
  !(conventionOf(event.span).name === 'mcp' && event.label.startsWith('notifications/'));

/** Finds the root through which a request entered. It may have a missing parent itself, if the caller sent no spans. */
function withEntry(events: CallTree['events'], request: Pick<Request, 'roots' | 'events'>): Request {
  const isOrphan = (root: number): boolean => events[root]?.span?.gap === 'missing-parent';
  const known = request.roots.filter((root) => !isOrphan(root));
  const roots = known.length > 0 ? known : request.roots.slice(0, 1);
  return {
    events: request.events,
    roots,
    entry: roots[0] ?? -1,
    orphans: request.roots.filter((root) => isOrphan(root) && root !== roots[0]),
  };
}

/** Groups requests by their first message, the most frequent first. */
export function entryPointsOf({ events, shapes }: CallTree, requests: readonly Request[]): readonly EntryPoint[] {
  const entries = new Map<string, EntryPoint>();
  for (const request of requests) {
    const [event, shape] = [events[request.entry], shapes[request.entry]];
    if (event === undefined || shape === undefined) continue;
    const key = [event.from, event.to, printShape(shape)].join('\0');
    const label = printShape(shape, (name) => `{${name}}`);
    entries.getOrInsertComputed(key, () => ({ receiver: event.to, label, requests: [] })).requests.push(request);
  }
  return [...entries.values()].sort((a, b) => b.requests.length - a.requests.length);
}

/** The requests of other entry points that the first arrow of this one matches, as `/users/{id}` matches `/users/me`. */
export function alsoMatchedBy(
  { events, shapes }: CallTree,
  own: EntryPoint,
  entries: readonly EntryPoint[],
): readonly Request[] {
  const firstOf = ({ requests }: EntryPoint): number => requests[0]?.entry ?? -1;
  const pattern = shapes[firstOf(own)];
  const isMatched = (other: EntryPoint): boolean => {
    const { method, tokens = [] } = shapes[firstOf(other)] ?? {};
    return (
      other.receiver === own.receiver &&
      events[firstOf(other)]?.from === events[firstOf(own)]?.from &&
      method === pattern?.method &&
      tokens.length === pattern?.tokens.length &&
      pattern.tokens.every(({ text, variable }, at) => variable !== undefined || text === tokens[at]?.text)
    );
  };
  return entries.flatMap((other) => (other !== own && isMatched(other) ? other.requests : []));
}

const NAME_LENGTH_MAX = 60;

const slug = (text: string): string =>
  (
    withSpacedWords(text)
      .slice(0, NAME_LENGTH_MAX)
      .toLowerCase()
      .match(/[\p{L}\p{N}]+/gu) ?? ['request']
  ).join('-');

/** A distinct file name without extension for each entry point: `post-checkout`, with the service first if needed. */
export function fileNamesOf<Entry extends Pick<EntryPoint, 'receiver' | 'label'>>(
  entries: readonly Entry[],
): ReadonlyMap<Entry, string> {
  const namesakes = Map.groupBy(entries, ({ label }) => slug(label));
  const taken = new Set<string>();
  return new Map(
    entries.map((entry) => {
      const base = slug(
        namesakes.get(slug(entry.label))?.length === 1 ? entry.label : `${entry.receiver} ${entry.label}`,
      );
      let name = base;
      for (let count = 2; taken.has(name); count += 1) name = `${base}-${count}`;
      taken.add(name);
      return [entry, name];
    }),
  );
}
