import { join } from 'node:path';
import { counted } from '../../../core/base/text/index.ts';
import { printable, printableLines } from '../../../core/base/diagnostics/index.ts';
import {
  checkAfresh,
  FuzzError,
  fuzzWith,
  isCustomSystem,
  isExternal,
  phaseLimitMs,
  runCount,
  withShrinkLimit,
  type FuzzFailure,
  type FuzzOptions,
  type FuzzResult,
  type FuzzRun,
} from '../../scenario-search/index.ts';
import { disclosureOf, type Origin } from '../../../report/index.ts';
import { maskData } from '../../../core/base/secrets/index.ts';
import { readTraceText } from '../../../core/trace/index.ts';
import { judge, judgeSearch, type JudgedSpec } from '../../../checking/gate/index.ts';
import { projectOf } from '../../../cli/gate/project-of.ts';
import { render } from '../../../cli/output/write-reports.ts';
import { outputProblem } from '../../../cli/files/files.ts';
import { interruptibleWithDeadline } from '../../../cli/lifecycle/interrupt.ts';
import { EXIT_AUTHOR_ERROR, type Io } from '../../../cli/io.ts';
import { removeStaleReports, reportFiles } from '../../../cli/gate/report-files.ts';
import { savedTrace } from '../../../cli/gate/saved-trace.ts';
import { findOrigin } from '../../../cli/origin/find-origin.ts';
import { failedInvariant, maskedJson, quotedHits } from '../scenario-view.ts';
import { type LoadedSpecs } from '../../../cli/input/specs.ts';
import { targetFiles } from '../target/options.ts';
import { printDiagnostics } from '../../../cli/output/print-diagnostics.ts';
import { describeLevels, isInLevel } from './levels.ts';
import { fuzzPool } from './jobs.ts';
import { createFuzzProgress } from './progress.ts';
import type { FailureStore } from '../../../cli/fuzz/failure-store.ts';
import { formatJson, toFuzzError, writeOrThrow } from '../../../cli/fuzz/output-files.ts';
import { readSavedFailures, readScenarioFile, storedScenario, storeOf } from './saved-failures.ts';
import { replayCommand, loadAllSpecs, specsOfLevel, toFuzzOptions, type Invocation } from './setup.ts';
import { failureHtml, failureReport, summaryHtml, summaryJunit } from './summary-files.ts';
import { ArrowTotals } from './arrow-totals.ts';
import { briefPassText } from './brief-pass.ts';
import { summaryText, type FailureSummary, type Summary } from './summary.ts';

interface Context {
  readonly io: Io;
  readonly invocation: Invocation;
  readonly loaded: LoadedSpecs;
  readonly search: FuzzOptions;
  readonly totals: ArrowTotals;
  readonly store: FailureStore;
}

/** `asdrawn fuzz`: searches for a failing scenario, shrinks and saves it, and prints the command that replays it. */
export async function fuzzCommand(io: Io, invocation: Invocation): Promise<number> {
  const { options } = invocation;
  await removeStaleReports([options.html, options.junit].filter((file) => file !== undefined));
  const all = await withCleanStdout(invocation, () => loadAllSpecs(invocation));
  const loaded = specsOfLevel(all, options);
  if (printDiagnostics(io, loaded.diagnostics, loaded.sources)) return EXIT_AUTHOR_ERROR;
  try {
    const search = await withCleanStdout(invocation, () => toFuzzOptions(io, loaded, options));
    // Checked first, so that a failure is never found and then lost.
    await checkOutputs(invocation, loaded);
    const context = {
      io,
      invocation,
      loaded,
      search,
      totals: new ArrowTotals(),
      store: storeOf(io, options.out, search.system),
    };
    return await interruptibleWithDeadline(io, async ({ signal, code }) => {
      const result = await withCleanStdout(invocation, () => runSearch(context, signal));
      const { scenario } = result.failure ?? {};
      const levels =
        result.failure && (await describeLevels({ io, all, options, system: search.system, scenario }, signal));
      if (signal.aborted)
        io.err(`asdrawn: interrupted; the ${isExternal(search.system) ? 'run' : 'system'} was stopped\n`);
      return publish(context, { ...result, ...(levels !== undefined && { levels }) }, code());
    });
  } catch (error) {
    if (!(error instanceof FuzzError)) throw error;
    io.err(printableLines(`asdrawn: ${error.message}\nhint: ${error.hint}\n`));
    return EXIT_AUTHOR_ERROR;
  }
}

/** With --json, sends anything that the system module prints to standard error. */
async function withCleanStdout<T>({ options }: Invocation, work: () => Promise<T>): Promise<T> {
  if (options.json !== true) return work();
  const write = process.stdout.write.bind(process.stdout);
  process.stdout.write = process.stderr.write.bind(process.stderr);
  try {
    return await work();
  } finally {
    process.stdout.write = write;
  }
}

