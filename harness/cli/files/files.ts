import { headOf, InvalidText, validTextOf } from '../../sources/files/index.ts';
import { createReadStream, type Stats } from 'node:fs';
import { access, constants, mkdir, readdir, realpath, stat } from 'node:fs/promises';
import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import type { Diagnostic } from '../../core/base/diagnostics/index.ts';
import type { InputKind } from '../input/protected-files.ts';
import { replaceFile, type Content } from './replace-file.ts';

/** Files are read whole, so larger ones are refused. The limit is below V8's maximum string length. */
export const FILE_BYTES_MAX = 500 * 1024 * 1024;
/** The default limit on the files below one folder. */
const WALK_FILES_MAX = 1_000_000;

export interface Problem {
  readonly problem: Diagnostic;
}

/** A file that was not read. If its only fault is its encoding, `lossyText` has U+FFFD for each invalid byte. */
export interface TextProblem extends Problem {
  readonly lossyText?: string;
}

/** Reads a file that must be valid text. A failure is returned as a diagnostic. */
export async function readText(file: string): Promise<string | TextProblem> {
  try {
    return await textOfStream(createReadStream(file), file);
  } catch (error) {
    return unreadable(file, error);
  }
}

/** The text of a stream. Bytes are counted as they arrive, since devices and pipes have no size. */
export async function textOfStream(
  stream: AsyncIterable<Buffer>,
  file: string,
  bytesMax = FILE_BYTES_MAX,
): Promise<string | TextProblem> {
  const bytes = await headOf(stream, bytesMax + 1);
  if (bytes.length > bytesMax)
    return problem('CLI103', file, `it is larger than ${bytesMax} bytes`, 'split it into smaller files');
  try {
    const text = validTextOf(bytes);
    return text.includes('\0') ? notText(file) : text;
  } catch (error) {
    if (!(error instanceof InvalidText)) throw error;
    return error.lossyText.includes('\0') ? notText(file) : invalidText(file, error);
  }
}

const notText = (file: string): Problem =>
  problem(
    'CLI108',
    file,
    'this is not a text file, or it is UTF-16 without a byte order mark',
    'check the path; unpack a compressed file, and save any other as UTF-8',
  );

function invalidText(file: string, { encoding, line, column, lossyText }: InvalidText): TextProblem {
  const hint = `save the file as UTF-8; if it is in Windows-1252, iconv -f WINDOWS-1252 -t UTF-8 converts it`;
  return {
    problem: { ...fileError('CLI112', file, `this file is not valid ${encoding}`, hint), line, column },
    lossyText,
  };
}

/** Writes a file in one step, and creates its folder. A failure is returned as a diagnostic. For an output, use `writeOutput`. */
export async function writeText(file: string, text: Content, newMode?: number): Promise<Problem | null> {
  try {
    await makeFolder(dirname(file));
    await replaceFile(file, text, newMode);
    return null;
  } catch (error) {
    return unwritable(file, error);
  }
}

/**
 * Creates a folder and its parents one by one. Node's recursive `mkdir` loops forever under a folder such as /proc,
 * where "no such file" does not mean that the parent is missing.
 */
async function makeFolder(folder: string): Promise<void> {
  const missing: string[] = [];
  let above = resolve(folder);
  for (; !(await exists(above)) && above !== dirname(above); above = dirname(above)) missing.push(above);
  for (const next of [above, ...missing.reverse()])
    await mkdir(next).catch(async (error: unknown) => {
      if ((await statOf(next))?.isDirectory() !== true) throw error;
    });
}

const unwritable = (file: string, error: unknown): Problem =>
  problem('CLI102', file, `cannot be written: ${reasonOf(error)}`, 'choose a path in a writable folder');

/**
 * Checks output paths before any work is done. Refuses a path that is not writable, is used twice, is one of the `inputs`, or
 * contains any other spec, document, binding or trace.
 * `replaces` is the kind that these outputs are, and may therefore replace.
 */
export async function outputProblem(
  outputs: readonly (string | undefined)[],
  inputs: Iterable<string>,
  { replaces }: { readonly replaces?: InputKind } = {},
): Promise<Problem | null> {
  const taken = new Map<string, string>();
  for (const input of inputs) taken.set(await placeOf(input), 'this run reads it');
  for (const file of outputs) {
    if (file === undefined) continue;
    const failed = await writable(file);
    if (failed !== null) return failed;
    const place = await placeOf(file);
    const isFile = (await statOf(place))?.isFile();
    const use = taken.get(place) ?? (isFile === true ? await protectedContent(place, replaces) : undefined);
    if (use !== undefined) return problem('CLI109', file, `cannot be written: ${use}`, 'choose another output file');
    // Several outputs may share a device, such as standard output.
    if (isFile !== false) taken.set(place, 'another report uses the same path');
  }
  return null;
}

async function protectedContent(file: string, replaces: InputKind | undefined): Promise<string | undefined> {
  const { inputKindOf } = await import('../input/protected-files.ts');
  const kind = await inputKindOf(file);
  if (kind === 'document' && replaces === 'diagram') return undefined;
  return kind === null || kind === replaces ? undefined : `it contains a ${kind}, which would be lost`;
}

