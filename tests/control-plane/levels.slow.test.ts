import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { describe, expect, test } from '@jest/globals';
import { runProgram } from '../../harness/cli/index.ts';
import { captureIo } from '../../harness/testing/index.ts';

const hasPython = spawnSync('python3', ['-c', 'import sys; assert sys.version_info >= (3, 15)']).status === 0;
const FILES = ['pods.py', 'workloads.py'] as const;
const source = (file: string): string => readFileSync(join('tests/control-plane/testing/drawn-plane', file), 'utf8');

type Edit = readonly [before: string, after: string];

async function cli(...args: string[]) {
  const io = captureIo();
  return { code: await runProgram(io, args, '0'), out: io.printed() + io.complained() };
}

/** Starts a copy of the plane with one edit, and runs `conformance` on it with each list of flags in turn. */
async function conformance(file: string, runs: readonly string[], [before, after]: Edit = ['', '']) {
  const folder = mkdtempSync(join(tmpdir(), 'drawn-plane-'));
  expect(FILES.map(source).join()).toContain(before);
  for (const one of FILES) writeFileSync(join(folder, one), source(one).replace(before, after));
  const plane = spawn('python3', ['-B', join(folder, file)], { stdio: ['ignore', 'pipe', 'ignore'] });
  try {
    const [url] = (await once(createInterface({ input: plane.stdout }), 'line')) as [string];
    const target = ['--target', url, '--endpoint', url, '--quiet-period', '20ms', '--wait-timeout', '200ms'];
    const results = [];
    for (const flags of runs) results.push(await cli('conformance', ...target, ...flags.split(' ')));
    return results;
  } finally {
    plane.kill();
    rmSync(folder, { recursive: true });
  }
}

const result = (code: number, pattern: RegExp) => ({ code, out: expect.stringMatching(pattern) });

(hasPython ? describe : describe.skip)(
  'a control plane that does exactly what is drawn (needs python3 3.15 or later on PATH)',
  () => {
    test('passes the level pod in under 150 lines, twice in one process, and learns what the next level needs', async () => {
      const next = /^levels that pass: pod; --level replicaset needs a ReplicaSet controller/m;
      expect(source('pods.py').split('\n').length).toBeLessThan(150);
      expect(await conformance('pods.py', ['--level pod', '--level pod', '--level deployment'])).toEqual([
        result(0, next),
        result(0, /16 of 16 arrows checked; the flow ran 3 times/),
        result(2, next),
      ]);
    }, 60_000);

    test('passes every level but kubernetes, in at most 12 lines', async () => {
      const [drawn, whole] = await conformance('workloads.py', ['--level deployment', '--level kubernetes']);
      expect(drawn).toEqual(result(0, /4 diagrams: 4 conform/));
      // It sends every arrow as drawn.
      expect(drawn!.out).not.toContain('≠');
      expect(drawn!.out.trimEnd().split('\n').length).toBeLessThanOrEqual(12);
      expect(whole).toEqual(
        result(2, /^levels that pass: pod, replicaset, deployment; --level kubernetes needs names/m),
      );
    }, 60_000);

    test('gets no note that a listed optional attribute is mistyped, or that the drawn form makes a binding stale', async () => {
      expect(await conformance('workloads.py', ['--level replicaset --verbose'])).toEqual([
        result(0, /^(?![^]*(?:note: `k8s\.replicas|is stale))[^]*needs k8s\.replicas\.desired/),
      ]);
    }, 60_000);

    test('fails the short fuzz, but not the fixed scenario, if it creates at most three pods at once', async () => {
      const edit: Edit = ['spec["replicas"] - len(names)', 'min(3, spec["replicas"] - len(names))'];
      expect(await conformance('workloads.py', ['--level replicaset', '--level replicaset --fuzz 10'], edit)).toEqual([
        result(0, /2 conform/),
        result(3, /^(?![^]*--max-wait)[^]*4 desired, 3 existing[^]*^replay: .* --fuzz 10/m),
      ]);
    }, 120_000);

    const run = '    reply(record("Kubelet", "Docker", "call", "docker run", about))\n';
    const notifyKubelet = '    notify("ApiServer", "Kubelet", "pods", about)\n';
    const assign = '    assign_node(name, about)\n';
    const store = '    write(request, f"PUT /registry/pods/default/{name}")\n';
    const report = '    report_running(name, about)\n';

    test.each<[string, Edit, RegExp]>([
      [
        'replies before it stores',
        [`${store}    reply(request, 201)\n`, `    reply(request, 201)\n${store}`],
        /sent before "write"/,
      ],
      [
        'notifies the kubelet before the binding',
        [assign + notifyKubelet, notifyKubelet + assign],
        /"watch \(bound pod\)"/,
      ],
      ['binds twice', [assign, assign + assign], /"bind pod"/],
      ['reports a pod before it runs', [run + report, report + run], /running before its container was started/],
      ['starts two containers', [run, run + run], /one-container|"docker run"/],
      ['starts a container that it never created', ['"docker run"', '"StartContainer"'], /"docker run"/],
      [
        'binds with another request',
        ['f"PATCH {PODS}/{name}/status", about)', 'f"PUT {PODS}/{name}/node", about)'],
        /wanted label is "POST \S+\/binding", and the nearest one sent is "PUT \S+\/node"/,
      ],
    ])(
      'fails the level pod if it %s',
      async (_, edit, message) => {
        const [failed] = await conformance('pods.py', ['--level pod'], edit);
        expect(failed).toEqual(result(1, message));
        expect(failed!.out).toMatch(/^no level passes yet; --level pod needs/m);
      },
      60_000,
    );

    const list = '    reply(record("ReplicaSetController", "ApiServer", "call", label, about, parent=job["id"]))\n';
    test.each<[string, Edit, number, RegExp]>([
      ['does not list the pods', [list, ''], 1, /"List Pods/],
      ['lists with another selector', ["app={replicaset['metadata']['name']}", 'app=other'], 1, /selector-matches/],
      [
        'creates one pod too many',
        ['spec["replicas"] - len(names)', 'spec["replicas"] + 1 - len(names)'],
        3,
        /expected 3 pods, 3 Running; found 4/,
      ],
      ['never scales down', ['names[spec["replicas"] :]', '[]'], 3, /expected 1 pods, 1 Running; found 5/],
      [
        'deletes a pod without etcd',
        ['        write(request, f"DELETE /registry/pods/default/{name}")\n', ''],
        1,
        /"Delete Pod object/,
      ],
      [
        'stores a ReplicaSet under another key',
        ['/registry/apps/', '/registry/extensions/'],
        1,
        /nearest one sent is "PUT \/registry\/extensions/,
      ],
      [
        'has the scheduler notify the kubelet',
        ['notify("Etcd", "Kubelet"', 'notify("Scheduler", "Kubelet"'],
        1,
        /"Notify Pod change/,
      ],
    ])(
      'passes only the level pod if it %s',
      async (_, edit, code, message) => {
        const [failed] = await conformance('workloads.py', ['--level replicaset'], edit);
        expect(failed).toEqual(result(code, message));
        expect(failed!.out).toMatch(/^levels that pass: pod; --level replicaset needs/m);
      },
      60_000,
    );
  },
);

test('a scenario with a step above the level is refused', async () => {
  const flags = ['--system', 'reference-impl/simulation/index.ts', '--scenario', 'specs/replicaset.scenario.json'];
  expect(await cli('conformance', ...flags, '--level', 'pod')).toEqual(result(2, /steps\[6\] is above the level pod/));
});
