/** Relates paths and import specifiers to the project. */
import { existsSync, statSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { dirname, isAbsolute, join, relative, resolve, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { RecordingPlan } from '../protocol.ts';

const EXTENSIONS = ['.ts', '.tsx', '.js', '.jsx', '.mts', '.cts', '.mjs', '.cjs'];
const EXTENSION = /\.[cm]?[jt]sx?$/;
/** The built-in modules that reach outside the process. The others, such as `path`, are part of the language. */
const IO_MODULE = /^(?:fs|child_process|net|dgram|dns|https?|http2|tls|sqlite|worker_threads)$/;

/** Where an imported name comes from. */
export interface Origin {
  readonly module?: string;
  readonly library?: string;
}

/** The path that a script's name stands for. Node uses URLs, and Vitest adds queries to paths. */
export const toPath = (name: string): string =>
  name.startsWith('file:') ? fileURLToPath(name) : name.replace(/\?(?:_?vitest|[tv]=).*/, '');

/** The path relative to the root, or undefined if it is not one of the project's own source files. */
export function projectFile({ root }: RecordingPlan, path: string): string | undefined {
  if (!isAbsolute(path) || !EXTENSION.test(path)) return undefined;
  const file = relative(root, path).replaceAll(sep, '/');
  return isAbsolute(file) || /^\.\.\/|(?:^|\/)(?:node_modules|\.yarn)\//.test(file) ? undefined : file;
}

/** Finds the project file or the package that a specifier names in the file `importer`. */
export function originOf(plan: RecordingPlan, specifier: string, importer: string): Origin {
  // Vite replaces specifiers by paths, which start at its own root if they can.
  const name = toPath(specifier.replace(/^\/@(?:fs|id\/)|\?.*/g, '')).replace(/^.*node_modules\//, '');
  const library = /^(?:node:)?((?:@[^/]+\/)?[\w-][^/]*)/.exec(name)?.[1];
  if (library !== undefined && isBuiltin(name)) return IO_MODULE.test(library) ? { library } : {};
  const folders = ancestors(importer);
  const installed = library === undefined ? [] : folders.map((folder) => join(folder, 'node_modules', library));
  if (library !== undefined && installed.some(existsSync)) return { library };

  // An alias such as `@/services/user` usually stands for a folder above the importer.
  const unaliased = name.replace(/^[@~#]\/?/, '');
  const bases = name.startsWith('.') ? [resolve(dirname(importer), name)] : folders.map((to) => join(to, unaliased));
  const path = bases.flatMap(candidates).find(isFile);
  const module = path === undefined ? undefined : projectFile(plan, path);
  if (module !== undefined) return { module };
  return library === undefined ? {} : { library };
}

function ancestors(path: string): string[] {
  const folder = dirname(path);
  return folder === path ? [] : [folder, ...ancestors(folder)];
}

function candidates(base: string): string[] {
  const stems = [base, base.replace(EXTENSION, ''), join(base, 'index')];
  return [base, ...stems.flatMap((stem) => EXTENSIONS.map((extension) => stem + extension))];
}

function isFile(path: string): boolean {
  return existsSync(path) && statSync(path).isFile();
}
