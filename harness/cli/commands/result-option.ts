import { Option, type Command } from 'commander';
import { once } from './option-values.ts';

/** Adds `--save-result`. A listener adds to the result that is already in the file. */
export function addResultOption(command: Command, { keepsEarlier = false } = {}): Command {
  return command
    .addOption(
      new Option('--save-result <file>', 'write a result file for asdrawn merge').argParser(once).conflicts('logs'),
    )
    .hook('preAction', async () => {
      const { saveResult } = command.opts<{ saveResult?: string }>();
      if (saveResult !== undefined)
        await (await import('../shards/save-result.ts')).markUnfinished(saveResult, { keepsEarlier });
    });
}
