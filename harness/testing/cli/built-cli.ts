import { join } from 'node:path';

/** The bundled CLI, which `build-cli.mjs` keeps up to date for the slow test files. */
export const BUILT_CLI: string = join(import.meta.dirname, '../../../dist/asdrawn.js');
