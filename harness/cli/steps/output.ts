/** Step 5 for the commands whose output is a verdict: writes the reports, and then the lock. */
import type { Diagnostic, Read } from '../../core/base/diagnostics/index.ts';
import type { JudgedRun } from '../../checking/gate/index.ts';
import type { LockedDiagram } from '../gate/load-lock.ts';
import { isUndecided, neverSeen, type SpecVerdict } from '../../core/verdict/index.ts';
import type { SourceReader, Suggestion } from '../../report/index.ts';
import type { Trace } from '../../core/trace/index.ts';
import { projectFolder } from '../gate/load-config.ts';
import { reportFiles } from '../gate/report-files.ts';
import { sourceReader } from '../../extras/calls/cli/source-lines.ts';
import type { Io } from '../io.ts';
import { nextCommands, type Rerun } from '../hints/next-commands.ts';
import type { RecordedPlane } from '../trace-sources/plane-traces.ts';
import { printDiagnostics } from '../output/print-diagnostics.ts';
import type { SpecOptions } from '../input/specs.ts';
import { stopOnProblem } from '../lifecycle/stop.ts';
import type { TraceContent } from '../trace-sources/types.ts';
import { report, type ReportFiles } from '../output/write-reports.ts';
import { withRunLines } from '../../checking/driver/index.ts';
import { errorsOf, type Result } from './verdict.ts';

/** What to print and write. */
export interface OutputSettings extends ReportFiles {
  /** The file to write for `asdrawn merge`. */
  readonly saveResult?: string;
}

/** A report suggests commands, which must select the same diagrams and recording. */
interface ReportSettings {
  readonly output: OutputSettings;
  readonly diagrams: SpecOptions;
  readonly rerun: Rerun;
}

/** What a report may show besides the result. */
export interface ReportDetails {
  /** The texts of the trace files. */
  readonly sources?: ReadonlyMap<string, string>;
  /** The files that were read, and how. */
  readonly inputs?: readonly string[];
  /** Present if the trace is a log of lines. */
  readonly lines?: Trace['lines'] | undefined;
  /** The trace comes from an endpoint that sent no end marker. */
  readonly lacksEndMarker?: boolean;
  /** The trace or a sample of it, from which binding entries are suggested. */
  readonly example?: () => Promise<Read<Trace>>;
  /** That example as it is read with other fields. */
  readonly exampleWith?: TraceContent['sampleWith'];
  /** The result with remedies for the diagrams that fail. */
  readonly remedied?: () => Promise<JudgedRun>;
  /** For the trace of a control plane. */
  readonly addInvariants?: RecordedPlane['addInvariants'] | undefined;
  /** Errors other than those in the diagrams, already printed. They make the exit code 2. */
  readonly errors?: readonly Diagnostic[];
}

/** The files that these settings ask for. */
export const outputFiles = (output: OutputSettings): string[] => reportFiles(output).concat(output.saveResult ?? []);

/** Writes the reports, prints the verdict and returns the exit code. */
export async function writeReports(
  io: Io,
  result: Result,
  details: ReportDetails,
  settings: ReportSettings,
): Promise<number> {
  const { loaded, run } = result;
  const sources = new Map([...loaded.sources, ...(details.sources ?? [])]);
  printDiagnostics(io, result.ruleDiagnostics, sources);
  const errors = errorsOf(result, details.errors);
  // Advice would be based on input that has errors.
  const { remedied, ...examples }: ReportDetails = errors.length === 0 ? details : {};
  const text = {
    isGate: settings.rerun.isFromConfig,
    lacksEndMarker: details.lacksEndMarker,
    commandsFor: nextCommands(run.specs, loaded, settings.diagrams, settings.rerun),
    suggestions: await suggestionsFor(result, examples, settings),
  };
  const input = {
    run: (await remedied?.()) ?? { ...run, specs: run.specs.map((spec) => withRunLines(spec, details.lines)) },
    diagrams: loaded.specs.map(({ diagram }) => diagram),
    sources,
    errors,
    inputs: details.inputs ?? [],
    text,
    excerptsAt: lazySourceReader(projectFolder(settings.diagrams)),
    ...details.addInvariants?.(run),
  };
  return report(io, input, settings.output);
}

/** Only spans and calls name lines of code, so other traces never load the reader. */
function lazySourceReader(root: string): SourceReader {
  let reader: SourceReader | undefined;
  return (places, context) => (reader ??= sourceReader(root))(places, context);
}

/** Accepts the paths of a result, and forgets the diagrams that are `gone`. Stops if the lock cannot be written. */
export async function writeLock(
  io: Io,
  { loaded: { specs, lock, sources }, verdicts }: Result,
  gone: readonly LockedDiagram[],
  { json }: OutputSettings,
): Promise<void> {
  if (lock === undefined) return;
  const { updateLock } = await import('../../extras/calls/cli/write-lock.ts');
  stopOnProblem(io, await updateLock(json === true ? io.err : io.out, { specs, lock }, verdicts, gone), sources);
}

/** Runs that stopped at a limit have seen no arrow, although their events may match. */
const hasUnmatchedArrows = (spec: SpecVerdict): boolean =>
  neverSeen(spec).length > 0 &&
  (spec.instances.length === 0 || spec.instances.some(({ finding }) => finding?.kind !== 'limit'));

const mayNeedBinding = (spec: SpecVerdict): boolean => hasUnmatchedArrows(spec) || isUndecided(spec);

async function suggestionsFor(
  { loaded, run }: Result,
  { example, exampleWith }: ReportDetails,
  { output, diagrams, rerun }: ReportSettings,
): Promise<readonly Suggestion[]> {
  if (example === undefined || output.json === true || !run.specs.some(mayNeedBinding)) return [];
  const { value: trace } = await example();
  const { suggestText } = await import('../hints/other-text.ts');
  const contracts = loaded.specs.map(({ contract }) => contract);
  // A binding for the wrong field would only get in the way.
  const text = exampleWith && run.exitCode !== 0 ? await suggestText(contracts, trace, exampleWith) : undefined;
  if (text !== undefined) return [text];
  const { suggestBindings } = await import('../../authoring/cli/unmatched.ts');
  const isEnforced = (_: unknown, index: number): boolean => run.specs[index]?.waiver === undefined;
  return suggestBindings(
    { ...loaded, specs: loaded.specs.filter(isEnforced) },
    { run: { ...run, specs: run.specs.filter(isEnforced) }, trace },
    diagrams,
    rerun,
  );
}
