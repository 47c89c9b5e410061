/** `asdrawn conformance --grid`: plays the diagrams for many replica counts and timings. */
import { FuzzError, printable, printableLines, type Diagnostic } from '../../../core/base/diagnostics/index.ts';
import { counted } from '../../../core/base/text/index.ts';
import { asNotes, withNotes, type RunVerdict } from '../../../core/verdict/index.ts';
import { ErrorWithLogs } from '../../../grid/index.ts';
import type { RunGrid } from '../../../report/index.ts';
import { fileError, type Problem } from '../../../cli/files/files.ts';
import { projectOf, type Gate } from '../../../cli/gate/project-of.ts';
import { settleVerdicts } from '../../../cli/input/conclude.ts';
import { endpointOptions, traceReadOptions } from '../../../cli/input/trace-flags.ts';
import { interruptibleWithDeadline, type Interruption } from '../../../cli/lifecycle/interrupt.ts';
import { printDiagnostics } from '../../../cli/output/print-diagnostics.ts';
import { EXIT_AUTHOR_ERROR, refuse, type Io } from '../../../cli/io.ts';
import { flagsText } from '../../../cli/hints/shell-word.ts';
import type { LoadedSpecs, SpecOptions } from '../../../cli/input/specs.ts';
import { report, type ReportFiles } from '../../../cli/output/write-reports.ts';
import {
  CLEAN_UP_MS,
  playUntilStopped,
  whyStopped,
  type GridNodes,
  type GridResult,
  type FullGridOptions,
} from '../../grid/index.ts';
import type { Scenario } from '../../scenario-runner/index.ts';
import type { RunOptions } from '../conformance/run.ts';
import { auditBindingHints } from '../target/audit-hint.ts';
import { DEFAULT_IMAGE, DEFAULT_ROLLOUT_IMAGE, targetFlags } from '../target/options.ts';
import { serverArguments, type ServerFlags } from '../server/options.ts';
import { earlyResults } from './early-results.ts';
import { keepLogs, keepLogsOf, removeKeptLogs } from './node-logs.ts';
import { gridProgress } from './progress.ts';
import {
  brokenLines,
  cellsOf,
  gridLines,
  gridReport,
  shownCell,
  tellingLines,
  type GridContext,
} from './report-input.ts';
import { chooseGridSystem } from './system.ts';
import { savedTrace } from '../../../cli/gate/saved-trace.ts';
import { writeOutput } from '../../../cli/gate/write-output.ts';

export interface GridFlags extends SpecOptions, RunOptions, ReportFiles, Gate, ServerFlags {
  readonly grid?: boolean;
  readonly quick?: boolean;
  readonly bail?: boolean;
  readonly keepLogs?: boolean;
  readonly saveTrace?: string;
  /** The number of generated scenarios. */
  readonly fuzz?: number;
  readonly seed?: number;
  /** In milliseconds. */
  readonly slow?: number;
  readonly outage?: number;
  readonly replay?: string;
  /** From the config: a system of nodes, in place of a control plane. */
  readonly nodes?: GridNodes;
}

const delaysAdvice = (path: string): string[] => [
  'To vary the timing, let the server delay its messages. With Express, that takes these lines:',
  '  let delays = {};',
  `  app.put('${path}', express.json(), (req, res) => res.json((delays = req.body)));`,
  '  await sleep(delays[from]?.[to] ?? 0); // before each message is recorded and delivered',
];

/** Returns the exit code. `general` is the scenario of the level, which a simulation plays too. */
export async function gridCommand(io: Io, loaded: LoadedSpecs, flags: GridFlags, general?: Scenario): Promise<number> {
  try {
    const chosen = await chooseGridSystem(io, loaded, flags);
    if ('problem' in chosen) {
      printDiagnostics(io, [chosen.problem], loaded.sources);
      return EXIT_AUTHOR_ERROR;
    }
    const { systemName, ...stage } = chosen;
    const options = { ...gridOptions(io, loaded, flags), ...earlyResults(io, loaded, flags), ...stage, general };
    if (flags.nodes !== undefined && flags.replay === undefined) await removeKeptLogs(flags.nodes.folder);
    const { result, signalCode } = await playUntilInterrupted(io, options);
    const replay = { command: io.command, systemFlags: systemFlags(flags), serverArguments: serverArguments(flags) };
    const context = { ...replay, loaded, options: flags, systemName, project: flags.nodes?.folder };
    if (result !== undefined && hasReport(result)) {
      if (flags.keepLogs === true) await printAllLogs(io, result, flags);
      const exitCode = await publish(io, { result, signalCode }, context, flags);
      if ('cluster' in stage.system) await printBindingHints(io, result, flags);
      if (result.stoppedBy instanceof FuzzError) await printStop(io, result.stoppedBy, flags);
      return signalCode ?? exitCode;
    }
    return await endWithoutReport(io, { result, signalCode }, flags);
  } catch (error) {
    if (!(error instanceof FuzzError)) throw error;
    return printError(io, error);
  }
}

