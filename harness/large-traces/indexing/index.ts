export { IntColumn } from './columns.ts';
export { DisjointSets } from './disjoint-sets.ts';
export { hasSeveralDomains } from './event-order.ts';
export { IndexWriter } from './index-writer.ts';
export { NumberLists } from './number-lists.ts';
export {
  indexBatches,
  indexBytes,
  indexEvents,
  indexSource,
  readLines,
  type IndexOptions,
  type ByteSource,
  type IndexedTrace,
} from './read-index.ts';
export { HAS, NO_EVENT, SHAPE, TraceIndex, type Projection } from './trace-index.ts';
export { withKinds } from './index-kinds.ts';
export { indexWithLogDomains } from './log-domains.ts';
/** @internal */
export { indexLog, readLargeLog } from './index-log.ts';
export { READ_IN } from './segments.ts';
