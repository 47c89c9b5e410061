// Node module hooks for the tests: they compile TypeScript, and provide `@jest/globals`, which only Jest's default runner has.
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const require = createRequire(import.meta.url);
const GLOBALS = new URL('jest-globals.mjs', import.meta.url).href;
const CACHE = join(import.meta.dirname, '../../../node_modules/.cache/asdrawn-tests');

/** Sucrase keeps line numbers, so stack traces need no source maps. */
const OPTIONS = { transforms: ['typescript'], disableESTransforms: true, keepUnusedImports: true };
const COMPILER = JSON.stringify([require('sucrase/package.json').version, OPTIONS]);

mkdirSync(CACHE, { recursive: true });

/** @type {import('node:module').ResolveHook} */
export function resolve(specifier, context, next) {
  if (specifier === '@jest/globals') return { url: GLOBALS, shortCircuit: true };
  // Our own imports name their file exactly, so Node's search of the disk is needless.
  if (/^\.\.?\/.*\.ts$/.test(specifier)) return { url: new URL(specifier, context.parentURL).href, shortCircuit: true };
  return next(specifier, context);
}

/** @type {import('node:module').LoadHook} */
export function load(url, context, next) {
  if (!/^file:[^?]*\.ts(\?|$)/.test(url)) return next(url, context);
  return { format: 'module', source: compile(fileURLToPath(url)), shortCircuit: true };
}

/**
 * Each version of a file is compiled once, for all processes and runs.
 * @param {string} filePath
 * @returns {string}
 */
function compile(filePath) {
  const source = readFileSync(filePath, 'utf8');
  const cached = join(CACHE, createHash('sha256').update(COMPILER).update(source).digest('hex'));
  if (existsSync(cached)) return readFileSync(cached, 'utf8');
  const { code } = require('sucrase').transform(source, { ...OPTIONS, filePath });
  // Another process must not read half a file.
  writeFileSync(`${cached}.${process.pid}`, code);
  renameSync(`${cached}.${process.pid}`, cached);
  return code;
}
