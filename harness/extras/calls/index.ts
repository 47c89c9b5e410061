import { isCallEvent, RecordingChecker, verdictOfCalls, withoutCalls } from './checker/index.ts';
import { lockedCalls } from './lock-entries/index.ts';

/** What the main job needs to check recorded calls, in the order of use. It is a row of `harness/sources/table.ts`. */
export const CALLS = { RecordingChecker, isCallEvent, withoutCalls, verdictOfCalls, lockedCalls };
