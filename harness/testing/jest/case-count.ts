/** True under `npm run test:deep`. */
export const isDeepRun: boolean = process.env['ASDRAWN_DEEP'] === '1';

/** The number of cases for a property or oracle: `few` in `npm test`, `full` in `npm run test:deep`. */
export const caseCount = (few: number, full: number): number => (isDeepRun ? full : few);
