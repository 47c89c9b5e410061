import type { Command } from 'commander';
import { examples, type Run } from './definition.ts';
import { append, once } from './option-values.ts';
import { orderOption } from './spec-options.ts';

/** Adds `asdrawn diff`. */
export function addDiffCommand(program: Command, run: Run): void {
  program
    .command('diff')
    .description('compare the message orders that two diagrams allow; to compare one with a trace, use "check"')
    .argument('<diagram-a>', 'file with the first diagram')
    .argument('<diagram-b>', 'file with the second diagram; may be the same file')
    .option('--diagram-a <name>', 'diagram in the first file', once)
    .option('--diagram-b <name>', 'diagram in the second file', once)
    .option('--rename <a=b>', 'treat participant a of the first diagram as b of the second; repeatable', append, [])
    .option('--ignore-text', 'compare only senders and receivers, not labels')
    .option('--bound', "apply the diagrams' bindings first")
    .addOption(orderOption('compare under this ordering mode'))
    .addHelpText('after', examples('diff old.mmd new.mmd', 'diff old.mmd new.mmd --rename Db=Postgres --ignore-text'))
    .action(run(async () => (await import('../actions/diff-command.ts')).diffCommand));
}
