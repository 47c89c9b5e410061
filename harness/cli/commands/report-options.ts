import { InvalidArgumentError, Option, type Command } from 'commander';
import { removeStaleReports, reportFiles } from '../gate/report-files.ts';
import { chosenOnce, once, percent } from './option-values.ts';

export const SURE_HELP = 'report inconclusive if a note says that something was not checked';
export const UPDATE_LOCK_HELP = 'accept the paths that the tests take now, in asdrawn.lock';
export const ALL_TESTS_HELP = 'fail if a test in the lock did not run; with -u, forget that test';
export const SOME_TESTS_HELP = 'undo --all-tests, which the action adds';

/** Adds the options for reports and the coverage threshold. Earlier reports are removed before the command runs. */
export function addReportOptions(command: Command): Command {
  const group = command.optionsGroup();
  return command
    .optionsGroup('Reports:')
    .option('--verbose', 'print every warning, note and cause, and several examples in full')
    .option('--json', 'print the verdict as JSON')
    .option('--html <file>', 'write an HTML report', once)
    .option('--trace-url <template>', 'link the HTML report to a trace viewer: a URL containing {traceId}', urlTemplate)
    .option('--junit <file>', 'write a JUnit XML report', once)
    .addOption(
      chosenOnce(
        new Option(
          '--junit-names <style>',
          'name each test case after its diagram (the default), or "as drawn" (fixed)',
        ).choices(['fixed', 'diagram']),
      ),
    )
    .option('--sarif <file>', 'write a SARIF report', once)
    .option('--markdown <file>', 'write a Markdown summary', once)
    .option('--svg <path>', 'write an SVG of each diagram to a folder, or of all to FILE.svg', once)
    .option('--badge <file>', 'write an SVG badge with the result and the count', once)
    .addOption(new Option('--github', 'print GitHub Actions annotations and write the job summary').conflicts('json'))
    .option('--min-coverage <percent>', 'fail if diagram coverage is below this percentage', percent)
    .optionsGroup(group)
    .hook('preAction', () => removeStaleReports(reportFiles(command.opts())));
}

function urlTemplate(text: string, before: string | undefined): string {
  if (/^https?:\/\/[^/{]+\/.*\{traceId\}/.test(text)) return once(text, before);
  throw new InvalidArgumentError('Use an http or https URL such as http://localhost:16686/trace/{traceId}.');
}
