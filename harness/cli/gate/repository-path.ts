import { existsSync } from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';

/** The path of a file relative to a folder, with `/` as the separator. */
export const relativePath = (folder: string, file: string): string => relative(folder, file).split(sep).join('/');

/** The path of a file relative to the root of its Git repository, or to the current folder if it is in none. */
export function repositoryPath(file: string): string {
  for (let folder = dirname(resolve(file)); folder !== dirname(folder); folder = dirname(folder))
    if (existsSync(join(folder, '.git'))) return relativePath(folder, file);
  return relativePath('.', file);
}
