/** Notices the tests whose paths differ between checks of the same code. A folder that git ignores has the latest paths. */
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdir, readFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { someAndMore } from '../../../core/base/text/index.ts';
import { withNotes, type SpecVerdict } from '../../../core/verdict/index.ts';
import { stepsOfPath, titleOfTest } from '../lock-entries/index.ts';
import type { LockedPath } from '../../../core/contract/index.ts';
import { replaceFile } from '../../../cli/files/replace-file.ts';
import { hashSource } from './kept-recording.ts';
import { pathsByTest } from './lock-changes.ts';

/** For each diagram and test: a hash of its paths, or `VARIED`. */
type Seen = Readonly<Record<string, string>>;

const VARIED = 'varied';
const LISTED_MAX = 3;
/** A shell or npm sets these anew for each command. */
const VOLATILE_VARIABLE = /^(?:_|OLDPWD|SHLVL|npm_.*)$/u;

const hashOf = (value: unknown): string =>
  createHash('sha256').update(JSON.stringify(value)).digest('hex').slice(0, 12);

/** Marks those tests in the entries that `--update-lock` would write. `inputs` are the command, diagrams and bindings. */
export async function withVaryingTests(
  lockFile: string,
  inputs: unknown,
  verdicts: readonly SpecVerdict[],
): Promise<SpecVerdict[]> {
  const file = join(dirname(lockFile), '.asdrawn', 'paths.json');
  const code = hashOf([inputs, stateOf(dirname(lockFile))]);
  const earlier = await readSeen(file, code);
  const seen = verdicts.map((verdict, at) => seenIn(verdict, earlier[at]));
  // A cache may fail silently.
  await keep(file, JSON.stringify({ [code]: seen })).catch(() => undefined);
  return verdicts.map((verdict, at) => marked(verdict, seen[at]));
}

/** A data file, a dependency or a variable may change a path for good, so each of them counts as code. */
function stateOf(root: string): unknown {
  const git = (...args: string[]): unknown =>
    spawnSync('git', [...args, '--', ':/', ':!asdrawn.lock'], { cwd: root, encoding: 'utf8' }).stdout;
  const variables = Object.entries(process.env).filter(([name]) => !VOLATILE_VARIABLE.test(name));
  return [
    hashSource(root),
    git('rev-list', '-1', 'HEAD'),
    git('diff', '--no-ext-diff', 'HEAD'),
    variables.map(String).sort(),
  ];
}

async function readSeen(file: string, code: string): Promise<readonly Seen[]> {
  try {
    return (JSON.parse(await readFile(file, 'utf8')) as Record<string, Seen[]>)[code] ?? [];
  } catch {
    return [];
  }
}

async function keep(file: string, text: string): Promise<void> {
  await mkdir(dirname(file), { recursive: true });
  await replaceFile(join(dirname(file), '.gitignore'), '*\n');
  await replaceFile(file, text);
}

/** The kind of a path depends on what the lock accepts, and a partial run copies paths from the lock. */
function seenIn({ paths, partialRun }: SpecVerdict, earlier: Seen = {}): Seen {
  if (paths === undefined || partialRun !== undefined) return earlier;
  const keyOf = (path: LockedPath): string => hashOf(stepsOfPath(path));
  const now = [...pathsByTest(paths.entry, keyOf)].map(([test, keys]) => {
    const own = hashOf([...new Set(keys.split(','))].sort());
    return [test, Object.hasOwn(earlier, test) && earlier[test] !== own ? VARIED : own] as const;
  });
  return Object.fromEntries(now);
}

function marked(verdict: SpecVerdict, seen: Seen = {}): SpecVerdict {
  const { paths } = verdict;
  if (paths === undefined) return verdict;
  const { varying = [] } = paths.entry;
  const added = Object.keys(seen).filter((test) => seen[test] === VARIED && !varying.includes(test));
  if (added.length === 0) return verdict;
  const titles = someAndMore(
    added.map((test) => `"${titleOfTest(test)}"`),
    LISTED_MAX,
  );
  const text = `took other paths in an earlier run of the same code ("check --update-lock" marks them as varying): ${titles}`;
  return {
    ...withNotes(verdict, [{ kind: 'advice', text }]),
    paths: { ...paths, entry: { ...paths.entry, varying: [...varying, ...added] } },
  };
}