const failureFiles = (out: string): FailureSummary['files'] => ({
  scenario: join(out, 'scenario.json'),
  trace: join(out, 'trace.ndjson'),
  report: join(out, 'index.html'),
});

async function checkOutputs({ options }: Invocation, { sources }: LoadedSpecs): Promise<void> {
  const { out, html, junit, system, replay } = options;
  const files = Object.values(failureFiles(out));
  const others = [system, replay].filter((file) => file !== undefined);
  const blocked =
    (await outputProblem([html, junit], others)) ??
    (await outputProblem([...files, html, junit], [...sources.keys(), ...targetFiles(options)], { replaces: 'trace' }));
  if (blocked !== null) throw toFuzzError(blocked);
}

async function readExamples({
  io,
  invocation: { options },
  search: { system },
  store,
}: Context): Promise<ReadonlyMap<string, unknown>> {
  if (options.replay !== undefined)
    return new Map([[options.replay, await readScenarioFile(io, options.replay, system)]]);
  const saved = options.saved ? await readSavedFailures(io, store, system) : [];
  return new Map([...saved].filter(([, scenario]) => isInLevel(scenario, options.level)));
}

async function runSearch(context: Context, signal: AbortSignal): Promise<FuzzResult & Pick<Summary, 'untested'>> {
  const { io, invocation, search } = context;
  const { json, keepTraces, out } = invocation.options;
  const saved = await readExamples(context);
  const examples = [...saved.values()];
  const runs = runCount(search);
  if (json !== true) io.out(heading(context, runs, examples.length));
  const limitMs = phaseLimitMs(search);
  const shrinking = search.shrinkRunsMax === 0 ? undefined : { limitMs };
  const progress = createFuzzProgress(io, { runs: runs + examples.length, shrinking }, () => performance.now());
  const tested = new Set<string>();
  let kept = 0;
  const onRun: FuzzOptions['onRun'] = async (run, phase) => {
    const { scenario, trace, verdicts, findings, reached = [] } = run;
    if (phase === 'search') warnOfUnmetFaults(context, run);
    const isFound = phase === 'search' && findings.length > 0;
    progress.endRun(findings[0], isFound ? await context.store.saveFound(storedScenario(scenario)) : undefined);
    context.totals.add(verdicts);
    for (const { invariant } of reached) tested.add(invariant);
    if (keepTraces === true && phase === 'search')
      await writeOrThrow(io, join(out, 'traces', `${++kept}.ndjson`), savedTrace(trace, context.loaded.specs));
  };
  const pool = fuzzPool(invocation, search, signal);
  try {
    const result = await withShrinkLimit(limitMs, { ...search, examples, signal, onRun }, (all) => fuzzWith(all, pool));
    const untested = result.invariants.filter((name) => !tested.has(name));
    return isCustomSystem(search.system) || result.failure !== undefined ? result : { ...result, untested };
  } catch (error) {
    throw error instanceof FuzzError && error.scenario !== undefined ? await withReplay(context, error, saved) : error;
  } finally {
    progress.end();
    // The search stops the pool and reports its errors, unless it failed before the first scenario.
    await pool?.stop?.().catch(() => undefined);
  }
}

/** Many faults of a random scenario never occur. One that the user replays is meant to. */
function warnOfUnmetFaults({ io, invocation }: Context, { unmetFaults = [] }: FuzzRun): void {
  if (invocation.options.replay !== undefined) for (const line of unmetFaults) io.err(`${line}\n`);
}

/** Adds the scenario and a replay command to an error, because a crash or a hang is often a bug that the scenario exposed. */
async function withReplay(
  { io, invocation }: Context,
  { message, hint, scenario }: FuzzError,
  saved: ReadonlyMap<string, unknown>,
): Promise<FuzzError> {
  const text = formatJson(scenario);
  const [savedFile] = [...saved].find(([, example]) => formatJson(example) === text) ?? [];
  const file = savedFile ?? join(invocation.options.out, 'error-scenario.json');
  if (savedFile === undefined) await writeOrThrow(io, file, { kind: 'data', content: text });
  const isSavedFailure = savedFile !== undefined && invocation.options.replay === undefined;
  return new FuzzError(
    `${message}\nscenario: ${maskedJson(scenario)}\nreplay: ${replayCommand(io.command, invocation, file)}`,
    isSavedFailure ? `${hint}. If the saved failure ${file} is out of date, delete it` : hint,
  );
}

function heading(
  {
    invocation: {
      options: { replay, time, seed, level },
    },
    search: { system },
  }: Context,
  runs: number,
  saved: number,
): string {
  if (replay !== undefined) return `${printable(`fuzz: replaying ${replay}, ${system.name}`)}\n`;
  const limits = [
    ...(runs === Infinity ? [] : [counted(runs, 'run')]),
    ...(time === undefined ? [] : [`${time / 1000} s`]),
  ];
  return [
    `fuzz: ${limits.join(' or ')}, seed ${seed}, ${level === undefined ? '' : `level ${level}, `}${printable(system.name)}\n`,
    saved > 0 ? `saved failures that run first: ${saved}\n` : '',
    'external' in system
      ? 'external system: only API operations are generated, no faults, delays or node counts\n'
      : '',
  ].join('');
}

