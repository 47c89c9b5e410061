import type { Command } from 'commander';
import { addSampleOptions } from '../../../cli/commands/sample-options.ts';
import { examples, type Run } from '../../../cli/commands/definition.ts';
import { once, positiveCount } from '../../../cli/commands/option-values.ts';

/** Adds `asdrawn record`. */
export function addRecordCommand(program: Command, run: Run): void {
  const command = program
    .command('record')
    .description('draw a new diagram for each flow of a trace; if you have one, use "update"')
    .option('--out <folder>', 'folder for the .mmd files (default: print them as Markdown)', once)
    .option('--entry <text>', 'only entry points whose service, label, function or test contains this text', once)
    .option('--internal', 'also draw internal spans and calls, as self-messages')
    .option('--force', 'replace existing diagrams, and keep each as FILE.bak')
    .option('--max-diagrams <n>', 'most diagrams to write (default: 50; with --calls, 5)', positiveCount)
    .option(
      '--max-calls <n>',
      'most distinct calls in one diagram (default: 200; with --calls, 25 arrows)',
      positiveCount,
    )
    .option('--max-participants <n>', 'with --calls: most participants in one diagram (default: 7)', positiveCount);
  addSampleOptions(command)
    .addHelpText(
      'after',
      examples(
        'record --calls --out docs/flows -- npm test',
        'record --out docs/flows -- npm run test:integration',
        'record --trace spans.jsonl --entry checkout',
      ),
    )
    .action(run(async () => (await import('../generate/record-command.ts')).recordCommand));
}