const placeOf = async (file: string): Promise<string> => {
  const folder = await realpath(dirname(resolve(file))).catch(() => dirname(resolve(file)));
  return realpath(file).catch(() => join(folder, basename(file)));
};

async function writable(file: string): Promise<Problem | null> {
  try {
    const found = await statOf(file);
    if (file === '' || found?.isDirectory() === true)
      return problem('CLI102', file, 'cannot be written: it is a folder', 'add a file name to the path');
    await makeFolder(dirname(file));
    await access(found !== null && !found.isFile() ? file : dirname(file), constants.W_OK);
    return null;
  } catch (error) {
    return unwritable(file, error);
  }
}

/** Null if there is no such file, or it cannot be reached. */
export const statOf = (file: string): Promise<Stats | null> => stat(file).catch(() => null);

export const exists = async (file: string): Promise<boolean> => (await statOf(file)) !== null;

/** An empty file may be what a killed process left, and writing to it loses nothing. */
export const hasContent = async (file: string): Promise<boolean> => ((await statOf(file))?.size ?? 0) > 0;

/** The files that a path expands to: the path itself, or all files below a directory. */
export interface FilesBelow {
  readonly isFolder: boolean;
  readonly files: readonly string[];
  /** Links that were not followed, because they are broken or point outside the directory. */
  readonly strayLinks: readonly string[];
}

/**
 * Expands a path to its files, in alphabetical order, skipping dot folders and node_modules. A link to a file inside
 * the directory is followed unless that file is already listed. Links to directories are never followed, since they may
 * form cycles.
 */
export async function filesBelow(path: string, filesMax = WALK_FILES_MAX): Promise<FilesBelow | Problem> {
  try {
    if (!(await stat(path)).isDirectory()) return { isFolder: false, files: [path], strayLinks: [] };
    const found: string[] = [];
    const links: string[] = [];
    const pending = [path];
    for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
      const entries = await readdir(next, { withFileTypes: true });
      for (const entry of entries) {
        const full = join(next, entry.name);
        if (entry.name.startsWith('.') || entry.name === 'node_modules') continue;
        if (entry.isFile()) found.push(full);
        if (entry.isSymbolicLink()) links.push(full);
        if (entry.isDirectory()) pending.push(full);
      }
      if (found.length + links.length > filesMax)
        return problem(
          'CLI104',
          path,
          `this folder contains more than ${filesMax} files`,
          'pass a smaller folder, or raise --max-files',
        );
    }
    const strayLinks = links.length === 0 ? [] : await followLinks(path, links, found);
    return { isFolder: true, files: found.sort(), strayLinks };
  } catch (error) {
    return unreadable(path, error);
  }
}

/** Adds the link targets inside the directory to `found`, and returns the links that point elsewhere. */
async function followLinks(root: string, links: readonly string[], found: string[]): Promise<readonly string[]> {
  const inside = `${await realpath(root)}${sep}`;
  const read = new Set(found.map((file) => join(inside, relative(root, file))));
  const stray: string[] = [];
  for (const link of [...links].sort()) {
    const target = await realpath(link).catch(() => null);
    const isInside = target?.startsWith(inside) === true;
    if (target === null || !isInside) stray.push(link);
    else if (!read.has(target) && (await stat(target)).isFile()) {
      read.add(target);
      found.push(link);
    }
  }
  return stray;
}

/** An error about an entire file. */
export function fileError(code: string, file: string, message: string, hint: string): Diagnostic {
  return { code, severity: 'error', message, hint, file: file === '' ? '""' : file, line: 1, column: 1 };
}

export const problem = (...error: Parameters<typeof fileError>): Problem => ({ problem: fileError(...error) });

/** A warning about an entire file. */
export const warning = (...parts: Parameters<typeof fileError>): Diagnostic => ({
  ...fileError(...parts),
  severity: 'warning',
});

/** The error for a file or folder that cannot be read. */
const unreadable = (file: string, error: unknown): Problem =>
  problem(
    'CLI101',
    file,
    `cannot be read: ${reasonOf(error)}`,
    'check the path, which is relative to the current folder',
  );

const REASONS: ReadonlyMap<string, string> = new Map([
  ['ENOENT', 'there is no such file'],
  ['EISDIR', 'it is a folder'],
  ['ENOTDIR', 'a part of its path is a file, not a folder'],
  ['EEXIST', 'a part of its path is a file, not a folder'],
  ['ENAMETOOLONG', 'its name is too long'],
  ['ELOOP', 'its symbolic links form a loop'],
  ['ENOSPC', 'the disk is full'],
  ['EROFS', 'the file system is read-only'],
  ['EACCES', 'permission denied'],
  ['EPERM', 'permission denied'],
]);

/**
 * Tests the shape instead of using `instanceof`, because Node's errors may come from another realm (a worker, a test
 * runner).
 */
export function reasonOf(error: unknown): string {
  if (typeof error !== 'object' || error === null) return String(error);
  const code = 'code' in error && typeof error.code === 'string' ? error.code : '';
  return REASONS.get(code) ?? ('message' in error ? String(error.message) : 'for an unknown reason');
}
