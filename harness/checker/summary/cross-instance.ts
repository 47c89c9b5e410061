import { candidatesOfEvent, type LabelledEvent, type Values } from '../matching/matcher.ts';

/** An event, and what set it off, which is about another instance. */
export interface ForeignCause {
  readonly event: LabelledEvent;
  readonly cause: LabelledEvent;
}

/**
 * Events that were set off by what is about another instance, although their own instance has the same. A controller may well act on one
 * pod as another one changes; a worker that finishes another one's job does wrong. Which it is, only the binding can say (`inside`).
 */
export function foreignCauses(key: readonly string[], inside: readonly LabelledEvent[]): readonly ForeignCause[] {
  const wholeName = (values: Values): string | null =>
    key.length > 0 && key.every((name) => values.has(name))
      ? JSON.stringify(key.map((name) => values.get(name)))
      : null;
  const byId = new Map<string, LabelledEvent>();
  const known = new Set<string>();
  for (const labelled of inside) {
    const { id } = labelled.sourced.event;
    if (id !== undefined) byId.set(id, labelled);
    known.add(`${wholeName(labelled.values)} ${candidatesOfEvent(labelled).join()}`);
  }
  return inside.flatMap((event) => {
    const { parent, kind, from } = event.sourced.event;
    const cause = parent === undefined ? undefined : byId.get(parent);
    // Of what serves a drawn call it is asked whose that is.
    if (cause === undefined || kind === 'reply' || event.call !== undefined || cause.sourced.event.to !== from)
      return [];
    const [own, other] = [wholeName(event.values), wholeName(cause.values)];
    if (own === null || other === null || own === other) return [];
    return known.has(`${own} ${candidatesOfEvent(cause).join()}`) ? [{ event, cause }] : [];
  });
}
