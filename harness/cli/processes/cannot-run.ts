import { existsSync } from 'node:fs';
import { problem, reasonOf, type Problem } from '../files/files.ts';
import { shellWord } from '../hints/shell-word.ts';

/** The error for a command that could not be started. */
export const cannotRun = ([program = '']: readonly string[], error: unknown): Problem =>
  problem('CLI413', program, `cannot run the command: ${reasonOf(error)}`, hintForProgram(program, error));

function hintForProgram(program: string, error: unknown): string {
  const file = shellWord(program);
  const interpreter = `name its interpreter first, as in -- node ${file} or -- sh ${file}`;
  if (String(error).includes('EACCES')) return `make it executable with chmod +x ${file}, or ${interpreter}`;
  // A name without a folder is looked up only in PATH, and a #! line may name a program that is missing.
  if (existsSync(program)) return `give its path, as in ./NAME, and check its #! line; or ${interpreter}`;
  return "check its name; for pipes, && or VAR=value, use -- sh -c '...'";
}
