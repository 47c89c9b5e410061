import type { Command } from 'commander';
import { examples, type Run } from './definition.ts';
import { positiveCount } from './option-values.ts';
import { addReportOptions, ALL_TESTS_HELP, SURE_HELP, UPDATE_LOCK_HELP } from './report-options.ts';
import { addConfigOptions } from './spec-options.ts';

/** Adds `asdrawn merge`. */
export function addMergeCommand(program: Command, run: Run): void {
  const command = program
    .command('merge')
    .description('give one verdict for the saved results of listeners, or of "check" in several CI shards')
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

/** Adds the options of a command that reports a verdict on saved results. */
export const addVerdictOptions = (command: Command): Command =>
  addConfigOptions(addReportOptions(command).option('--sure', SURE_HELP));
