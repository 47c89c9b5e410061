import { checkStream, type StreamedCheck } from '../checking/checker/index.ts';
import type { LockedDiagram } from '../checking/config/index.ts';
import type { Contract } from '../diagrams/contract/index.ts';
import type { Trace } from '../traces/trace/index.ts';
import { neverSeen, type RunVerdict, type SpecVerdict } from '../checking/verdict/index.ts';
import {
  eventsThatFit,
  hasRefusedPartition,
  limitHints,
  limitOptions,
  type LimitFlags,
} from './commands/limit-options.ts';
import { outputProblem } from './files.ts';
import { goneDiagrams, goneErrors, type ScopeOptions } from './gate/gone-diagrams.ts';
import { hasLostEvents, settleVerdicts } from './input/conclude.ts';
import { specsForTrace } from './input/control-plane-trace.ts';
import { traceReadOptions } from './input/trace-flags.ts';
import { EXIT_AUTHOR_ERROR, type Io } from './io.ts';
import { loadSpecs, type LoadedSpecs, type SpecOptions } from './specs.ts';
import { frameSources } from './streaming/code-frames.ts';
import { withLimitedHeapGrowth } from './streaming/heap-growth.ts';
import { withProgress } from './streaming/progress-line.ts';
import type { RecordedPlane } from '../control-plane/cli/target/recorded-plane.ts';
import { isShippedSpec } from './input/shipped-specs.ts';
import { printDiagnostics } from './print-diagnostics.ts';
import { withTrace, type OpenedTrace, type TraceOptions } from './trace-input.ts';
import { noteSurvivors } from './trace-sources/survivors.ts';
import { conclude, reportFiles, type Gate, type ReportFiles } from './write-reports.ts';

export interface CheckOptions extends SpecOptions, TraceOptions, ReportFiles, Gate, LimitFlags, ScopeOptions {
  /** For incomplete instances, show the shortest sequence of messages that would complete them. */
  readonly finish?: boolean;
  /** The file to write for `asdrawn merge`. */
  readonly saveResult?: string;
}

/** `asdrawn check`: checks a trace, writes the reports and returns the exit code. */
export async function checkCommand(io: Io, paths: readonly string[], options: CheckOptions): Promise<number> {
  const { loaded: drawn, gone } = await loadLockedSpecs(io, paths, options);
  const hasSpecErrors = printDiagnostics(io, drawn.diagnostics, drawn.sources);
  if (hasSpecErrors && drawn.specs.length === 0) return EXIT_AUTHOR_ERROR;
  const isBlocked = async (...request: Parameters<typeof outputProblem>): Promise<boolean> => {
    const blocked = await outputProblem(...request);
    return blocked !== null && printDiagnostics(io, [blocked.problem], drawn.sources);
  };
  const reports = [...reportFiles(options), options.saveResult];
  // Checked before the user's command runs, which may take long.
  if (await isBlocked(reports, drawn.sources.keys())) return EXIT_AUTHOR_ERROR;
  const taken = [...drawn.sources.keys(), ...reports.flatMap((file) => file ?? [])];
  if (await isBlocked([options.saveTrace], taken, { replaces: 'trace' })) return EXIT_AUTHOR_ERROR;
  const contracts = drawn.specs.map(({ contract }) => contract);
  const readOptions = { ...traceReadOptions(options, contracts), ...limitOptions(options) };
  const keepsRecording = options.configParticipantsOnly !== true;
  const mayBeEmpty = options.saveResult === undefined ? 'if-partial' : 'always';
  return withTrace(
    io,
    { ...options, readOptions, callsRequest: { contracts }, keepsRecording, mayBeEmpty },
    async (whole) => {
      if (await isBlocked(reports, whole.files)) return EXIT_AUTHOR_ERROR;
      const loaded = await specsForTrace(drawn, async () => (await whole.sample()).value, options);
      const plane = await checkInvariants(
        io,
        loaded.specs.map(({ contract }) => contract),
        whole,
        options,
      );
      const opened = plane?.opened ?? whole;
      const checked = await checkOpened(io, loaded, opened, options);
      const { diagnostics } = checked.summary;
      const sources = new Map([...loaded.sources, ...opened.sources]);
      if (printDiagnostics(io, diagnostics, new Map([...sources, ...(await frameSources(opened.source, diagnostics))])))
        return EXIT_AUTHOR_ERROR;
      const explained = plane?.explain(checked.verdicts) ?? checked.verdicts;
      const settled = settleVerdicts(io, loaded, noteSurvivors(explained, diagnostics), diagnostics);
      const verdicts = await comparedWithEarlierRuns(loaded, options, settled);
      // The sample is only used to suggest bindings for arrows that never matched. No binding replaces an attribute.
      // A partition that was refused as too large must not be matched again for that.
      const lacksAttribute = explained.some((verdict, at) => verdict !== checked.verdicts[at]);
      const needsSample =
        checked.summary.calls === undefined &&
        !lacksAttribute &&
        !verdicts.some(hasRefusedPartition) &&
        verdicts.some((verdict) => neverSeen(verdict).length > 0);
      const example = async (): Promise<Trace> => (await opened.sample()).value;
      const errors = [...opened.errors];
      if (options.saveResult !== undefined) {
        const { saveCheckResult } = await import('./live/save-result.ts');
        errors.push(...(await saveCheckResult(io, options.saveResult, loaded, { ...checked, errors })));
      }
      const addRemedies = async (run: RunVerdict): Promise<RunVerdict> => {
        const { withRemedies } = await import('./remedies/for-check.ts');
        return withRemedies({ io, paths, options, loaded, verdicts, run }, opened);
      };
      const conclusion = {
        verdicts,
        sources,
        errors,
        addRemedies: hasRemedies(loaded, plane) ? addRemedies : undefined,
        addInvariants: plane?.addInvariants,
        ...(needsSample && { example }),
      };
      // The test matcher checks the spans of one test.
      const gate = { ...options, ...(options.configParticipantsOnly === true && { partial: true }) };
      const code = await conclude(io, loaded, conclusion, gate);
      for (const hint of limitHints(verdicts)) io.err(hint);
      if (options.updateLock === true && loaded.lock !== undefined && !hasLostEvents(diagnostics)) {
        const { updateLock } = await import('./gate/write-lock.ts');
        const print = options.json === true ? io.err : io.out;
        const failed = await updateLock(print, { specs: loaded.specs, lock: loaded.lock }, verdicts, gone);
        if (failed !== null && printDiagnostics(io, [failed.problem], sources)) return EXIT_AUTHOR_ERROR;
      }
      return hasSpecErrors ? EXIT_AUTHOR_ERROR : code;
    },
  );
}

