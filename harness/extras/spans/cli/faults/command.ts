/** `asdrawn fuzz SPEC -- COMMAND`: runs the command with delays and failures of the drawn calls. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { isHttpTarget } from '../../capture/index.ts';
import type { CallDelay } from '../../conventions/index.ts';
import { FuzzError, printable, printableLines } from '../../../../core/base/diagnostics/index.ts';
import {
  coverageOf,
  readBaseline,
  searchDelays,
  searchFaults,
  type Baseline,
  type FaultFinding,
  type FaultReport,
  type FaultResult,
} from '../../faults/index.ts';
import type { RequestPlan } from '../../inject/index.ts';
import { disclosureOf, specsText } from '../../../../report/index.ts';
import { faultsHtml, faultsJunit, faultsText } from '../../fault-reports/index.ts';
import { maskData } from '../../../../core/base/secrets/index.ts';
import { savedTrace } from '../../../../cli/gate/saved-trace.ts';
import { judge, judgeSearch, runOf, type JudgedRun } from '../../../../checking/gate/index.ts';
import { projectOf } from '../../../../cli/gate/project-of.ts';
import { adjustedVerdicts } from '../../../../cli/input/conclude.ts';
import { outputProblem } from '../../../../cli/files/files.ts';
import { removeStaleReports, reportFiles } from '../../../../cli/gate/report-files.ts';
import {
  Interrupted,
  interruptible,
  killable,
  untilOverdue,
  type Interruption,
} from '../../../../cli/lifecycle/interrupt.ts';
import { EXIT_AUTHOR_ERROR, type Io } from '../../../../cli/io.ts';
import { findOrigin } from '../../../../cli/origin/find-origin.ts';
import { shellWord } from '../../../../cli/hints/shell-word.ts';
import { loadSpecs, type LoadedSpecs } from '../../../../cli/input/specs.ts';
import { printDiagnostics } from '../../../../cli/output/print-diagnostics.ts';
import type { FailureStore } from '../../../../cli/fuzz/failure-store.ts';
import { formatJson, toFuzzError, writeOrThrow } from '../../../../cli/fuzz/output-files.ts';
import { replayOf, type FaultOptions } from './options.ts';
import { play, type Played } from './play.ts';
import { createFaultProgress, type FaultProgress } from './progress.ts';
import { readFaultFile, readSavedFaults, storedFinding, storeOf } from './saved-faults.ts';
import { showCommand } from '../../../../cli/trace-sources/shown-command.ts';
import { namesUsedBy } from '../../../../core/contract/index.ts';

interface Context {
  readonly io: Io;
  readonly paths: readonly string[];
  readonly options: FaultOptions;
  readonly loaded: LoadedSpecs;
  readonly progress: FaultProgress;
  readonly interruption: Interruption;
  readonly store: FailureStore;
}

/** A fault can make a request hang. Such a run is stopped after this many times the first run, plus a margin. */
const TIMEOUT_FACTOR = 3;
const TIMEOUT_MARGIN_MS = 30_000;
const TEST_TIMEOUT_MS = 5000;
const NO_DELAY: CallDelay = { sites: [], delayMs: 0, callsMax: 0 };
const LOG_LINES_SHOWN = 30;

export async function faultsCommand(io: Io, paths: readonly string[], options: FaultOptions): Promise<number> {
  await removeStaleReports([options.html, options.junit].filter((file) => file !== undefined));
  const progress = createFaultProgress(io);
  try {
    if (paths.length === 0)
      throw new FuzzError('no diagram was given', 'name a file or folder before --, such as docs/');
    const loaded = await loadSpecs(paths, options);
    if (printDiagnostics(io, loaded.diagnostics, loaded.sources)) return EXIT_AUTHOR_ERROR;
    // Checked first, so that a finding is never made and then lost.
    const outputs = [options.html, options.junit];
    const blocked = await outputProblem(outputs, [...loaded.sources.keys(), ...[options.replay ?? []].flat()]);
    if (blocked !== null) throw toFuzzError(blocked);
    return await interruptible((interruption) =>
      fuzzWithFaults({ io, paths, options, loaded, progress, interruption, store: storeOf(io, options.out) }),
    );
  } catch (error) {
    if (!(error instanceof FuzzError)) throw error;
    progress.end();
    io.err(printableLines(`asdrawn: ${error.message}\nhint: ${error.hint}\n`));
    return EXIT_AUTHOR_ERROR;
  } finally {
    progress.end();
  }
}

