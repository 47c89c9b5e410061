import type { Command } from 'commander';
import type { CheckOptions } from '../check-command.ts';
import type { CheckLogsCommandOptions } from '../check-logs-command.ts';
import { examples, type CommandContext } from './definition.ts';
import { append } from './option-values.ts';
import { addReportOptions } from './report-options.ts';
import { addSpecOptions, SPECS_HELP } from './spec-options.ts';
import { addTraceOptions } from './trace-options.ts';

/** Adds `asdrawn check`. */
export function addCheckCommand(program: Command, { io, exitWith }: CommandContext): void {
  const command = program
    .command('check')
    .description('check a trace against diagrams')
    .argument('<spec...>', SPECS_HELP);
  addTraceOptions(command);
  addSpecOptions(command);
  addReportOptions(command);
  command
    .option('--partial', 'the trace may continue: report missing messages as incomplete, not as violations')
    .option('--finish', 'for incomplete instances, show the shortest sequence of messages that would complete them')
    .option('--sure', 'report inconclusive if a warning says that something was not checked')
    .option(
      '--logs <participant=file>',
      'log of one participant, or of several separated by commas; repeatable',
      append,
      [],
    )
    .option('--cut', 'with --logs: each log may be truncated')
    .addHelpText('after', examples('check docs/ --trace trace.ndjson --html report.html'))
    .action(async (paths: string[], options: CheckOptions & CheckLogsCommandOptions) => {
      const run =
        options.logs.length > 0 || options.cut === true
          ? (await import('../check-logs-command.ts')).checkLogsCommand
          : (await import('../check-command.ts')).checkCommand;
      await exitWith(run(io, paths, options));
    });
}
