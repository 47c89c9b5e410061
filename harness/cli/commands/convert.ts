import { Option, type Command } from 'commander';
import type { ConvertOptions } from '../convert-command.ts';
import { examples, type CommandContext } from './definition.ts';
import { chosenOnce, once } from './option-values.ts';
import { SPECS_HELP } from './spec-options.ts';

/** Adds `asdrawn convert`. */
export function addConvertCommand(program: Command, { io, exitWith, unmaskedOut }: CommandContext): void {
  program
    .command('convert')
    .description('print diagrams in another notation')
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
    .action(async (paths: string[], options: ConvertOptions) => {
      const { convertCommand } = await import('../convert-command.ts');
      await exitWith(convertCommand({ ...io, out: unmaskedOut }, paths, options));
    });
}
