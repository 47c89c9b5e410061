import { join } from 'node:path';

/** The bundled CLI, which `global-setup.mjs` keeps up to date. */
export const BUILT_CLI: string = join(import.meta.dirname, '../../dist/asdrawn.js');
