/** Expands patterns such as `docs/*.mmd`, which arrive unchanged from Windows, from the action, and in quotes. */
import { existsSync } from 'node:fs';
import { glob } from 'node:fs/promises';
import { normalize, sep } from 'node:path';
import type { Command } from 'commander';

/** Expands the patterns in `--trace`, and in a command's list of paths. All its variadic arguments are such lists. */
export async function expandPathArguments(command: Command): Promise<void> {
  for (const [at, value] of command.processedArgs.entries())
    if (isList(value)) command.processedArgs[at] = await expandPatterns(value);
  const traces: unknown = command.getOptionValue('trace');
  if (isList(traces)) command.setOptionValueWithSource('trace', await expandPatterns(traces), 'cli');
}

const isList = (value: unknown): value is readonly string[] => Array.isArray(value);

/** As in a shell, the matches are sorted, and a pattern without any stays, so that reading it reports the error. */
export async function expandPatterns(paths: readonly string[]): Promise<readonly string[]> {
  return (await Promise.all(paths.map(expand))).flat();
}

async function expand(path: string): Promise<readonly string[]> {
  if (!/[*?[{]/.test(path) || existsSync(path)) return [path];
  const isUnwanted = (found: string): boolean =>
    found.split(sep).includes('node_modules') && !path.includes('node_modules');
  // Parentheses are part of a name, as in `Program Files (x86)`.
  const matches = glob(path.replace(/[()]/g, '[$&]'), { followSymlinks: true, exclude: isUnwanted });
  // `exclude` only keeps `**` out of a folder.
  const found = (await Array.fromAsync(matches)).map(normalize).filter((one) => !isUnwanted(one));
  return found.length === 0 ? [path] : found.sort();
}
