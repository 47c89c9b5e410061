import type { Contract } from '../../../core/contract/index.ts';
import { firstEvents, sampleOf, type Sample } from '../../bind/index.ts';
import type { Trace } from '../../../core/trace/index.ts';
import { problem, type Problem } from '../../../cli/files.ts';
import { projectFolder } from '../../../cli/gate/load-config.ts';
import { EXIT_AUTHOR_ERROR, type Io } from '../../../cli/io.ts';
import { printDiagnostics } from '../../../cli/print-diagnostics.ts';
import { openRecording, readRecording, type Recorded, type Recording } from '../../../cli/steps/recording.ts';
import { stopOnErrors } from '../../../cli/stop.ts';
import type { TraceOptions } from '../../../cli/trace-sources/types.ts';

/** The flags of the commands that learn from a sample trace. */
export interface SampleOptions extends TraceOptions {
  readonly sampleEvents?: number;
}

/** Passes the start of a trace to `use`, with the files that it came from. */
export function withSample(
  io: Io,
  options: SampleOptions,
  specs: Iterable<string>,
  use: (trace: Trace, origin: Pick<Recording, 'files'>) => Promise<number>,
): Promise<number> {
  return openRecording(io, [...specs], { ...options, isSample: true }, async (recording) => {
    const { trace } = await readSample(io, recording, options.sampleEvents);
    return use(trace, { files: recording.files.concat(options.saveTrace ?? []) });
  });
}

/** Reads the start of a recording into memory. Stops at an error in it. */
export async function readSample(
  io: Io,
  recording: Recording,
  eventsMax = recording.kind.eventsMax.sample,
): Promise<Recorded> {
  const recorded = await readRecording(recording, eventsMax);
  stopOnErrors(io, recorded.diagnostics, recording.sources);
  const isTruncated = recorded.trace.events.length > eventsMax;
  if (isTruncated)
    io.err(`note: using the first ${eventsMax} events of the trace; raise --sample-events to use more\n`);
  const ended = isTruncated ? recording.source.isBatchedByTrace === true : recording.isOver;
  const trace = firstEvents({ ...recorded.trace, ended }, eventsMax);
  return { ...recorded, trace, isOver: trace.ended };
}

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
