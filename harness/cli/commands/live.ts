import { Option, type Command } from 'commander';
import { addResultOption } from './result-option.ts';
import { addReceiverOptions } from './receiver-options.ts';
import { examples, type Run } from './definition.ts';
import { addLimitOptions } from './limit-options.ts';
import { duration, positiveCount } from './option-values.ts';
import { addReportOptions, ALL_TESTS_HELP, SURE_HELP, UPDATE_LOCK_HELP } from './report-options.ts';
import { addConfigOptions, addSpecOptions, SPECS_HELP } from './spec-options.ts';

const PAGES = `
The same port serves /report, /report.json, /result.json, /metrics and /healthz.
On SIGTERM or Ctrl-C, it checks the remaining spans, writes the reports and exits as check does.`;

/** Adds `asdrawn listen`. */
export function addListenCommand(program: Command, run: Run): void {
  const command = program
    .command('listen')
    .description('check live OpenTelemetry traffic until stopped')
    .argument('[diagram...]', `${SPECS_HELP} (default: "specs" in the config)`);
  addReceiverOptions(command, '127.0.0.1:4318')
    .addOption(durationOption('--quiet-period', 'check a trace after this long without a span', '7s'))
    .addOption(durationOption('--late-period', 'wait this much longer for missing spans', '1m'))
    .addOption(durationOption('--max-trace-age', 'check a trace that is still active after this long', '10m'))
    .option(
      '--max-spans <n>',
      'most spans in memory; when full, clients are asked to retry (default: 200000, or less with a small heap)',
      positiveCount,
    )
    .option('--sampled', 'single spans may be dropped upstream: report missing messages as inconclusive');
  addResultOption(command, { keepsEarlier: true });
  addSpecOptions(command);
  addVerdictOptions(command);
  addLimitOptions(command);
  command
    .addHelpText('after', PAGES)
    .addHelpText(
      'after',
      examples('listen docs/ --html report.html', 'listen docs/ --listen 14317 --save-result results/1.json'),
    )
    .action(run(async () => (await import('../../extras/spans/cli/listen/listen-command.ts')).listenCommand));
}

/** Adds `asdrawn merge`. */
export function addMergeCommand(program: Command, run: Run): void {
  const command = program
    .command('merge')
    .description('combine the results of listeners or CI shards into one verdict')
    .argument('<result...>', 'files written by --save-result, or folders of them')
    .option('--shards <n>', 'fail unless there are exactly this many results', positiveCount)
    .option('-u, --update-lock', UPDATE_LOCK_HELP)
    .option('--all-tests', ALL_TESTS_HELP);
  addVerdictOptions(command)
    .addHelpText(
      'after',
      examples(
        'check docs/ --trace shard-1.jsonl --save-result results/1.json',
        'merge results/ --min-coverage 90 --html report.html',
      ),
    )
    .action(run(async () => (await import('../shards/merge-command.ts')).mergeCommand));
}

const durationOption = (flag: string, description: string, preset: string): Option =>
  new Option(`${flag} <duration>`, description).argParser(duration).default(duration(preset), preset);

const addVerdictOptions = (command: Command): Command =>
  addConfigOptions(addReportOptions(command).option('--sure', SURE_HELP));
