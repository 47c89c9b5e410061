import type { Command } from 'commander';
import { addSampleOptions } from '../../../cli/commands/sample-options.ts';
import { examples, type Run } from '../../../cli/commands/definition.ts';

/** Adds `asdrawn init`. */
export function addInitCommand(program: Command, run: Run): void {
  const command = program
    .command('init')
    .description('set up a gate on a test command once, so that "check" needs no arguments')
    .argument('[path...]', 'files and folders to search, or FILE#NAME for one diagram (default: the current folder)')
    .option('--verbose', "show the tests' output, and the details and strength of each diagram");
  addSampleOptions(command)
    .addHelpText('after', examples('init -- npm test', 'init docs -- pytest', 'init docs --trace spans.jsonl'))
    .action(run(async () => (await import('../generate/init-command.ts')).initCommand));
}
