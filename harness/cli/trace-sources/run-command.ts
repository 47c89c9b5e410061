import spawn from 'cross-spawn';
import type { Environment } from '../../receiver/index.ts';
import { problem, reasonOf, type Problem } from '../files.ts';

const STDERR = 2;
const KILL_AFTER_MS = 10_000;

/**
 * Runs the user's command without a shell. Returns null if it succeeded, or else a sentence on how it ended.
 * Its output goes to standard error, which keeps standard output free for the verdict.
 */
export function runCommand(
  [program = '', ...args]: readonly string[],
  env: Environment,
  stop: AbortSignal,
): Promise<string | null | Problem> {
  return new Promise<string | null>((resolve, reject) => {
    const child = spawn(program, args, { env, stdio: ['inherit', STDERR, STDERR] });
    stop.addEventListener('abort', () => {
      child.kill('SIGTERM');
      setTimeout(() => child.kill('SIGKILL'), KILL_AFTER_MS).unref();
    });
    child.on('error', reject).on('exit', (code, signal) => {
      if (code === null) resolve(`the command was ended by ${signal ?? 'a signal'}`);
      else resolve(code === 0 ? null : `the command failed with exit code ${code}`);
    });
  }).catch((error: unknown) =>
    problem(
      'CLI413',
      program,
      `cannot run the command: ${reasonOf(error)}`,
      "check its name; for pipes, && or VAR=value, use -- sh -c '...'",
    ),
  );
}
