import { Option, type Command } from 'commander';
import { addResultOption } from './result-option.ts';
import { examples, type Run } from './definition.ts';
import { keepFlags } from './kept-flags.ts';
import { addLimitOptions } from './limit-options.ts';
import { append } from './option-values.ts';
import { addReportOptions, ALL_TESTS_HELP, SOME_TESTS_HELP, SURE_HELP, UPDATE_LOCK_HELP } from './report-options.ts';
import { addConfigOptions, addSpecOptions, SPECS_HELP } from './spec-options.ts';
import { addTraceOptions } from './trace-options.ts';

const EXIT_CODES = `
Exit codes:
  0  conforms
  1  violates, coverage is too low, or an expected failure passed
  2  error in a diagram, binding, trace, config or command line
  3  incomplete or inconclusive
  4  vacuous: a diagram matched no event`;

/** Adds `asdrawn check`. */
export function addCheckCommand(program: Command, run: Run): void {
  const command = program
    .command('check')
    .description(
      'check a log, an operator\'s audit log, a trace or a test run against diagrams; unlike "conformance", it creates no workloads',
    )
    .argument(
      '[diagram...]',
      `${SPECS_HELP} (default: "specs" in the config; with --endpoint, the Kubernetes diagrams in this package)`,
    );
  addConfigOptions(command).addOption(new Option('--config-participants-only').hideHelp());
  addTraceOptions(command);
  addSpecOptions(command);
  addReportOptions(command);
  addResultOption(command);
  addLimitOptions(command);
  command
    .option('-u, --update-lock', UPDATE_LOCK_HELP)
    .option('--all-tests', ALL_TESTS_HELP)
    .option('--no-all-tests', SOME_TESTS_HELP)
    .option('--partial', 'the trace may continue: report missing messages as incomplete')
    .option('--finish', 'show the fewest messages that would complete an incomplete instance')
    .option('--sure', SURE_HELP)
    .option('--logs <participant=file>', 'log of these comma-separated participants; repeatable', append, [])
    .option('--cut', 'with --logs: each log may be truncated')
    .addHelpText(
      'after',
      examples(
        'check docs/ --trace run.jsonl --html report.html',
        'check flow.mmd --endpoint http://127.0.0.1:3000/trace',
        'check docs/checkout.md -- npm run test:integration',
        'check       # with the config that init wrote',
        'check -u    # after an intended change',
      ),
    )
    .addHelpText('after', EXIT_CODES)
    .action(run(async () => (await import('../actions/check-command.ts')).checkCommand));
  keepFlags(command);
}
