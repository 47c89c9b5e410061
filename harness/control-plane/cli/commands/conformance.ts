import type { Command } from 'commander';
import { addTargetOptions, levelOption } from '../target/options.ts';
import { examples, type Run } from '../../../cli/commands/definition.ts';
import { duration, once, positiveCount } from '../../../cli/commands/option-values.ts';
import { addReportOptions } from '../../../cli/commands/report-options.ts';
import { addSpecOptions, SPECS_HELP } from '../../../cli/commands/spec-options.ts';

/** Adds `asdrawn conformance`. */
export function addConformanceCommand(program: Command, run: Run): void {
  const command = program
    .command('conformance')
    .description('run a scenario on a control plane and check its trace')
    .argument('[diagram...]', `${SPECS_HELP} (default: the Kubernetes diagrams in this package)`);
  addSpecOptions(command);
  addReportOptions(command);
  command
    .option('--system <module>', 'module that exports the system under test', once)
    .option(
      '--scenario <file>',
      'scenario to run (default: that of the level; for kubernetes, specs/conformance.scenario.json)',
    )
    .addOption(levelOption())
    .option('--fuzz <runs>', 'then run this many random scenarios of replica counts and timings', positiveCount)
    .option('--wait-timeout <duration>', 'time limit of each step that waits for pods (default: 20s)', duration)
    .option('--save-trace <file>', "save the run's trace, for `check --trace`", once)
    .option('--sure', 'report inconclusive if a step or check was skipped');
  addTargetOptions(command)
    .addHelpText(
      'after',
      examples(
        'conformance specs --system system.mjs',
        'conformance --target http://127.0.0.1:8001 --endpoint http://127.0.0.1:8002 --level pod',
        'conformance --kubeconfig test.kubeconfig --trace audit.log --html report.html',
      ),
    )
    .action(run(async () => (await import('../conformance-command.ts')).conformanceCommand));
}
