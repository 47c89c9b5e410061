/** Runs the Java example for `--calls` under Gradle. Its guide runs it under Maven. */
import assert from 'node:assert';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { run } from './processes.ts';
import { installPrograms } from './servers.ts';

/** `project` has the installed package. Throws unless the example conforms, and violates with its bug. */
export async function testCallsUnderGradle(project: string, inherited: NodeJS.ProcessEnv): Promise<void> {
  await installPrograms({ name: 'calls-java', toolchain: ['java'], servers: ['gradle'] }, project);
  const cwd = join(project, 'calls-gradle');
  cpSync(join(project, 'node_modules/asdrawn/docs/examples/calls-java'), cwd, { recursive: true });
  const check = async (code: number, text: string, options: readonly string[], bug = ''): Promise<void> => {
    const command = ['npx', '--no', 'asdrawn', 'check', 'docs/', '--calls', '--', 'gradle', 'test', ...options];
    const result = await run(command, { cwd, env: { ...inherited, PATH: process.env['PATH'], BUG: bug } });
    const output = result.stdout + result.stderr;
    assert(result.code === code && output.includes(text), `exit code ${result.code}\n${output}`);
  };
  await check(0, 'drawn 5 · checked 5', []);
  await check(2, 'Gradle skips tests that are up to date', []);
  await check(1, '"sendReceipt(isbn)" sent before "markLent(isbn)"', ['--rerun'], 'early-receipt');
}
