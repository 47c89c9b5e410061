// The grid finds the bugs of a plane that was written from the diagrams alone, and false diagrams of the reference.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { afterAll, expect, test } from '@jest/globals';
import request from 'supertest';
import { runProgram } from '../../harness/cli/index.ts';
import { PLAIN_START } from '../../harness/control-plane/scenario-runner/index.ts';
import { captureIo, isDeepRun } from '../../harness/testing/index.ts';
import { startCluster } from '../../reference-impl/cluster.ts';
import { testsTogether } from './testing/together.ts';

const together = testsTogether();
const DOCUMENTS = ['000_6dc9fe06d0437852.txt', '001_ef5865ad6cc79525.txt'].map((name) =>
  join('docs/examples/kubernetes-documents', name),
);
const SETS = [...DOCUMENTS, '--diagram=k8s-event-seq-complicate.md'];
const SHORT = isDeepRun ? [] : ['--quick', '--fuzz=1', '--slow=40ms', '--quiet-period=100ms'];
const folder = mkdtempSync(join(tmpdir(), 'grid-'));
afterAll(() => {
  rmSync(folder, { recursive: true });
});

async function cli(...args: string[]) {
  const io = captureIo();
  return { code: await runProgram(io, args, '0'), out: io.complained() + io.printed() };
}

const result = (code: number, out: RegExp) => ({ code, out: expect.stringMatching(out) });
const replay = (out: string) => cli(.../replay: .*? (conformance .*)/.exec(out)![1]!.split(' '));

