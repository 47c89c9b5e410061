/** `--help` lists a command's common options, and `--help-all` lists all of them. */
import { Help, Option, type Command } from 'commander';

const REPORTS = '--verbose --json --html --junit';

const COMMON_OPTIONS: Readonly<Record<string, string>> = {
  check: `--trace --calls --capture --proxy --save-trace --config --binding --diagram ${REPORTS} --github --min-coverage --partial --sure`,
  conformance: `--system --target --kubeconfig --trace --endpoint --scenario --bindings --diagram ${REPORTS} --sure`,
  fuzz: `--system --target --kubeconfig --calls --capture --runs --time --seed --jobs --replay --out --diagram ${REPORTS}`,
  listen: `--listen --token-file --tls-cert --tls-key --quiet-period --sampled --save-result --config --diagram ${REPORTS} --sure`,
};

/** Any other command lists its own options, which have no group heading, and these. */
const COMMON_TRACE_OPTIONS = '--trace --calls --capture --proxy --save-trace';

/** Shortens the help of a command whose options have all been added. */
export function shortenHelp(command: Command): void {
  const listed = COMMON_OPTIONS[command.name()];
  const names = new Set((listed ?? COMMON_TRACE_OPTIONS).split(' '));
  const isCommon = ({ long = '', helpGroupHeading }: Option): boolean =>
    names.has(long) || (listed === undefined && (helpGroupHeading ?? '') === '');
  const visible = command.options.filter(({ hidden }) => !hidden);
  const rare = new Set(visible.filter((option) => !isCommon(option)));
  let showsAll = false;
  command
    .addOption(new Option('--help-all', `display help with all ${visible.length} options`).hideHelp(rare.size === 0))
    .on('option:help-all', () => {
      showsAll = true;
      command.help();
    })
    .configureHelp({
      // The rare options are not hidden, because "Did you mean" would then not suggest them.
      formatHelp(_, helper) {
        if (!showsAll && rare.size > 0) {
          const options = helper.visibleOptions(command).filter((option) => !rare.has(option));
          helper.visibleOptions = () => options;
          helper.groupItems = (_all, items) => new Map([['Options:', items]]);
        }
        return Help.prototype.formatHelp.call(helper, command, helper);
      },
    });
}
