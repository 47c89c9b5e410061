/** Keeps the preload in child processes that get an environment of their own, as in `fork(file, { env: { PORT } })`. */
import childProcess from 'node:child_process';
import { withPreload } from '../node-options.ts';
import { SETTINGS_VARIABLE } from '../record/packets.ts';
import { before } from '../record/wrap.ts';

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
