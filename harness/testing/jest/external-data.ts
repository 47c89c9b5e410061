import { existsSync } from 'node:fs';
import { resolve } from 'node:path';

/**
 * Resolves a path in the folder of third-party data, which is `ASDRAWN_DATA` or else `../shared` next to the repository.
 * Throws if the path does not exist, so that a comparison cannot pass without its data.
 */
export function externalData(path: string): string {
  const found = resolve(process.env['ASDRAWN_DATA'] ?? resolve(import.meta.dirname, '../../../../shared'), path);
  if (existsSync(found)) return found;
  throw new Error(
    `${found} does not exist, so nothing was compared. This data is not in the repository: set ASDRAWN_DATA to a folder that has ${path}.`,
  );
}

/** The same for a script, which ends with the message and exit code 2 if the data is missing. */
export function externalDataOrExit(path: string): string {
  try {
    return externalData(path);
  } catch (error) {
    console.error(error instanceof Error ? error.message : error);
    return process.exit(2);
  }
}
