export { generalName, KINDS, operationName, stepsOf, USUAL_SIZE, type Operation } from './operations.ts';
export { NO_ROOM, POD_ENDED, producersOf, REUSED, situationOf, SITUATIONS } from './table.ts';
export type { Naming, Sign, Situation, Size } from './types.ts';
