// Node module hooks for the tests: they compile TypeScript, and provide `@jest/globals`, which only Jest's default runner has.
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { transform } from 'sucrase';

const GLOBALS = new URL('jest-globals.mjs', import.meta.url).href;

/** @type {import('node:module').ResolveHook} */
export const resolve = (specifier, context, next) =>
  specifier === '@jest/globals' ? { url: GLOBALS, shortCircuit: true } : next(specifier, context);

/** @type {import('node:module').LoadHook} */
export function load(url, context, next) {
  if (!/^file:[^?]*\.ts(\?|$)/.test(url)) return next(url, context);
  const filePath = fileURLToPath(url);
  // Sucrase keeps line numbers, so stack traces need no source maps.
  const { code } = transform(readFileSync(filePath, 'utf8'), {
    filePath,
    transforms: ['typescript'],
    disableESTransforms: true,
    keepUnusedImports: true,
  });
  return { format: 'module', source: code, shortCircuit: true };
}
