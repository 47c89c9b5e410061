/** Finds the diagrams that `init` sets up: those of the project, without the copies that git ignores. */
import { fileTypeOf } from '../../diagrams/dialects/lazy.ts';
import { findSpecs } from '../input/find-specs.ts';
import { ignoredPathsIn } from '../input/git-ignored.ts';
import { loadSpecs, type LoadedSpecs } from '../specs.ts';
import { configPath } from './init-config.ts';

/** `ignored` has the outermost ignored paths that contain a diagram, since `check` would find those. */
export async function searchProject(
  paths: readonly string[],
): Promise<{ readonly loaded: LoadedSpecs; readonly ignored: readonly string[] }> {
  const searched = paths.length === 0 ? ['.'] : paths;
  const ignoredPathOf = ignoredPathsIn(searched);
  const skipped = new Map<string, string>();
  const includesFile = (file: string): boolean => {
    const path = ignoredPathOf(file);
    if (path !== undefined && fileTypeOf(file) !== null) skipped.set(file, configPath(path));
    return path === undefined;
  };
  const loaded = await loadSpecs(searched, { config: false, includesFile });
  const ignored = new Set<string>();
  for (const [file, path] of skipped) if (!ignored.has(path) && (await hasDiagram(file))) ignored.add(path);
  return { loaded, ignored: [...ignored] };
}

async function hasDiagram(file: string): Promise<boolean> {
  const { diagrams } = await findSpecs([file], {});
  return diagrams.length > 0;
}
