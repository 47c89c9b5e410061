/** Installs the recorder in this thread. */
import { syncBuiltinESMExports } from 'node:module';
import { writeOpenCalls } from './calls.ts';
import { followChildren } from './children.ts';
import { observeCompilers } from './compilers.ts';
import { correctCoverageFiles, observeCoverage } from './coverage.ts';
import { observeEsModules } from './es-modules.ts';
import { attempt } from './guard.ts';
import { observeServers } from './http.ts';
import { flushAtExit } from './line-file.ts';
import { observeSourceMaps } from './positions.ts';
import { exposeRuntime } from './runtime.ts';
import { leaveUnrecorded } from './unrecorded.ts';
import { wrap } from './wrap.ts';

export function start(): void {
  try {
    exposeRuntime();
    observeCompilers();
    observeEsModules();
    observeSourceMaps();
    observeCoverage();
    observeServers();
    followChildren();
    syncBuiltinESMExports();
    // The project's own exit listeners may still make calls, so this runs after them.
    wrap(process, 'emit', (emit, self, args) => {
      try {
        return emit.apply(self, args);
      } finally {
        if (args[0] === 'exit') finish();
      }
    });
    // A listener that calls `process.exit()`, as Mocha's does, never returns.
    wrap(process, 'reallyExit', (exit, self, args) => {
      writeRest();
      return exit.apply(self, args);
    });
  } catch (error) {
    leaveUnrecorded(`Node ${process.version} cannot be recorded: ${String(error)}`);
  }
}

function writeRest(): void {
  attempt('the last calls of a process', writeOpenCalls);
  flushAtExit();
}

function finish(): void {
  writeRest();
  try {
    correctCoverageFiles();
  } catch {
    // The coverage folder is gone, so nothing will read it.
  }
}
