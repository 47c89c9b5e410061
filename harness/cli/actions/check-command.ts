import type { LockedDiagram } from '../gate/load-lock.ts';
import type { JudgedRun } from '../../checking/gate/index.ts';
import { limitHints } from '../commands/limit-options.ts';
import { goneDiagrams, goneErrors } from '../gate/gone-diagrams.ts';
import { hasLostEvents } from '../input/conclude.ts';
import { Stopped, type Io } from '../io.ts';
import { removeStaleReports } from '../gate/report-files.ts';
import { inputLines } from '../input/input-lines.ts';
import { shippedSpecs } from '../input/shipped-specs.ts';
import { printDiagnostics } from '../output/print-diagnostics.ts';
import { loadDiagrams, type Diagrams } from '../steps/diagrams.ts';
import type { Flags } from '../steps/flags.ts';
import { outputFiles, writeLock, writeReports, type ReportDetails } from '../steps/output.ts';
import { withRecording, type Recording, type RecordingSettings } from '../steps/recording.ts';
import { readSettings, withDefaultPaths, type Settings } from '../steps/settings.ts';
import { checkRecording, type StreamedResult } from '../steps/streamed-verdict.ts';

/** The flags of `asdrawn check`. */
interface CheckFlags extends Flags {
  readonly logs: readonly string[];
  readonly cut?: boolean;
}

/** `asdrawn check`: checks a trace, writes the reports and returns the exit code. */
export async function checkCommand(io: Io, named: readonly string[], flags: CheckFlags): Promise<number> {
  const settings = withPaths(io, await readSettings(io, named, flags, removeStaleReports));
  if (flags.logs.length > 0 || flags.cut === true)
    return (await import('./check-logs-command.ts')).checkLogsCommand(io, settings, flags);
  const found = await loadDiagrams({ ...settings.diagrams, bindsShippedCopies: true });
  const gone = goneDiagrams(found, found.settings.paths, found.settings);
  const diagrams = usableDiagrams(io, found, gone);
  return withRecording(io, diagrams, sourceOf(settings), async (recording) => {
    const keepsMarks = settings.output.saveResult !== undefined;
    const result = await checkRecording(io, diagrams, recording, { ...settings.verdict, keepsMarks });
    const details = await detailsOf(io, result, recording, settings);
    const acceptsPaths = flags.updateLock === true && !hasLostEvents(result.streamed.summary.diagnostics);
    const code = await writeReports(io, result, { ...details, lacksEndMarker: !recording.isOver }, settings);
    for (const hint of limitHints(result.verdicts)) io.err(hint);
    if (acceptsPaths) await writeLock(io, result, gone, settings.output);
    return code;
  });
}

/** An endpoint is checked against the shipped diagrams, unless others are named. */
function withPaths(io: Io, settings: Settings): Settings {
  if (settings.recording.endpoint !== undefined) return withDefaultPaths(settings, [shippedSpecs()]);
  if (settings.diagrams.paths.length > 0) return settings;
  io.err(
    "asdrawn check: missing required argument 'diagram'\n" +
      `hint: name a file or folder with diagrams, or list "specs" in asdrawn.config.yaml ("${io.command} init" writes it)\n`,
  );
  throw new Stopped();
}

/** Prints the errors, and goes on while one diagram is left. One that is gone is an error, unless the lock is being updated. */
function usableDiagrams(io: Io, found: Diagrams, gone: readonly LockedDiagram[]): Diagrams {
  const { lock, settings, specs, sources } = found;
  const errors = lock === undefined || settings.updateLock === true ? [] : goneErrors(lock, gone, io.command);
  const diagnostics = [...found.diagnostics, ...errors];
  if (printDiagnostics(io, diagnostics, sources) && specs.length === 0) throw new Stopped();
  return { ...found, diagnostics };
}

const sourceOf = ({ recording, diagrams, output }: Settings): RecordingSettings => ({
  ...recording,
  outputs: outputFiles(output),
  keepsRecording: diagrams.configParticipantsOnly !== true,
  mayBeEmpty: output.saveResult === undefined ? 'if-partial' : 'always',
});

/** Saves the result for `merge` first, so that the reports can show a failure to do so. */
async function detailsOf(
  io: Io,
  result: StreamedResult,
  recording: Recording,
  settings: Settings,
): Promise<ReportDetails> {
  const { saveResult } = settings.output;
  const errors = [...recording.errors];
  if (saveResult !== undefined) {
    const { saveCheckResult } = await import('../shards/save-result.ts');
    const failedInvariants = result.plane?.addInvariants(result.run).run.failedInvariants;
    errors.push(
      ...(await saveCheckResult(io, saveResult, result.loaded, { ...result.streamed, failedInvariants, errors })),
    );
  }
  const remedied = async (): Promise<JudgedRun> =>
    (await import('../../authoring/cli/remedies/for-check.ts')).withRemedies(result, recording, settings);
  return {
    errors,
    sources: recording.sources,
    lines: result.streamed.summary.lines,
    inputs: inputLines(io, recording.files, result.streamed.summary.diagnostics),
    addInvariants: result.plane?.addInvariants,
    ...(result.mayNeedBinding && { example: recording.sample, exampleWith: recording.sampleWith }),
    ...(io.skipsRemedies !== true && hasRemedies(result) && { remedied }),
  };
}

/** The shipped diagrams are not the user's to edit, and remedies cannot write the vocabulary's words or a log's. */
const hasRemedies = ({ run, plane, loaded, streamed }: StreamedResult): boolean =>
  run.exitCode !== 0 &&
  (plane ?? streamed.summary.lines) === undefined &&
  loaded.specs.every(({ contract }) => contract.flow === undefined);
