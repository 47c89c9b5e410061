import type { Command } from 'commander';
import { examples, type Run } from './definition.ts';
import { SPECS_HELP } from './spec-options.ts';

/** Adds `asdrawn parse`. */
export function addParseCommand(program: Command, run: Run): void {
  program
    .command('parse')
    .description('list the participants and arrows that were read; for their meaning, use "explain"')
    .argument('<diagram...>', SPECS_HELP)
    .option('--json', 'print JSON')
    .addHelpText('after', examples('parse docs/', 'parse docs/checkout.md --json'))
    .action(run(async () => (await import('../actions/parse-command.ts')).parseCommand));
}
