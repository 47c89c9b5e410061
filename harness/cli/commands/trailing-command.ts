import type { Command } from 'commander';

/**
 * Sets the option `command` to the arguments after the index that `separatorIn` returns. Commander drops `--` before a
 * subcommand sees it, so the arguments are prepared in the parent. `rewrite` gets the others.
 */
export function takeCommandAfter(
  command: Command,
  separatorIn: (args: readonly string[]) => number,
  rewrite = (args: string[]): string[] => args,
): void {
  const { parent } = command;
  if (parent === null) return;
  const parseOptions = parent.parseOptions.bind(parent);
  parent.parseOptions = (args) => {
    if (args[0] !== command.name()) return parseOptions(args);
    const end = separatorIn(args);
    if (end < args.length) command.setOptionValueWithSource('command', args.slice(end + 1), 'cli');
    return parseOptions(rewrite(args.slice(0, end)));
  };
}
