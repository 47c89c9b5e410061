import { join } from 'node:path';
import { packagePath } from '../../../sources/files/index.ts';

/** The bundle of a module's `preload/main.ts`. */
export const preloadPath = (module: string): string => packagePath(join('dist', 'preload', `${module}.cjs`));
