import { lstat, readdir, rm, stat, truncate } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { readStart } from '../input/file-start.ts';

/** The reports that are written to a file. Each name is a flag and a key under `reports` in the config. */
export const FILE_REPORTS = ['html', 'junit', 'sarif', 'markdown', 'badge', 'svg'] as const;

/** The commands whose reports are verdicts. */
export const VERDICT_COMMANDS: ReadonlySet<string> = new Set(['check', 'conformance', 'listen', 'merge']);

export type ReportPaths = Readonly<Partial<Record<(typeof FILE_REPORTS)[number], string>>>;

/** Whether the value of `--svg` is a folder for one file per diagram, rather than one file for all. */
export const isSvgFolder = (path: string): boolean => path !== '' && !/\.svg$/i.test(path);

/** Stands for the files in such a folder, whose names are not known before the diagrams have been read. */
export const ANY_SVG = '*.svg';

/** The path to check before a report is written, and to remove when it is stale. */
export const outputPath = (name: string, path: string): string =>
  name === 'svg' && isSvgFolder(path) ? join(path, ANY_SVG) : path;

/** The paths of all requested report files. */
export const reportFiles = (options: ReportPaths): string[] =>
  FILE_REPORTS.flatMap((name) => (options[name] === undefined ? [] : outputPath(name, options[name])));

/** How our reports begin. The HTML report of version 0.1 has no generator tag, and is recognized by its style sheet. */
const SIGNATURES = [
  /^<!doctype html>[^]*(?:name="generator" content="asdrawn"|--strong-rule: #b9c0cc)/,
  /^<\?xml [^>]*>\s*<testsuites name="asdrawn"/,
  /^\{[^]*"driver": \{\s*"name": "asdrawn"/,
  /^<!-- asdrawn report -->/,
  /^<svg data-asdrawn="/,
];
const RESULT_SIGNATURE = /^\{"v":\d+,"format":"asdrawn/;
/** How much of a file's start is needed to recognize it. */
const SIGNATURE_BYTES = 4096;

/** The start of a file, by which to recognize it. Empty for any other path, since opening a named pipe would block. */
export const startOf = async (file: string): Promise<string> =>
  (await stat(file).catch(() => null))?.isFile() === true ? (await readStart(file, SIGNATURE_BYTES)).toString() : '';

/** Whether this is the start of a report or result file that asdrawn wrote. */
export const isOwnOutput = (start: string): boolean =>
  [...SIGNATURES, RESULT_SIGNATURE].some((signature) => signature.test(start.slice(0, SIGNATURE_BYTES)));

/** Whether a file is an SVG of a diagram that asdrawn wrote. A link is not, since it may lead out of its folder. */
export const isOwnSvg = async (file: string): Promise<boolean> =>
  (await lstat(file).catch(() => null))?.isFile() === true &&
  (await startOf(file)).startsWith('<svg data-asdrawn="diagram"');

/** The file itself, or for `FOLDER/*.svg` our SVGs in that folder. */
async function expand(file: string): Promise<readonly string[]> {
  if (basename(file) !== ANY_SVG) return [file];
  const names = await readdir(dirname(file)).catch(() => []);
  const own: string[] = [];
  for (const path of names.map((name) => join(dirname(file), name)))
    if (path.endsWith('.svg') && (await isOwnSvg(path))) own.push(path);
  return own;
}

/**
 * Removes the reports of an earlier run, so that a run that fails early or is killed leaves no passing report behind.
 * Files that asdrawn did not write are never touched: the path may be a mistake.
 */
export async function removeStaleReports(files: readonly string[]): Promise<void> {
  for (const file of (await Promise.all(files.map(expand))).flat()) {
    const start = await startOf(file);
    if (!SIGNATURES.some((signature) => signature.test(start))) continue;
    try {
      await ((await lstat(file)).isSymbolicLink() ? truncate(file) : rm(file));
    } catch {
      // A missing file needs no removal, and an unwritable one is reported when the report is written.
    }
  }
}
