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
  ['with-rules', 'text-log/pharmacy.mmd', 'text-log/good.log', 'text-log/bad.log'],
  ['with-rules', 'rule/lock-v2.mmd', 'rule/good.jsonl', 'rule/bad.jsonl'],
  ['with-faults', 'text-log/reset.mmd', 'text-log/good.log', 'text-log/bad.log'],
  ['with-reads', 'text-log/upload.mmd', 'text-log/good.log', 'text-log/bug.log'],
])('%s/%s passes %s, and violates with %s', async (set, diagram, ...logs) => {
  const codes = [];
  for (const log of logs)
    codes.push((await run('check', file(`${set}/${diagram}`), '--trace', file(`${set}/${log}`))).code);
  expect(codes).toEqual([0, 1]);
});

test('a line without an ID is not said to belong to the failing run alone', async () => {
  const [diagram, log] = [file('with-reads/text-log/upload.mmd'), file('with-reads/text-log/bug.log')];
  expect((await run('check', diagram, '--trace', log)).output).toMatch(/idle connections +← only while a run fails/);
});

test('review counts the ID of a run that skips a branch', async () => {
  const [diagram, log] = [file('with-faults/text-log/reset.mmd'), file('with-faults/text-log/good.log')];
  const folder = mkdtempSync(join(tmpdir(), 'asdrawn-newcomer-'));
  const binding = join(folder, 'reset.bindings.yaml');
  await run('bind', diagram, '--trace', log, '--force', '--out', binding);
  const { output } = await run('review', diagram, '--trace', log, '--binding', binding);
  rmSync(folder, { recursive: true });
  expect(output).toMatch(/run=7f3a +3 values/);
});

test('the lines that are printed for overlapping runs separate them, and an accepted finding says so', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'asdrawn-newcomer-'));
  const check = (lines: string[], binding: string[]) => {
    writeFileSync(join(folder, 'job.mmd'), 'sequenceDiagram\nA-)B: submit\nB-)C: start\nC-)B: finish\n');
    writeFileSync(join(folder, 'job.bindings.yaml'), ['messages: { finish: { line: finish } }', ...binding].join('\n'));
    writeFileSync(join(folder, 'job.log'), lines.map((line, at) => `10:00:0${at} INFO ${line}\n`).join(''));
    return run('check', join(folder, 'job.mmd'), '--trace', join(folder, 'job.log'));
  };
  const jobs = ['submit', 'start', 'finish'].flatMap((step) => [`${step} job=ann`, `${step} job=bob`]);
  const printed = /add "(.*)" and "(.*)" to the binding/.exec((await check(jobs, [])).output)!.slice(1);
  expect((await check(jobs, printed)).code).toBe(0);
  expect((await check([...jobs.slice(0, 3), 'finish job=bob', 'start job=bob', 'finish job=ann'], printed)).code).toBe(
    1,
  );
  const alarmed = await check(
    [...jobs.slice(0, 5), 'finish job=bob failed'],
    [...printed, 'accept: { alarming-line: all }'],
  );
  rmSync(folder, { recursive: true });
  expect(alarmed).toMatchObject({ code: 0, output: expect.stringContaining('note: accepted: ') });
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
