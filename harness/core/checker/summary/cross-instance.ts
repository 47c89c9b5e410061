import { candidatesOfEvent, type MatchedEvent } from '../matching/matcher.ts';

/** An event whose cause belongs to another instance. */
export interface CrossInstanceCause {
  readonly event: MatchedEvent;
  readonly cause: MatchedEvent;
}

/**
 * Finds events caused by another instance's message, although their own instance has that message too. This is normal
 * for a controller, but a fault for a worker that finishes the wrong job. Without a key, an instance is a trace ID.
 */
export function crossInstanceCauses(
  key: readonly string[],
  inside: readonly MatchedEvent[],
): readonly CrossInstanceCause[] {
  const wholeName = ({ values, sourced }: MatchedEvent): string | null => {
    const parts = key.length > 0 ? key.map((name) => values.get(name)) : [sourced.event.traceId];
    return parts.includes(undefined) ? null : JSON.stringify(parts);
  };
  const byId = new Map<string, MatchedEvent>();
  const known = new Set<string>();
  for (const matchedEvent of inside) {
    const { id } = matchedEvent.sourced.event;
    if (id !== undefined) byId.set(id, matchedEvent);
    known.add(`${wholeName(matchedEvent)} ${candidatesOfEvent(matchedEvent).join()}`);
  }
  return inside.flatMap((event) => {
    const { parent, kind, from } = event.sourced.event;
    const cause = parent === undefined ? undefined : byId.get(parent);
    // An event that is nested in a call is skipped, because the monitor already checks that the call belongs to the
    // same instance.
    if (cause === undefined || kind === 'reply' || event.call !== undefined || cause.sourced.event.to !== from)
      return [];
    const [own, other] = [wholeName(event), wholeName(cause)];
    if (own === null || other === null || own === other) return [];
    return known.has(`${own} ${candidatesOfEvent(cause).join()}`) ? [{ event, cause }] : [];
  });
}
