import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { run } from '../../../harness/testing/cli/har.ts';

const file = (name: string) => join(import.meta.dirname, name);

test.each([
  ['text-log/lab.mmd', 'text-log/good.log', 'text-log/bug.log', '"Page on-call doctor" is missing'],
  [
    'operator/notebook.mmd',
    'operator/good.audit.log.gz',
    'operator/bug.audit.log.gz',
    '"create Deployment" sent before',
  ],
])('%s passes --sure with %s, and violates with %s', async (diagram, good, bug, says) => {
  const check = (trace: string) => run('check', file(diagram), '--trace', file(trace), '--sure');
  expect((await check(good)).code).toBe(0);
  expect(await check(bug)).toMatchObject({ code: 1, output: expect.stringContaining(says) });
});

test.each([
  ['text-log/pharmacy.mmd', 'text-log/good.log', 'text-log/bad.log'],
  ['rule/lock-v2.mmd', 'rule/good.jsonl', 'rule/bad.jsonl'],
])('from-readme/%s passes %s, and violates with %s', async (diagram, ...logs) => {
  const codes = [];
  for (const log of logs)
    codes.push((await run('check', file(`from-readme/${diagram}`), '--trace', file(`from-readme/${log}`))).code);
  expect(codes).toEqual([0, 1]);
});

test("JUnit quotes a control plane's event in its own words", async () => {
  const folder = mkdtempSync(join(tmpdir(), 'asdrawn-newcomer-'));
  const events = [
    ['kubectl', 'API server', 'create replicaset'],
    ['ReplicaSet controller', 'API server', 'create pod'],
    ['Scheduler', 'API server', 'bind pod'],
    ['Kubelet', 'API server', 'update status', 'Running'],
    ['Kubelet', 'Container runtime', 'start container'],
  ].map(([from, to, message, phase], at) => ({
    from,
    to,
    message,
    phase,
    replicaset: 'web',
    ...(at > 0 && { pod: 'web-1' }),
  }));
  const [trace, junit] = [join(folder, 'trace.json'), join(folder, 'junit.xml')];
  writeFileSync(trace, JSON.stringify(events));
  await run('check', 'docs/examples/first-plane/replicas.mmd', '--trace', trace, '--junit', junit);
  const report = readFileSync(junit, 'utf8');
  rmSync(folder, { recursive: true });
  expect(report).toMatch(/event: [^;]*; [\w ]+: (update status|start container)&/);
});

test('bind says to review a binding that cannot pass yet', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'asdrawn-newcomer-'));
  const out = join(folder, 'lab.bindings.yaml');
  const { output } = await run(
    'bind',
    file('text-log/lab.mmd'),
    '--trace',
    file('text-log/good.log'),
    '--force',
    '--out',
    out,
  );
  rmSync(folder, { recursive: true });
  expect(output).toMatch(/^next: to see one run .* review .* --binding /m);
});
