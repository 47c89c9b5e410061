import { resolve } from 'node:path';
import { type Diagnostic, hasErrors, type Read } from '../../core/base/diagnostics/index.ts';
import type { Diagram } from '../../core/diagram/index.ts';
import {
  type DocumentDiagram,
  fileTypeOf,
  type IncludeResolver,
  loadDocument,
  mentionsDiagram,
} from '../../notations/lazy.ts';
import { exists, fileError, filesBelow, problem, readText, warning } from '../files/files.ts';
import { createIncludeResolver } from './includes.ts';
import { isOwnReport } from './protected-files.ts';
import { isUnrequestedSpec } from './shipped-specs.ts';
import { diagramsInOtherFiles } from './source-drawings.ts';

/** Options for searching folders. */
export interface SearchOptions {
  /** Filters the files found in folders. */
  readonly includesFile?: (file: string) => boolean;
  /** Filters the diagrams of those files, and their scenarios. */
  readonly includesDiagram?: (diagram: Pick<Diagram, 'file' | 'name'>) => boolean;
  /** The most files that one folder may contain. */
  readonly maxFiles?: number;
  /** By path: the texts of documents, bindings and the lock that are not saved yet. */
  readonly editedTexts?: ReadonlyMap<string, string> | undefined;
}

/** A diagram with its parse diagnostics. */
export interface FoundDiagram extends DocumentDiagram {
  /** Its file was named by the user, not found in a folder. */
  readonly isNamed: boolean;
  /** Only its looks say that it is a sequence diagram. So unless it has a binding, it may match no event. */
  readonly isOptional: boolean;
  /** It is in an `aasvg` block, which may hold any kind of picture. */
  readonly isPicture: boolean;
}

/** The result of a search. `diagnostics` has those that belong to no diagram. */
export interface FoundSpecs {
  readonly diagrams: FoundDiagram[];
  /** The diagrams that `includesDiagram` leaves out. */
  readonly excluded?: readonly Diagram[];
  readonly diagnostics: Diagnostic[];
  readonly sources: Map<string, string>;
}

const NO_DIAGRAM: ReadonlySet<string> = new Set(['DOC101', 'DOC106', 'DOC109']);
const TOO_LARGE: ReadonlySet<string> = new Set(['DOC102', 'DOC104', 'DOC105']);

/** Reads the diagrams in the given files and folders. A file that several paths lead to is read once. */
export async function findSpecs(paths: readonly string[], options: SearchOptions): Promise<FoundSpecs> {
  const found: FoundSpecs = { diagrams: [], diagnostics: [], sources: new Map() };
  const named = new Set(paths.map((path) => resolve(path)));
  const counts = new Map<string, number>();
  const included = new Map<string, string>();
  for (const path of paths) {
    const include = createIncludeResolver(path, included);
    const { value: files, diagnostics } = await documentsAt(path, named, options);
    found.diagnostics.push(...diagnostics);
    for (const file of files) {
      const key = resolve(file);
      if (!counts.has(key)) counts.set(key, await readSpecFile(file, named.has(key), found, { ...options, include }));
    }
    const isEmptyFolder = files[0] !== path && files.every((file) => counts.get(resolve(file)) === 0);
    if (isEmptyFolder && !hasErrors(found.diagnostics))
      found.diagnostics.push(
        fileError(
          'CLI105',
          path,
          'no file in this folder contains a sequence diagram',
          'check the path; docs/reference/finding-diagrams.md lists the supported formats',
        ),
      );
  }
  const own = found.diagrams.filter(({ isNamed, value: { file } }) => isNamed || !isIncludedPart(file, included));
  const excluded = own.map(({ value }) => value).filter((one) => options.includesDiagram?.(one) === false);
  const diagrams = own.filter(({ value }) => !excluded.includes(value));
  return { ...found, diagrams, excluded, sources: new Map([...included, ...found.sources]) };
}