/** How a grid ended. It has no result if a signal came before its system was ready. */
interface Ending {
  readonly result: GridResult | undefined;
  /** The exit code for the signal, if there was one. */
  readonly signalCode: number | null;
}

const printError = (io: Io, { message, hint }: FuzzError): number =>
  refuse(io, `asdrawn: ${printable(message)}\nhint: ${hint.split('\n').map(printable).join('\n')}`);

/** The error that has ended the grid, and where the logs of its scenario are. */
async function printStop(io: Io, error: FuzzError, { nodes }: GridFlags): Promise<void> {
  printError(io, error);
  const lines = error instanceof ErrorWithLogs ? await keepLogs(error.id, error.logs, nodes?.folder) : [];
  for (const line of lines) io.err(`${printable(line)}\n`);
}

async function printAllLogs(io: Io, { diagrams }: GridResult, { nodes }: GridFlags): Promise<void> {
  for (const cell of new Map(diagrams.flatMap(cellsOf).map((one) => [one.id, one])).values())
    for (const line of await keepLogsOf(cell, nodes?.folder)) io.err(`${printable(line)}\n`);
}

async function printBindingHints(io: Io, result: GridResult, flags: GridFlags): Promise<void> {
  const failure = await shownCell(result)?.recording();
  if (failure === undefined) return;
  for (const hint of auditBindingHints(failure.played.trace, flags)) io.err(`hint: ${hint}\n`);
}

const hasReport = ({ stoppedBy, diagrams }: GridResult): boolean =>
  stoppedBy === undefined || diagrams.flatMap(cellsOf).length > 0;

async function endWithoutReport(io: Io, { result, signalCode }: Ending, flags: GridFlags): Promise<number> {
  for (const line of result?.notes ?? []) io.err(`${printable(line)}\n`);
  if (result?.stoppedBy instanceof FuzzError) await printStop(io, result.stoppedBy, flags);
  else io.err('asdrawn: interrupted; the grid was stopped and nothing was checked\n');
  return signalCode ?? EXIT_AUTHOR_ERROR;
}

function gridOptions(io: Io, { specs }: LoadedSpecs, flags: GridFlags): Omit<FullGridOptions, 'system'> {
  const contracts = specs.map(({ contract }) => contract);
  const { seed, replay, level, namespace, image = DEFAULT_IMAGE, rolloutImage = DEFAULT_ROLLOUT_IMAGE } = flags;
  return {
    contracts,
    seed,
    replay,
    level,
    namespace,
    images: [image, rolloutImage],
    quick: flags.quick,
    bail: flags.bail,
    slowMs: flags.slow,
    outageMs: flags.outage,
    generated: flags.fuzz,
    quietMs: flags.quietPeriod,
    waitTimeoutMs: flags.waitTimeout,
    waitMaxMs: flags.maxWait,
    trace: { ...traceReadOptions(flags, contracts), ...endpointOptions(flags, io) },
  };
}

function systemFlags(flags: GridFlags): string {
  const { system, scenario, level, waitTimeout } = flags;
  const others = {
    system,
    scenario,
    level: level === 'kubernetes' ? undefined : level,
    'wait-timeout': waitTimeout === undefined ? undefined : `${waitTimeout}ms`,
  };
  return targetFlags(flags) + flagsText(others);
}

function playUntilInterrupted(io: Io, options: FullGridOptions): Promise<Ending> {
  const progress = gridProgress(io);
  const play = async ({ signal, code }: Interruption): Promise<Ending> => {
    try {
      const result = await playUntilStopped({ ...options, signal, onProgress: progress.update }).finally(progress.end);
      return { result, signalCode: code() };
    } catch (error) {
      if (code() === null) throw error;
      return { result: undefined, signalCode: code() };
    }
  };
  return interruptibleWithDeadline(io, play, CLEAN_UP_MS);
}

