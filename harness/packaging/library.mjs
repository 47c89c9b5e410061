// Writes the library's entry points and type declarations. Run it after bundle.mjs, and after tsc has written all
// declarations to dist/all-types.
import { execFileSync } from 'node:child_process';
import { cp, rm, writeFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { join, relative, resolve } from 'node:path';

/** The source of each entry point, by its name in dist. */
const ENTRY_POINTS = { index: 'index', matchers: 'matcher/index' };

/** @returns {string[]} The declaration files that the entry points refer to, relative to dist/all-types. */
function reachableDeclarations() {
  const roots = Object.values(ENTRY_POINTS).map((source) => `dist/all-types/${source}.d.ts`);
  const tsc = ['node_modules/typescript-native/bin/tsc', '--ignoreConfig', '--listFilesOnly', '--module', 'nodenext'];
  return execFileSync(process.execPath, [...tsc, ...roots], { encoding: 'utf8' })
    .split(/\r?\n/)
    .map((file) => relative('dist/all-types', file))
    .filter((file) => !file.startsWith('..'));
}

await cp('harness/packaging/entries', 'dist', { recursive: true });

// The declarations are CommonJS. ES module declarations may re-export CommonJS ones, but not the reverse.
await rm('dist/types', { recursive: true, force: true });
for (const file of reachableDeclarations()) await cp(join('dist/all-types', file), join('dist/types', file));
await writeFile('dist/types/package.json', '{ "type": "commonjs" }\n');
await rm('dist/all-types', { recursive: true });

for (const [name, source] of Object.entries(ENTRY_POINTS)) {
  const names = Object.keys(createRequire(import.meta.url)(resolve(`dist/${name}.cjs`)));
  await writeFile(`dist/${name}.js`, `import all from './${name}.cjs';\nexport const { ${names.join(', ')} } = all;\n`);
  for (const extension of ['d.ts', 'd.cts'])
    await writeFile(`dist/${name}.${extension}`, `export * from './types/${source}.js';\n`);
}
