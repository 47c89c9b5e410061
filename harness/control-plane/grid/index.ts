export type { DiagramGrid } from './conclude.ts';
export { countsIn, namedSizes } from './operations.ts';
export {
  playGrid,
  playUntilStopped,
  whyStopped,
  type GridOptions,
  type GridResult,
  type StageOptions,
} from './play-grid.ts';
export { GENERAL_ID } from './player.ts';
export { delaysText } from './schedules.ts';
export { simulatorOf } from './simulated-stage.ts';
export type { Cell, GridServer, Simulator } from './types.ts';
export { isFailure, problemsOf, quickCheck } from './verdicts.ts';
export { CLEAN_UP_MS } from './types.ts';
