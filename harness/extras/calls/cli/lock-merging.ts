/** Lets git merge the lock by keeping the lines of both sides, so that two new tests at one place are no conflict. */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { readText, writeText } from '../../../cli/files/files.ts';

/** Returns the files that it wrote: none outside a repository, or if the project has a rule of its own. */
export async function allowMerging(lockFile: string): Promise<string[]> {
  const cwd = dirname(lockFile);
  const { status, stdout } = spawnSync('git', ['check-attr', 'merge', 'asdrawn.lock'], { cwd, encoding: 'utf8' });
  if (status !== 0 || !stdout.includes(': unspecified')) return [];
  const file = join(cwd, '.gitattributes');
  const text = existsSync(file) ? await readText(file) : '';
  if (typeof text !== 'string') return [];
  const failed = await writeText(file, `${text.replace(/[^\n]$/u, '$&\n')}asdrawn.lock merge=union\n`);
  return failed === null ? [file] : [];
}
