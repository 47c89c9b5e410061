export { followEdits } from './lock-edits.ts';
export { lockedName, isWriteStep, stepsOfPath, keyOfPath, rankOfPath, PATH_KINDS, partsOfCall } from './lock.ts';
export { lockedCalls, lockedCounts } from './locked-calls.ts';
export { titleOfTest, testId, tableOfTest, ownTitleOf, readTestId, type TestName, stableTitle } from './test-ids.ts';
export { asStored, migrateEntry } from './migrate.ts';
