import { lstat, readdir } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { isReportStart, startOf } from './own-outputs.ts';
import { isUnchangedOutput } from './unchanged-outputs.ts';
import { removeOutput } from './write-output.ts';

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

/** Whether a file is an SVG of a diagram that asdrawn wrote. A link is not, since it may lead out of its folder. */
export const isOwnSvg = async (file: string): Promise<boolean> =>
  (await lstat(file).catch(() => null))?.isFile() === true &&
  (await startOf(file)).startsWith('<svg data-asdrawn="diagram"');

/** The file itself, or for `FOLDER/*.svg` our SVGs in that folder. One that was edited may be in use, and stays. */
async function expand(file: string): Promise<readonly string[]> {
  if (basename(file) !== ANY_SVG) return [file];
  const names = await readdir(dirname(file)).catch(() => []);
  const own: string[] = [];
  for (const path of names.map((name) => join(dirname(file), name)))
    if (path.endsWith('.svg') && (await isOwnSvg(path)) && (await isUnchangedOutput(path))) own.push(path);
  return own;
}

/**
 * Removes the reports of an earlier run, so that a run that fails early or is killed leaves no passing report behind.
 * Files that asdrawn did not write are never touched: the path may be a mistake.
 */
export async function removeStaleReports(files: readonly string[]): Promise<void> {
  for (const file of (await Promise.all(files.map(expand))).flat())
    if (isReportStart(await startOf(file))) await removeOutput(file);
}
