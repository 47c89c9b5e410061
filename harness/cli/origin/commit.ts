import { spawnSync } from 'node:child_process';
import { realpathSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Origin } from '../../report/index.ts';
import { isOwnOutput, startOf } from '../gate/own-outputs.ts';
import { isInside } from '../input/project.ts';
import { ANY_SVG } from '../gate/report-files.ts';

/** The files of a run that decide whether the work tree has changes. */
export interface RunFiles {
  /** The diagrams that were checked. Other untracked files are no change, since tests and CI jobs leave many behind. */
  readonly diagrams: readonly string[];
  /** The files and folders that the run writes. They are no change, even if they are tracked. */
  readonly outputs: readonly string[];
}

/** GitHub Actions, GitLab, Azure Pipelines, CircleCI, Bitbucket, Buildkite and Jenkins. */
const COMMIT_VARIABLES = [
  'GITHUB_SHA',
  'CI_COMMIT_SHA',
  'BUILD_SOURCEVERSION',
  'CIRCLE_SHA1',
  'BITBUCKET_COMMIT',
  'BUILDKITE_COMMIT',
  'GIT_COMMIT',
];
const HASH = /^[\da-f]{7,64}$/;
const GIT_TIME_MAX_MS = 5000;
const GIT_OUTPUT_BYTES_MAX = 64 * 1024 * 1024;

/** The commit that is checked out in a folder. If git cannot tell, the commit that the CI server names, if any. */
export async function findCommit(
  files: RunFiles,
  folder: string,
  env: NodeJS.ProcessEnv,
): Promise<Pick<Origin, 'commit' | 'hasUncommittedChanges'>> {
  const git = (...args: readonly string[]): string | undefined => {
    const options = { cwd: folder, env, timeout: GIT_TIME_MAX_MS, maxBuffer: GIT_OUTPUT_BYTES_MAX };
    const { status, stdout } = spawnSync('git', ['--no-optional-locks', ...args], options);
    return status === 0 ? stdout.toString() : undefined;
  };
  const [head, pathToRoot = ''] = git('rev-parse', 'HEAD', '--show-cdup')?.split('\n') ?? [];
  if (head === undefined) return commitOfCi(env);
  const status = git('status', '--porcelain', '-z', '--no-renames', '--untracked-files=normal');
  if (status === undefined) return { commit: head };
  const absolute = (paths: readonly string[]): string[] => paths.map((path) => resolve(realpathSync(folder), path));
  const hasUncommittedChanges = await hasChanges(status, join(realpathSync(folder), pathToRoot), {
    diagrams: absolute(files.diagrams),
    outputs: absolute(files.outputs),
  });
  return { commit: head, hasUncommittedChanges };
}

function commitOfCi(env: NodeJS.ProcessEnv): Pick<Origin, 'commit'> {
  const commit = COMMIT_VARIABLES.map((name) => env[name] ?? '').find((value) => HASH.test(value));
  return commit === undefined ? {} : { commit };
}

/** Each entry of `status` is two letters, a space and a path from the root. */
async function hasChanges(status: string, root: string, { diagrams, outputs }: RunFiles): Promise<boolean> {
  for (const entry of status.split('\0').slice(0, -1)) {
    const path = join(root, entry.slice(3));
    const isRelevant = entry.startsWith('??')
      ? diagrams.some((diagram) => isInside(diagram, path))
      : !outputs.some((output) => isInside(path, output) || output === path.replace(/[^/\\]*\.svg$/, ANY_SVG));
    // An earlier command of the same job may have written a tracked report.
    if (isRelevant && !isOwnOutput(await startOf(path))) return true;
  }
  return false;
}
