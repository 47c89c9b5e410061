import { preloadPath, withPreload } from '../../spans/capture/index.ts';

type Environment = Readonly<NodeJS.ProcessEnv>;

export { withCarriedVariables } from './carried-variables.ts';

/**
 * Loads the preload in each Node.js process. Add it after the other preloads, so that it runs before them.
 * With `followsScripts`, it also stays in a package script that replaces NODE_OPTIONS.
 */
export const withRunnersPreload = (
  env: Environment,
  { followsScripts }: { readonly followsScripts: boolean },
): Environment => ({
  ...env,
  NODE_OPTIONS: withPreload(env['NODE_OPTIONS'], preloadPath('runners')),
  ...(followsScripts && { ASDRAWN_RUNNERS_OPTION: withPreload(undefined, preloadPath('runners')) }),
});