/** A file that exists to be included is checked as part of the diagrams that include it. */
function isIncludedPart(file: string, included: ReadonlyMap<string, string>): boolean {
  const text = included.get(file);
  return text !== undefined && (/\.iuml$/i.test(file) || !text.includes('@startuml'));
}

async function documentsAt(
  path: string,
  named: ReadonlySet<string>,
  { includesFile = () => true, maxFiles }: SearchOptions,
): Promise<Read<readonly string[]>> {
  const below =
    path === '-' && !(await exists(path))
      ? problem(
          'CLI101',
          '-',
          'only --trace reads standard input, not a diagram',
          'save the diagram in a file and pass its path',
        )
      : await filesBelow(path, maxFiles);
  if ('problem' in below) return { value: [], diagnostics: [below.problem] };
  if (!below.isFolder) return { value: below.files, diagnostics: [] };
  const files = below.files.filter((file) => includesFile(file) && !isUnrequestedSpec(file, path));
  const others = files.filter((file) => fileTypeOf(file) === null && !named.has(resolve(file)));
  const links = below.strayLinks.filter(
    (link) => includesFile(link) && (fileTypeOf(link) !== null || !/\.\w+$/.test(link)),
  );
  return {
    value: files.filter((file) => fileTypeOf(file) !== null),
    diagnostics: [...links.map(strayLink), ...(await diagramsInOtherFiles(path, others))],
  };
}

const strayLink = (link: string): Diagnostic =>
  warning(
    'CLI110',
    link,
    'this link is broken or leads out of the folder, so it was not read',
    'to check its target, pass that path too',
  );

/** Adds a file's contents to `found`, and returns the number of its diagrams. */
async function readSpecFile(
  file: string,
  isNamed: boolean,
  found: FoundSpecs,
  { include, editedTexts }: SearchOptions & { readonly include: IncludeResolver },
): Promise<number> {
  const read = editedTexts?.get(file) ?? (await readText(file));
  const options = { isDiscovered: !isNamed, include };
  if (typeof read === 'string') return addDocument(read, file, found, options);
  if (isNamed || read.lossyText === undefined) {
    // A binary file in a folder is probably no document, but it may be one in UTF-16.
    const isSkipped = !isNamed && read.problem.code === 'CLI108';
    found.diagnostics.push(isSkipped ? { ...read.problem, severity: 'warning' } : read.problem);
    return 0;
  }
  // Prose in a folder may have any encoding. So the error belongs to its diagrams, and counts only if one is checked.
  return addDocument(read.lossyText, file, found, { ...options, errors: [read.problem] });
}

interface DocumentOptions {
  readonly isDiscovered: boolean;
  readonly include: IncludeResolver;
  /** They replace the diagnostics of each diagram. */
  readonly errors?: readonly Diagnostic[];
}

async function addDocument(
  text: string,
  file: string,
  found: FoundSpecs,
  { errors, ...options }: DocumentOptions,
): Promise<number> {
  const isNamed = !options.isDiscovered;
  if (!isNamed && isOwnReport(text)) return 0;
  found.sources.set(file, text);
  const { diagrams, diagnostics } = await loadDocument(text, file, options);
  const isAboutProse = ({ code }: Diagnostic): boolean =>
    NO_DIAGRAM.has(code) || (TOO_LARGE.has(code) && !mentionsDiagram(text));
  found.diagnostics.push(...diagnostics.filter((diagnostic) => isNamed || !isAboutProse(diagnostic)));
  for (const diagram of diagrams)
    found.diagrams.push(classify({ ...diagram, diagnostics: errors ?? diagram.diagnostics }, isNamed));
  return diagrams.length;
}

function classify(diagram: DocumentDiagram, isNamed: boolean): FoundDiagram {
  const isPicture = diagram.info?.includes('aasvg') === true;
  return { ...diagram, isNamed, isOptional: isPicture || diagram.isFurther === true, isPicture };
}
