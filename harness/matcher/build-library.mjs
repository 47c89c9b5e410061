// Builds the library as ES modules (dist/harness) and as CommonJS (dist/cjs), with its type declarations and the
// matcher's setup files. Run it after tsc has written the declarations to dist/types.
import { build } from 'esbuild';
import { execFileSync } from 'node:child_process';
import { cp, rm, writeFile } from 'node:fs/promises';
import { join, relative } from 'node:path';

const ENTRY_POINTS = ['index', 'matcher/index'];

/** These are loaded only when needed, or shared with the user's code. */
const EXTERNAL = ['fast-check', 'protobufjs', 'tsx', 'undici'];

/**
 * Other dependencies are bundled. Loading their many files took longer than a small check, and several exist only as ES
 * modules, which Jest cannot require.
 * @type {import('esbuild').BuildOptions}
 */
const common = { bundle: true, platform: 'node', target: 'node26', logLevel: 'warning', external: EXTERNAL };

/**
 * CommonJS is for default Jest and for TypeScript with `module: commonjs`.
 * @type {import('esbuild').BuildOptions}
 */
const commonJs = {
  ...common,
  format: 'cjs',
  outdir: 'dist/cjs',
  minifyWhitespace: true,
  lineLimit: 200,
  // Jest supports import() only with a flag.
  supported: { 'dynamic-import': false },
  define: { 'import.meta.url': 'importMetaUrl' },
  banner: { js: "'use strict'; const importMetaUrl = require('node:url').pathToFileURL(__filename).href;" },
};

/** @type {import('esbuild').Plugin} */
const lazyMermaidParser = {
  name: 'lazy-mermaid-parser',
  setup(bundler) {
    bundler.onResolve({ filter: /^@mermaid-js\/parser$/ }, () => ({ path: './mermaid-parser.js', external: true }));
  },
};

/** @returns {string[]} The declaration files that the entry points refer to, relative to dist/types. */
function reachableDeclarations() {
  const roots = ENTRY_POINTS.map((entry) => `dist/types/${entry}.d.ts`);
  const tsc = ['node_modules/typescript-native/bin/tsc', '--ignoreConfig', '--listFilesOnly', '--module', 'nodenext'];
  return execFileSync(process.execPath, [...tsc, ...roots], { encoding: 'utf8' })
    .split(/\r?\n/)
    .map((file) => relative('dist/types', file))
    .filter((file) => !file.startsWith('..'));
}

// dist/chunks is left over from earlier builds of the CLI.
for (const folder of ['cjs', 'harness', 'chunks']) await rm(join('dist', folder), { recursive: true, force: true });
const entryPoints = ENTRY_POINTS.map((entry) => `harness/${entry}.ts`);
await Promise.all([
  build({
    ...common,
    entryPoints,
    format: 'esm',
    outdir: 'dist/harness',
    external: [...EXTERNAL, '@mermaid-js/parser'],
    // The dependencies that are CommonJS require Node's own modules.
    banner: {
      js: "import { createRequire as requireFor } from 'node:module'; const require = requireFor(import.meta.url);",
    },
    splitting: true,
    chunkNames: 'chunks/[name]-[hash]',
  }),
  build({ ...commonJs, entryPoints, plugins: [lazyMermaidParser] }),
  build({ ...commonJs, entryPoints: { 'mermaid-parser': '@mermaid-js/parser' }, minify: true }),
]);
await writeFile('dist/cjs/package.json', '{ "type": "commonjs" }\n');
await cp('harness/matcher/setup', 'dist/setup', { recursive: true });

// The declarations are shipped once. ES module declarations may re-export CommonJS ones, but not the reverse.
for (const file of reachableDeclarations()) await cp(join('dist/types', file), join('dist/cjs', file));
await rm('dist/types', { recursive: true });
for (const entry of ENTRY_POINTS) {
  const up = '../'.repeat(entry.split('/').length);
  await writeFile(`dist/harness/${entry}.d.ts`, `export * from '${up}cjs/${entry}.js';\n`);
}
