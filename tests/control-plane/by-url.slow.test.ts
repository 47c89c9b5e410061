/** A control plane gets the same checks by URL as through a module. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import request from 'supertest';
import { runProgram } from '../../harness/cli/index.ts';
import { PLAIN_START, type Scenario } from '../../harness/control-plane/scenario-runner/index.ts';
import { captureIo, isDeepRun } from '../../harness/testing/index.ts';
import { deploymentNamed, DEPLOYMENTS, PODS } from '../../reference-impl/apiserver/testing/test-server.ts';
import { startCluster, type Cluster } from '../../reference-impl/cluster.ts';
import { MUTANTS } from '../../reference-impl/mutants.ts';
import { waitUntil } from '../../reference-impl/testing/index.ts';

const TIMEOUT_MS = 120_000;
const DEFAULT = JSON.parse(readFileSync('specs/conformance.scenario.json', 'utf8')) as Scenario;
const SMALL = {
  name: 'small',
  probesApi: true,
  steps: [
    { do: 'create', kind: 'pod', name: 'bare' },
    { do: 'create', kind: 'replicaset', name: 'shop', replicas: 2 },
    { do: 'create', kind: 'deployment', name: 'front' },
    { do: 'settle' },
    { do: 'delete', kind: 'pod', name: 'bare' },
    { do: 'settle' },
  ],
};
const folder = mkdtempSync(join(tmpdir(), 'by-url-'));
afterAll(() => {
  rmSync(folder, { recursive: true });
});

async function cli(...args: string[]) {
  const io = captureIo();
  return { code: await runProgram(io, args, '0'), out: io.complained() + io.printed() };
}

function written(name: string, content: unknown) {
  writeFileSync(join(folder, name), typeof content === 'string' ? content : JSON.stringify(content));
  return join(folder, name);
}

async function withCluster(mutants: string[], use: (cluster: Cluster) => Promise<void>) {
  const cluster = await startCluster({ ...PLAIN_START, mutants });
  await use(cluster).finally(() => cluster.stop());
}

const conformance = ({ apiUrl, traceUrl }: Cluster, scenario: object, ...flags: string[]) =>
  cli(
    'conformance',
    ...['--target', apiUrl, '--endpoint', traceUrl, '--quiet-period=100ms'],
    ...['--scenario', written('scenario.json', scenario), ...flags],
  );
const check = ({ traceUrl }: Cluster, ...args: string[]) =>
  cli('check', ...args, '--endpoint', traceUrl, '--quiet-period=100ms');
const result = (code: number, out: RegExp) => ({ code, out: expect.stringMatching(out) });

test(
  'a correct target passes the API rules, and each skipped check is named',
  () =>
    withCluster([], async (cluster) => {
      const { code, out } = await conformance(cluster, SMALL, '--verbose');
      expect({ code, out }).toEqual(result(0, /^ {2}api-rules$/m));
      expect(out).toMatch(/^ {2}recreate-exclusive \(not put to the test\)$/m);
      expect(out.match(/^not checked: .*/gm)).toEqual([
        'not checked: containers-match, which needs access to the container runtime, through --system',
      ]);
      const checked = await check(cluster);
      expect(checked).toEqual(
        result(0, /hold +\d+ invariants, in the trace[^]*not checked: \d+ rules that need .*`conformance`/),
      );
      // A declared difference takes a second line for what was sent.
      expect(checked.out.trimEnd().split(/\n(?! +sent )/u).length).toBeLessThanOrEqual(20);
      // A streamed trace is checked without the requests of the API rules too.
      const served = (await (await fetch(`${cluster.traceUrl}/trace`)).text()) + `${' '.repeat(2 ** 16)}\n`.repeat(64);
      expect(served).toContain('asdrawn-probe-');
      expect(await cli('check', 'specs', '--trace', written('probed.ndjson', served), '--partial')).toEqual(
        result(0, /hold +\d+ invariants, in the trace/),
      );
    }),
  TIMEOUT_MS,
);

test(
  'a broken API rule is stated in words, and its pods are removed',
  () =>
    withCluster(['accept-stale-update'], async (cluster) => {
      expect(await conformance(cluster, { ...SMALL, steps: SMALL.steps.slice(0, 1) })).toEqual(
        result(1, /failed invariant api-rules: .*the status is 200 OK, but should be 409 Conflict\n/),
      );
      expect((await request(cluster.apiUrl).get('/api/v1/pods')).body.items).toEqual([]);
      await request(cluster.apiUrl)
        .post('/api/v1/namespaces')
        .send({ metadata: { name: 'mine' } });
      const { out } = await conformance(
        cluster,
        { ...SMALL, steps: [SMALL.steps[0], { do: 'settle' }] },
        '--namespace=mine',
        '--verbose',
      );
      expect(out).toContain('not checked: api-rules, which needs a namespace of its own');
    }),
  TIMEOUT_MS,
);

