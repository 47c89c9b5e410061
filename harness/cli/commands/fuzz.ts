import type { Command } from 'commander';
import type { FuzzCommandOptions } from '../fuzz-command.ts';
import { examples, type CommandContext } from './definition.ts';
import { count, once } from './option-values.ts';
import { addSpecOptions, SPECS_HELP } from './spec-options.ts';

/** Adds `asdrawn fuzz`. */
export function addFuzzCommand(program: Command, { io, exitWith }: CommandContext): void {
  const command = program
    .command('fuzz')
    .description('search for a scenario that violates a diagram')
    .argument('<spec...>', SPECS_HELP);
  addSpecOptions(command);
  command
    .requiredOption('--system <module>', 'module that exports the system under test', once)
    .option('--runs <n>', 'number of scenarios', count, 20)
    .option('--seed <n>', 'random seed', count, 1)
    .option('--free', 'let watch notifications overtake replies')
    .option('--mutant <name...>', 'enable these planted bugs in the system')
    .option('--out <folder>', 'folder for a failing case', 'reports/fuzz')
    .addHelpText('after', examples('fuzz specs --system system.mjs --runs 100'))
    .action(async (paths: string[], options: FuzzCommandOptions) => {
      const { fuzzCommand } = await import('../fuzz-command.ts');
      await exitWith(fuzzCommand(io, paths, options));
    });
}
