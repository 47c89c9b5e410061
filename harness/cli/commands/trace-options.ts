import type { Command } from 'commander';
import { once } from './option-values.ts';

/** Adds the options that say where the trace comes from. */
export function addTraceOptions(command: Command): Command {
  return command
    .option('--trace <file>', 'trace file (NDJSON), or - for standard input', once)
    .option('--endpoint <url>', 'trace endpoint of a running system', once);
}
