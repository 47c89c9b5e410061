/** Step 3: runs the tests or opens the trace. */
import type { Diagnostic } from '../../core/base/diagnostics/index.ts';
import { collectTrace, type Trace, type TraceReadOptions } from '../../core/trace/index.ts';
import { limitOptions, type LimitFlags } from '../commands/limit-options.ts';
import { outputProblem } from '../files/files.ts';
import { traceReadOptions } from '../input/trace-flags.ts';
import type { Io } from '../io.ts';
import type { LoadedSpecs } from '../input/specs.ts';
import { stopOnProblem } from '../lifecycle/stop.ts';
import { withTrace, type OpenedTrace } from '../trace-sources/trace-input.ts';
import type { TraceOptions } from '../trace-sources/types.ts';
import { contractsOf } from './diagrams.ts';
import { kindOf, type RecordingKind } from './recording-kind.ts';

/** Where the recording comes from. */
export interface RecordingSettings extends TraceOptions, LimitFlags {
  readonly sampleEvents?: number;
  /** The files that the command will write. None of them may be an input. */
  readonly outputs?: readonly string[];
}

/** An open recording, which may be too large for memory. */
export interface Recording extends OpenedTrace {
  readonly kind: RecordingKind;
  readonly readOptions: TraceReadOptions | undefined;
  readonly isFromEndpoint: boolean;
  /** The command that has just run. Only its recording is known to show the code as it is now. */
  readonly command: readonly string[] | undefined;
}

/** A recording in memory. */
export interface Recorded extends Pick<Recording, 'kind' | 'isOver'> {
  readonly trace: Trace;
  /** What was wrong with the recording. */
  readonly diagnostics: readonly Diagnostic[];
}

type Use = (recording: Recording) => Promise<number>;

/** Records what these diagrams need, calls `use` and cleans up. Returns the exit code. */
export function withRecording(io: Io, diagrams: LoadedSpecs, settings: RecordingSettings, use: Use): Promise<number> {
  const contracts = contractsOf(diagrams);
  const readOptions = { ...traceReadOptions(settings, contracts), ...limitOptions(settings) };
  const request = { ...settings, callsRequest: { contracts }, ...(settings.isSample !== true && { readOptions }) };
  return openRecording(io, [...diagrams.sources.keys()], request, use);
}

/** Like `withRecording`, for a command that says itself what to record. `inputs` are the files that it has read. */
export async function openRecording(
  io: Io,
  inputs: readonly string[],
  settings: RecordingSettings,
  use: Use,
): Promise<number> {
  const { outputs = [], saveTrace, readOptions, command, endpoint } = settings;
  // Checked before the user's command runs, which may take long.
  stopOnProblem(io, await outputProblem(outputs, inputs));
  stopOnProblem(io, await outputProblem([saveTrace], [...inputs, ...outputs], { replaces: 'trace' }));
  return withTrace(io, settings, async (opened) => {
    stopOnProblem(io, await outputProblem(outputs, opened.files));
    const kind = kindOf(opened.source.summary());
    return use({ ...opened, kind, readOptions, command, isFromEndpoint: endpoint !== undefined });
  });
}

/** Reads a recording into memory. If it has more than `eventsMax` events, so has the result, but it may lack the rest. */
export async function readRecording({ source, kind, isOver }: Recording, eventsMax: number): Promise<Recorded> {
  const { value: trace, diagnostics } = await collectTrace(source, eventsMax + 1);
  return { trace, diagnostics, kind, isOver };
}
