import { check, checkStream } from '../checker/index.ts';
import { hasErrors, type Read } from '../diagnostics/index.ts';
import type { Trace } from '../trace/index.ts';
import { judgeRun, type RunVerdict, type SpecVerdict } from '../verdict/index.ts';
import { outputProblem } from './files.ts';
import { hasLostEvents, settleVerdicts } from './input/conclude.ts';
import { traceReadOptions } from './input/trace-flags.ts';
import { EXIT_AUTHOR_ERROR, type Io } from './io.ts';
import { loadSpecs, type LoadedSpecs, type SpecOptions } from './specs.ts';
import { tell } from './tell.ts';
import { withTrace, type OpenedTrace, type TraceOptions } from './trace-input.ts';
import { conclude, type Gate, type ReportFiles } from './write-reports.ts';

export interface CheckOptions extends SpecOptions, TraceOptions, ReportFiles, Gate {
  /** For incomplete instances, show the shortest sequence of messages that would complete them. */
  readonly finish?: boolean;
  /** Report inconclusive if something was not checked. */
  readonly sure?: boolean;
}

/** `asdrawn check`: checks a trace, writes the reports and returns the exit code. */
export async function checkCommand(io: Io, paths: readonly string[], options: CheckOptions): Promise<number> {
  const loaded = await loadSpecs(paths, options);
  const hasSpecErrors = tell(io, loaded.diagnostics, loaded.sources);
  if (hasSpecErrors && loaded.specs.length === 0) return EXIT_AUTHOR_ERROR;
  const isBlocked = async (outputs: readonly (string | undefined)[], inputs: Iterable<string>): Promise<boolean> => {
    const blocked = await outputProblem(outputs, inputs);
    return blocked !== null && tell(io, [blocked.problem], loaded.sources);
  };
  const reports = [options.html, options.junit];
  // Checked before the user's command runs, which may take long.
  if (await isBlocked([...reports, options.saveTrace], loaded.sources.keys())) return EXIT_AUTHOR_ERROR;
  const readOptions = traceReadOptions(
    options,
    loaded.specs.map(({ contract }) => contract),
  );
  return withTrace(io, { ...options, readOptions }, async (opened) => {
    if (await isBlocked(reports, opened.files)) return EXIT_AUTHOR_ERROR;
    const checked = await checkOpened(loaded, opened, options);
    const sources = new Map([...loaded.sources, ...opened.sources]);
    if (tell(io, checked.diagnostics, sources)) return EXIT_AUTHOR_ERROR;
    const { verdicts } = settleVerdicts(io, loaded, checked.value, checked.diagnostics);
    const example = async (): Promise<Trace> => (await opened.sample()).value;
    const [trace = 'FILE'] = [options.saveTrace ?? options.trace ?? []].flat();
    const code = await conclude(io, loaded, { verdicts, sources, example }, { ...options, trace });
    return hasSpecErrors ? EXIT_AUTHOR_ERROR : code;
  });
}

async function checkOpened(
  loaded: LoadedSpecs,
  { source, isOver, load }: OpenedTrace,
  options: CheckOptions,
): Promise<Read<readonly SpecVerdict[]>> {
  const contracts = loaded.specs.map(({ contract }) => contract);
  const known = source.summary().diagnostics;
  const complete = options.partial !== true && isOver && !hasLostEvents(known);
  const finish = options.finish === true;
  if (source.bytes !== undefined && options.sure !== true) {
    const streamed = await checkStream(contracts, { name: source.name, read: source.bytes }, { complete, finish });
    const verdicts = streamed.verdicts.flatMap((verdict) => verdict ?? []);
    if (verdicts.length === contracts.length && streamed.diagnostics.length === 0)
      return { value: verdicts, diagnostics: known };
  }
  const { value: trace, diagnostics } = await load();
  if (hasErrors(diagnostics)) return { value: [], diagnostics };
  const checkOptions = { complete: complete && !hasLostEvents(diagnostics), finish };
  return { value: contracts.map((contract) => check(contract, trace, checkOptions)), diagnostics };
}

export function judgeAll(
  loaded: LoadedSpecs,
  trace: Trace,
  complete: boolean,
  { replay, minCoverage }: { readonly replay?: string; readonly minCoverage?: number | undefined } = {},
): RunVerdict {
  return judgeRun(
    loaded.specs.map(({ contract }) => check(contract, trace, { complete })),
    replay,
    minCoverage,
  );
}
