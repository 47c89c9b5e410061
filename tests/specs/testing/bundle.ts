/** Bundles a module with all that it imports. Node needs seconds to load our modules one by one. */
import { readFileSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Plugin } from 'esbuild';
import { cacheEntry, hashOf, readAndMark, unlessUnreadable, writeAtomically } from './result-cache.ts';

const ROOT = join(import.meta.dirname, '../../..');

/** The folder of the bundles and the stored plays. `npm ci` deletes it. */
export const STORE: string = join(ROOT, 'node_modules/.cache/asdrawn-plays');

/** These decide a bundle besides its sources. npm's hidden lock file says what is really installed. */
const SETTINGS = [
  ...['package-lock.json', 'node_modules/.package-lock.json', 'tsconfig.json'].map((file) => join(ROOT, file)),
  join(ROOT, 'tests/specs/testing/bundle.ts'),
];

/** Large or native packages, which are imported only when they are needed. */
const EXTERNAL = ['@babel/parser', '@grpc/grpc-js', '@mermaid-js/parser', 'dockerode', 'esbuild', 'tsx'];

export interface Bundle {
  readonly url: URL;
  /** Changes with the content of any file that the module imports, with the dependencies, and with the version of Node. */
  readonly version: string;
}

/** The hashes of a bundle, and by path those of the files that it was made from. */
interface Manifest {
  readonly hash: string;
  readonly inputs: ReadonlyMap<string, string | undefined>;
}

/** The bundle of a module of this folder. It is built again only if one of its files has changed. */
export async function bundleOf(name: string): Promise<Bundle> {
  const entry = join(ROOT, 'tests/specs/testing', name);
  const { value, save } = cacheEntry<Manifest>(STORE, entry);
  const manifest = value !== undefined && isCurrent(value) ? value : await build(entry);
  if (manifest !== value) save(manifest);
  const settings = SETTINGS.map((file) => manifest.inputs.get(file));
  return {
    url: pathToFileURL(fileOf(manifest.hash)),
    version: hashOf(JSON.stringify([manifest.hash, settings, process.version])),
  };
}

const fileOf = (hash: string): string => join(STORE, `${hash}.mjs`);
const hashOfFile = (file: string): string | undefined => unlessUnreadable(() => hashOf(readFileSync(file)));

function isCurrent({ hash, inputs }: Manifest): boolean {
  const isIntact = unlessUnreadable(() => hashOf(readAndMark(fileOf(hash)))) === hash;
  return isIntact && [...inputs].every(([file, known]) => hashOfFile(file) === known);
}

async function build(entry: string): Promise<Manifest> {
  const esbuild = await import('esbuild');
  const inputs = new Map(SETTINGS.map((file) => [file, hashOfFile(file)]));
  const { outputFiles } = await esbuild.build({
    entryPoints: [entry],
    absWorkingDir: ROOT,
    bundle: true,
    format: 'esm',
    platform: 'node',
    write: false,
    logLevel: 'silent',
    external: EXTERNAL,
    // Some modules find the repository from their own path.
    define: {
      'import.meta.url': JSON.stringify(pathToFileURL(entry)),
      'import.meta.dirname': JSON.stringify(dirname(entry)),
    },
    banner: { js: "const require = process.getBuiltinModule('node:module').createRequire(import.meta.url);" },
    plugins: [hashingSources(inputs)],
  });
  const code = Buffer.concat(outputFiles.map(({ contents }) => contents));
  const hash = hashOf(code);
  writeAtomically(fileOf(hash), code);
  return { hash, inputs };
}

/** Hashes the very bytes that are bundled, so a save during the build is noticed by the next run. */
function hashingSources(hashes: Map<string, string | undefined>): Plugin {
  return {
    name: 'hashing-sources',
    setup(bundler) {
      bundler.onLoad({ filter: /./, namespace: 'file' }, ({ path }) => {
        if (relative(ROOT, path).split(sep).includes('node_modules')) return undefined;
        const contents = readFileSync(path);
        hashes.set(path, hashOf(contents));
        return { contents, loader: 'default' };
      });
    },
  };
}
