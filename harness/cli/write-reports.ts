import { printable } from '../diagnostics/index.ts';
import { reporters, type ReportInput } from '../report/index.ts';
import type { Trace } from '../trace/index.ts';
import { judgeRun, onlyIfSure, type SpecVerdict } from '../verdict/index.ts';
import { writeText } from './files.ts';
import { EXIT_AUTHOR_ERROR, type Io } from './io.ts';
import type { LoadedSpecs, SpecOptions } from './specs.ts';
import { tell } from './tell.ts';
import type { TraceOptions } from './trace-input.ts';
import { tellUnmatched } from './unmatched.ts';

export interface Gate {
  /** Percent of arrows, operands and iterations that must be seen. */
  readonly minCoverage?: number;
}

export interface ReportFiles {
  readonly html?: string;
  readonly junit?: string;
  readonly json?: boolean;
}

interface Conclusion {
  readonly verdicts: readonly SpecVerdict[];
  readonly sources: ReadonlyMap<string, string>;
  /** The trace, or as much of it as shows what its events are like. */
  readonly example: () => Promise<Trace>;
}

export async function conclude(
  io: Io,
  loaded: LoadedSpecs,
  { verdicts, sources, example }: Conclusion,
  options: SpecOptions & TraceOptions & ReportFiles & Gate & { readonly sure?: boolean },
): Promise<number> {
  const run = judgeRun(options.sure === true ? verdicts.map(onlyIfSure) : verdicts, undefined, options.minCoverage);
  const code = await report(io, { run, diagrams: loaded.specs.map(({ diagram }) => diagram), sources }, options);
  if (options.json !== true && code !== EXIT_AUTHOR_ERROR)
    tellUnmatched(io, loaded, { run, trace: await example() }, options);
  return code;
}

/** Writes the reports that were asked for, then prints the verdict: what is printed is true of what was written. */
export async function report(io: Io, input: ReportInput, files: ReportFiles): Promise<number> {
  const written: string[] = [];
  for (const [name, file] of [
    ['html', files.html],
    ['junit', files.junit],
  ] as const) {
    if (file === undefined) continue;
    const failed = await writeText(file, render(name, input));
    if (failed !== null) {
      tell(io, [failed.problem], input.sources);
      return EXIT_AUTHOR_ERROR;
    }
    written.push(`${name}: ${printable(file)}\n`);
  }
  io.out(files.json === true ? render('json', input) : render('text', { ...input, colour: io.isColour }));
  if (files.json !== true) io.out(written.join(''));
  return input.run.exitCode;
}

function render(name: string, input: ReportInput): string {
  const reporter = reporters.find((row) => row.name === name);
  if (reporter === undefined) throw new Error(`there is no reporter "${name}" in the table of reporters`);
  return reporter.render(input);
}
