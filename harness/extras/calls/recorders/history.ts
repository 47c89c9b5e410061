/** Asks git when a name left the source, and what replaced it. */
import { spawnSync } from 'node:child_process';
import type { CallsFacts } from '../../../core/trace/index.ts';
import { TEST_PATTERN } from './protocol.ts';
import { languageOf } from './source.ts';

/** The time for all questions together. A name that is not looked up is reported without its commit. */
const TIME_MAX_MS = 10_000;
const OUTPUT_BYTES_MAX = 16 * 1024 * 1024;
const TEST = new RegExp(TEST_PATTERN, 'u');
/** What follows a name that is called or declared, and not a word in a comment or a string. */
const AS_FUNCTION = /^(?:[(<]|(?: *=|:) *(?:async\b|function\b|[\w.]*\(|\w+ *=>))/u;
const SOURCE_PATHS = ['*.js', '*.jsx', '*.mjs', '*.cjs', '*.ts', '*.tsx', '*.py', '*.java', '*.kt', '*.go', '*.cs'];

/** Describes each absent name. Without git or a repository, only the names are known. */
export function historyOf(
  root: string,
  names: readonly string[],
  identifiers: ReadonlySet<string>,
): CallsFacts['absent'] {
  const deadline = performance.now() + TIME_MAX_MS;
  const git = (...args: string[]): string => {
    const timeout = Math.round(deadline - performance.now());
    if (timeout <= 0) return '';
    const options = { cwd: root, encoding: 'utf8', timeout, maxBuffer: OUTPUT_BYTES_MAX } as const;
    const { status, stdout } = spawnSync('git', ['--no-optional-locks', ...args, '--', ...SOURCE_PATHS], options);
    return status === 0 ? stdout : '';
  };
  const diff = ['--no-color', '--no-ext-diff', '--no-textconv', '--unified=0'];
  return names.map((name) => {
    const edited = removalOf(name, git('diff', ...diff, 'HEAD'));
    const word = `(^|[^A-Za-z0-9_])${name.replaceAll('$', '[$]')}[^A-Za-z0-9_]`;
    const log = edited === undefined ? git('log', '-5', '--format=%x00%h', '--patch', ...diff, `-G${word}`) : '';
    const commit = log.split('\0').find((text) => removalOf(name, text) !== undefined);
    const renamedTo = (edited ?? removalOf(name, commit ?? ''))?.renamedTo;
    return {
      name,
      ...(edited !== undefined && { isEdited: true }),
      ...(commit !== undefined && { commit: commit.slice(0, commit.indexOf('\n')) }),
      ...(renamedTo !== undefined && identifiers.has(renamedTo) && { renamedTo }),
    };
  });
}

/**
 * Whether a patch removes a function of this name from the source. It was renamed if an added line has another identifier in its place,
 * after the same text.
 */
export function removalOf(name: string, patch: string): { readonly renamedTo?: string } | undefined {
  const renames = new Set<string>();
  let isRemoved = false;
  for (const change of patch.split(/^diff --git /mu)) {
    const file = /^--- a\/(.*)$/mu.exec(change)?.[1] ?? '';
    if (languageOf(file) === undefined || TEST.test(file)) continue;
    for (const hunk of change.split(/^@@.*$/mu).slice(1)) {
      const [removed = [], added = []] = ['-', '+'].map((sign) =>
        hunk.split('\n').flatMap((line) => (line.startsWith(sign) ? [line.slice(1).split(/([\w$]+)/u)] : [])),
      );
      for (const parts of removed) {
        const at = parts.findIndex((part, index) => part === name && AS_FUNCTION.test(parts.slice(index + 1).join('')));
        if (at < 0) continue;
        isRemoved = true;
        const isSameLine = (other: readonly string[]): boolean =>
          other.length === parts.length && other.every((part, index) => index === at || part === parts[index]);
        for (const other of added.filter(isSameLine)) renames.add(other[at] ?? name);
      }
    }
  }
  const [renamedTo] = renames;
  if (!isRemoved) return undefined;
  return renames.size === 1 && renamedTo !== undefined ? { renamedTo } : {};
}
