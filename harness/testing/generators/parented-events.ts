import * as fc from 'fast-check';
import type { SourcedEvent } from '../../core/trace/index.ts';

/** Generates the `picks` of `withParents`, one per event. */
export const SOME_PARENTS = fc.array(fc.nat(40), { minLength: 7, maxLength: 7 });

/**
 * Gives events an earlier event as `parent`, and removes the attributes of most of them. A pick of 0 leaves an event
 * unchanged.
 */
export function withParents(events: readonly SourcedEvent[], picks: readonly number[]): readonly SourcedEvent[] {
  return events.map((sourced, index) => {
    const pick = picks[index] ?? 0;
    const parent = pick === 0 || index === 0 ? undefined : events[pick % index]?.event.id;
    if (parent === undefined) return sourced;
    const event = { ...sourced.event, parent };
    return { ...sourced, event: pick % 3 === 0 ? event : { ...event, attributes: {} } };
  });
}
