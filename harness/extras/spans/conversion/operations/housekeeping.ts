/** Marks the calls that libraries make on their own. Such a call counts only if an arrow names it. */
import { TOLERANCES } from '../../../../core/trace/index.ts';
import { isCache, memoizeShared, type Convention } from '../../../../core/operations/index.ts';
import { HOUSEKEEPING } from '../../exchanges/index.ts';
import type { SpanAttributes } from '../../../../sources/span-files/span.ts';
import type { SpanNode, SpanTree } from './span-tree.ts';

/** Marks connection upkeep, and the commands with which a task queue uses a store as its broker. */
export function markHousekeeping({ nodes }: SpanTree): void {
  for (const node of nodes) {
    if (node.role !== 'client' && node.role !== 'server' && node.role !== 'stream') continue;
    const { span, convention } = node;
    node.isHousekeeping = isUpkeep(span.attributes, span.name, convention) || isBrokerTraffic(node);
  }
}

const isUpkeep = memoizeShared(
  (attributes: SpanAttributes, name: string, convention: Convention) =>
    attributes[HOUSEKEEPING] === true || convention.isHousekeeping?.(attributes, name) === true,
);

/** A cache command that is part of a publish, or that belongs to no request at all, as a worker's polls do. */
const isBrokerTraffic = ({ span, owner }: SpanNode): boolean =>
  (owner?.role === 'publish' ? span.endMs <= owner.span.endMs + TOLERANCES.tickMs : span.parentSpanId === undefined) &&
  isCache(span.attributes);
