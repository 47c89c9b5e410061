import { Option, type Command } from 'commander';
import { addSampleOptions } from '../../../cli/commands/sample-options.ts';
import { examples, type Run } from '../../../cli/commands/definition.ts';
import { count, once } from '../../../cli/commands/option-values.ts';
import { addConfigOptions, SPECS_HELP } from '../../../cli/commands/spec-options.ts';

/** Adds `asdrawn review`. */
export function addReviewCommand(program: Command, run: Run): void {
  const command = program
    .command('review')
    .description('choose the recorded call or the log line for each label; "bind" guesses them instead')
    .argument('[diagram...]', `${SPECS_HELP}, or FILE#NAME for one diagram (default: "specs" in the config)`)
    .option('--diagram <name>', 'use only the diagram with this name')
    .option('--binding <file>', 'use this binding instead of the one next to the diagram', once)
    .option(
      '--answer <line=call...>',
      'save answers: a candidate\'s number, 0 for "not a call", or any recorded call; for a log, a line\'s number or "all"',
    )
    .addOption(new Option('--find <words>', 'search the recorded calls or the log').conflicts(['answer', 'updateLock']))
    .addOption(
      new Option('--set-aside', 'stop checking the named diagram, in the config').conflicts([
        'answer',
        'find',
        'page',
        'json',
        'updateLock',
      ]),
    )
    .option('--all', 'show every arrow, candidate and search result')
    .addOption(new Option('--page', 'answer on a web page').conflicts(['answer', 'find']))
    .option('--port <n>', 'with --page: the port on 127.0.0.1 (default: a free one)', count)
    .option('--json', 'print JSON')
    .option('-u, --update-lock', 'write the checked calls to asdrawn.lock, and accept the recorded paths');
  addConfigOptions(addSampleOptions(command))
    .addHelpText(
      'after',
      examples(
        'review',
        'review --answer 12=1 15=0 17=Orders.save',
        'review --find save',
        'review --page',
        'review flow.mmd --trace app.log --answer all 12=34',
        'review docs/checkout.md -- npm test',
      ),
    )
    .action(run(async () => (await import('../review/review-command.ts')).reviewCommand));
}
