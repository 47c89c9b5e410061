/** Splits a span that holds several operations, such as a Redis pipeline or a batch of SQL statements. */
import { memoizeShared, sharedLike, type Convention } from '../../../../core/operations/index.ts';
import type { Span, SpanAttributes } from '../../../../sources/span-files/span.ts';
import { nodeOf, type SpanNode, type SpanTree } from './span-tree.ts';

/** A longer batch stays one operation, named after its first statement. */
const OPERATIONS_MAX = 1_000;

const partsOf = memoizeShared((attributes: SpanAttributes, convention: Convention) =>
  convention.split?.(attributes)?.map((part) => sharedLike(attributes, part)),
);

/** Replaces each batch by its operations, one after another. The first keeps the span's name and its children. */
export function splitBatches(tree: SpanTree): void {
  const later = new Map<SpanNode, readonly SpanNode[]>();
  for (const node of tree.nodes) {
    const { span, parent } = node;
    const isCall = node.role === 'client' && node.receivers.length === 0;
    const parts = isCall ? partsOf(span.attributes, node.convention) : undefined;
    if (parts === undefined || parts.length > OPERATIONS_MAX) continue;
    const [first, ...rest] = parts.map((attributes, index): SpanNode => {
      const part = nodeOf({ ...span, ...timeSlice(span, index, parts.length), attributes });
      const name = part.convention.labels(part.span.attributes, '')[0] ?? '';
      const own = index === 0 ? part.span : { ...part.span, spanId: `${span.spanId}-${index}`, name };
      return { ...part, span: own, parent, owner: node.owner, isOrphan: node.isOrphan, batch: span.spanId };
    });
    node.span = first?.span ?? span;
    node.batch = span.spanId;
    later.set(node, rest);
    parent?.children.splice(parent.children.indexOf(node), 0, ...rest.toReversed());
  }
  if (later.size > 0) tree.nodes = tree.nodes.flatMap((node) => [node, ...(later.get(node) ?? [])]);
}

/** One of several equal parts of a span's time. */
export function timeSlice({ startMs, endMs }: Span, index: number, count: number): Pick<Span, 'startMs' | 'endMs'> {
  const at = (part: number): number => startMs + ((endMs - startMs) * part) / count;
  return { startMs: at(index), endMs: at(index + 1) };
}
