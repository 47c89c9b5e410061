import type { Command } from 'commander';
import { addSampleOptions } from './sample-options.ts';
import { examples, type Run } from './definition.ts';
import { addConfigOptions, addSpecOptions, SPECS_HELP } from './spec-options.ts';

/** Adds `asdrawn explain`. */
export function addExplainCommand(program: Command, run: Run): void {
  const command = program
    .command('explain')
    .description('say what each arrow requires and, with a trace, what it matches; "parse" only lists the arrows')
    .argument('<diagram...>', SPECS_HELP)
    .option('--json', "print JSON; needs a trace, by default the config's");
  addConfigOptions(addSampleOptions(addSpecOptions(command)));
  command
    .addHelpText(
      'after',
      examples(
        'explain docs/checkout.md',
        'explain docs/checkout.md --order causal',
        'explain docs/checkout.md -- npm test',
      ),
    )
    .action(run(async () => (await import('../actions/explain-command.ts')).explainCommand));
}
