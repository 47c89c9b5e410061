/** Makes a command's Python processes load the recorder in `recorder/`. */
import { cpSync, existsSync } from 'node:fs';
import { basename, delimiter, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Recorder } from '../protocol.ts';

/** Python imports `sitecustomize` from PYTHONPATH at start-up. */
export const pythonRecorder: Recorder = {
  environment(env, plan) {
    // Python writes bytecode next to the source, so it gets a temporary copy.
    const folder = join(plan.folder, 'python');
    cpSync(recorderSource(), folder, { recursive: true, filter: (path) => basename(path) !== '__pycache__' });
    return { ...env, PYTHONPATH: [folder, env['PYTHONPATH']].filter(Boolean).join(delimiter) };
  },
};

/** The recorder is next to this file in a checkout, and in dist/python after the build. */
function recorderSource(): string {
  for (let folder = dirname(fileURLToPath(import.meta.url)); dirname(folder) !== folder; folder = dirname(folder))
    for (const name of ['recorder', 'python'])
      if (existsSync(join(folder, name, 'asdrawn_calls'))) return join(folder, name);
  throw new Error('The Python recorder is missing, although the build copies it to dist/python.');
}