const logOf = ({ out }: FaultOptions, name: string): string => join(out, `${name}.log`);

async function fuzzWithFaults(context: Context): Promise<number> {
  const { io, options, loaded, progress, interruption, store } = context;
  const { replay } = options;
  const saved =
    replay !== undefined ? [await readFaultFile(replay)] : options.saved ? await readSavedFaults(store) : [];
  const startMs = performance.now();
  progress.show('without faults');
  // The command's output is not masked, so it is as private as a trace.
  for (const name of ['baseline', 'latest'])
    await writeOrThrow(io, logOf(options, name), { kind: 'trace', content: '' });
  const first = await untilOverdue(
    interruption,
    play(io, withDelay(context, NO_DELAY), [], logOf(options, 'baseline')),
  );
  progress.end();
  if (first === undefined) throw new Interrupted(interruption);
  if (first.failure !== null) throw await failedWithoutFaults(context, first.failure);
  io.err(first.messages);
  if (!first.hasTrace) return EXIT_AUTHOR_ERROR;
  const baselines = await killable(() =>
    readBaseline(
      loaded.specs.map(({ contract }) => contract),
      first,
      process.env,
    ),
  );
  const run = judgeBaseline(context, baselines, first);
  if (run.outcome === 'violates') return publish(context, violatedWithoutFaults(context, run), run);
  const { runs = Infinity, time = Infinity } = options;
  const isLimited = Math.min(runs, time) < Infinity;
  const search = {
    baselines,
    mayRun:
      replay !== undefined
        ? () => false
        : isLimited
          ? (done: number) => done < runs && performance.now() - startMs < time
          : undefined,
    shrinkRunsMax: options.maxShrinkRuns ?? (replay === undefined ? undefined : 0),
    shrinkMs: options.time,
    onProgress: progress.update,
    onFound: (finding: FaultFinding) => saveFound(context, finding),
  };
  const player = faultedPlayer(context, first);
  const result = await (options.calls === true
    ? searchDelays({ ...search, saved, trace: first.trace, play: (delay, count) => player([], delay, count) })
    : searchFaults({
        ...search,
        seed: options.seed,
        // Skip the saved findings of other test commands, which share the folder.
        saved: saved.filter((plans) => replay !== undefined || isAbout(first, plans)),
        play: player,
      }));
  progress.end();
  // A finding that needed no fault is replayed without any.
  if (result.outcome === 'vacuous' && result.runs.saved > 0 && replay !== undefined && saved.flat().length === 0)
    return publish(context, { ...result, outcome: 'conforms' }, run);
  return publish(context, withProxyLimits(context, withSetUpHint(context, result, first)), run);
}

/** Judges the run without faults as `check` does. Here, `--sure` is about the faults that were not tried. */
function judgeBaseline({ loaded, options }: Context, baselines: readonly Baseline[], first: Played): JudgedRun {
  const checked = baselines.map(({ verdict }) => verdict);
  const project = projectOf(loaded, { partial: options.replay !== undefined });
  return judge(project, adjustedVerdicts(loaded, checked, first.diagnostics)).run;
}

/** A replay has its file already, and reports at once. */
async function saveFound({ options, progress, store }: Context, finding: FaultFinding): Promise<void> {
  if (options.replay === undefined) progress.announce(finding, await store.saveFound(storedFinding(finding)));
}

