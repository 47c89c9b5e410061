/** What the tests in `specs` need. load-checks.ts bundles this module. */
import type * as HttpRun from './http-run.ts';

export { checkFolder, loadFolder } from './check-folder.ts';
export { readRoutes } from './routes.ts';

/** Loads the reference control plane, which a run of selected diagrams does not need. */
export const loadHttpRun = (): Promise<typeof HttpRun> => import('./http-run.ts');
