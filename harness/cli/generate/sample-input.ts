import type { Diagnostic } from '../../base/diagnostics/index.ts';
import type { Contract } from '../../diagrams/contract/index.ts';
import { firstEvents, SAMPLE_EVENTS } from '../../authoring/bind/index.ts';
import { collectTrace, type Trace } from '../../traces/trace/index.ts';
import { outputProblem, problem, type Problem } from '../files.ts';
import { projectFolder } from '../gate/load-config.ts';
import { EXIT_AUTHOR_ERROR, type Io } from '../io.ts';
import { printDiagnostics } from '../print-diagnostics.ts';
import { withTrace } from '../trace-input.ts';
import type { TraceOptions } from '../trace-sources/types.ts';

/** The most events of distinct call trees that a command holds in memory, by default. */
export const CALL_EVENTS_MAX = 2_000_000;

/** The flags of the commands that learn from a sample trace. */
export interface SampleOptions extends TraceOptions {
  readonly sampleEvents?: number;
}

/** The files that a sample came from, its warnings, and whether its command failed. */
export interface SampleOrigin {
  readonly files: readonly string[];
  readonly diagnostics: readonly Diagnostic[];
  readonly hasFailed: boolean;
}

/** Reads the start of a trace and passes it to `use`. */
export async function withSample(
  io: Io,
  options: SampleOptions,
  specs: Iterable<string>,
  use: (trace: Trace, origin: SampleOrigin) => Promise<number>,
): Promise<number> {
  const refused = await outputProblem([options.saveTrace], specs, { replaces: 'trace' });
  if (refused !== null) return fail(io, refused);
  return withTrace(io, { ...options, isSample: true }, async ({ source, sources, files, isOver, errors }) => {
    // A binding lists tests by name, so it needs all of them.
    const { sampleEvents = source.summary().calls === undefined ? SAMPLE_EVENTS : CALL_EVENTS_MAX } = options;
    const { value, diagnostics } = await collectTrace(source, sampleEvents + 1);
    if (printDiagnostics(io, diagnostics, sources)) return EXIT_AUTHOR_ERROR;
    const isTruncated = value.events.length > sampleEvents;
    if (isTruncated)
      io.err(`note: using the first ${sampleEvents} events of the trace; raise --sample-events to use more\n`);
    const ended = isTruncated ? source.isBatchedByTrace === true : isOver;
    const origin = { files: [files, options.saveTrace ?? []].flat(), diagnostics, hasFailed: errors.length > 0 };
    return use(firstEvents({ ...value, ended }, sampleEvents), origin);
  });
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
  return (await import('../../recorders/calls/index.ts')).fitsCalls(contracts, projectFolder(options));
}
