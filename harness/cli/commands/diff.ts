import type { Command } from 'commander';
import type { DiffOptions } from '../diff-command.ts';
import { examples, type CommandContext } from './definition.ts';
import { append, once } from './option-values.ts';
import { orderOption } from './spec-options.ts';

/** Adds `asdrawn diff`. */
export function addDiffCommand(program: Command, { io, exitWith }: CommandContext): void {
  program
    .command('diff')
    .description('compare the message orders that two diagrams allow')
    .argument('<diagram-a>', 'file with the first diagram')
    .argument('<diagram-b>', 'file with the second diagram; may be the same file')
    .option('--diagram-a <name>', 'diagram in the first file', once)
    .option('--diagram-b <name>', 'diagram in the second file', once)
    .option('--rename <a=b>', 'treat participant a of the first diagram as b of the second; repeatable', append, [])
    .option('--ignore-text', 'compare only senders and receivers, not labels')
    .option('--bound', "apply the diagrams' bindings first")
    .addOption(orderOption('compare under this ordering mode'))
    .addHelpText('after', examples('diff old.mmd new.mmd', 'diff old.mmd new.mmd --rename Db=Postgres --ignore-text'))
    .action(async (a: string, b: string, options: DiffOptions) => {
      const { diffCommand } = await import('../diff-command.ts');
      await exitWith(diffCommand(io, a, b, options));
    });
}
