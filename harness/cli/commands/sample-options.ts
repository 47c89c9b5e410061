import type { Command } from 'commander';
import { positiveCount } from './option-values.ts';
import { addTraceOptions } from './trace-options.ts';

/** Adds the trace options and the size of the sample. */
export const addSampleOptions = (command: Command): Command =>
  addTraceOptions(
    command.option('--sample-events <n>', 'events to read from the start of the trace (default: 50000)', positiveCount),
  );