/** The shipped diagrams are not the user's to edit, and remedies cannot write in the vocabulary's words. */
const hasRemedies = ({ specs }: LoadedSpecs, plane: RecordedPlane | undefined): boolean =>
  plane === undefined && specs.every(({ contract }) => contract.flow === undefined);

/** Only a command that has just run is known to show the code as it is now. */
async function comparedWithEarlierRuns(
  { lock, sources }: LoadedSpecs,
  { command }: CheckOptions,
  verdicts: readonly SpecVerdict[],
): Promise<readonly SpecVerdict[]> {
  if (lock?.text === undefined || command === undefined) return verdicts;
  const { withVaryingTests } = await import('./gate/varying-tests.ts');
  const texts = [...sources].filter(([file]) => file !== lock.file);
  return withVaryingTests(lock.file, [command, texts, verdicts.map(({ spec }) => spec)], verdicts);
}

/** A diagram of the lock that is gone is an error, unless the lock is being updated. */
async function loadLockedSpecs(
  io: Io,
  paths: readonly string[],
  options: CheckOptions,
): Promise<{ readonly loaded: LoadedSpecs; readonly gone: readonly LockedDiagram[] }> {
  const loaded = await loadSpecs(paths, { ...options, bindsShippedCopies: true });
  const gone = goneDiagrams(loaded, paths, options);
  if (loaded.lock === undefined || options.updateLock === true) return { loaded, gone };
  const errors = goneErrors(loaded.lock, gone, io.command);
  return { loaded: { ...loaded, diagnostics: [...loaded.diagnostics, ...errors] }, gone };
}

/** Undefined unless the trace is a control plane's, and is checked against the shipped diagrams. */
async function checkInvariants(
  io: Io,
  contracts: readonly Contract[],
  opened: OpenedTrace,
  options: CheckOptions,
): Promise<RecordedPlane | undefined> {
  if (!contracts.some(({ spec }) => isShippedSpec(spec.file))) return undefined;
  const { recordedPlane } = await import('../control-plane/cli/target/recorded-plane.ts');
  const limits = { ...traceReadOptions(options, contracts), eventsMax: eventsThatFit(), ...limitOptions(options) };
  return withProgress(io, (onProgress) =>
    recordedPlane(opened, contracts, { ...limits, endpoint: options.endpoint, onProgress }),
  );
}

function checkOpened(
  io: Io,
  { specs }: LoadedSpecs,
  { source, isOver }: OpenedTrace,
  options: CheckOptions,
): Promise<StreamedCheck> {
  const contracts = specs.map(({ contract }) => contract);
  return withProgress(io, (onProgress) =>
    withLimitedHeapGrowth((onEvents) =>
      checkStream(contracts, source, {
        ...traceReadOptions(options, contracts),
        eventsMax: eventsThatFit(),
        ...limitOptions(options),
        complete: ({ diagnostics }) => options.partial !== true && isOver && !hasLostEvents(diagnostics),
        finish: options.finish === true,
        timelines: options.html !== undefined,
        listAll: options.listAll === true,
        onProgress: (progress) => {
          // Events from spans become garbage batch by batch. A native trace keeps its index.
          if (progress.phase === 'reading' && 'isBatchedByTrace' in source) onEvents(progress.events);
          onProgress(progress);
        },
      }),
    ),
  );
}
