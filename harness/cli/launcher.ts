#!/usr/bin/env node
// The source of dist/asdrawn.js. It runs the bundled CLI with a V8 code cache, because compiling the bundle costs more
// than a small check. Node's own compile cache leaves out functions that are compiled lazily.
import { createRequire } from 'node:module';
import type * as Fs from 'node:fs';
import type * as Url from 'node:url';
import type * as Vm from 'node:vm';
import { delayOptimization } from './lifecycle/delay-optimization.ts';
import { readVersion } from './version.ts';

/** A hash of the bundle, defined by packaging/bundle.mjs. V8 itself compares only the length of the source with its cache. */
declare const BUNDLE_HASH: string;

// Importing a built-in module evaluates all its lazy exports, which takes several milliseconds.
const require = createRequire(import.meta.url);
// Before version 14.18, `require` does not know the prefix `node:`, and would throw before the version is checked.
const fs = require('fs') as typeof Fs;
const { fileURLToPath } = require('url') as typeof Url;
const { Script } = require('vm') as typeof Vm;

const NODE_MIN = 26;

/** Exits with 2, because Node's own code for an uncaught error is 1, which means a violation. */
function refuse(problem: string, hint: string): never {
  fs.writeSync(2, `asdrawn: ${problem}\nhint: ${hint}\n`);
  return process.exit(2);
}

if (parseInt(process.versions.node, 10) < NODE_MIN)
  refuse(
    `Node.js ${NODE_MIN} or later is required, but this is ${process.versions.node}`,
    'install a current release from https://nodejs.org',
  );

const [command = '', ...args] = process.argv.slice(2);
const bundle = fileURLToPath(new URL('bundle.cjs', import.meta.url));
// The cache holds executable code. It is kept next to the bundle, so that the same permissions protect both.
const cacheFolder = fileURLToPath(new URL('cache/', import.meta.url));
// Each command runs different functions, so each has its own cache.
const cacheFile = `${cacheFolder}${command}-${BUNDLE_HASH}-${process.arch}-${process.versions.v8}`;
const usesCache = /^[a-z-]+$/.test(command) && process.env['NODE_DISABLE_COMPILE_CACHE'] === undefined;

function readCache(): Buffer | undefined {
  try {
    return usesCache ? fs.readFileSync(cacheFile) : undefined;
  } catch {
    return undefined;
  }
}

/** Saves the cache atomically. In a read-only installation, every run compiles the bundle. */
function writeCache(script: Vm.Script): void {
  const temporary = `${cacheFile}.${String(process.pid)}`;
  try {
    fs.mkdirSync(cacheFolder, { recursive: true });
    const file = fs.openSync(temporary, 'w');
    try {
      fs.writeFileSync(file, script.createCachedData());
      // V8 has no checksum, so a file that is only partly on disk must never get the final name.
      fs.fsyncSync(file);
      fs.closeSync(file);
      fs.renameSync(temporary, cacheFile);
    } finally {
      fs.rmSync(temporary, { force: true });
    }
  } catch {
    // The cache is optional.
  }
}

/** Scripts and editors ask for the version often, and it needs nothing from the bundle. */
function exitWithVersion(): void {
  try {
    fs.writeSync(1, `${readVersion()}\n`);
    process.exit(0);
  } catch {
    // The bundle tries again, and tells a closed pipe from a full disk.
  }
}

if (['--version', '-V'].includes(command)) exitWithVersion();

interface Bundle {
  readonly startCli: () => void;
}
type Wrapper = (exports: object, require: NodeJS.Require, filename: string, launcherImport: Importer) => void;
type Importer = (specifier: string) => Promise<unknown>;

/** Evaluates the bundle as Node would a CommonJS module, but from the cache. */
function loadBundle(): Bundle {
  const cachedData = readCache();
  const source = `(function (exports, require, __filename, launcherImport) {${fs.readFileSync(bundle, 'latin1')}\n})`;
  const script = new Script(source, { filename: bundle, ...(cachedData && { cachedData }) });
  const isHelp = args.some((arg) => arg === '-h' || arg.startsWith('--help'));
  // A run that ends with a usage error or prints help has compiled too little to be worth saving.
  if (usesCache && !isHelp && script.cachedDataRejected !== false)
    process.once('exit', (code) => {
      if (code === 0 || code === 1) writeCache(script);
    });
  const exports = {};
  // A cached script cannot use import() itself.
  (script.runInThisContext() as Wrapper)(exports, require, bundle, (specifier) => import(specifier));
  return exports as Bundle;
}

// A code cache is valid only under the flags with which it was saved. On the matcher's thread they would affect the tests.
if (process.getBuiltinModule('node:worker_threads').isMainThread) delayOptimization();
try {
  loadBundle().startCli();
} catch (error) {
  refuse(`cannot load ${bundle}: ${String(error)}`, 'install asdrawn again; in a clone, run "npm run build"');
}
