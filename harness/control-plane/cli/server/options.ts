/** `-- COMMAND`, which starts the server. Every start of the CLI loads this file. */
import { existsSync, statSync } from 'node:fs';
import type { Command } from 'commander';
import { takeCommandAfter } from '../../../cli/commands/trailing-command.ts';
import { commandArguments } from '../../../cli/trace-sources/command-arguments.ts';

export interface ServerFlags {
  readonly command?: readonly string[];
  /** Default: the current folder. */
  readonly commandFolder?: string;
}

/** Call it after declaring the arguments. */
export function addServerCommand(command: Command): void {
  command.usage(`${command.usage()} [-- command...]`);
  takeCommandAfter(command, (args) => {
    const at = args.indexOf('--');
    return at < 0 || areDiagrams(args.slice(at + 1)) ? args.length : at;
  });
}

/** In `--target URL -- docs`, the `--` only ends the options. But `./server` is a file too. */
const areDiagrams = (words: readonly string[]): boolean =>
  words.every((word) => existsSync(word)) && !words.slice(0, 1).some(isProgram);

/** On some file systems, every file is executable, or none. */
function isProgram(file: string): boolean {
  const stats = statSync(file);
  const isExecutable = (stats.mode & 0o111) !== 0 || /\.(?:exe|cmd|bat|sh|py)$/i.test(file);
  return stats.isFile() && isExecutable && !/\.(?:md|mmd|puml|txt)$/i.test(file);
}

/** The arguments that start the same server again, after a space. */
export const serverArguments = ({ command, commandFolder = '.' }: ServerFlags): string =>
  command === undefined ? '' : ` ${commandArguments({ command, commandFolder })}`;
