import type { Diagnostic, Read } from '../../core/base/diagnostics/index.ts';
import { counted } from '../../core/base/text/index.ts';
import { countsOfShards, countsText, verdictsOfShards, type Shard } from '../../checking/shards/index.ts';
import { isLeftToOtherTests, withFailedInvariants, type SpecVerdict } from '../../core/verdict/index.ts';
import { fileError, filesBelow, outputProblem, problem, type Problem } from '../files/files.ts';
import { loadLock, type LockOptions } from '../gate/load-lock.ts';
import { removeStaleReports } from '../gate/report-files.ts';
import { settleVerdicts } from '../input/conclude.ts';
import { EXIT_AUTHOR_ERROR, type Io } from '../io.ts';
import type { LoadedSpec, LoadedSpecs } from '../input/specs.ts';
import { inputLines } from '../input/input-lines.ts';
import { printDiagnostics } from '../output/print-diagnostics.ts';
import type { Flags } from '../steps/flags.ts';
import { writeLock, writeReports } from '../steps/output.ts';
import { readSettings } from '../steps/settings.ts';
import { applyGate } from '../steps/verdict.ts';
import { stopOnErrors } from '../lifecycle/stop.ts';
import { reportFiles } from '../output/write-reports.ts';
import { alignResults } from './align-results.ts';
import { readResult, runIdsOf, type SavedResult } from './result-file.ts';
import { NOT_STARTED, withoutStartMark } from './save-result.ts';

type NamedResult = SavedResult & { readonly file: string };
type ShardOptions = Parameters<typeof verdictsOfShards>[2];

/** The options of `asdrawn merge`. */
export interface MergeOptions extends Flags {
  /** The expected number of result files. */
  readonly shards?: number;
}

/** `asdrawn merge RESULT...`: combines saved results into one verdict, writes the reports and returns the exit code. */
export async function mergeCommand(io: Io, paths: readonly string[], flags: MergeOptions): Promise<number> {
  const settings = await readSettings(io, paths, flags, removeStaleReports);
  const { value: shards, diagnostics: problems } = await readShards(paths);
  const blocked = await outputProblem(
    reportFiles(settings.output),
    shards.map(({ file }) => file),
  );
  stopOnErrors(io, problems.concat(blocked?.problem ?? []));
  const absences = [...shards.flatMap(failureToStart), ...wrongCount(paths, shards.length, flags.shards)];
  const first = shards.find(hasSpecs);
  if (first === undefined) {
    printDiagnostics(io, absences, new Map());
    return EXIT_AUTHOR_ERROR;
  }

  const lock = flags.updateLock === true ? await loadLock(settings.diagrams) : undefined;
  stopOnErrors(io, lock?.diagnostics ?? []);
  const specs = first.specs.map((spec) => withLockOptions(spec, settings.diagrams));
  const carried = shards.flatMap((shard) => withoutStartMark(shard).diagnostics);
  const diagnostics = [...new Map(carried.map((one) => [JSON.stringify(one), one])).values(), ...absences];
  const loaded: LoadedSpecs = {
    specs,
    diagrams: specs.map(({ diagram }) => diagram),
    diagnostics,
    passedOver: [],
    sources: new Map(first.sources),
    lock,
  };
  printDiagnostics(io, diagnostics, loaded.sources);
  const counts = countsOfShards(shards);
  io.err(`merged ${counted(shards.length, 'result')}\n${counts === undefined ? '' : `${countsText(counts)}\n`}`);
  const unfinished = shards.filter(({ unfinishedRuns = 0 }) => unfinishedRuns > 0).map(unfinishedError);
  const losses = [...absences, ...unfinished].map(({ file, message }) => `${file}: ${message}`);
  const merged = verdictsOfAll(specs, shards.filter(hasSpecs), { ...settings.verdict, losses });
  const verdicts = settleVerdicts(io, loaded, merged, diagnostics);
  const judged = applyGate(loaded, verdicts, settings.verdict);
  const invariants = shards.flatMap(({ failedInvariants = [] }) => failedInvariants);
  const result = { ...judged, run: withFailedInvariants(judged.run, invariants) };
  // An unfinished result normally makes the verdicts fail. If the run would still pass, as when every diagram is
  // expected to fail, report it as an error instead.
  const errors = result.run.exitCode === 0 ? unfinished : [];
  printDiagnostics(io, errors, new Map());
  const inputs = inputLines(
    io,
    shards.map(({ file }) => file),
  );
  const code = await writeReports(io, result, { errors, inputs }, settings);
  // The calls of a shard that failed may be incomplete.
  if (code !== EXIT_AUTHOR_ERROR) await writeLock(io, result, [], settings.output);
  return code;
}

