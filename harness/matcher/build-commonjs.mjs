// Builds dist/cjs for default Jest and for TypeScript with `module: commonjs`, and copies the matcher's setup files.
// Run it after tsc. Dependencies are bundled, because several exist only as ES modules, which Jest cannot require.
import { build } from 'esbuild';
import { cp, rm, stat, writeFile } from 'node:fs/promises';

/** @type {import('esbuild').BuildOptions} */
const options = {
  bundle: true,
  platform: 'node',
  format: 'cjs',
  target: 'node20',
  outdir: 'dist/cjs',
  logLevel: 'warning',
  // These have CommonJS builds of their own.
  external: ['fast-check', 'protobufjs', 'tsx'],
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

await rm('dist/cjs', { recursive: true, force: true });
await Promise.all([
  build({ ...options, entryPoints: ['harness/index.ts', 'harness/matcher/index.ts'], plugins: [lazyMermaidParser] }),
  build({ ...options, entryPoints: { 'mermaid-parser': '@mermaid-js/parser' }, minify: true }),
]);
await writeFile('dist/cjs/package.json', '{ "type": "commonjs" }\n');
// Under that package.json, the same declarations describe CommonJS modules.
await cp('dist/harness', 'dist/cjs', {
  recursive: true,
  filter: async (path) => path.endsWith('.d.ts') || (await stat(path)).isDirectory(),
});
await cp('harness/matcher/setup', 'dist/setup', { recursive: true });
