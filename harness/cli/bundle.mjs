// Builds dist/asdrawn.js. Loading the libraries module by module would cost a second at every start.
import { Ajv } from 'ajv';
import standaloneCode from 'ajv/dist/standalone/index.js';
import { build } from 'esbuild';
import { existsSync, readdirSync } from 'node:fs';
import { chmod, cp, rm } from 'node:fs/promises';
import { dirname } from 'node:path';

/**
 * Replaces the module that compiles the binding schema at run time with Ajv's generated code.
 * @type {import('esbuild').Plugin}
 */
const precompiledSchema = {
  name: 'precompiled-schema',
  setup(bundler) {
    bundler.onLoad({ filter: /binding[\\/]schema-validator\.ts$/ }, async ({ path }) => {
      const resolveDir = dirname(path);
      const contents = "export * from './binding-schema.ts'; export * from './schema-validator.ts';";
      const { outputFiles } = await build({
        stdin: { contents, resolveDir },
        bundle: true,
        format: 'esm',
        write: false,
      });
      const url = `data:text/javascript;base64,${Buffer.from(outputFiles[0].contents).toString('base64')}`;
      const { BINDING_SCHEMA, VALIDATOR_OPTIONS } = await import(url);
      const ajv = new Ajv({ ...VALIDATOR_OPTIONS, code: { source: true, esm: true } });
      const code = standaloneCode(ajv, ajv.compile(BINDING_SCHEMA));
      return { contents: `${code}\nexport const bindingValidator = () => validate;`, resolveDir };
    });
  },
};

/**
 * Loads these modules when one of their exports is first used. Most checks need none of them.
 * @type {import('esbuild').Plugin}
 */
const lazyModules = {
  name: 'lazy-modules',
  setup(bundler) {
    bundler.onResolve(
      { filter: /^(?:node:(?:https?|crypto|child_process|zlib)|re2js)$/ },
      ({ path, namespace, kind }) =>
        namespace === 'lazy' || kind === 'dynamic-import' ? { path, external: true } : { path, namespace: 'lazy' },
    );
    bundler.onLoad({ filter: /./, namespace: 'lazy' }, async ({ path }) => {
      const names = Object.keys(await import(path)).filter((name) => name !== 'default');
      const getter = `{ enumerable: true, get: () => (loaded ??= require('${path}'))[name] }`;
      return {
        contents: `let loaded; for (const name of ${JSON.stringify(names)}) Object.defineProperty(exports, name, ${getter});`,
      };
    });
  },
};

await rm('dist/chunks', { recursive: true, force: true });
await build({
  entryPoints: { asdrawn: 'harness/cli/main.ts' },
  bundle: true,
  // Each dynamic import() becomes a chunk that is read only when it is needed.
  splitting: true,
  chunkNames: 'chunks/[name]-[hash]',
  platform: 'node',
  format: 'esm',
  target: 'node20',
  outdir: 'dist',
  minifyWhitespace: true,
  minifySyntax: true,
  lineLimit: 200,
  // Loaded only for architecture diagrams, for fuzzing and for TypeScript system modules.
  external: ['@mermaid-js/parser', 'fast-check', 'tsx'],
  plugins: [precompiledSchema, lazyModules],
  logLevel: 'warning',
  // CommonJS libraries call require() for Node's own modules.
  banner: {
    js: "import { createRequire as createRequireOfNode } from 'node:module'; const require = createRequireOfNode(import.meta.url);",
  },
});
await chmod('dist/asdrawn.js', 0o755);

// Preloads run in the user's processes. They are CommonJS, because `--require` also reaches workers and Node 20.
await build({
  entryPoints: readdirSync('harness')
    .map((module) => ({ in: `harness/${module}/preload/main.ts`, out: module }))
    .filter((entry) => existsSync(entry.in)),
  bundle: true,
  platform: 'node',
  format: 'cjs',
  target: 'node20',
  outdir: 'dist/preload',
  outExtension: { '.js': '.cjs' },
  logLevel: 'warning',
});
await cp('harness/capture/preload/node.sh', 'dist/preload/bin/node');
await chmod('dist/preload/bin/node', 0o755);
