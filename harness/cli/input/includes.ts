import { readFileSync, realpathSync, statSync } from 'node:fs';
import { dirname, isAbsolute, join, sep } from 'node:path';
import type { IncludeResolver } from '../../dialects/lazy.ts';
import { reasonOf } from '../files.ts';
import { isInside, projectRootOf } from './project.ts';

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
      const real = realpathSync(file);
      // CI jobs keep their access token in .git/config.
      if (!isInside(real, root) || real.split(sep).includes('.git')) return { error: 'it is outside the project' };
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
