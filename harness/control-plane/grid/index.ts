export { delaysText, failsEveryTime, isFailure, problemsOf, quickCheck, whyStopped } from '../../grid/index.ts';
export type { GridNodes } from '../../grid/index.ts';
export { countsOf, namedSizes } from './operations.ts';
export { playGrid, playUntilStopped, type FullGridOptions, type GridOptions, type GridResult } from './play-grid.ts';
export { simulatorOf } from './simulated-plane.ts';
export { GENERAL_ID } from './squares.ts';
export { CLEAN_UP_MS, type AnyCell, type DiagramGrid, type Simulator } from './types.ts';
