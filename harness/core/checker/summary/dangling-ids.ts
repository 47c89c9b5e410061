import type { SourcedEvent, TraceEvent } from '../../trace/index.ts';
import { firstOf } from './arrow-names.ts';

/** The most IDs that one warning lists. */
const REPORTED_MAX = 3;

interface DanglingIds {
  readonly field: 'replyTo' | 'parent';
  readonly text: string;
}

/** Warns about `replyTo` and `parent` values that refer to no event, because of a typo or an unrecorded event. */
export function danglingIdWarnings(
  suspects: readonly SourcedEvent[],
  events: readonly SourcedEvent[],
): readonly DanglingIds[] {
  const inOrder = [...suspects].sort((one, other) => one.line - other.line);
  return [
    ...danglingIn('replyTo', inOrder, events, ({ kind, replyTo }) => (kind === 'reply' ? replyTo : undefined)),
    ...danglingIn('parent', inOrder, events, ({ parent }) => parent),
  ];
}

function danglingIn(
  field: DanglingIds['field'],
  suspects: readonly SourcedEvent[],
  events: readonly SourcedEvent[],
  namedBy: (event: TraceEvent) => string | undefined,
): readonly DanglingIds[] {
  const first = new Map<string, SourcedEvent>();
  for (const sourced of suspects) {
    const named = namedBy(sourced.event);
    if (named !== undefined && !first.has(named)) first.set(named, sourced);
  }
  for (const { event } of events) {
    if (first.size === 0) return [];
    if (event.id !== undefined) first.delete(event.id);
  }
  const listed = [...first].map(([id, { line }]) => `${JSON.stringify(id.slice(0, 60))} (line ${line})`);
  if (listed.length === 0) return [];
  const text = `${field} ${firstOf(listed, REPORTED_MAX)} ${first.size === 1 ? 'names' : 'name'} no event of this trace`;
  return [{ field, text }];
}
