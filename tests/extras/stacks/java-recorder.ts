/** Runs the Java recorder on `java-project`, whose tests use mocks, fakes, proxies, futures, HTTP and SQL. */
import assert from 'node:assert';
import { cpSync, mkdtempSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { startJavaRecorder, TEST_PATTERN } from '../../../harness/extras/calls/recorders/index.ts';
import { callTrees } from '../../../harness/extras/calls/recorders/testing/call-trees.ts';
import { startReceiver } from '../../../harness/extras/spans/receiver/index.ts';
import { runOrThrow } from './processes.ts';

const SOURCE = join(import.meta.dirname, 'java-project');
const EXPECTED = join(SOURCE, 'calls.txt');

/** Throws unless the project's tests pass and the calls are those in `calls.txt`, which `isRecording` replaces. */
export async function testJavaRecorder(project: string, env: NodeJS.ProcessEnv, isRecording: boolean): Promise<void> {
  const root = realpathSync(mkdtempSync(join(project, 'java-project-')));
  cpSync(SOURCE, root, { recursive: true });
  const attached = await record(root, env, () => []);
  if (isRecording) writeFileSync(EXPECTED, attached.calls);
  assert.deepStrictEqual(attached, { calls: readFileSync(EXPECTED, 'utf8'), claims: new Set([true]) });

  const shared = await record(root, env, (agent) => [
    `-DargLine=-javaagent:"${agent}"`,
    '-Dtest=CheckoutTest#caughtError',
  ]);
  assert.deepStrictEqual(shared.claims, new Set([false]), "the project's own agent keeps its spans");
  assert(shared.calls.includes('[CheckoutTest.caughtError]') && attached.calls.startsWith(shared.calls), shared.calls);
}

async function record(root: string, env: NodeJS.ProcessEnv, optionsOf: (agent: string) => readonly string[]) {
  const plan = {
    root,
    folder: mkdtempSync(join(root, '.with space-')),
    files: ['Checkout', 'Store', 'Mailer', 'Backlog'].map((name) => `src/main/java/shop/${name}.java`),
    ...{ functions: ['save'], objects: [], testPattern: TEST_PATTERN, callsMax: 5, repeatsMax: 2 },
  };
  const recorder = await startJavaRecorder(plan, { env });
  if (recorder === undefined || 'problem' in recorder) throw new Error(recorder?.problem.message);
  const claims = new Set<boolean>();
  const receiver = await startReceiver({ onSpans: (spans) => void claims.add(recorder.claim(spans)) });
  const command = ['mvn', '-B', '-q', 'test', ...optionsOf(join(plan.folder, 'java/agent.jar'))];
  await runOrThrow(command, { cwd: root, env: recorder.environment({ ...env, ...receiver.env }, plan) }).finally(
    receiver.close,
  );
  await recorder.finish();
  return { calls: `${callTrees(plan.folder).join('\n')}\n`.replace(/127\.0\.0\.1:\d+/, 'HOST'), claims };
}
