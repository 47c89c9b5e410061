import type { Command } from 'commander';
import type { SpecOptions } from '../specs.ts';
import { examples, type CommandContext } from './definition.ts';
import { addConfigOptions, addSpecOptions, SPECS_HELP } from './spec-options.ts';

/** Adds `asdrawn explain`. */
export function addExplainCommand(program: Command, { io, exitWith }: CommandContext): void {
  const command = program
    .command('explain')
    .description('describe what a diagram requires, and what it does not')
    .argument('<spec...>', SPECS_HELP);
  addConfigOptions(addSpecOptions(command));
  command
    .addHelpText('after', examples('explain docs/checkout.md', 'explain docs/checkout.md --order causal'))
    .action(async (paths: string[], options: SpecOptions) => {
      const { explainCommand } = await import('../explain-command.ts');
      await exitWith(explainCommand(io, paths, options));
    });
}