async function publish(
  io: Io,
  { result, signalCode }: Ending & { readonly result: GridResult },
  context: GridContext,
  flags: GridFlags,
): Promise<number> {
  const { loaded } = context;
  const unsaved = await saveTrace(io, result, loaded, flags);
  if (unsaved !== null) {
    printDiagnostics(io, [unsaved.problem], loaded.sources);
    return EXIT_AUTHOR_ERROR;
  }
  const noted = result.diagrams.map(({ verdict }) => withNotes(verdict, asNotes('advice', result.advice ?? [])));
  const verdicts = settleVerdicts(io, loaded, noted, []);
  const project = projectOf(loaded, { ...flags, partial: flags.replay !== undefined });
  const input = await gridReport(result, verdicts, project, context);
  const { fixedTiming, delaysPath } = result;
  const advice = fixedTiming === undefined || delaysPath === undefined ? [] : delaysAdvice(delaysPath);
  for (const line of [...result.notes, ...advice, ...(result.advice ?? [])]) io.err(`${printable(line)}\n`);
  const footer = input.run.exitCode === 0 ? [] : await footerOf(result, input.grids, context);
  if (result.stoppedBy === undefined) return report(io, { ...input, text: { footer } }, flags);
  const count = counted(result.diagrams.flatMap(cellsOf).length, 'scenario');
  const played = `the grid ended early, after ${count}: ${whyStopped(result.stoppedBy)}`;
  const errors = [...(input.errors ?? []), ...errorsOfEnd(result, input.run, context)];
  return report(io, { ...input, errors, signalCode, text: { footer: [played, ...footer] } }, flags);
}

/** A violation that was found before the system failed keeps its exit code. */
function errorsOfEnd(
  { stoppedBy }: GridResult,
  { outcome }: RunVerdict,
  { systemName }: GridContext,
): readonly Diagnostic[] {
  if (outcome === 'violates' || !(stoppedBy instanceof FuzzError)) return [];
  return [fileError('CLI418', systemName, stoppedBy.message, stoppedBy.hint.replace(/\n.*/s, ''))];
}

const KEPT_LOGS = 'hint: a scenario that does not pass keeps its logs; pass their folder to check --trace';

async function saveTrace(
  io: Io,
  result: GridResult,
  { specs }: LoadedSpecs,
  { saveTrace: file }: GridFlags,
): Promise<Problem | null> {
  const cells = result.diagrams.flatMap(cellsOf);
  const cell = shownCell(result) ?? cells.findLast(({ faultCount }) => faultCount === undefined) ?? cells.at(-1);
  if (file === undefined || cell === undefined) return null;
  const { trace } = (await cell.recording()).played;
  // Without the record of its faults or holds, `check` would take a resend for a violation.
  const unfit = (trace.faults && 'the faults of nodes') ?? (trace.wire && 'the messages of the wire');
  if (unfit === undefined) return writeOutput(io, file, savedTrace(trace, specs));
  io.err(printableLines(`${file} was not written, because one trace cannot hold ${unfit}\n${KEPT_LOGS}\n`));
  return null;
}

/** Without a failing scenario, the logs of another show why the grid does not pass. */
async function footerOf(
  result: GridResult,
  grids: readonly RunGrid[],
  context: GridContext,
): Promise<readonly string[]> {
  const { diagrams, seed, stoppedBy } = result;
  const lines = diagrams.flatMap(({ smallestFailure, verdict, summary }, at) => {
    const notes = grids.slice(at, at + 1).flatMap(gridLines);
    return smallestFailure === undefined
      ? []
      : [`${verdict.spec.name}: ${summary}`, ...notes.map((note) => `  ${note}`)];
  });
  if (lines.length > 0) return [...lines, `seed: ${seed}`];
  const diagram = diagrams.find(({ verdict }) => verdict.outcome !== 'conforms') ?? diagrams[0];
  const isKept = stoppedBy instanceof ErrorWithLogs || diagram === undefined;
  const logs = isKept ? [] : await tellingLines(diagram, context);
  return [...brokenLines(result, context), ...logs, `seed: ${seed}`];
}
