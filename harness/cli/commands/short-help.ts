/** `--help` lists a command's common options, and `--help-all` lists all of them. */
import { Help, Option, type Command } from 'commander';

const REPORTS = '--verbose --json --html --junit';
const SOURCES = '--trace --calls --capture --proxy';

/** In the order of `--help`: most used first. */
const COMMON_OPTIONS: Readonly<Record<string, string>> = {
  init: `--verbose ${SOURCES}`,
  review: '--answer --find --set-aside --all --page --update-lock --json --diagram',
  check: `--trace --endpoint --field ${REPORTS} --github --diagram --sure --config --update-lock --calls --capture`,
  update: `--write --remedy --partial --no-undrawn-writes --max-candidates --config --no-config --diagram --binding ${SOURCES} --save-trace`,
  conformance: `--grid --target --endpoint ${REPORTS} --github --sure --quick --bail --level --system --kubeconfig --trace --diagram`,
  fuzz: `--calls --capture --runs --time --seed --replay --out --system --target --kubeconfig --jobs --diagram ${REPORTS}`,
  listen: `--listen --token-file --tls-cert --tls-key --quiet-period --sampled --save-result --config --diagram ${REPORTS} --sure`,
};

/** Any other command lists its own options, which have no group heading, and these. */
const COMMON_SHARED_OPTIONS = `--diagram --binding ${REPORTS} --github --min-coverage ${SOURCES} --save-trace`;

/** Shortens the help of a command whose options have all been added. */
export function shortenHelp(command: Command): void {
  const visible = command.options.filter(({ hidden }) => !hidden);
  const own = visible.filter(({ helpGroupHeading = '' }) => helpGroupHeading === '').map(({ long }) => long);
  const names = new Set(COMMON_OPTIONS[command.name()]?.split(' ') ?? [...own, ...COMMON_SHARED_OPTIONS.split(' ')]);
  const common = [...names].flatMap((name) => visible.filter(({ long }) => long === name));
  const hasRare = common.length < visible.length;
  let showsAll = false;
  command
    .addOption(new Option('--help-all', `display help with all ${visible.length} options`).hideHelp(!hasRare))
    .on('option:help-all', () => {
      showsAll = true;
      command.help();
    })
    .configureHelp({
      // The rare options are not hidden, because "Did you mean" would then not suggest them.
      formatHelp(_, helper) {
        if (!showsAll) {
          const helpOptions = helper.visibleOptions(command).filter((option) => !visible.includes(option));
          helper.visibleOptions = () => [...common, ...helpOptions];
          helper.groupItems = (_all, items) => new Map([['Options:', items]]);
        }
        return Help.prototype.formatHelp.call(helper, command, helper);
      },
    });
}
