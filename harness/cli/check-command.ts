import { check, checkStream, type StreamedCheck } from '../checker/index.ts';
import { hasErrors } from '../diagnostics/index.ts';
import type { Trace } from '../trace/index.ts';
import { judgeRun, type RunVerdict } from '../verdict/index.ts';
import { FILE_BYTES_MAX, outputProblem } from './files.ts';
import { EXIT_AUTHOR_ERROR, type Io } from './io.ts';
import { loadSpecs, type LoadedSpecs, type SpecOptions } from './specs.ts';
import { beginningOf, type LargeTrace } from './streamed-trace.ts';
import { tell } from './tell.ts';
import {
  problemOfSource,
  readTrace,
  wholeTrace,
  type TraceOptions,
  type TraceRead,
  type WholeRead,
} from './trace-input.ts';
import { conclude, type Gate, type ReportFiles } from './write-reports.ts';

export interface CheckOptions extends SpecOptions, TraceOptions, ReportFiles, Gate {
  readonly partial?: boolean;
  /** Tell of each incomplete instance the fewest messages that are still to come. */
  readonly finish?: boolean;
  /** What was not checked is not green. */
  readonly sure?: boolean;
}

/** `asdrawn check SPEC… (--trace FILE|- | --endpoint URL)`: judge, report, and exit as the verdict says. */
export async function checkCommand(io: Io, paths: readonly string[], options: CheckOptions): Promise<number> {
  const sourceProblem = problemOfSource(options);
  if (sourceProblem !== null) {
    io.err(`${sourceProblem}\n`);
    return EXIT_AUTHOR_ERROR;
  }
  const loaded = await loadSpecs(paths, options);
  const read = await readTrace(io, options);
  try {
    return await checkRead(io, loaded, read, options);
  } finally {
    await read.large?.dispose();
  }
}

async function checkRead(io: Io, loaded: LoadedSpecs, read: TraceRead, options: CheckOptions): Promise<number> {
  const { large } = read;
  if (large === null) return checkWhole(io, loaded, read, options);
  // A stream does not count what several instances share.
  if (hasErrors(loaded.diagnostics) || options.sure === true)
    return checkWhole(io, loaded, await wholeTrace(large, read, {}), options);
  const code = await checkLarge(io, loaded, { ...read, large }, options);
  if (typeof code === 'number') return code;
  // The rest needs all of it at once.
  return checkWhole(io, loaded, await wholeTrace(large, read, code), options);
}

async function checkWhole(io: Io, loaded: LoadedSpecs, read: WholeRead, options: CheckOptions): Promise<number> {
  const sources = new Map([...loaded.sources, ...read.sources]);
  if (tell(io, [...loaded.diagnostics, ...read.trace.diagnostics], sources)) return EXIT_AUTHOR_ERROR;
  const blocked = await outputProblem([options.html, options.junit], sources.keys());
  if (blocked !== null) return tell(io, [blocked.problem], sources) ? EXIT_AUTHOR_ERROR : 0;
  tellPassedOver(io, loaded);
  const complete = options.partial !== true && read.isOver;
  const verdicts = loaded.specs.map(
    ({ contract }, index) =>
      read.verdicts?.[index] ?? check(contract, read.trace.value, { complete, finish: options.finish === true }),
  );
  return conclude(io, loaded, { verdicts, sources, example: () => Promise.resolve(read.trace.value) }, options);
}

/**
 * Judges a trace that is too large to be read whole. Where that is not possible for all contracts, or something is wrong
 * with the trace, the verdicts that there are, and why the others are missing.
 */
async function checkLarge(
  io: Io,
  loaded: LoadedSpecs,
  { large, told, isOver }: TraceRead & { readonly large: LargeTrace },
  options: CheckOptions,
): Promise<number | StreamedCheck> {
  const blocked = await outputProblem([options.html, options.junit], [...loaded.sources.keys(), large.file]);
  if (blocked !== null) return tell(io, [blocked.problem], loaded.sources) ? EXIT_AUTHOR_ERROR : 0;
  const streamed = await checkStream(
    loaded.specs.map(({ contract }) => contract),
    large,
    { complete: options.partial !== true && isOver, finish: options.finish === true },
  );
  const verdicts = streamed.verdicts.flatMap((verdict) => verdict ?? []);
  const { diagnostics } = streamed;
  // Findings are told with the lines that they are about, where the text can be had.
  const isTold = diagnostics.length === 0 || (large.bytes > FILE_BYTES_MAX && !hasErrors(diagnostics));
  if (verdicts.length < loaded.specs.length || !isTold) return streamed;
  tell(io, [...loaded.diagnostics, ...told, ...diagnostics], loaded.sources);
  tellPassedOver(io, loaded);
  return conclude(io, loaded, { verdicts, sources: loaded.sources, example: () => beginningOf(large) }, options);
}

/** What a folder holds and nobody judges is said, once. */
function tellPassedOver(io: Io, { passedOver }: LoadedSpecs): void {
  if (passedOver.length === 0) return;
  io.err(`passed over, numbered lists without a binding: ${passedOver.join(', ')}\n`);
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
