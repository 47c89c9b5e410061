import type { Command } from 'commander';
import { addSampleOptions } from '../../../cli/commands/sample-options.ts';
import { levelOption } from '../target/options.ts';
import { examples, type Run } from '../../../cli/commands/definition.ts';
import { addSpecOptions, SPECS_HELP } from '../../../cli/commands/spec-options.ts';

const EXIT_CODES = `
Exit codes:
  0  the trace has an event for every arrow
  2  invalid input
  3  some events or attributes are missing`;

/** Adds `asdrawn validate`. */
export function addValidateCommand(program: Command, run: Run): void {
  const command = program
    .command('validate')
    .description('list what a trace lacks, without checking the order; use it while you add tracing for "conformance"')
    .argument('[diagram...]', `${SPECS_HELP} (default: the Kubernetes diagrams in this package)`)
    .addOption(levelOption())
    .option('--json', 'print JSON');
  addSpecOptions(command);
  addSampleOptions(command)
    .addHelpText(
      'after',
      examples('validate --endpoint http://127.0.0.1:8001', 'validate docs/checkout.md --trace trace.ndjson'),
    )
    .addHelpText('after', EXIT_CODES)
    .action(run(async () => (await import('../validate-command.ts')).validateCommand));
}
