/** What the tests in `specs` need. load-checks.ts bundles this module. */
export { checkFolder, loadFolder } from './check-folder.ts';
export { readRoutes } from './routes.ts';

/** Loads the reference control plane, which a run on stored plays does not need. */
export const loadHttpRun = (): Promise<typeof import('./http-run.ts')> => import('./http-run.ts');
