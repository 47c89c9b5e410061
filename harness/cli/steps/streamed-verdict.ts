/** Step 4 for `check`, which reads the recording batch by batch, so that its size does not matter. */
import { printable } from '../../core/base/diagnostics/index.ts';
import { isInOwnWords } from '../../sources/kubernetes/own-words/index.ts';
import { collectTrace, isAuditLog, type EventSource } from '../../core/trace/index.ts';
import type { StreamedCheck, StreamOptions } from '../../checking/driver/index.ts';
import { checkProjectStream } from '../../checking/gate/index.ts';
import type { SpecVerdict } from '../../core/verdict/index.ts';
import type { Contract } from '../../core/contract/index.ts';
import { eventsThatFit, hasRefusedPartition, partitionEventsThatFit } from '../commands/limit-options.ts';
import { hasLostEvents, settleVerdicts } from '../input/conclude.ts';
import { specsForAuditLog, specsForTrace } from '../input/control-plane-trace.ts';
import { isShippedSpec } from '../input/shipped-specs.ts';
import type { Io } from '../io.ts';
import type { RecordedPlane } from '../trace-sources/plane-traces.ts';
import type { LoadedSpecs } from '../input/specs.ts';
import { stopOnErrors } from '../lifecycle/stop.ts';
import { frameSources } from '../streaming/code-frames.ts';
import { withLimitedHeapGrowth } from '../streaming/heap-growth.ts';
import { withProgress } from '../streaming/progress-line.ts';
import { printReading } from '../trace-sources/native-content.ts';
import { contractsOf, type Diagrams } from './diagrams.ts';
import type { Recording } from './recording.ts';
import { applyGate, checkerOptions, type Result, type VerdictSettings } from './verdict.ts';

/** The result of `check`, with what its reports need besides. */
export interface StreamedResult extends Result {
  readonly streamed: StreamedCheck;
  /** Present if the invariants of a control plane were checked too. */
  readonly plane: RecordedPlane | undefined;
  /** A binding might help an arrow that never matched. */
  readonly mayNeedBinding: boolean;
}

/** Stops at an error in the recording. */
export async function checkRecording(
  io: Io,
  diagrams: Diagrams,
  recording: Recording,
  settings: VerdictSettings,
): Promise<StreamedResult> {
  const loaded = await specsFor(recording, diagrams);
  const contracts = contractsOf(loaded);
  const limits = { eventsMax: eventsThatFit(), partitionEventsMax: partitionEventsThatFit() };
  const options = { ...limits, ...recording.readOptions, ...checkerOptions(recording, settings) };
  const plane = await checkInvariants(io, contracts, recording, options);
  const { source } = plane ?? recording;
  const streamed = await checkSource(io, contracts, source, options);
  const { diagnostics } = streamed.summary;
  // For a small trace, this line was printed when it was opened.
  if ((source.bytes ?? source.files) !== undefined) printReading(io, diagnostics);
  for (const line of streamed.translation ?? []) io.err(`${printable(line)}\n`);
  const frames = await frameSources(source, diagnostics);
  stopOnErrors(io, diagnostics, new Map([...loaded.sources, ...recording.sources, ...frames]));
  const explained = plane?.explain(streamed.verdicts) ?? streamed.verdicts;
  const settled = settleVerdicts(io, loaded, explained, diagnostics);
  const verdicts = await comparedWithEarlierRuns(loaded, recording, settled);
  // No binding replaces an attribute. A partition that was refused as too large must not be matched again.
  const lacksAttribute = explained.some((verdict, at) => verdict !== streamed.verdicts[at]);
  const mayNeedBinding =
    recording.kind.suggestsBindings &&
    streamed.summary.lines === undefined &&
    canEditBindings(loaded, streamed) &&
    !lacksAttribute &&
    !verdicts.some(hasRefusedPartition);
  // The test matcher checks the spans of one test.
  const gate = { ...settings, ...(diagrams.settings.configParticipantsOnly === true && { partial: true }) };
  return { ...applyGate(loaded, verdicts, gate), streamed, plane, mayNeedBinding };
}

async function specsFor({ source, sample }: Recording, diagrams: Diagrams): Promise<LoadedSpecs> {
  const loaded = await specsForTrace(diagrams, async () => (await sample()).value, diagrams.settings);
  if (!isAuditLog(source.summary())) return loaded;
  return specsForAuditLog(loaded, (await collectTrace(source)).value, diagrams.settings);
}

/** The bindings of an installed package are not the user's, and a translated trace needs none. */
const canEditBindings = (
  { specs, borrowed = new Map<string, string>() }: LoadedSpecs,
  { translation }: StreamedCheck,
): boolean =>
  translation === undefined &&
  borrowed.size === 0 &&
  !specs.some(({ contract }) => contract.binding?.includes('node_modules'));

/** Undefined unless the trace is a control plane's, needs no translation, and is checked against the shipped diagrams. */
async function checkInvariants(
  io: Io,
  contracts: readonly Contract[],
  { source, sample, isFromEndpoint }: Recording,
  options: StreamOptions,
): Promise<RecordedPlane | undefined> {
  if (!contracts.some(({ spec }) => isShippedSpec(spec.file))) return undefined;
  const trace = { source, sample: (await sample()).value, isFromEndpoint };
  if (isInOwnWords(trace.sample)) return undefined;
  return withProgress(io, (onProgress) =>
    io.controlPlane.checkInvariants(trace, contracts, { ...options, onProgress }),
  );
}

function checkSource(
  io: Io,
  contracts: readonly Contract[],
  source: EventSource,
  options: StreamOptions,
): Promise<StreamedCheck> {
  // Events from spans become garbage batch by batch. A native trace keeps its index, but not the caches of each diagram.
  const leavesGarbage = 'isBatchedByTrace' in source || contracts.length > 1;
  return withProgress(io, (onProgress) =>
    withLimitedHeapGrowth((onEvents) => {
      // An audit log is in memory already, and reports no progress in reading.
      if (isAuditLog(source.summary())) onEvents(Infinity);
      return checkProjectStream(contracts, source, {
        ...options,
        complete: ({ diagnostics }) => options.complete === true && !hasLostEvents(diagnostics),
        onProgress: (progress) => {
          if (progress.phase === 'reading' && leavesGarbage) onEvents(progress.events);
          onProgress(progress);
        },
      });
    }),
  );
}

async function comparedWithEarlierRuns(
  { lock, sources }: LoadedSpecs,
  { command }: Recording,
  verdicts: readonly SpecVerdict[],
): Promise<readonly SpecVerdict[]> {
  if (lock?.text === undefined || command === undefined) return verdicts;
  const { withVaryingTests } = await import('../../extras/calls/cli/varying-tests.ts');
  const texts = [...sources].filter(([file]) => file !== lock.file);
  return withVaryingTests(lock.file, [command, texts, verdicts.map(({ spec }) => spec)], verdicts);
}
