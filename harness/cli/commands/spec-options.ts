import { Option, type Command } from 'commander';
import { chosenOnce, count, once } from './option-values.ts';

/** Help text of the argument that lists the specs. */
export const SPECS_HELP = 'files that contain diagrams, or folders to search for them';

/** The `--order` option. */
export const orderOption = (description: string): Option =>
  chosenOnce(new Option('--order <order>', description).choices(['strict', 'lifeline', 'causal']));

/** Adds the options that select the config file. */
export const addConfigOptions = (command: Command): Command =>
  command
    .option('--config <file>', 'config file (default: the nearest asdrawn.config.yaml)', once)
    .option('--no-config', 'ignore asdrawn.config.yaml');

/** Adds the options that select diagrams and their bindings. */
export function addSpecOptions(command: Command): Command {
  const group = command.optionsGroup();
  return command
    .optionsGroup('Diagrams and bindings:')
    .option('--binding <file>', 'use this binding instead of the one next to the diagram', once)
    .addOption(
      new Option('--bindings <name>', 'use DIAGRAM.<name>.bindings.yaml where it exists')
        .argParser(once)
        .conflicts('binding'),
    )
    .option('--max-files <n>', 'most files in a folder of diagrams (default: 1000000)', count)
    .option('--diagram <name>', 'use only the diagram with this name', once)
    .option('--no-errata', "ignore the binding's absent, erratum, unordered, ordered and exceptions entries")
    .addOption(orderOption("override the binding's ordering mode"))
    .optionsGroup(group);
}
