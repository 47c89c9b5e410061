import type { Command } from 'commander';
import type { BindOptions } from '../bind-command.ts';
import { examples, type CommandContext } from './definition.ts';
import { once } from './option-values.ts';

/** Adds `asdrawn bind`. */
export function addBindCommand(program: Command, { io, exitWith }: CommandContext): void {
  program
    .command('bind')
    .description('write a binding, inferred from a sample trace')
    .argument('<spec>', 'file with diagrams')
    .requiredOption('--trace <file>', 'trace file (NDJSON), or - for standard input', once)
    .option('--out <file>', 'file to write, or - to print; default: next to the spec', once)
    .option('--diagram <name>', 'use only the diagram with this name', once)
    .option('--force', 'overwrite an existing file')
    .addHelpText('after', examples('bind docs/checkout.md --trace trace.ndjson'))
    .action(async (spec: string, options: BindOptions) => {
      const { bindCommand } = await import('../bind-command.ts');
      await exitWith(bindCommand(io, spec, options));
    });
}
