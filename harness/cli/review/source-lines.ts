/** Reads the lines of code around the calls of a failing run. */
import { join, relative, resolve } from 'node:path';
import { groupBy } from '../../base/collections/index.ts';
import { maskText } from '../../base/secrets/index.ts';
import { sourceFiles } from '../../recorders/calls/index.ts';
import type { SourceExcerpt, SourcePlace } from '../../report/index.ts';
import { readText } from '../files.ts';

const CONTEXT_LINES = 3;
const PLACES_MAX = 4;

/** Only the source files below `root` are read, whatever a trace names. */
export async function excerptsAt(places: readonly SourcePlace[], root: string): Promise<SourceExcerpt[]> {
  const sources = new Set(sourceFiles(root, { hasTests: true }));
  const own = places
    .map(({ file, line }) => ({ file: relative(root, resolve(root, file)).replaceAll('\\', '/'), line }))
    .filter(({ file }) => sources.has(file));
  const excerpts: SourceExcerpt[] = [];
  for (const [file, inFile] of groupBy(own.slice(0, PLACES_MAX), (place) => place.file)) {
    const text = await readText(join(root, file));
    const lines = typeof text === 'string' ? text.trimEnd().split(/\r?\n/u) : [];
    const marked = inFile.map(({ line }) => line).filter((line) => lines[line - 1] !== undefined);
    excerpts.push(...nearEachOther(marked).map((near) => excerptOf(file, lines, near)));
  }
  return excerpts;
}

/** Groups the lines whose excerpts would touch. */
function nearEachOther(lines: readonly number[]): number[][] {
  const groups: number[][] = [];
  for (const line of [...new Set(lines)].sort((one, other) => one - other)) {
    const group = groups.find((near) => line - Math.max(...near) <= 2 * CONTEXT_LINES + 1);
    if (group === undefined) groups.push([line]);
    else group.push(line);
  }
  return groups;
}

function excerptOf(file: string, lines: readonly string[], marked: readonly number[]): SourceExcerpt {
  const first = Math.max(1, Math.min(...marked) - CONTEXT_LINES);
  const shown = lines.slice(first - 1, Math.max(...marked) + CONTEXT_LINES);
  return { file, first, marked, lines: shown.map((line) => maskText(line)) };
}
