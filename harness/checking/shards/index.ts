export { countsOfShards, LISTEN_CANNOT_JOIN, sumOfShards, verdictsOfShards, type Shard } from './shards.ts';
export { countsText, emptyCounts, type SpanCounts } from './span-counts.ts';
export {
  planOfResult,
  ResultSum,
  spansTraces,
  specResultOf,
  withFewerDetails,
  withSplitInstances,
  type SpecResult,
} from './spec-result.ts';
