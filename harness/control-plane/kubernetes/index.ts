import type * as Target from './target/index.ts';

export { adaptScenario } from './target/adapt-scenario.ts';
export { isAudited, isUnmarkedAuditLog } from './target/markers.ts';
export { TargetError } from './target/target-error.ts';

/** Loads the cluster client. Reading an audit log does not need it, and TLS is slow to load. */
export const loadTarget = (): Promise<typeof Target> => import('./target/index.ts');
