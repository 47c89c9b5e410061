import { basename } from 'node:path';
import type { Diagnostic, Read } from '../../diagnostics/index.ts';
import { countsOfShards, countsText, verdictsOfShards } from '../../live/index.ts';
import { filesBelow, outputProblem, problem, type Problem } from '../files.ts';
import { settleVerdicts } from '../input/conclude.ts';
import { EXIT_AUTHOR_ERROR, type Io } from '../io.ts';
import type { LoadedSpec, LoadedSpecs } from '../specs.ts';
import { tell } from '../tell.ts';
import { conclude, reportFiles } from '../write-reports.ts';
import { readResult, type SavedResult } from './result-file.ts';
import { withConfig, type ConfigurableOptions } from './with-config.ts';

type NamedResult = SavedResult & { readonly file: string };

/** `asdrawn merge RESULT...`: combines saved results into one verdict, writes the reports and returns the exit code. */
export async function mergeCommand(io: Io, paths: readonly string[], flags: ConfigurableOptions): Promise<number> {
  const options = (await withConfig(io, paths, flags))?.options;
  if (options === undefined) return EXIT_AUTHOR_ERROR;
  const { value: shards, diagnostics: problems } = await readShards(paths);
  const blocked = await outputProblem(
    reportFiles(options),
    shards.map(({ file }) => file),
  );
  const [first] = shards;
  if (tell(io, blocked === null ? problems : [...problems, blocked.problem], new Map()) || first === undefined)
    return EXIT_AUTHOR_ERROR;

  const { specs } = first;
  const diagnostics = [
    ...new Map(shards.flatMap((shard) => shard.diagnostics).map((one) => [JSON.stringify(one), one])).values(),
  ];
  const loaded: LoadedSpecs = {
    specs,
    diagrams: specs.map(({ diagram }) => diagram),
    diagnostics,
    passedOver: [],
    sources: new Map(first.sources),
  };
  tell(io, diagnostics, loaded.sources);
  const counts = countsOfShards(shards);
  io.err(
    `merged ${shards.length} ${shards.length === 1 ? 'result' : 'results'}\n${counts === undefined ? '' : `${countsText(counts)}\n`}`,
  );
  const merged = verdictsOfShards(
    specs.map(({ contract }) => contract),
    shards,
    options,
  );
  return conclude(io, loaded, { ...settleVerdicts(io, loaded, merged, diagnostics), sources: loaded.sources }, options);
}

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
  const same = earlier.find(({ runId }) => runId === shard.runId);
  if (same !== undefined)
    return problem(
      'CLI423',
      file,
      `this result is from the same run as ${same.file}`,
      'give each run once, or its instances would be counted twice',
    );
  const [first = { ...shard, file }] = earlier;
  const unused: (string | null)[] = shard.specs.map(fingerprintOf);
  const positions = first.specs.map((spec) => {
    const position = unused.indexOf(fingerprintOf(spec));
    if (position >= 0) unused[position] = null;
    return position;
  });
  const different = first.specs[positions.indexOf(-1)] ?? shard.specs.find((_, at) => unused[at] !== null);
  if (different === undefined)
    return { ...shard, file, specs: first.specs, results: positions.flatMap((at) => shard.results[at] ?? []) };
  const message = `this result and ${first.file} are from different specs: "${different.contract.spec.name}" is not the same in both`;
  return problem('CLI424', file, message, 'run every shard with the same diagrams, bindings and options');
}

/** Ignores folders, because each shard may have its checkout in a different place. */
const fingerprintOf = ({ contract }: LoadedSpec): string =>
  JSON.stringify({ ...contract, inlined: undefined }, (name, value: unknown) =>
    (name === 'file' || name === 'binding') && typeof value === 'string'
      ? basename(value.replaceAll('\\', '/'))
      : value,
  );
