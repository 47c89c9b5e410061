/** The task runners that hide environment variables from their tasks, and how to stop that. */
const TASK_RUNNERS = [
  [/(?:^|[\\/])turbo(?:\.\w+)?$/, 'Turborepo', 'run it with --env-mode=loose --force'],
  [/(?:^|[\\/])bazel(?:isk)?(?:\.\w+)?$/, 'Bazel', 'use --test_env, --spawn_strategy=local and --nocache_test_results'],
  [/(?:^|[\\/])tox$/, 'tox', 'list them under pass_env'],
] as const;

/** The task runner among some programs and their arguments, with the advice for it. */
export function taskRunnerAmong(
  programs: readonly string[],
): { readonly name: string; readonly fix: string } | undefined {
  const row = TASK_RUNNERS.find(([pattern]) => programs.some((program) => pattern.test(program)));
  return row && { name: row[1], fix: row[2] };
}
