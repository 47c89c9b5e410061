/** Cleans up after SIGKILL, on which no handler can run. A shell script outlives this process, and reads from a pipe. */
import type { ChildProcess } from 'node:child_process';
import { spawn } from 'cross-spawn';

/**
 * Each line of its input lists all targets. When the input closes, it kills those of the last line: a process group by
 * its ID, or the processes that have `NAME=VALUE` in their environment.
 */
const KILLER = `while read line; do targets=$line; done
for target in $targets; do case $target in
  *=*) for file in $(grep -lsF "$target" /proc/[0-9]*/environ); do
    folder=\${file%/environ}; kill -s KILL "\${folder#/proc/}"
  done ;;
  *) kill -s KILL -- "-$target" ;;
esac; done`;

/** One script serves all commands, since a grid starts hundreds. */
let killer: ChildProcess | undefined;
const targets = new Set<string>();

function startScript(...args: readonly string[]): ChildProcess {
  const script = spawn('/bin/sh', ['-c', ...args], { detached: true, stdio: ['pipe', 'ignore', 'ignore'] });
  script.on('error', () => undefined).stdin.on('error', () => undefined);
  return script;
}

function sendTargets(): void {
  killer?.stdin?.write(`${[...targets].join(' ')}\n`);
  if (targets.size > 0) return;
  killer?.stdin?.end();
  killer = undefined;
}

/** Call it before a process is started, so that the script is there when the process is. */
export function prepareGuard(): void {
  killer ??= startScript(KILLER);
}

/** Kills a group's ID or a `NAME=VALUE` if this process ends first. Returns the function that withdraws this. */
export function guard(target: string): () => void {
  prepareGuard();
  targets.add(target);
  sendTargets();
  return () => {
    targets.delete(target);
    sendTargets();
  };
}

/** Ends the script that `prepareGuard` has started, if it has nothing to guard. */
export const cancelGuard = sendTargets;

/** Removes a temporary folder if a signal ends this process before `dispose`. Without /bin/sh, the folder stays. */
export function removedOnKill(folder: string): { readonly dispose: () => Promise<void> } {
  const script = startScript('read line || rm -rf -- "$1"', 'sh', folder);
  return {
    dispose: () => {
      script.stdin?.end('\n');
      return Promise.resolve();
    },
  };
}
