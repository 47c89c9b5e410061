/** Step 3 for the commands that read only the start of a recording. */
import { firstEvents, type Trace } from '../../core/trace/index.ts';
import type { Io } from '../io.ts';
import { stopOnErrors } from '../lifecycle/stop.ts';
import type { TraceOptions } from '../trace-sources/types.ts';
import { openRecording, readRecording, type Recorded, type Recording } from './recording.ts';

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
