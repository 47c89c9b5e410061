/** Generates mutants of the reference with StrykerJS, and bundles a sample of them behind run-time switches. */
import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build } from 'esbuild';
import * as fc from 'fast-check';
import { sampleOne } from '../../../harness/core/base/sampling/index.ts';

const STRYKER = '@stryker-mutator/instrumenter';
const STRYKER_VERSION = '10.3.0';
const FOLDERS = ['controllers', 'scheduler', 'kubelet', 'apiserver'].map((name) => `reference-impl/${name}`);
const ENTRY = `export { system as simulated } from './reference-impl/simulation/index.ts';
export { system as real } from './reference-impl/system.ts';`;

/** Holds StrykerJS and the bundle. It is inside `node_modules`, so that the bundle finds the project's packages. */
const CACHE = resolve('node_modules/.cache/asdrawn-mutation');
export const BUNDLE = join(CACHE, 'reference.mjs');

export interface Mutant {
  readonly id: string;
  /** `file:line`. */
  readonly location: string;
  readonly change: string;
}

interface Position {
  readonly line: number;
  readonly column: number;
}

interface SourceFile {
  readonly name: string;
  readonly content: string;
}

interface StrykerMutant {
  readonly id: string;
  readonly fileName: string;
  readonly replacement: string;
  readonly location: { readonly start: Position; readonly end: Position };
}

interface Stryker {
  readonly Instrumenter: new (logger: object) => {
    instrument(files: readonly object[], options: object): Promise<{ files: SourceFile[]; mutants: StrykerMutant[] }>;
  };
}

/** Writes `BUNDLE` with a seeded sample of the mutants. Returns the sample, and how many mutants there are. */
export async function bundleSample(seed: number, size: number): Promise<{ sample: readonly Mutant[]; total: number }> {
  const sources = FOLDERS.flatMap((folder) => readdirSync(folder).map((name) => `${folder}/${name}`))
    .filter((name) => name.endsWith('.ts') && !/\.test\.ts$|\/mutants\.ts$|\/mutated-/.test(name))
    .map((name) => ({ name, content: readFileSync(name, 'utf8'), mutate: true }));
  const { Instrumenter } = await loadStryker();
  const logger = { debug: () => undefined, info: () => undefined, isDebugEnabled: () => false };
  const { files, mutants } = await new Instrumenter(logger).instrument(sources, {
    plugins: null,
    excludedMutations: [],
    ignorers: [],
  });
  const lines = new Map(sources.map(({ name, content }) => [name, content.split('\n')]));
  const all = mutants.flatMap((mutant) => describe(mutant, lines.get(mutant.fileName) ?? []));
  const count = Math.min(size, all.length);
  const sample = sampleOne(fc.shuffledSubarray(all, { minLength: count, maxLength: count }), seed);
  await bundle(files, new Set(sample.map(({ id }) => id)));
  return { sample, total: all.length };
}

async function loadStryker(): Promise<Stryker> {
  const prefix = join(CACHE, `stryker-${STRYKER_VERSION}`);
  const entry = join(prefix, 'node_modules', STRYKER, 'dist/src/index.js');
  const install = ['install', '--silent', '--ignore-scripts', '--prefix', prefix, `${STRYKER}@${STRYKER_VERSION}`];
  if (!existsSync(entry)) execFileSync('npm', install, { stdio: 'inherit' });
  return (await import(pathToFileURL(entry).href)) as Stryker;
}

/** Skips the lines that switch on a planted bug: mutating them would only count those bugs again. */
function describe({ id, fileName, replacement, location }: StrykerMutant, lines: readonly string[]): Mutant[] {
  const { start, end } = location;
  const line = lines[start.line] ?? '';
  if (/mutants/i.test(line)) return [];
  const original = line.slice(start.column, start.line === end.line ? end.column : undefined);
  const change = `${original} → ${replacement.replaceAll(/\s+/g, ' ').slice(0, 100)}`;
  return [{ id, location: `${fileName}:${start.line + 1}`, change }];
}

async function bundle(files: readonly SourceFile[], sampled: ReadonlySet<string>): Promise<void> {
  // The switches and counters of the other mutants would only slow the simulation down.
  const isSampled = (ids: string): boolean => (ids.match(/\d+/g) ?? []).some((id) => sampled.has(id));
  const prune = (code: string): string =>
    code.replaceAll(/stry(?:MutAct|Cov)_9fa48\(("[\d", ]+)\)/g, (call, ids: string) => (isSampled(ids) ? call : '!1'));
  const contents = new Map(files.map(({ name, content }) => [resolve(name), prune(content)]));
  await build({
    stdin: { contents: ENTRY, resolveDir: process.cwd() },
    outfile: BUNDLE,
    bundle: true,
    format: 'esm',
    platform: 'node',
    packages: 'external',
    logLevel: 'error',
    plugins: [
      {
        name: 'mutants',
        setup(bundler) {
          bundler.onLoad({ filter: /\.ts$/ }, ({ path }) => ({
            contents: contents.get(path) ?? readFileSync(path),
            loader: 'ts',
          }));
        },
      },
    ],
  });
}
