import type { SourcedEvent } from '../../../../core/trace/index.ts';

/** The events of a trace as a tree. Unlike their order in the trace, this does not depend on how concurrent calls interleave. */
export interface TreeOrder {
  /** The positions of the events in depth-first order: each call, its reply, and then its nested calls. */
  readonly positions: readonly number[];
  /** The inverse of `positions`. */
  readonly ranks: readonly number[];
  /** For each event's position: the position of its call or parent, or -1. */
  readonly causes: readonly number[];
}

/** Returns undefined unless IDs are unique, and every link leads to an earlier event of the trace. */
export function treeOrderOf(events: readonly SourcedEvent[]): TreeOrder | undefined {
  const byId = new Map<string, number>();
  const causes: number[] = [];
  for (const { event } of events) {
    const { id, replyTo, parent, kind } = event;
    const link = replyTo ?? parent;
    const cause = link === undefined ? -1 : byId.get(link);
    const isRegular = kind === 'reply' ? (id ?? parent) === undefined : id !== undefined && replyTo === undefined;
    if (cause === undefined || !isRegular) return undefined;
    if (id !== undefined && byId.size === byId.set(id, causes.length).size) return undefined;
    causes.push(cause);
  }
  // Each subtree gets a consecutive range of ranks: first the event itself, then its reply, then its children.
  const sizes = causes.map(() => 1);
  const offsets = causes.map(() => 1);
  for (let at = causes.length - 1; at >= 0; at--) {
    const cause = causes[at] ?? -1;
    if (cause < 0) continue;
    sizes[cause] = (sizes[cause] ?? 0) + (sizes[at] ?? 0);
    if (events[at]?.event.kind === 'reply' && (offsets[cause] = (offsets[cause] ?? 0) + 1) > 2) return undefined;
  }
  const [ranks, positions] = [causes.map(() => 0), causes.map(() => 0)];
  let nextRoot = 0;
  causes.forEach((cause, at) => {
    const [size = 1, isReply] = [sizes[at], events[at]?.event.kind === 'reply'];
    const rank = cause < 0 ? nextRoot : (ranks[cause] ?? 0) + (isReply ? 1 : (offsets[cause] ?? 0));
    if (cause < 0) nextRoot += size;
    else if (!isReply) offsets[cause] = (offsets[cause] ?? 0) + size;
    ranks[at] = rank;
    positions[rank] = at;
  });
  return { positions, ranks, causes };
}
