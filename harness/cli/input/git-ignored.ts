/** Finds what git leaves out of a folder: ignored files, and other work trees or clones. */
import { spawnSync } from 'node:child_process';
import { join, relative, sep } from 'node:path';
import { isInside } from './project.ts';

const LISTING_BYTES_MAX = 256 * 1024 * 1024;

/**
 * Returns a function that gives the outermost path which git leaves out of `folders` and which contains a file, if any.
 * A folder that is itself ignored, or in no repository, keeps all its files.
 */
export function ignoredPathsIn(folders: readonly string[]): (file: string) => string | undefined {
  const listings = folders.map(listingOf).filter(({ files }) => files.size > 0);
  return (file) => {
    const listing = listings.findLast(({ folder }) => isInside(file, folder));
    return listing && ignoredPathOf(file, listing);
  };
}

interface Listing {
  readonly folder: string;
  /** A submodule is listed like a file. */
  readonly files: ReadonlySet<string>;
  readonly parents: ReadonlySet<string>;
}

function listingOf(folder: string): Listing {
  const args = ['ls-files', '-z', '--cached', '--others', '--exclude-standard'];
  const { status, stdout } = spawnSync('git', args, { cwd: folder, encoding: 'utf8', maxBuffer: LISTING_BYTES_MAX });
  // Another work tree or clone is listed with a final slash.
  const files = (status === 0 ? stdout.normalize().split('\0') : []).filter((path) => /[^/]$/u.test(path));
  return { folder, files: new Set(files), parents: new Set(files.flatMap((path) => prefixesOf(path).slice(0, -1))) };
}

function ignoredPathOf(file: string, { folder, files, parents }: Listing): string | undefined {
  const path = relative(folder, file).split(sep).join('/');
  const first = prefixesOf(path).find((prefix) => !parents.has(prefix.normalize()));
  return first === undefined || files.has(first.normalize()) ? undefined : join(folder, first);
}

/** `a/b/c` gives `a`, `a/b` and `a/b/c`. */
const prefixesOf = (path: string): string[] => path.split('/').map((_, at, names) => names.slice(0, at + 1).join('/'));