async function withPlane(bug: string, use: (grid: typeof cli) => Promise<void>) {
  const plane = spawn(process.execPath, ['tests/control-plane/testdata/express-plane.mjs'], {
    env: { PORT: '0', JITTER_MS: '0', BUG: bug },
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  try {
    const [url] = (await once(createInterface({ input: plane.stdout }), 'line')) as [string];
    await use((...args) => cli('conformance', ...args, '--grid', '--target', url, '--endpoint', url));
  } finally {
    plane.kill();
  }
}

together('the correct plane passes', () =>
  withPlane('', async (grid) => {
    expect(await grid(...DOCUMENTS, ...SHORT)).toEqual(result(0, /16 of 16.*33 of 33.*16 of 16/s));
  }),
);

for (const [bug, smallest] of [
  ['one-short', /line 28 creates pods.*smallest failure: creating a ReplicaSet, replicas: 4, no delays/s],
  ['impatient-kubelet', /smallest failure: creating a ReplicaSet, replicas: 1, slow Docker → Kubelet/],
] as const)
  together(`${bug} is reported with its smallest scenario, which fails again`, () =>
    withPlane(bug, async (grid) => {
      const found = await grid(...SETS, ...SHORT, '--wait-timeout=2s');
      // Other scenarios have reached the deletions, and a wrong count is no fault of one pod.
      expect(found.out).not.toMatch(/never seen|violates .*\(\d+ conform\)/);
      expect(found).toEqual(result(1, smallest));
      expect(await replay(found.out)).toEqual(result(1, smallest));
    }),
  );

together('the report marks the loop that has the wrong count', () =>
  withPlane('scale-down-creates', async (grid) => {
    const file = join(folder, 'count.html');
    await grid(...SETS, '--replay=replicaset=2,down=1', '--wait-timeout=1s', '--html', file);
    const [loop] = /<g class="loop"[^>]*data-mark="bad">.*?<\/g>/s.exec(readFileSync(file, 'utf8')) ?? [];
    expect(loop).toMatch(/>asked for 2 → 1 pod, created \d, deleted \d</);
  }),
);

together('an annotation is on the line that the report marks for a wrong count', () =>
  withPlane('one-short', async (grid) => {
    const [html, sarif] = [join(folder, 'short.html'), join(folder, 'short.sarif')];
    const reports = ['--html', html, '--sarif', sarif, '--github'];
    const { out } = await grid(...SETS, '--replay=replicaset=4', '--wait-timeout=1s', ...reports);
    const marked = /<ul class="causes".*?\.txt:(\d+)</s.exec(readFileSync(html, 'utf8'))?.[1];
    const annotated = /^::error file=[^,]+,line=(\d+)/m.exec(out)?.[1];
    const located = /"startLine": ?(\d+)/.exec(readFileSync(sarif, 'utf8'))?.[1];
    expect([marked, annotated, located]).toEqual(['28', '28', '28']);
  }),
);

together('a scale that is recorded as a second creation is named, and no arrow is missing', () =>
  withPlane('scale-as-create', async (grid) => {
    const own = join(folder, 'replicas.mmd');
    writeFileSync(own, `sequenceDiagram\nkubectl->>API server: Create ReplicaSet\n${CONTROLLER}: create Pod\n`);
    for (const diagram of [SETS, [own]]) {
      const found = await grid(...diagram, '--replay=replicaset=2,down=1', '--wait-timeout=1s');
      expect(found).toEqual(result(1, /"Create ReplicaSet.* happened again for an object that exists/));
      expect(found.out).not.toMatch(/is missing|never happened/);
    }
  }),
);

together('a fault of scaling does not fail the creation that shares its object', () =>
  withPlane('scale-down-creates', async (grid) => {
    const found = await grid(...SETS, ...SHORT, '--wait-timeout=1s');
    expect(found).toEqual(result(1, /smallest failure: scaling a ReplicaSet down, replicas: 1 → 0/));
  }),
);

for (const [bug, square, output] of [
  ['reply-before-persist', 'replicaset=1', /out of order/],
  ['bind-not-stored', 'pod', /"write"/],
  ['delete-not-stored', 'replicaset=1,down=0', /"Delete Pod object/],
  ['third-never-scheduled', 'replicaset=3', /"Notify Pod change/],
  ['started-twice', 'replicaset=5', /one-container/],
  [
    'scale-down-creates',
    'replicaset=2,down=1',
    isDeepRun ? /then 0 pods.*ends with 2/ : /ends with 3|Desired replicas/,
  ],
] as const)
  together(`${bug} violates`, () =>
    withPlane(bug, async (grid) => {
      const flags = isDeepRun ? [] : ['--replay', square, '--wait-timeout=1s'];
      expect(await grid(...DOCUMENTS, ...flags)).toEqual(result(1, output));
    }),
  );

async function onReference(name: string, ...lines: string[]) {
  const file = join(folder, name);
  writeFileSync(file, ['sequenceDiagram', ...lines, ''].join('\n'));
  const cluster = await startCluster(PLAIN_START);
  const urls = ['--target', cluster.apiUrl, '--endpoint', cluster.traceUrl];
  return cli('conformance', file, '--grid', '--quick', '--wait-timeout=3s', ...urls).finally(() => cluster.stop());
}

const CONTROLLER = 'ReplicaSet controller->>API server';

together('"at least 2 Pods" fails by URL on the reference', async () => {
  const lines = ['kubectl->>API server: create ReplicaSet', `${CONTROLLER}: create at least 2 Pods`];
  expect(await onReference('two.mmd', ...lines)).toEqual(result(1, /holds for 2, 3, 4 and 5 replicas, fails for 1 /));
});

together('one order of a race fails by URL on the reference, with a par that holds', async () => {
  const lines = [
    'kubectl->>API server: create ReplicaSet (replicas=1)',
    'kubectl->>API server: evict Pod',
    `${CONTROLLER}: create a replacement Pod`,
    'Kubelet->>API server: delete the Pod',
  ];
  expect(await onReference('race.mmd', ...lines)).toEqual(result(1, /both orders happen.*in place of lines 4 to 5/s));
});

test('the reference refuses invalid delays', async () => {
  const cluster = await startCluster(PLAIN_START);
  const statusOf = async (body: string) => (await request(cluster.traceUrl).put('/trace/delays').send(body)).status;
  const bodies = ['{"Docker":{"Kubelet":5}}', '{', '[]', '{"Docker":5}', '{"Docker":{"Kubelet":-1}}'];
  expect(await Promise.all(bodies.map(statusOf)).finally(() => cluster.stop())).toEqual([204, 400, 400, 400, 400]);
});
