import { Option, type Command } from 'commander';
import { examples, type Run } from '../../../../cli/commands/definition.ts';
import { addLimitOptions } from '../../../../cli/commands/limit-options.ts';
import { addVerdictOptions } from '../../../../cli/commands/merge.ts';
import { duration, positiveCount } from '../../../../cli/commands/option-values.ts';
import { addReceiverOptions } from '../../../../cli/commands/receiver-options.ts';
import { addResultOption } from '../../../../cli/commands/result-option.ts';
import { addSpecOptions, SPECS_HELP } from '../../../../cli/commands/spec-options.ts';

const PAGES = `
The same port serves /report, /report.json, /result.json, /metrics and /healthz.
On SIGTERM or Ctrl-C, it checks the remaining spans, writes the reports and exits as check does.`;

/** Adds `asdrawn listen`. */
export function addListenCommand(program: Command, run: Run): void {
  const command = program
    .command('listen')
    .description('check live OpenTelemetry traffic until stopped; for one test run, use "check"')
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
    .action(run(async () => (await import('./listen-command.ts')).listenCommand));
}

const durationOption = (flag: string, description: string, preset: string): Option =>
  new Option(`${flag} <duration>`, description).argParser(duration).default(duration(preset), preset);
