/** Keeps the preload in child processes that would lose it. */
import childProcess from 'node:child_process';
import { delimiter, join } from 'node:path';
import { withPreload } from '../node-options.ts';
import { SETTINGS_VARIABLE } from '../record/packets.ts';
import { before } from '../record/wrap.ts';

/** Adds the preload to children that are given their own environment, as in `fork(file, { env: { PORT } })`. */
export function followChildren(settings: string): void {
  // Every asynchronous way to start a process ends in this method.
  before(childProcess.ChildProcess.prototype, 'spawn', (_, [options]) => {
    const { envPairs: pairs } = options as { envPairs: string[] };
    const indexOf = (name: string): number => pairs.findIndex((pair) => pair.startsWith(`${name}=`));
    // A nested capture has settings of its own.
    if (indexOf(SETTINGS_VARIABLE) < 0) pairs.push(`${SETTINGS_VARIABLE}=${settings}`);
    const at = indexOf('NODE_OPTIONS');
    const given = pairs[at]?.slice('NODE_OPTIONS='.length);
    pairs[at < 0 ? pairs.length : at] = `NODE_OPTIONS=${withPreload(given, __filename)}`;
  });
}

/**
 * Keeps the preload in a package script that replaces the options, such as `NODE_OPTIONS=--experimental-vm-modules
 * jest`. See node.sh.
 */
export function followScripts({ env, platform }: NodeJS.Process): void {
  if (platform === 'win32' || env['PATH'] === undefined) return;
  env['ASDRAWN_CAPTURE_OPTION'] = withPreload(undefined, __filename);
  env['PATH'] = join(__dirname, 'bin') + delimiter + env['PATH'];
}
