/** `-- COMMAND`, which starts the server. Every start of the CLI loads this file. */
import type { Command } from 'commander';
import { takeCommandAfter } from '../../../cli/commands/trailing-command.ts';
import { commandArguments } from '../../../cli/trace-sources/command-arguments.ts';

export interface ServerFlags {
  readonly command?: readonly string[];
  /** Default: the current folder. */
  readonly commandFolder?: string;
}

/** Call it after declaring the arguments. The words may still turn out to be diagrams: see `trailing-diagrams.ts`. */
export function addServerCommand(command: Command): void {
  command.usage(`${command.usage()} [-- command...]`);
  takeCommandAfter(command, (args) => (args.includes('--') ? args.indexOf('--') : args.length));
}

/** The arguments that start the same server again, after a space. */
export const serverArguments = ({ command, commandFolder = '.' }: ServerFlags): string =>
  command === undefined ? '' : ` ${commandArguments({ command, commandFolder })}`;
