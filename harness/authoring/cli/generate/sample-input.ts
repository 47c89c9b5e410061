import type { Contract } from '../../../core/contract/index.ts';
import { sampleOf, type Sample } from '../../bind/index.ts';
import type { Trace } from '../../../core/trace/index.ts';
import { problem, type Problem } from '../../../cli/files/files.ts';
import { projectFolder } from '../../../cli/gate/load-config.ts';
import { EXIT_AUTHOR_ERROR, type Io } from '../../../cli/io.ts';
import { printDiagnostics } from '../../../cli/output/print-diagnostics.ts';
import type { SampleOptions } from '../../../cli/steps/sample.ts';

/** A sample, with the trace that new bindings are checked against. That has all function calls, if there are any. */
export interface CheckableSample extends Sample {
  readonly checked: Trace;
}

/** Like `sampleOf`, with that trace. */
export function checkableSampleOf(trace: Trace, eventsMax: number | undefined): CheckableSample {
  const sample = sampleOf(trace, eventsMax);
  return { ...sample, checked: sample.withCalls ?? sample.trace };
}

/** Prints an error and returns the exit code for it. */
export function fail(io: Io, error: Problem): number {
  printDiagnostics(io, [error.problem], new Map());
  return EXIT_AUTHOR_ERROR;
}

/** The error for an output that would be based on no events. */
export const emptySample = (output: string): Problem =>
  problem(
    'CLI501',
    output,
    'not written, because the trace has no events',
    'use a trace or command that exercises the system',
  );

/** Only a command can be recorded, and a user who chose a recorder keeps that choice. */
export async function shouldRecordCalls(
  contracts: readonly Contract[],
  options: SampleOptions,
): Promise<'yes' | 'without-spans' | 'no'> {
  const { command, capture, proxy } = options;
  if (command === undefined || capture !== undefined || proxy !== undefined) return 'no';
  return (await import('../../../extras/calls/recorders/index.ts')).fitsCalls(contracts, projectFolder(options));
}
