import { checkRunsOfLogs } from '../../checking/driver/index.ts';
import { problemOfLogs } from '../../core/checker/index.ts';
import type { Diagnostic, Read } from '../../core/base/diagnostics/index.ts';
import { readTraceText, type Trace, type TraceReadOptions } from '../../core/trace/index.ts';
import { reportFiles } from '../output/write-reports.ts';
import { outputProblem, readText } from '../files/files.ts';
import { hasLostEvents, settleVerdicts } from '../input/conclude.ts';
import { inputLines } from '../input/input-lines.ts';
import { traceReadOptions } from '../input/trace-flags.ts';
import { EXIT_AUTHOR_ERROR, refuse, type Io } from '../io.ts';
import type { LoadedSpecs } from '../input/specs.ts';
import { printDiagnostics } from '../output/print-diagnostics.ts';
import { contractsOf, loadDiagrams } from '../steps/diagrams.ts';
import { writeReports } from '../steps/output.ts';
import type { Settings } from '../steps/settings.ts';
import { applyGate } from '../steps/verdict.ts';
import { stopOnProblem } from '../lifecycle/stop.ts';

interface LogFlags {
  readonly logs: readonly string[];
  readonly cut?: boolean;
}

/** `asdrawn check SPEC… --logs A=FILE --logs B=FILE [--cut]`: checks logs that share no clock. */
export async function checkLogsCommand(io: Io, settings: Settings, flags: LogFlags): Promise<number> {
  const named = namesOf(flags, settings);
  if (typeof named === 'string') return refuse(io, `asdrawn check: ${named}`);
  const loaded = await loadDiagrams(settings.diagrams);
  const contracts = contractsOf(loaded);
  const sources = new Map(loaded.sources);
  const read = await readLogs(named, traceReadOptions(settings.recording, contracts), sources);
  const hasNoSpec = printDiagnostics(io, loaded.diagnostics, sources) && contracts.length === 0;
  if (printDiagnostics(io, read.diagnostics, sources) || hasNoSpec) return EXIT_AUTHOR_ERROR;
  stopOnProblem(io, await outputProblem(reportFiles(settings.output), sources.keys()), sources);
  const unfit = problemOf(loaded, [...named.keys()]);
  if (unfit !== null) return refuse(io, `asdrawn check: ${unfit}`);
  const cut = flags.cut === true || hasLostEvents(read.diagnostics);
  const checked = contracts.map((contract) => checkRunsOfLogs(contract, read.value, { cut }));
  const verdicts = settleVerdicts(io, loaded, checked, read.diagnostics);
  return writeReports(
    io,
    applyGate(loaded, verdicts, { ...settings.verdict, ...(cut && { partial: true }) }),
    { sources, inputs: inputLines(io, [...named.values()]) },
    settings,
  );
}

/** The diagnostic for a trace without events. An empty log is valid here, and only gets a note in the verdict. */
const SAW_NOTHING = 'TRC111';

function namesOf({ logs }: LogFlags, { recording, verdict }: Settings): ReadonlyMap<string, string> | string {
  const { trace, endpoint, command, partial } = recording;
  if (logs.length === 0) return '--cut requires --logs\nhint: add --logs PARTICIPANT=FILE';
  if ((trace ?? endpoint ?? command) !== undefined)
    return '--logs cannot be combined with another trace source\nhint: use only one of --logs, --trace, --endpoint and -- COMMAND';
  if (partial === true) return '--partial cannot be used with --logs\nhint: use --cut if the logs may be truncated';
  if (verdict.finish === true)
    return '--finish cannot be used with --logs\nhint: remove --finish; the report lists the known missing messages of each log';
  const named = new Map<string, string>();
  for (const text of logs) {
    const at = text.indexOf('=');
    const name = text.slice(0, Math.max(at, 0)).trim();
    if (name === '') return `--logs "${text}" names no participant\nhint: --logs PARTICIPANT=FILE`;
    if (named.has(name)) return `more than one log was given for ${name}\nhint: name each participant once`;
    named.set(name, text.slice(at + 1));
  }
  return named;
}

/** Adds the text of each log to `sources`. */
async function readLogs(
  named: ReadonlyMap<string, string>,
  options: TraceReadOptions,
  sources: Map<string, string>,
): Promise<Read<ReadonlyMap<string, Trace>>> {
  const logs = new Map<string, Trace>();
  const diagnostics: Diagnostic[] = [];
  for (const [name, file] of named) {
    const found = await readText(file);
    const text = typeof found === 'string' ? found : (found.lossyText ?? found);
    if (typeof text !== 'string') {
      diagnostics.push(text.problem);
      continue;
    }
    const read = readTraceText(text, file, options);
    logs.set(name, read.value);
    diagnostics.push(...read.diagnostics.filter(({ code }) => code !== SAW_NOTHING));
    sources.set(file, text);
  }
  return { value: logs, diagnostics };
}

/** Each name must be a participant of at least one spec, and no participant may have two logs. */
function problemOf({ specs }: LoadedSpecs, names: readonly string[]): string | null {
  for (const name of names) {
    const problems = specs.map(({ contract }) => problemOfLogs(contract, [name]));
    const [first] = problems;
    if (first !== undefined && problems.every((found) => found !== null))
      return `${first}\nhint: --logs takes a participant of the diagram, or several separated by commas: --logs A,B=FILE. For the logs of several replicas, use --trace FILE for each`;
  }
  for (const { contract } of specs) {
    const known = names.filter((name) => problemOfLogs(contract, [name]) === null);
    const problem = problemOfLogs(contract, known);
    if (problem !== null) return `${problem}\nhint: merge them, or name each participant once`;
  }
  return null;
}
