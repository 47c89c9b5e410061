/** Follows a command into the package scripts that it runs. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { foldersAbove } from '../input/folders-above.ts';

const PACKAGE_MANAGER = /^(?:npm|pnpm|yarn|bun)$/u;

/** The scripts of the `package.json` in a folder. A file that is missing or invalid has none. */
export function scriptsIn(folder: string): ReadonlyMap<string, string> {
  try {
    const { scripts } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as { scripts?: object };
    return new Map(Object.entries(scripts ?? {}).map(([name, script]) => [name, String(script)]));
  } catch {
    return new Map();
  }
}

/**
 * The simple commands that `command` runs in `folder`, as far as its text and the nearest `package.json` show. Each is a
 * list of words, without the folders and extensions of programs.
 */
export function statementsOf(command: readonly string[], folder: string): readonly (readonly string[])[] {
  const nearest = foldersAbove(folder).find((one) => existsSync(join(one, 'package.json')));
  const unread = new Map(scriptsIn(nearest ?? folder));
  const statements = split(command.join(' '));
  // The loop also visits the statements that it appends.
  for (const words of statements) {
    const name = scriptNameIn(words);
    statements.push(...split(unread.get(name) ?? ''));
    unread.delete(name);
  }
  return statements;
}

/** A selector such as `--workspace` may come first. The script is then another package's, and is not followed. */
function scriptNameIn(words: readonly string[]): string {
  const at = words.findIndex((word) => PACKAGE_MANAGER.test(word));
  const rest = at < 0 ? [] : words.slice(at + 1);
  const isElsewhere = rest.some((word) =>
    /^(?:-w|-ws|-r|-F|-C|--(?:workspaces?|filter|prefix|recursive)\b.*)$/u.test(word),
  );
  return (isElsewhere ? undefined : rest.find((word) => !/^(?:-|run$|run-script$)/u.test(word))) ?? '';
}

const split = (line: string): string[][] =>
  line
    .split(/[;&|()\n]+/u)
    .map((statement) => statement.match(/[^\s'"]+/gu)?.map(programName) ?? [])
    .filter((words) => words.length > 0);

const programName = (word: string): string => word.replace(/^[^=]*[\\/]|\.(?:exe|cmd|bat)$/giu, '');
