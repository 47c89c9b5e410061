export { effectOfCall, isDiagnostics, type CallEffect } from './call-effects.ts';
export { testsOf, writeTests, type TestOfCall } from './call-tests.ts';
export { call, CALL, readCall, writeCall, type CallDelay, type RecordedCall } from './call.ts';
export { UNKNOWN_JOINS } from './database.ts';
export { http } from './http.ts';
export { messaging, messagingOperationOf } from './messaging.ts';
export { peerOf } from './peers.ts';
export { rpc } from './rpc.ts';
export { drawnJoins } from './sql-summary.ts';
export { CONVENTIONS, labelsOf, normalizeAttributes, recognize } from './table.ts';
export {
  clientsOf,
  FILE_FUNCTIONS,
  isComputingModule,
  isQuerySet,
  storeNamed,
  storesOf,
  type Store,
} from './stores.ts';
export { clausesOf, drawnClauses } from './sql-clauses.ts';
