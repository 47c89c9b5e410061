import type { Command } from 'commander';
import type { ConformanceOptions } from '../conformance-command.ts';
import { examples, type CommandContext } from './definition.ts';
import { once } from './option-values.ts';
import { addReportOptions } from './report-options.ts';
import { addSpecOptions, SPECS_HELP } from './spec-options.ts';

/** Adds `asdrawn conformance`. */
export function addConformanceCommand(program: Command, { io, exitWith }: CommandContext): void {
  const command = program
    .command('conformance')
    .description('start a system, run a scenario and check its trace')
    .argument('<spec...>', SPECS_HELP);
  addSpecOptions(command);
  addReportOptions(command);
  command
    .requiredOption('--system <module>', 'module that exports the system under test', once)
    .option('--scenario <file>', 'scenario to run', 'specs/conformance.scenario.json')
    .addHelpText('after', examples('conformance specs --system system.mjs'))
    .action(async (paths: string[], options: ConformanceOptions) => {
      const { conformanceCommand } = await import('../conformance-command.ts');
      await exitWith(conformanceCommand(io, paths, options));
    });
}
