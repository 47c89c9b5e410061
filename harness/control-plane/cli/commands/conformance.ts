import type { Command } from 'commander';
import { addServerCommand } from '../server/options.ts';
import { addTargetOptions, levelOption } from '../target/options.ts';
import { examples, type Run } from '../../../cli/commands/definition.ts';
import { duration, integerBetween, once, positiveCount } from '../../../cli/commands/option-values.ts';
import { addReportOptions } from '../../../cli/commands/report-options.ts';
import { addConfigOptions, addSpecOptions, SPECS_HELP } from '../../../cli/commands/spec-options.ts';

const HELP_END = `
A command after -- starts the server, which is stopped at the end.

Exit codes:
  0  conforms
  1  a diagram or an invariant is violated, or coverage is too low
  2  error in a diagram or the command line, or the server could not be used
  3  incomplete or inconclusive, such as a stuck scenario
  4  vacuous: no scenario ran a diagram`;

/** Adds `asdrawn conformance`. */
export function addConformanceCommand(program: Command, run: Run): void {
  const command = program
    .command('conformance')
    .description(
      'create and scale pods on a control plane, or start the nodes in the config, and check the trace; for a trace that already exists, use "check"',
    )
    .argument(
      '[diagram...]',
      `${SPECS_HELP} (default: "specs" in the config, or the Kubernetes diagrams in this package)`,
    );
  addServerCommand(command);
  addConfigOptions(command);
  addSpecOptions(command);
  addReportOptions(command);
  command
    .option(
      '--system <module>',
      'module that starts the system, instead of --target; see docs/kubernetes/scenarios.md',
      once,
    )
    .option(
      '--scenario <file>',
      'scenario to run (default: that of the level; for kubernetes, specs/conformance.scenario.json)',
    )
    .option(
      '--grid',
      "play what the diagrams draw, for 0 to 5 replicas (a few scenarios have up to 12) and with each route slow in turn; with --kubeconfig or --trace, only the counts vary; the config's nodes always get their own grid",
    )
    .option('--bail', 'with --grid: stop at the first violation')
    .option(
      '--quick',
      'with --grid: play fewer scenarios, by making the routes slow and playing the faults only at one count',
    )
    .option(
      '--seed <n>',
      'with --grid: seed of the random counts and delays (default: 1)',
      integerBetween(0, 2 ** 31 - 1),
    )
    .option(
      '--slow <duration>',
      'with --grid: delay of a slow route (default: 150ms; simulated: 200ms; nodes: 50, 200 and 800ms)',
      duration,
    )
    .option('--outage <duration>', 'for nodes: length of a long hold, a pause or a partition (default: 2.5s)', duration)
    .option('--keep-logs', 'for nodes: also keep the logs of the scenarios that hold, in .asdrawn/grid')
    .option('--replay <scenario>', 'with --grid: play only this scenario, as a report names it', once)
    .addOption(levelOption())
    .option('--fuzz <runs>', 'then run this many random scenarios of replica counts and timings', positiveCount)
    .option(
      '--wait-timeout <duration>',
      'time limit of each step that waits for pods, nodes or a client (default: 20s; --grid by URL: 10s of silence)',
      duration,
    )
    .option('--save-trace <file>', "save the run's trace, for `check --trace`", once)
    .option('--sure', 'report inconclusive if something was not played or checked, or the timing was not varied');
  addTargetOptions(command)
    .addHelpText(
      'after',
      examples(
        'conformance docs --grid --target http://127.0.0.1:8001 --endpoint http://127.0.0.1:8001/trace -- ./server',
        'conformance specs --system system.mjs',
        'conformance --target http://127.0.0.1:8001 --endpoint http://127.0.0.1:8002 --level pod',
        'conformance --kubeconfig test.kubeconfig --trace audit.log --html report.html',
      ),
    )
    .addHelpText('after', HELP_END)
    .action(run(async () => (await import('../conformance-command.ts')).conformanceCommand));
}
