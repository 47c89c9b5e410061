/** Makes a command's Python processes load the recorder in `recorder/`. */
import { packagePath } from '../../../../sources/files/index.ts';
import { cpSync, existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { basename, delimiter, join } from 'node:path';
import type { Recorder } from '../protocol.ts';

const SOURCE = import.meta.url.endsWith('.ts') ? 'harness/extras/calls/recorders/python/recorder' : 'dist/python';

/** Python imports `sitecustomize` from PYTHONPATH at start-up. */
export const pythonRecorder: Recorder = {
  environment(env, plan) {
    // Python writes bytecode next to the source, so it gets a temporary copy.
    const folder = join(plan.folder, 'python');
    cpSync(packagePath(SOURCE), folder, { recursive: true, filter: (path) => basename(path) !== '__pycache__' });
    const { PATH, PYTHONPATH } = env;
    return {
      ...env,
      PYTHONPATH: PYTHONPATH ? folder + delimiter + PYTHONPATH : folder,
      ...(PATH && process.platform !== 'win32' && { PATH: withLaunchers(PATH, folder) }),
    };
  },
};

const PROGRAMS = ['python', 'python3', 'python3.15', 'pytest', 'coverage', 'uv', 'poetry', 'pipenv', 'pdm', 'hatch'];

/**
 * A script or Makefile may replace PYTHONPATH, as in `PYTHONPATH=src pytest`. So the usual programs get a launcher that
 * restores our entry. It removes itself from PATH, or it and a version manager's launcher would call each other.
 */
function withLaunchers(path: string, recorder: string): string {
  const folder = `${recorder}-launchers`;
  mkdirSync(folder, { recursive: true });
  for (const program of PROGRAMS.filter((name) => path.split(':').some((entry) => existsSync(join(entry, name))))) {
    const script = [
      '#!/bin/sh',
      `recorder='${recorder.replaceAll("'", String.raw`'\''`)}'`,
      'own=$recorder-launchers:',
      'while [ "${PATH#*"$own"}" != "$PATH" ]; do PATH=${PATH%%"$own"*}${PATH#*"$own"}; done',
      'case $PYTHONPATH: in "$recorder:"*) ;; *) export PYTHONPATH="$recorder${PYTHONPATH:+:$PYTHONPATH}" ;; esac',
      `exec ${program} "$@"`,
    ];
    writeFileSync(join(folder, program), `${script.join('\n')}\n`, { mode: 0o755 });
  }
  return `${folder}:${path}`;
}
