export { GroupChecker } from './group-checker.ts';
export type { Checked } from './group-checker.ts';
export { LiveChecker } from './live-checker.ts';
export type { Announcement, LiveOptions } from './live-checker.ts';
export { countsOfShards, verdictsOfShards } from './shards.ts';
export type { Shard } from './shards.ts';
export { countsText } from './span-counts.ts';
export type { SpanCounts } from './span-counts.ts';
export { planOfResult, specResultOf } from './spec-result.ts';
