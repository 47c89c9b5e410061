// Builds the JavaScript of the package into dist. README.md lists the files.
// Loading the libraries module by module would cost a second at every start.
import { build } from 'esbuild';
import { createHash } from 'node:crypto';
import { chmod, mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { lazyModules, lazySources, separateLibraries } from './lazy-loading.mjs';
import { licencesOf } from './licences.mjs';
import { precompiledSchema } from './precompiled-schema.mjs';

/** @type {Record<string, string>} */
const libraries = {};
/** @type {string[]} */
const bundledFiles = [];

/**
 * Passes the import() of a user's module and of its loader to the launcher, because a cached script cannot import.
 * @type {import('esbuild').Plugin}
 */
const launcherImports = {
  name: 'launcher-imports',
  setup(bundler) {
    bundler.onLoad({ filter: /scenario-runner[\\/]load\.ts$/ }, async ({ path }) => ({
      contents: (await readFile(path, 'utf8')).replaceAll(/(?<=(?:await|return) )import\(/g, 'launcherImport('),
      loader: 'ts',
    }));
  },
};

/** @type {import('esbuild').BuildOptions} */
const commonJs = {
  format: 'cjs',
  outExtension: { '.js': '.cjs' },
  // Jest supports import() only with a flag. A module behind one is still initialized when it is first imported.
  supported: { 'dynamic-import': false },
};

/** @type {import('esbuild').BuildOptions} */
const withOwnUrl = {
  define: { 'import.meta.url': 'importMetaUrl' },
  banner: { js: "'use strict'; const importMetaUrl = require('node:url').pathToFileURL(__filename).href;" },
};

for (const folder of ['cache', 'libraries', 'preload']) await rm(`dist/${folder}`, { recursive: true, force: true });
await buildLauncher(await buildProduct());
await bundle({ ...commonJs, ...withOwnUrl, entryPoints: { matchers: 'harness/matcher/index.ts' }, outdir: 'dist' });
await buildPreloads();
await bundle({
  ...commonJs,
  entryPoints: libraries,
  outdir: 'dist/libraries',
  loader: { '.json': 'copy' },
  minifyWhitespace: true,
  lineLimit: 200,
});
await writeFile('dist/THIRD-PARTY-LICENSES.txt', licencesOf(bundledFiles));

/**
 * @param {import('esbuild').BuildOptions} options
 * @returns {Promise<void>}
 */
async function bundle(options) {
  const common = { bundle: true, platform: 'node', target: 'node26', logLevel: 'warning', metafile: true };
  const { metafile } = await build({ ...common, ...options });
  bundledFiles.push(...Object.keys(metafile.inputs));
}

/** @returns {Promise<string>} A hash of the bundle that the CLI and the library share. */
async function buildProduct() {
  const contents = `
    exports.startCli = () => { require('./harness/main.ts'); };
    exports.loadLibrary = () => require('./harness/index.ts');`;
  await bundle({
    ...commonJs,
    ...withOwnUrl,
    stdin: { contents, resolveDir: process.cwd() },
    outfile: 'dist/bundle.cjs',
    minifyWhitespace: true,
    minifySyntax: true,
    lineLimit: 200,
    plugins: [precompiledSchema, lazyModules, separateLibraries(libraries), lazySources, launcherImports],
  });
  const source = toAscii(await readFile('dist/bundle.cjs', 'utf8'));
  await writeFile('dist/bundle.cjs', source);
  return createHash('sha256').update(source).digest('hex').slice(0, 16);
}

/**
 * Escapes the characters that esbuild leaves in regular expressions, and in the `String.raw` templates that build them.
 * The launcher can then read the bundle as Latin-1, which is several times faster than decoding UTF-8.
 * @param {string} code
 * @returns {string}
 */
function toAscii(code) {
  return code.replace(/\\\\|\\?([\u0080-\uffff])/g, (match, /** @type {string | undefined} */ character) =>
    character === undefined ? match : `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}

/**
 * @param {string} hash
 * @returns {Promise<void>}
 */
async function buildLauncher(hash) {
  await bundle({
    entryPoints: ['harness/cli/launcher.ts'],
    outfile: 'dist/asdrawn.js',
    format: 'esm',
    // An old Node must be able to parse the launcher, or it would exit with 1 before the version is checked.
    target: 'node12.20',
    define: { BUNDLE_HASH: JSON.stringify(hash) },
  });
  await chmod('dist/asdrawn.js', 0o755);
}

/** @returns {Promise<void>} */
async function buildPreloads() {
  // Preloads run in the user's processes. They are CommonJS, because `--require` also reaches workers.
  // Each is one file, since a `require` would pass a library through the user's hooks, and through ours.
  const preload = {
    format: 'cjs',
    outdir: 'dist/preload',
    outExtension: { '.js': '.cjs' },
  };
  await bundle({
    ...preload,
    entryPoints: {
      capture: 'harness/extras/spans/capture/preload/main.ts',
      runners: 'harness/extras/calls/runners/preload/main.ts',
      inject: 'harness/extras/spans/inject/preload/main.ts',
      proxies: 'harness/grid/nodes/proxy-thread.ts',
    },
  });
  // The recorder of `--calls` loads its parser only when it needs it.
  await bundle({
    ...preload,
    entryPoints: {
      calls: 'harness/extras/calls/recorders/node/preload/main.ts',
      'calls-rewrite': 'harness/extras/calls/recorders/node/rewrite/main.ts',
    },
    // Without a file URL they stay out of the project's coverage, also when the package is linked.
    footer: { js: '//# sourceURL=asdrawn:calls' },
  });
  // Each has its own stand-in for `node`, which puts its preload back.
  const standIn = await readFile('harness/extras/spans/capture/preload/node.sh', 'utf8');
  for (const [name, folder] of Object.entries({ CAPTURE: 'bin', CALLS: 'calls-bin', RUNNERS: 'runners-bin' })) {
    await mkdir(`dist/preload/${folder}`);
    await writeFile(`dist/preload/${folder}/node`, standIn.replaceAll('_CAPTURE_', `_${name}_`), { mode: 0o755 });
  }
}
