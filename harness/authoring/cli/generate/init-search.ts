/** Finds the diagrams that `init` sets up: those of the project, without the copies that git ignores. */
import { fileTypeOf } from '../../../notations/lazy.ts';
import { findSpecs } from '../../../cli/input/find-specs.ts';
import { ignoredPathsIn } from '../../../cli/input/git-ignored.ts';
import { loadDiagrams, type Diagrams } from '../../../cli/steps/diagrams.ts';
import { configPath } from './init-config.ts';
import { addressOf } from './init-names.ts';
import { withAddress, type Found } from './init-plan.ts';
import { findUnreadable } from './init-unreadable.ts';

/** The diagrams to set up, and those to leave out. */
export interface Search extends ReturnType<typeof findUnreadable> {
  /** The paths that the user named, if any. */
  readonly paths: readonly string[];
  readonly loaded: Diagrams;
  readonly found: readonly Found[];
  /** The outermost ignored paths that contain a diagram, since `check` would find those. */
  readonly ignored: readonly string[];
  readonly unnamed: readonly string[];
}

/** `unnamed` lists the diagrams to leave out, as `FILE#NAME`. */
export async function searchProject(paths: readonly string[], unnamed: readonly string[] = []): Promise<Search> {
  const searched = paths.length === 0 ? ['.'] : paths;
  const ignoredPathOf = ignoredPathsIn(searched);
  const skipped = new Map<string, string>();
  const includesFile = (file: string): boolean => {
    const path = ignoredPathOf(file);
    if (path !== undefined && fileTypeOf(file) !== null) skipped.set(file, configPath(path));
    return path === undefined;
  };
  const loaded = await loadDiagrams({
    paths: searched,
    config: false,
    includesFile,
    includesDiagram: (diagram) => !unnamed.includes(addressOf(diagram)),
  });
  const ignored = new Set<string>();
  for (const [file, path] of skipped) if (!ignored.has(path) && (await hasDiagram(file))) ignored.add(path);
  const found = loaded.specs.map((spec) => withAddress(spec, loaded));
  return { paths, loaded, found, ignored: [...ignored], unnamed, ...findUnreadable(loaded) };
}

async function hasDiagram(file: string): Promise<boolean> {
  const { diagrams } = await findSpecs([file], {});
  return diagrams.length > 0;
}
