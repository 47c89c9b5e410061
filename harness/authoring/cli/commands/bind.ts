import type { Command } from 'commander';
import { addSampleOptions } from '../../../cli/commands/sample-options.ts';
import { examples, type Run } from '../../../cli/commands/definition.ts';
import { once, positiveCount } from '../../../cli/commands/option-values.ts';

/** Adds `asdrawn bind`. */
export function addBindCommand(program: Command, run: Run): void {
  const command = program
    .command('bind')
    .description(
      'write a binding from a diagram\'s words to those of a trace; unlike "update", it leaves the diagram as it is',
    )
    .argument('<diagram>', 'file or folder with diagrams')
    .option('--out <file>', 'file to write, or - to print (default: next to the diagram)', once)
    .option('--diagram <name>', 'bind only this diagram, and keep the other bindings', once)
    .option(
      '--force',
      'replace an existing binding, and keep a copy as FILE.bak; with a log, it is otherwise continued',
    )
    .option(
      '--search-width <n>',
      'candidate mappings to keep after each arrow; a fifth as many repairs are tried (default: 200)',
      positiveCount,
    );
  addSampleOptions(command)
    .addHelpText(
      'after',
      examples(
        'bind docs/checkout.md -- npm run test:integration',
        'bind docs/checkout.md --trace spans.jsonl --out -',
        'bind docs/flows.md --diagram Refund --force --trace spans.jsonl',
      ),
    )
    .action(run(async () => (await import('../bind-command.ts')).bindCommand));
}
