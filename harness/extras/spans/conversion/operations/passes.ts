/** Turns spans into operations: the things that a person would draw. No pass depends on a diagram. */
import type { Span } from '../../../../sources/span-files/span.ts';
import { splitBatches } from './batches.ts';
import { markHousekeeping } from './housekeeping.ts';
import { correctLateEnds } from './late-ends.ts';
import { mergeComponents, mergeNestedLayers, mergeSiblingLayers, mergeStatementEvents } from './layers.ts';
import { connectConsumers } from './messaging.ts';
import { boundPauses } from './pauses.ts';
import { separateAttempts } from './receivers.ts';
import { inferCalls } from './service-links.ts';
import { buildTree, type SpanNode, type SpanTree } from './span-tree.ts';
import { joinTracedExchanges } from './traced-exchanges.ts';

const PASSES: readonly ((tree: SpanTree) => void)[] = [
  boundPauses,
  mergeStatementEvents,
  inferCalls,
  mergeNestedLayers,
  mergeSiblingLayers,
  mergeComponents,
  separateAttempts,
  splitBatches,
  connectConsumers,
  markHousekeeping,
  correctLateEnds,
];

/** The operations of linked traces, parents first. The order of the spans does not matter. */
export function operationsOf(spans: readonly Span[]): readonly SpanNode[] {
  const tree = buildTree(joinTracedExchanges(spans));
  for (const pass of PASSES) pass(tree);
  return tree.nodes;
}
