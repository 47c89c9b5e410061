import { existsSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { dirname, isAbsolute, join, relative, resolve, sep } from 'node:path';
import type { IncludeResolver } from '../../dialects/lazy.ts';
import { reasonOf } from '../files.ts';

const INCLUDE_BYTES_MAX = 16 * 1024 * 1024;

/**
 * Resolves PlantUML includes for the specs under `path`, and adds each included text to `texts`. Diagnostics quote included
 * lines, so only files inside the project are read, also through symbolic links.
 */
export function createIncludeResolver(path: string, texts: Map<string, string>): IncludeResolver {
  let root: string | undefined;
  return (target, from) => {
    const file = isAbsolute(target) ? target : join(dirname(from), target.replaceAll('\\', '/'));
    try {
      root ??= projectRootOf(realpathSync(path));
      if (!isInside(realpathSync(file), root)) return { error: 'it is outside the project' };
      const stats = statSync(file);
      if (!stats.isFile() || stats.size > INCLUDE_BYTES_MAX)
        return { error: 'it is not a regular file of at most 16 MiB' };
      const text = texts.get(file) ?? new TextDecoder('utf-8', { fatal: true }).decode(readFileSync(file));
      texts.set(file, text);
      return { file, text };
    } catch (error) {
      return { error: reasonOf(error) };
    }
  };
}

/** The enclosing Git repository; else the current folder if it contains the path; else the path's own folder. */
function projectRootOf(path: string): string {
  const start = statSync(path).isDirectory() ? path : dirname(path);
  for (let folder = start; folder !== dirname(folder); folder = dirname(folder))
    if (existsSync(join(folder, '.git'))) return folder;
  const current = realpathSync(resolve());
  return current !== dirname(current) && isInside(start, current) ? current : start;
}

function isInside(path: string, folder: string): boolean {
  const route = relative(folder, path);
  return route.split(sep)[0] !== '..' && !isAbsolute(route);
}
