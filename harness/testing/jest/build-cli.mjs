// Keeps the bundled CLI up to date for the tests that start it (runner.mjs). It starts several times faster than the sources.
import { execFileSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { isBuildCurrent } from './build-state.mjs';

const ROOT = join(import.meta.dirname, '../../..');

/** A quick test never uses `dist`. */
const MAY_USE_BUILD = /\.(?:slow|external)\.test\.ts$/;

/**
 * Bundles the CLI if one of these test files may need it, and its sources have changed.
 * @param {string[]} files
 * @param {{ isWatching: boolean }} mode
 * @returns {void}
 */
export function buildCliFor(files, { isWatching }) {
  if (!files.some((file) => MAY_USE_BUILD.test(file)) || isBuildCurrent(ROOT)) return;
  try {
    execFileSync(process.execPath, ['harness/packaging/bundle.mjs'], { cwd: ROOT });
  } catch (error) {
    if (!isWatching) throw error;
    // The bundler has printed its error. Jest would never run again if we threw it, and no test may pass on the old bundle.
    rmSync(join(ROOT, 'dist/bundle.cjs'), { force: true });
  }
}
