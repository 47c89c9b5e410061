import type { NodesWorkload } from './nodes/workload.ts';

export type { DiagramGrid } from './conclude.ts';
export type { DiagramResults } from './diagram-results.ts';
export { ErrorWithLogs } from './error-with-logs.ts';
export { widestOf } from './merge-verdicts.ts';
export { DELAY_MAX_MS, entriesIn, entryText, invalidId, withValue, type Entry } from './ids.ts';
export type { NodeRecording } from './nodes/recording.ts';
export type { GridNodes } from './nodes/config.ts';
export { playWorkload, type LoopOptions, type LoopResult } from './play-workload.ts';
export { noLongerPlayable, whyStopped, type Player } from './player.ts';
export { delaysText, PLAIN, routeName, type Schedule } from './schedules.ts';
export { bySize } from './smallest.ts';
export { resultAtArrow } from './summary.ts';
export type * from './types.ts';
export {
  contractFor,
  failsEveryTime,
  failsWhateverFollows,
  hasFailed,
  isFailure,
  problemsOf,
  quickCheck,
} from './verdicts.ts';
export type * from './workload.ts';

/** Loads what starts a system of nodes. */
export const loadNodesWorkload = async (): Promise<typeof NodesWorkload> =>
  (await import('./nodes/workload.ts')).NodesWorkload;
