import { existsSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';

/** A folder and its parents, nearest first, up to the root of its Git repository. A relative path gives relative paths. */
export function foldersAbove(start: string): string[] {
  const isTop = dirname(resolve(start)) === resolve(start) || existsSync(join(start, '.git'));
  return isTop ? [start] : [start, ...foldersAbove(join(start, '..'))];
}