/** The shards have the lock's entries, and the options of `merge` say what the whole is held to. */
function withLockOptions(spec: LoadedSpec, { updateLock: accepts, allTests }: LockOptions): LoadedSpec {
  const { contract } = spec;
  const changes = {
    ...(accepts === true && { acceptsChanges: true }),
    ...(allTests === true && { needsAllTests: true }),
  };
  return contract.lock === undefined
    ? spec
    : { ...spec, contract: { ...contract, lock: { ...contract.lock, ...changes } } };
}

/** One shard may leave everything to other tests, but all shards together may not. */
function verdictsOfAll(specs: readonly LoadedSpec[], shards: readonly Shard[], options: ShardOptions): SpecVerdict[] {
  const verdictsOf = (all: readonly LoadedSpec[]): SpecVerdict[] =>
    verdictsOfShards(
      all.map(({ contract }) => contract),
      shards,
      options,
    );
  const verdicts = verdictsOf(specs);
  return isLeftToOtherTests(verdicts)
    ? verdictsOf(specs.map((spec) => withLockOptions(spec, { allTests: true })))
    : verdicts;
}

/** The file may have been copied from another machine, so the error gets its present name. */
const failureToStart = ({ file, diagnostics }: NamedResult): readonly Diagnostic[] =>
  diagnostics.filter(({ code }) => code === NOT_STARTED).map((error) => ({ ...error, file }));

function wrongCount([path = '']: readonly string[], found: number, expected = found): readonly Diagnostic[] {
  if (found === expected) return [];
  const hint =
    found < expected ? 'find the shard that wrote no result, and repeat it' : 'remove the results of earlier runs';
  return [fileError('CLI426', path, `--shards is ${expected}, but the number of results is ${found}`, hint)];
}

const unfinishedError = ({ file }: NamedResult): Diagnostic =>
  fileError(
    'CLI427',
    file,
    'this result is unfinished: its listener is still running, or was killed in this or an earlier run, so traces may be missing',
    'stop listeners with SIGTERM before merging; to forget an earlier kill, delete the file before the next start',
  );

async function readShards(paths: readonly string[]): Promise<Read<readonly NamedResult[]>> {
  const shards: NamedResult[] = [];
  const diagnostics: Diagnostic[] = [];
  for (const file of (await Promise.all(paths.map(resultFiles))).flat()) {
    const shard = typeof file === 'string' ? await readShard(file, shards) : file;
    if ('problem' in shard) diagnostics.push(shard.problem);
    else shards.push(shard);
  }
  return { value: shards, diagnostics };
}

async function resultFiles(path: string): Promise<readonly (string | Problem)[]> {
  const found = await filesBelow(path);
  if ('problem' in found) return [found];
  const files = [...found.files, ...found.strayLinks].filter((file) => !found.isFolder || file.endsWith('.json'));
  return files.length > 0
    ? files
    : [problem('CLI420', path, 'this folder contains no .json files', 'write results into it with --save-result')];
}

/** Reads a result, and puts its specs in the order of the first one. */
async function readShard(file: string, earlier: readonly NamedResult[]): Promise<NamedResult | Problem> {
  const shard = await readResult(file);
  if ('problem' in shard) return shard;
  const runIds = new Set(runIdsOf(shard));
  const same = earlier.find((other) => runIdsOf(other).some((id) => runIds.has(id)));
  if (same !== undefined)
    return problem(
      'CLI423',
      file,
      `this result is from the same run as ${same.file}`,
      'give each run once, or its instances would be counted twice',
    );
  const first = earlier.find(hasSpecs);
  if (first === undefined || !hasSpecs(shard)) return { ...shard, file };
  const results = alignResults(shard, first.specs);
  if (typeof results !== 'string') return { ...shard, file, specs: first.specs, results };
  const message = `this result and ${first.file} are from different diagrams: "${results}" is not the same in both`;
  return problem('CLI424', file, message, 'run every shard with the same diagrams, bindings and options');
}

/** A run that ended before it checked anything leaves a result without specs. */
const hasSpecs = ({ specs }: SavedResult): boolean => specs.length > 0;