async function publish(
  context: Context,
  { failure, ...result }: FuzzResult & Pick<Summary, 'levels' | 'untested'>,
  interrupted: number | null,
): Promise<number> {
  const {
    io,
    invocation: { options },
  } = context;
  const written = failure && (await writeFailure(context, failure));
  // A single scenario is not expected to exercise every spec.
  const isCleanReplay = options.replay !== undefined && result.outcome === 'vacuous' && result.explored.instances > 0;
  const { contracts, verdicts } = context.totals.passes(context.loaded.specs);
  const { run } = judge({ ...projectOf(context.loaded, { partial: true }), contracts }, verdicts);
  const { outcome, exitCode, blocked } = judgeSearch(isCleanReplay ? 'conforms' : result.outcome, run);
  const summary: Summary = maskData(
    {
      ...result,
      outcome,
      exitCode: interrupted ?? exitCode,
      ...(blocked.length > 0 && { blocked }),
      ...(written && { failure: written }),
    },
    disclosureOf(written?.verdicts ?? []),
  );
  await writeSummaries(context, summary);
  io.out(printedSummary(context, summary));
  return summary.exitCode;
}

async function writeSummaries(context: Context, summary: Summary): Promise<void> {
  const { html, junit } = context.invocation.options;
  if (html === undefined && junit === undefined) return;
  const origin = await originOf(context);
  // A failure has a report of its own, with the diagrams beside the failing run.
  const diagrams = summary.failure === undefined ? maskData(context.totals.diagrams(context.loaded.specs)) : [];
  if (html !== undefined) await writeReport(context.io, html, summaryHtml(summary, diagrams, html, origin));
  if (junit !== undefined) await writeReport(context.io, junit, summaryJunit(summary, origin));
}

const originOf = ({ invocation: { paths, options } }: Context): Promise<Origin> =>
  findOrigin({ diagrams: paths, outputs: [...reportFiles(options), options.out] });

function printedSummary({ io, invocation: { options }, search }: Context, summary: Summary): string {
  if (options.json === true) return formatJson(summary);
  const isBrief = isExternal(search.system) && summary.exitCode === 0 && options.verbose !== true;
  return isBrief ? briefPassText(summary, options) : summaryText(summary, options, io.isColour);
}

async function writeFailure(context: Context, failure: FuzzFailure): Promise<FailureSummary> {
  const { io, invocation, loaded, store } = context;
  const { scenario, findings, shrinkRuns, isMinimal, isReproduced, shrinkStop, shrinkError } = failure;
  const files = failureFiles(invocation.options.out);
  const replay = replayCommand(io.command, invocation, await store.saveShrunk(storedScenario(scenario)));
  if (isReproduced) await store.removeUnshrunk();
  const saved = savedTrace(failure.trace, loaded.specs);
  await writeOrThrow(io, files.scenario, { kind: 'data', content: formatJson(scenario) });
  await writeOrThrow(io, files.trace, saved);
  // Parse the saved trace again, so that the report quotes lines of a file that still exists when the system is gone.
  const trace = { ...failure.trace, events: readTraceText(saved.content, files.trace).value.events };
  const isFailing = (_: unknown, index: number): boolean =>
    ['violates', 'incomplete'].includes(failure.verdicts[index]?.outcome ?? '');
  const failing = loaded.specs.filter(isFailing);
  const explain = (timelines: boolean): readonly JudgedSpec[] =>
    checkAfresh({ ...failure, trace }, context.search.contracts, { timelines }).filter(isFailing);
  const summary = {
    scenario,
    findings,
    failedInvariants: findings
      .filter(({ kind }) => kind === 'invariant')
      .map((one) => failedInvariant(one, trace, failure.hits)),
    hits: quotedHits(failure.hits ?? [], trace),
    shrinkRuns,
    isMinimal,
    isReproduced,
    ...(shrinkStop && { shrinkStop }),
    ...(shrinkError !== undefined && { shrinkError }),
    replay,
    files,
    verdicts: explain(false),
  };
  // Only the page has every event of a run. The summary is also printed as JSON.
  const input = {
    ...failureReport({ ...summary, verdicts: explain(true) }),
    diagrams: failing.map(({ diagram }) => diagram),
    sources: loaded.sources,
  };
  const origin = await originOf(context);
  const page =
    failing.length > 0
      ? render('html', { ...input, origin })
      : failureHtml(maskData(summary, disclosureOf([])), origin);
  await writeReport(io, files.report, page);
  return summary;
}

const writeReport = (io: Io, file: string, content: string): Promise<void> =>
  writeOrThrow(io, file, { kind: 'report', content });
