import type { Command } from 'commander';
import { examples, type Run } from '../../../cli/commands/definition.ts';
import { keepFlags } from '../../../cli/commands/kept-flags.ts';
import { addLimitOptions } from '../../../cli/commands/limit-options.ts';
import { percent, positiveCount } from '../../../cli/commands/option-values.ts';
import { SURE_HELP } from '../../../cli/commands/report-options.ts';
import { addConfigOptions, addSpecOptions, SPECS_HELP } from '../../../cli/commands/spec-options.ts';
import { addTraceOptions } from '../../../cli/commands/trace-options.ts';

const EXIT_CODES = `
Exit codes:
  0  each diagram passes, as it is or with the edit
  1  no edit makes a diagram pass
  2  invalid input
  3  the trace is incomplete
  4  the trace shows another flow`;

/** Adds `asdrawn update`. */
export function addUpdateCommand(program: Command, run: Run): void {
  const command = program
    .command('update')
    .description('edit an outdated diagram so that it describes a trace; if only its words differ, use "bind"')
    .argument('[diagram...]', `${SPECS_HELP} (default: "specs" in the config)`)
    .option('--write', 'apply the diff')
    .option('--remedy <name>', 'apply this remedy, as "check" names it (default: the first that works)')
    .option('--partial', 'the trace may continue: refuse if a request has not finished')
    .option('--all-tests', 'forget the tests in the lock that did not run')
    .option('--sure', SURE_HELP)
    .option('--min-coverage <percent>', 'fail if diagram coverage is below this percentage', percent)
    .option('--no-undrawn-writes', 'do not add the undrawn writes that "check" only lists')
    .option('--max-candidates <n>', 'edits to try for one diagram (default: 2000)', positiveCount);
  addConfigOptions(command);
  addTraceOptions(command);
  addSpecOptions(command);
  addLimitOptions(command);
  command
    .addHelpText(
      'after',
      examples('update docs/checkout.md --trace spans.jsonl', 'update docs/ --write -- npm run test:integration'),
    )
    .addHelpText('after', EXIT_CODES)
    .action(run(async () => (await import('../update/update-command.ts')).updateCommand));
  keepFlags(command);
}
