import { join } from 'node:path';

/** The bundled CLI, which `global-setup.mjs` rebuilds before each test run. */
export const BUILT_CLI: string = join(import.meta.dirname, '../../dist/asdrawn.js');
