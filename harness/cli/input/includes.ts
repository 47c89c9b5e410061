import { validTextOf } from '../../sources/files/index.ts';
import { existsSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { dirname, isAbsolute, join, resolve, sep } from 'node:path';
import type { IncludeResolver } from '../../notations/lazy.ts';
import { reasonOf } from '../files/files.ts';
import { isInside, projectRootOf } from './project.ts';

const INCLUDE_BYTES_MAX = 16 * 1024 * 1024;

/**
 * Resolves PlantUML includes for the specs under `path`, and adds each included text to `texts`. Diagnostics quote included
 * lines, so only files inside the project are read, also through symbolic links.
 */
export function createIncludeResolver(path: string, texts: Map<string, string>): IncludeResolver {
  let root: string | undefined;
  return (target, from) => {
    try {
      root ??= projectRootOf(realpathSync(path));
      const file = isAbsolute(target) ? target : locate(target.replaceAll('\\', '/'), dirname(from), root);
      const real = realpathSync(file);
      // CI jobs keep their access token in .git/config.
      if (!isInside(real, root) || real.split(sep).includes('.git')) return { error: 'it is outside the project' };
      const stats = statSync(file);
      if (!stats.isFile() || stats.size > INCLUDE_BYTES_MAX)
        return { error: 'it is not a regular file of at most 16 MiB' };
      const text = texts.get(file) ?? validTextOf(readFileSync(file));
      texts.set(file, text);
      return { file, text };
    } catch (error) {
      return { error: reasonOf(error) };
    }
  };
}

/**
 * Looks next to the including file, then in each folder above it up to the project root. Documentation builds run PlantUML
 * in such a folder, so their pages include `docs/common.puml` from any depth.
 */
function locate(target: string, start: string, root: string): string {
  const beside = join(start, target);
  if (existsSync(beside) || /^\.\.?\//.test(target)) return beside;
  for (let folder = start; ; folder = join(folder, '..')) {
    const real = realpathSync(folder);
    if (!isInside(real, root)) return beside;
    if (existsSync(join(folder, target))) return join(folder, target);
    if (real === root || dirname(resolve(folder)) === resolve(folder)) return beside;
  }
}
