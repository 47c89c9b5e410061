import type { Command } from 'commander';
import { once, percent } from './option-values.ts';

/** Adds the options for report files and the coverage threshold. */
export function addReportOptions(command: Command): Command {
  return command
    .option('--json', 'print the verdict as JSON')
    .option('--html <file>', 'write an HTML report', once)
    .option('--junit <file>', 'write a JUnit XML report', once)
    .option('--min-coverage <percent>', 'fail if diagram coverage is below this percentage', percent);
}
