export { check, type CheckOptions } from './driver/check.ts';
export {
  checkStream,
  STREAM_BOUNDS,
  type ByteSource,
  type StreamBounds,
  type StreamedCheck,
} from './driver/check-stream.ts';
export { nearMisses, type NearMiss } from './adaptation/near-misses.ts';
export { describeViolation, nameArrow } from './violations/messages.ts';
export { compareContracts, type CompareOptions, type ComparedStep, type Comparison } from './equivalence/compare.ts';
export { pairLifelines, type LifelinePairs } from './equivalence/pair-lifelines.ts';
export { checkLogs, POSSIBLE, problemOfLogs, type CheckLogsOptions } from './multi-trace/check-logs.ts';
export { arrowsOfEvents, arrowsSeen } from './adaptation/event-arrows.ts';
