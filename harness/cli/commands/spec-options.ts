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
    .option('--config <file>', 'config file (default: asdrawn.config.yaml, if it exists)', once)
    .option('--no-config', 'ignore asdrawn.config.yaml');

/** Adds the options that select diagrams and their bindings. */
export function addSpecOptions(command: Command): Command {
  return command
    .option('--binding <file>', 'use this binding instead of the .bindings.yaml file next to the spec', once)
    .addOption(
      new Option('--bindings <name>', 'use SPEC.<name>.bindings.yaml for each spec that has such a file')
        .argParser(once)
        .conflicts('binding'),
    )
    .option('--max-files <n>', 'the most files that a folder of specs may contain (default: 1000000)', count)
    .option('--diagram <name>', 'use only the diagram with this name', once)
    .option('--no-errata', "ignore the binding's absent, erratum, unordered, ordered and exceptions entries")
    .addOption(orderOption("override the binding's ordering mode"));
}
