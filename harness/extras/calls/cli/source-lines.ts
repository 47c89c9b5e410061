/** Reads the lines of code around the calls of a failing run, for the HTML report and the review page. */
import { readFileSync, statSync } from 'node:fs';
import { basename, join, relative, resolve } from 'node:path';
import { maskText } from '../../../core/base/secrets/index.ts';
import { sourceFiles } from '../recorders/index.ts';
import { excerptOf, type SourceExcerpt, type SourcePlace, type SourceReader } from '../../../report/index.ts';
import { readCall } from '../../spans/conventions/index.ts';
import { isLibraryCode } from '../../../sources/span-files/index.ts';
import { ignoredPathsIn } from '../../../cli/input/git-ignored.ts';

const PLACES_MAX = 4;
const FILES_MAX = 200;
const FILE_BYTES_MAX = 1024 * 1024;
const CHANGED = 'may have changed since the recording';

/**
 * A trace may name any path. So only source files below `root` are read: no links, hidden files, dependencies or files that
 * git ignores. Secrets are masked. Nothing is read until a place is asked for.
 */
export function sourceReader(root: string): SourceReader {
  let project: ProjectCode | undefined;
  return (places, context) => {
    const code = (project ??= new ProjectCode(resolve(root)));
    const own = places.flatMap((place) => code.locate(place)).slice(0, PLACES_MAX);
    return nearEachOther(own, context).map((near) => excerptAt(near, code.linesOf(near[0].file), context));
  };
}

class ProjectCode {
  readonly #root: string;
  readonly #filesByName: ReadonlyMap<string, readonly string[]>;
  readonly #lines = new Map<string, readonly string[]>();

  constructor(root: string) {
    const ignoredPathOf = ignoredPathsIn([root]);
    const files = sourceFiles(root, { hasTests: true }).filter(
      (file) => !basename(file).startsWith('.') && ignoredPathOf(join(root, file)) === undefined,
    );
    this.#root = root;
    this.#filesByName = Map.groupBy(files, (file) => basename(file));
  }

  /** The place with the path of the project's file. Empty if there is no such file or line. */
  locate(place: SourcePlace): SourcePlace[] {
    const path = place.file.replace(/^file:\/\//u, '').replaceAll('\\', '/');
    const exact = relative(this.#root, resolve(this.#root, path)).replaceAll('\\', '/');
    const namesakes = this.#filesByName.get(basename(path)) ?? [];
    const file = namesakes.includes(exact) ? exact : this.#elsewhere(path, place.function, namesakes);
    return file === undefined || this.linesOf(file)[place.line - 1] === undefined ? [] : [{ ...place, file }];
  }

  /**
   * A container has the project in another folder, and a Java frame has no folder. The file must be the only one with that end
   * of the path and that function, because a library or another service may have an `app.py` too.
   */
  #elsewhere(path: string, name: string | undefined, namesakes: readonly string[]): string | undefined {
    if (name === undefined || isLibraryCode(path)) return undefined;
    const [only, another] = namesakes
      .filter((file) => path.endsWith(`/${file}`) || file.endsWith(`/${path}`))
      .filter((file) => this.linesOf(file).some((line) => line.includes(name)));
    return another === undefined ? only : undefined;
  }

  linesOf(file: string): readonly string[] {
    if (this.#lines.size >= FILES_MAX) return this.#lines.get(file) ?? [];
    return this.#lines.getOrInsertComputed(file, () => maskedLines(join(this.#root, file)));
  }
}

/** The whole text is masked, since a private key has many lines. */
function maskedLines(file: string): readonly string[] {
  try {
    if (statSync(file).size > FILE_BYTES_MAX) return [];
    return maskText(readFileSync(file, 'utf8')).trimEnd().split(/\r?\n/u);
  } catch {
    return [];
  }
}

type Group = [SourcePlace, ...SourcePlace[]];

/** Groups the places whose excerpts would touch. The group of the first place comes first. */
function nearEachOther(places: readonly SourcePlace[], context: number): Group[] {
  const groups: Group[] = [];
  for (const place of places) {
    const isNear = ({ file, line }: SourcePlace): boolean =>
      file === place.file && Math.abs(line - place.line) <= 2 * context + 1;
    const group = groups.find((near) => near.some(isNear));
    if (group === undefined) groups.push([place]);
    else group.push(place);
  }
  return groups;
}

function excerptAt(places: Group, lines: readonly string[], context: number): SourceExcerpt {
  const marked = [...new Set(places.map(({ line }) => line))].sort((one, other) => one - other);
  const hasChanged = places.some((place) => lacksRecordedCall(place, lines));
  return { ...excerptOf(places[0].file, lines, marked, context), ...(hasChanged && { note: CHANGED }) };
}

/** Whether a function was called from this line, which now has neither its name nor that of its receiver. */
function lacksRecordedCall({ line, attributes = {} }: SourcePlace, lines: readonly string[]): boolean {
  const call = readCall(attributes);
  if (call?.role !== 'function' || call.callerLine !== line) return false;
  const words = [call.name, call.written?.split('(', 1)].join(' ').match(/[\p{L}\d_$]+/gu);
  return words?.some((word) => lines[line - 1]?.includes(word)) === false;
}
