import { InvalidArgumentError, Option, type Command } from 'commander';
import type { FuzzCommandOptions } from '../fuzz/setup.ts';
import { EXIT_AUTHOR_ERROR } from '../io.ts';
import { addTargetOptions } from '../target/options.ts';
import { duration } from '../trace-sources/receiver-options.ts';
import { examples, type CommandContext } from './definition.ts';
import { count, once, percent } from './option-values.ts';
import { addConfigOptions, addSpecOptions, SPECS_HELP } from './spec-options.ts';

/** Adds `asdrawn fuzz`, and the hidden command that its worker processes run. */
export function addFuzzCommand(program: Command, { io, exitWith }: CommandContext): void {
  const command = program
    .command('fuzz')
    .description('search for a scenario that violates a diagram, and shrink it')
    .argument('[spec...]', `${SPECS_HELP} (default: the shipped Kubernetes specs)`)
    .option('--system <module>', 'JavaScript or TypeScript module that exports the system under test', once);
  addConfigOptions(addSpecOptions(command))
    .option('--runs <n>', 'number of scenarios (default: 20, or no limit with --time)', count)
    .option('--time <duration>', 'stop generating scenarios after this long, for example 60s', duration)
    .option('--seed <n>', 'random seed', count, 1)
    .option('--jobs <n>', 'number of processes that run scenarios', integerBetween(1, 256), 1)
    .addOption(
      new Option('--replay <file>', 'run only this saved scenario').argParser(once).conflicts(['runs', 'time']),
    )
    .option('--no-saved', 'do not run the saved failures first')
    .option(
      '--wait-timeout <duration>',
      'time limit for a cluster to settle (default: 20s; simulated: 10m) or for play() (60s)',
      duration,
    )
    .option('--max-shrink-runs <n>', 'limit on the runs spent shrinking (default: 60; simulated: 2000)', count)
    .option('--max-inconclusive <percent>', 'share of inconclusive instances that still passes (default: 0)', percent)
    .option('--max-replicas <n>', 'largest replica count (default: 100; external cluster: 10)', integerBetween(0, 1000))
    .option('--max-nodes <n>', 'largest node count (default: 10)', integerBetween(1, 100))
    .option('--no-faults', 'generate no faults, latencies or delivery choices')
    .option('--free', 'let watch notifications overtake replies')
    .option('--mutant <name...>', 'enable these planted bugs in the control plane')
    .option('--out <folder>', 'folder for failing scenarios', 'reports/fuzz')
    .option('--keep-traces', "write every scenario's trace to the traces folder in --out")
    .option('--json', 'print the result as JSON')
    // The last value wins, so that an argument can override the one in an npm script.
    .option('--html <file>', 'write an HTML summary')
    .option('--junit <file>', 'write a JUnit XML summary', once);
  addTargetOptions(command)
    .addHelpText(
      'after',
      examples(
        'fuzz docs/checkout.md --system system.ts --time 60s --jobs 2',
        'fuzz docs/checkout.md --system system.ts --replay reports/fuzz/scenario.json',
      ),
    )
    .action(async (paths: string[], flags: FuzzCommandOptions) => {
      const { withProjectSettings } = await import('../gate/project-settings.ts');
      // A project's config does not apply to the shipped specs.
      const options = paths.length === 0 ? flags : await withProjectSettings(io, flags);
      if (options === null) return exitWith(Promise.resolve(EXIT_AUTHOR_ERROR));
      const { fuzzCommand } = await import('../fuzz/command.ts');
      const { withShippedSpecs } = await import('../target/shipped-specs.ts');
      await exitWith(fuzzCommand(io, withShippedSpecs(paths, options)));
    });
  program.command('fuzz-worker', { hidden: true }).action(async () => {
    const { workerCommand } = await import('../fuzz/worker.ts');
    await exitWith(workerCommand(io));
  });
}

function integerBetween(min: number, max: number): (text: string) => number {
  return (text) => {
    if (/^\d+$/.test(text) && Number(text) >= min && Number(text) <= max) return Number(text);
    throw new InvalidArgumentError(`Use an integer from ${min} to ${max}.`);
  };
}
