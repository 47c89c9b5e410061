/** Lists and replaces the events that the verdict of a run quotes. */
import type { AlignmentEdit, InstanceVerdict, QuotedEvent } from '../../verdict/index.ts';

export function quotesOf({ violations, excerpt, timeline = [], alignment }: InstanceVerdict): QuotedEvent[] {
  const edits = alignment?.kind === 'found' ? alignment.edits : [];
  return [...violations, ...excerpt, ...timeline, ...edits]
    .map((item) => ('before' in item ? item.before : item.event))
    .filter((event) => event !== null);
}

export function withQuotes(
  instance: InstanceVerdict,
  replace: (quoted: QuotedEvent) => QuotedEvent | null,
): InstanceVerdict {
  const requote = <Item extends { readonly event: QuotedEvent | null }>(item: Item): Item => ({
    ...item,
    event: item.event && replace(item.event),
  });
  const requoteEdit = (edit: AlignmentEdit): AlignmentEdit =>
    edit.kind === 'missing' ? { ...edit, before: edit.before && replace(edit.before) } : requote(edit);
  const { violations, excerpt, timeline, alignment } = instance;
  return {
    ...instance,
    violations: violations.map(requote),
    excerpt: excerpt.map(requote),
    ...(alignment?.kind === 'found' && { alignment: { ...alignment, edits: alignment.edits.map(requoteEdit) } }),
    ...(timeline && { timeline: timeline.map(requote) }),
  };
}
