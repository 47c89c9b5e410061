import { Option, type Command } from 'commander';
import type { FaultOptions } from '../../extras/spans/cli/faults/options.ts';
import type { SearchOptions } from '../fuzz/options.ts';
import { EXIT_AUTHOR_ERROR, type ControlPlane, type Io } from '../io.ts';
import { addCaptureOptions } from './capture-options.ts';
import { addReceiverOptions } from './receiver-options.ts';
import { examples, type Run } from './definition.ts';
import { append, count, duration, integerBetween, once, percent, positiveCount } from './option-values.ts';
import { addConfigOptions, addSpecOptions, SPECS_HELP } from './spec-options.ts';
import { rewriteArguments } from './trace-options.ts';

/** Adds `asdrawn fuzz`. */
export function addFuzzCommand(program: Command, run: Run, { addTargetOptions, levelOption }: ControlPlane): void {
  const command = program
    .command('fuzz')
    .description(
      'search random scenarios, delays and failures for a violation; for a gate with fixed ones, use "conformance --grid"',
    )
    .argument('[diagram...]', `${SPECS_HELP} (default for a cluster: the Kubernetes diagrams in this package)`)
    .option('--system <module>', 'module that exports the system under test', once);
  addConfigOptions(addSpecOptions(command))
    .option(
      '--runs <n>',
      'scenarios, or runs with faults (default: 20; simulated: 2400; with -- command, all single faults and 3 more runs; no limit with --time)',
      count,
    )
    .option('--time <duration>', 'time limit for searching, and again for shrinking', duration)
    .option('--seed <n>', 'random seed', integerBetween(0, Number.MAX_SAFE_INTEGER), 1)
    .option(
      '--jobs <n>',
      'processes that run scenarios (default: 1, or all cores for a simulation)',
      integerBetween(1, 256),
    )
    .addOption(
      new Option('--replay <file>', 'run only this saved scenario or finding')
        .argParser(once)
        .conflicts(['runs', 'time']),
    )
    .option('--no-saved', 'do not run the saved failures first')
    .option(
      '--wait-timeout <duration>',
      'time limit for a cluster to settle (default: 20s; simulated: 10m) or for play() (60s)',
      duration,
    )
    .option('--max-shrink-runs <n>', 'most runs for shrinking (default: 60; simulated: 2000)', count)
    .option('--max-inconclusive <percent>', 'share of inconclusive instances that still passes (default: 0)', percent)
    .option('--max-replicas <n>', 'largest replica count (default: 100; external cluster: 10)', integerBetween(0, 1000))
    .option('--max-nodes <n>', 'largest node count (default: 10)', integerBetween(1, 100))
    .addOption(levelOption())
    .option('--no-faults', 'generate no faults, latencies or delivery choices')
    .option('--free', 'let watch notifications overtake replies')
    .option('--mutant <name...>', 'plant these bugs in the control plane')
    .option('--out <folder>', 'folder for failing scenarios', 'reports/fuzz')
    .option('--keep-traces', "write every scenario's trace to traces/ in --out")
    .option('--verbose', 'print a failing scenario in full, and what was explored')
    .option('--json', 'print JSON')
    // The last value wins, so that an argument can override the one in an npm script.
    .option('--html <file>', 'write an HTML summary')
    .option('--junit <file>', 'write a JUnit XML summary', once);
  addFaultOptions(command);
  addTargetOptions(command)
    .addHelpText(
      'after',
      examples(
        'fuzz docs/ -- npm run test:integration',
        'fuzz docs/ --calls -- npm test',
        'fuzz docs/checkout.md --system system.ts --time 60s --jobs 2',
        'fuzz docs/checkout.md --system system.ts --replay reports/fuzz/scenario.json',
      ),
    )
    .hook('preAction', () => {
      rejectOtherMode(command, command.opts<FuzzFlags>().command);
    })
    .action(run(() => Promise.resolve(runFuzz)));
}

type FuzzFlags = SearchOptions & Partial<FaultOptions>;

async function runFuzz(io: Io, paths: readonly string[], flags: FuzzFlags): Promise<number> {
  const { withProjectSettings } = await import('../gate/project-settings.ts');
  const mayUseCalls = flags.command !== undefined && (flags.capture ?? flags.proxy ?? flags.faultHost) === undefined;
  // A project's config does not apply to the shipped specs.
  const options = paths.length === 0 ? flags : await withProjectSettings(io, flags, mayUseCalls);
  if (options === null) return EXIT_AUTHOR_ERROR;
  if (options.command !== undefined) {
    const { faultsCommand } = await import('../../extras/spans/cli/faults/command.ts');
    return faultsCommand(io, paths, { ...options, command: options.command });
  }
  return io.controlPlane.fuzz(io, paths, options);
}

/** The options that only `-- COMMAND` takes, and those that it does not take, by attribute name. */
const FAULT_OPTIONS =
  /^(?:calls|capture|proxy|sure|max(?:Capture|Batch)Mb|maxBodyKb|maxNestedCalls|faultHost|listen|tokenFile|tls\w+|corsOrigin|insecure)$/;
const SCENARIO_OPTIONS =
  /^(?:system|level|jobs|waitTimeout|max(?:Inconclusive|Replicas|Nodes)|faults|free|mutant|target|kubeconfig|context|namespace|(?:rolloutI|i)mage|trace|endpoint|header|field|timeUnit|verbose)$/;

function addFaultOptions(command: Command): void {
  const group = command.optionsGroup();
  command
    .usage(`${command.usage()} [-- command...]`)
    .optionsGroup('Injecting faults, with -- command:')
    .option('--fault-host <host>', 'inject faults for this host, besides loopback; repeatable', append)
    .option('--sure', 'report inconclusive if a possible fault was not tried')
    .addOption(
      new Option(
        '--calls',
        'delay function calls in Node.js and Python, mocks included, instead of network calls',
      ).conflicts(['capture', 'proxy', 'faultHost']),
    )
    .option('--max-nested-calls <n>', 'most calls inside one outermost call (default: 100000)', positiveCount)
    .option('--no-calls', 'inject faults into network calls, even if the config sets calls');
  addReceiverOptions(addCaptureOptions(command), 'a free port on loopback').optionsGroup(group);
  rewriteArguments(command);
}

/** Ignoring a flag would make the run look like a test of something that it did not test. */
function rejectOtherMode(command: Command, words: readonly string[] | undefined): void {
  const foreign = words === undefined ? FAULT_OPTIONS : SCENARIO_OPTIONS;
  const option = command.options.find(
    (one) => foreign.test(one.attributeName()) && command.getOptionValueSource(one.attributeName()) === 'cli',
  );
  if (option !== undefined)
    command.error(`${option.long ?? ''} ${words === undefined ? 'needs' : 'cannot be used with'} -- COMMAND`);
  if (words?.length === 0) command.error('no command follows --');
}
