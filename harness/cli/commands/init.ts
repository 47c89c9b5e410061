import type { Command } from 'commander';
import type { SampleOptions } from '../generate/sample-input.ts';
import { addSampleOptions } from '../generate/sample-options.ts';
import { examples, type CommandContext } from './definition.ts';

/** Adds `asdrawn init`. */
export function addInitCommand(program: Command, { io, exitWith }: CommandContext): void {
  const command = program
    .command('init')
    .description('find the diagrams; with a command or trace, write the config and bindings')
    .argument('[path...]', 'files and folders to search (default: the current folder)');
  addSampleOptions(command)
    .addHelpText('after', examples('init -- npm test', 'init docs -- pytest', 'init docs --trace spans.jsonl'))
    .action(async (paths: readonly string[], options: SampleOptions) => {
      const { initCommand } = await import('../generate/init-command.ts');
      await exitWith(initCommand(io, paths, options));
    });
}