async function saveShrunk(
  { io, paths, options, store }: Context,
  found: readonly FaultFinding[],
): Promise<FaultReport['findings']> {
  const { replay } = options;
  const findings: FaultReport['findings'][number][] = [];
  for (const finding of found) {
    const file = replay ?? (await store.saveShrunk(storedFinding(finding)));
    const isConfirmed = finding.isConfirmed || replay !== undefined;
    findings.push({ ...finding, isConfirmed, ...replayOf(io.command, paths, options, file) });
  }
  if (findings.every(({ isConfirmed }) => isConfirmed)) await store.removeUnshrunk();
  return findings;
}

const isAbout = ({ injection: { calls } }: Played, plans: readonly RequestPlan[]): boolean =>
  plans.every((plan) => calls.some(({ request }) => request.entry === plan.request.entry));

/** The options for a run. `delay` matters only with `--calls`. */
const withDelay = ({ options, loaded }: Context, delay: CallDelay): FaultOptions => ({
  ...options,
  callsRequest: { contracts: loaded.specs.map(({ contract }) => contract), delay },
});

function faultedPlayer(context: Context, first: Played) {
  const { io, options, interruption } = context;
  let count = 0;
  return async (plans: readonly RequestPlan[], delay = NO_DELAY, callCount = 0): Promise<Played | undefined> => {
    if (interruption.signal.aborted) return undefined;
    const delays = plans.flatMap(({ faults }) => faults.map((fault) => (fault.kind === 'delay' ? fault.delayMs : 0)));
    // A delayed call may make a test wait for its own timeout.
    delays.push(callCount * (delay.delayMs + TEST_TIMEOUT_MS));
    const usualMs = Math.ceil(first.durationMs / 1000) * 1000;
    const timeout =
      options.timeout ?? delays.reduce((sum, ms) => sum + ms, usualMs * TIMEOUT_FACTOR + TIMEOUT_MARGIN_MS);
    const playing = play(
      io,
      { ...withDelay(context, delay), timeout, expectsPrompt: first.isPrompt },
      plans,
      logOf(options, 'latest'),
    );
    const played = await untilOverdue(interruption, playing);
    if (played === undefined) return undefined;
    if (options.keepTraces === true)
      await writeOrThrow(
        io,
        join(options.out, 'traces', `${++count}.ndjson`),
        savedTrace(played.trace, context.loaded.specs),
      );
    return played;
  };
}

async function failedWithoutFaults({ io, options }: Context, failure: string): Promise<FuzzError> {
  const log = logOf(options, 'baseline');
  const lines = (await readFile(log, 'utf8')).trimEnd().split('\n').slice(-LOG_LINES_SHOWN);
  if (lines.join('') !== '') io.err(printableLines(`${lines.join('\n')}\n`));
  return new FuzzError(`without any fault, ${failure}`, `the search needs a run that passes; the output is in ${log}`);
}

function violatedWithoutFaults({ io, paths, options }: Context, { specs }: JudgedRun): FaultResult {
  const run = runOf(specs.filter(({ outcome }) => outcome === 'violates'));
  io.err(specsText({ run: maskData(run, disclosureOf(run.specs)), colour: io.isColour }));
  const names = run.specs.map(({ spec }) => spec.name).join('", "');
  const check = `${io.command} check ${[...paths, ...(options.calls === true ? ['--calls'] : []), '--', ...showCommand(options.command)].map(shellWord).join(' ')}`;
  return {
    outcome: 'violates',
    runs: { saved: 0, single: 0, combined: 0, shrinking: 0 },
    injected: 0,
    tables: [],
    findings: [],
    warnings: [`the run without faults violates "${names}"; fix that first: ${check}`],
  };
}

