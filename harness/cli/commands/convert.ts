import { Option, type Command } from 'commander';
import { examples, type Run } from './definition.ts';
import { chosenOnce, once } from './option-values.ts';
import { SPECS_HELP } from './spec-options.ts';

/** Adds `asdrawn convert`. */
export function addConvertCommand(program: Command, run: Run): void {
  program
    .command('convert')
    .description('print diagrams in another notation; to draw one from a trace, use "record"')
    .argument('<diagram...>', SPECS_HELP)
    .addOption(
      chosenOnce(
        new Option('--to <notation>', 'notation to print').choices(['mermaid', 'ascii']),
      ).makeOptionMandatory(),
    )
    .option('--diagram <name>', 'use only the diagram with this name', once)
    .addHelpText(
      'after',
      examples('convert diagram.txt --to mermaid', 'convert docs/flows.md --diagram Checkout --to ascii'),
    )
    .action(run(async () => (await import('../actions/convert-command.ts')).convertCommand));
}