test(
  "check finds a broken invariant at the endpoint and in a saved trace of any size, but not for a user's own diagram",
  () =>
    withCluster(['delete-event-old-version'], async (cluster) => {
      const [saved, failure] = [join(folder, 'run.ndjson'), result(1, /^✗ failed invariant watch-versions/)];
      expect(await conformance(cluster, SMALL, '--save-trace', saved)).toEqual(failure);
      expect(await check(cluster)).toEqual(failure);
      expect(await check(cluster, 'specs/pod-deletion')).toEqual(failure);
      expect(await cli('check', 'specs', '--trace', saved)).toEqual(failure);
      const padding = `${' '.repeat(2 ** 16)}\n`.repeat(2 ** 10);
      const large = written('large.ndjson', readFileSync(saved, 'utf8') + padding);
      expect(await cli('check', 'specs', '--trace', large)).toEqual(failure);
      const own = written('own.mmd', 'sequenceDiagram\nKubelet->>Docker: StopContainer\n');
      expect(await check(cluster, own)).toEqual({ code: 0, out: expect.not.stringContaining('invariant') });
      expect(await conformance(cluster, SMALL, '--save-trace', own)).toEqual(result(2, /CLI109/));
    }),
  TIMEOUT_MS,
);

test(
  'check does not say that a pod was created before its ReplicaSet',
  () =>
    withCluster(['create-one-too-many'], async (cluster) => {
      await conformance(cluster, SMALL, '--wait-timeout=2s');
      const { code, out } = await check(cluster, '--verbose');
      expect({ code, out }).toEqual(result(1, /^✗ failed invariant replicas-bounded/));
      expect(out).not.toContain('before "Create ReplicaSet');
    }),
  TIMEOUT_MS,
);

test(
  'check assumes nothing about the settings of objects that a user made',
  () =>
    withCluster([], async (cluster) => {
      const api = request(cluster.apiUrl);
      const countOf = async (path: string, pattern: RegExp) => (await api.get(path)).text.match(pattern)?.length ?? 0;
      const web = deploymentNamed('web') as { spec: object };
      const pod = {
        metadata: { name: 'web' },
        spec: { terminationGracePeriodSeconds: 7, containers: [{ name: 'a', image: 'pause' }] },
      };
      await api.post('/api/v1/namespaces').send({ metadata: { name: 'other' } });
      for (const path of [PODS, '/api/v1/namespaces/other/pods']) await api.post(path).send(pod).expect(201);
      await api
        .post(DEPLOYMENTS)
        .send({ ...web, spec: { ...web.spec, revisionHistoryLimit: 0, strategy: { type: 'Recreate' } } });
      await waitUntil(async () => (await countOf('/api/v1/pods', /"Running"/g)) === 3, 20_000);
      await api.delete(`${PODS}/web?gracePeriodSeconds=3`).expect(200);
      const template = { metadata: { annotations: { again: 'yes' } } };
      await api
        .patch(`${DEPLOYMENTS}/web`)
        .type('application/merge-patch+json')
        .send(JSON.stringify({ spec: { template } }));
      await waitUntil(async () => (await countOf('/apis/apps/v1/replicasets', /revision":"1"/g)) === 0, 20_000);
      await waitUntil(async () => (await countOf('/api/v1/pods', /"Running"/g)) === 2, 20_000);
      expect(await check(cluster, 'specs/pod-deletion')).toEqual(result(0, /hold +\d+ invariants/));
    }),
  TIMEOUT_MS,
);

/** In this scenario they have an effect only after a race, so two runs may differ. */
const RACY = [
  // Two writes must race. The simulation forces that in `fuzz.slow.test.ts`.
  'ignore-write-conflict',
  // No pod is evicted, but a status may stay stale after scaling down. `lifecycle-bugs.slow.test.ts` evicts one.
  'evicted-pod-not-replaced',
];

for (const { name } of isDeepRun ? MUTANTS.filter((one) => !RACY.includes(one.name)) : [])
  test(
    `${name} has the same result by --target as by --system`,
    () =>
      withCluster([name], async (cluster) => {
        const flags = ['--wait-timeout=4s', '--json'];
        const scenario = written('mutant.json', { ...DEFAULT, start: { mutants: [name] } });
        const bySystem = await cli(
          'conformance',
          '--system=reference-impl/system.ts',
          '--scenario',
          scenario,
          ...flags,
        );
        const byTarget = await conformance(cluster, DEFAULT, ...flags);
        expect(byTarget.code).toBe(bySystem.code);
        const checked = await check(cluster, '--verbose');
        const failed = [...byTarget.out.matchAll(/"name": "([a-z-]+)",\s*"message"/g)].map(
          ([, invariant]) => invariant!,
        );
        const cause = failed[0] ?? 'replicas-running';
        expect(checked.code === byTarget.code || new RegExp(`not checked: .*${cause}`).test(checked.out)).toBe(true);
      }),
    TIMEOUT_MS,
  );
