import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** A path in the package. It is searched for, because this file's depth differs in a bundle. */
export function packagePath(file: string): string {
  for (let folder = dirname(fileURLToPath(import.meta.url)); dirname(folder) !== folder; folder = dirname(folder))
    if (existsSync(join(folder, file))) return join(folder, file);
  throw new Error(`${file} is part of the package; in a clone, "npm run build" writes it`);
}
