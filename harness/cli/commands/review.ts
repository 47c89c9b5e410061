import type { Command } from 'commander';
import { addSampleOptions } from '../generate/sample-options.ts';
import { examples, type Run } from './definition.ts';
import { count } from './option-values.ts';
import { addConfigOptions, SPECS_HELP } from './spec-options.ts';

/** Adds `asdrawn review`. */
export function addReviewCommand(program: Command, run: Run): void {
  const command = program
    .command('review')
    .description('say which call each arrow means, from the last recording')
    .argument('[diagram...]', `${SPECS_HELP} (default: "specs" in the config)`)
    .option('--diagram <name>', 'use only the diagram with this name')
    .option('--page', 'answer on a web page')
    .option('--port <n>', 'with --page: the port on 127.0.0.1 (default: a free one)', count)
    .option('--json', 'print JSON')
    .option('-u, --update-lock', 'accept the recorded paths, in asdrawn.lock');
  addConfigOptions(addSampleOptions(command))
    .addHelpText('after', examples('review', 'review --page', 'review docs/checkout.md -- npm test'))
    .action(run(async () => (await import('../review/review-command.ts')).reviewCommand));
}