/** Adds a warning for each TCP proxy, because it may fault a statement that is not drawn. */
function withProxyLimits({ options: { proxy = [] } }: Context, result: FaultResult): FaultResult {
  const limits = proxy
    .filter((target) => result.injected > 0 && !isHttpTarget(target))
    .map(
      ({ variable }) =>
        `the proxy for ${variable} cannot tell who sent a statement, so a fault may have struck an equal one of a fixture; to rule that out, give fixtures the real address`,
    );
  return { ...result, warnings: [...result.warnings, ...limits] };
}

function withSetUpHint({ io, options }: Context, result: FaultResult, first: Played): FaultResult {
  if (result.outcome === 'vacuous' && options.replay !== undefined && options.calls === true)
    return { ...result, warnings: ['no test makes the saved call asynchronously; a network fault needs --no-calls'] };
  if (result.outcome !== 'vacuous' || options.replay !== undefined) return result;
  const hint = result.tables.every(({ instances }) => instances === 0)
    ? `no request of the tests conforms to a diagram; "${io.command} check" shows why, and "${io.command} bind" maps prose labels`
    : first.injection.calls.length === 0 && options.calls !== true
      ? 'no call was intercepted; let the command start your Node services and pass NODE_OPTIONS on to them, or add --proxy VARIABLE=URL for other languages'
      : 'the table says why for each call';
  return { ...result, warnings: [...result.warnings, `no fault could be injected: ${hint}`] };
}

async function publish(context: Context, result: FaultResult, baseline: JudgedRun): Promise<number> {
  const { io, paths, options, interruption } = context;
  const { html, junit, replay, seed } = options;
  const findings = await saveShrunk(context, result.findings);
  const command = showCommand(options.command).map(shellWord).join(' ');
  const tables =
    replay === undefined ? result.tables : result.tables.map(onlyTried).filter(({ rows }) => rows.length > 0);
  const { tried, ...rest } = coverageOf(tables);
  const coverage = replay === undefined ? { tried, ...rest } : { tried, possible: tried, reachable: 0, options: [] };
  const isUnsure = options.sure === true && result.outcome === 'conforms' && tried < coverage.possible;
  const { outcome, blocked, ...ending } = judgeSearch(isUnsure ? 'inconclusive' : result.outcome, baseline);
  const exitCode = interruption.code() ?? ending.exitCode;
  const warnings = [...result.warnings, ...blocked];
  const report: FaultReport = maskData(
    { v: 1, exitCode, seed, command, ...result, outcome, coverage, tables, findings, warnings },
    { used: context.loaded.specs.map(({ contract }) => namesUsedBy(contract)) },
  );
  if (interruption.signal.aborted) io.err('asdrawn: interrupted; the command was stopped\n');
  await writeReports(io, report, paths, options);
  io.out(options.json === true ? formatJson(report) : faultsText(report, { colour: io.isColour }));
  for (const [format, file] of Object.entries({ html, junit }))
    if (file !== undefined && options.json !== true) io.out(`${format}: ${printable(file)}\n`);
  return exitCode;
}

async function writeReports(
  io: Io,
  report: FaultReport,
  diagrams: readonly string[],
  options: Context['options'],
): Promise<void> {
  const { html, junit, out } = options;
  if (html === undefined && junit === undefined) return;
  const origin = await findOrigin({ diagrams, outputs: [...reportFiles(options), out] });
  if (html !== undefined) await writeOrThrow(io, html, { kind: 'report', content: faultsHtml(report, origin) });
  if (junit !== undefined) await writeOrThrow(io, junit, { kind: 'report', content: faultsJunit(report, origin) });
}

const onlyTried = (table: FaultResult['tables'][number]): typeof table => ({
  ...table,
  rows: table.rows
    .filter(({ cells }) => cells.some(({ status }) => status !== 'not-reached'))
    .map((row) => ({
      ...row,
      cells: row.cells.map((cell) =>
        cell.status === 'not-reached' ? { ...cell, reason: 'not part of this replay' } : cell,
      ),
    })),
});
