import type { Command } from 'commander';
import { examples, type CommandContext } from './definition.ts';
import { SPECS_HELP } from './spec-options.ts';

/** Adds `asdrawn parse`. */
export function addParseCommand(program: Command, { io, exitWith, unmaskedOut }: CommandContext): void {
  program
    .command('parse')
    .description('list the participants and arrows of each diagram')
    .argument('<diagram...>', SPECS_HELP)
    .option('--json', 'print JSON')
    .addHelpText('after', examples('parse docs/', 'parse docs/checkout.md --json'))
    .action(async (paths: string[], options: { json?: boolean }) => {
      const { parseCommand } = await import('../parse-command.ts');
      await exitWith(parseCommand(options.json === true ? { ...io, out: unmaskedOut } : io, paths, options));
    });
}
