/** Runs before the other preloads, which need the restored variables. */
import { delimiter, join } from 'node:path';
import { lostVariables } from '../carried-variables.ts';
import { argumentsToRunOnce } from '../run-once.ts';

Object.assign(process.env, lostVariables(process.env));

const [, script = '', ...args] = process.argv;
process.argv.splice(2, args.length, ...argumentsToRunOnce(script, args));

// This stand-in for `node` puts the option back into NODE_OPTIONS, and takes itself off the PATH.
if (process.env['ASDRAWN_RUNNERS_OPTION'] !== undefined && /[\\/](?:npm|pnpm|yarn)[^\\/]*$/u.test(script))
  process.env['PATH'] = [join(__dirname, 'runners-bin'), process.env['PATH']].join(delimiter);
