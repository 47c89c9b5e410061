// A diagram that the fixed scenario or a short search does not exercise gets the operation that starts its flow.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { runProgram } from '../../harness/cli/index.ts';
import { loadSpecs } from '../../harness/cli/input/specs.ts';
import { withExercises } from '../../harness/control-plane/cli/conformance/exercise.ts';
import { playScenario, type Run } from '../../harness/control-plane/cli/conformance/run.ts';
import { PLAIN_START, type SystemUnderTest } from '../../harness/control-plane/scenario-runner/index.ts';
import { exercisesFor, fuzz } from '../../harness/control-plane/scenario-search/index.ts';
import { KINDS, SITUATIONS, stepsOf, USUAL_SIZE } from '../../harness/sources/kubernetes/situations/index.ts';
import type { TraceEvent } from '../../harness/index.ts';
import { captureIo } from '../../harness/testing/index.ts';
import { system } from '../../reference-impl/simulation/index.ts';
import { simulate } from './testing/simulation.ts';

const folder = mkdtempSync(join(tmpdir(), 'asdrawn-'));
afterAll(() => {
  rmSync(folder, { recursive: true });
});

function diagram(name: string, arrow: string, match: string): string {
  writeFileSync(join(folder, `${name}.mmd`), `sequenceDiagram\n${arrow}: it\n`);
  writeFileSync(join(folder, `${name}.bindings.yaml`), `messages:\n  it: ${match}\n`);
  return join(folder, `${name}.mmd`);
}

const CRASH = diagram('crash', 'Docker-)Kubelet', '{ match: ContainerDied, when: process.exit.code == 137 }');
const ROLLOUT = diagram('rollout', 'User->>ApiServer', 'PATCH /apis/apps/v1/namespaces/*/deployments/*');
const SIMULATION = ['--system', resolve('reference-impl/simulation/index.ts')];

async function cli(...args: string[]) {
  const io = captureIo();
  return { code: await runProgram(io, args, '0'), out: io.printed() + io.complained() };
}

const WITH_CAUSES = SITUATIONS.flatMap((situation) =>
  KINDS.map((kind) => ({ situation, kind, causes: situation.production?.causes?.[kind] ?? [] })),
).filter(({ causes }) => causes.length > 0);

test.each(WITH_CAUSES)(
  '$situation.id causes the events that its row lists for a $kind',
  async ({ situation, kind, causes }) => {
    const steps = stepsOf({ kind, actions: [situation] }, USUAL_SIZE)!;
    const outline = ({ from, to, label }: TraceEvent): string =>
      `${from} ${to} ${label.replace(/(pods|replicasets|deployments|nodes)\/[^/]+/, '$1/NAME')}`;
    const { events } = await simulate(steps);
    expect(events.map(({ event }) => outline(event))).toEqual(expect.arrayContaining(causes.map(outline)));
  },
);

test('conformance adds a rollout, and kills a real container', async () => {
  const result = await cli('conformance', CRASH, ROLLOUT, '--system', 'reference-impl/system.ts');
  expect(result).toEqual({ code: 0, out: expect.stringContaining('2 conform') });
}, 60_000);

test('conformance adds nothing above its level, or to a scenario of the user', async () => {
  const low = await cli('conformance', ROLLOUT, ...SIMULATION, '--level', 'pod');
  const own = await cli('conformance', ROLLOUT, ...SIMULATION, '--scenario', 'specs/pod.scenario.json');
  expect(low).toEqual({
    code: 4,
    out: expect.stringContaining('needs a rollout of a Deployment, which is above the level pod'),
  });
  expect(own.code).toBe(4);
});

test('an operation that the API rejects is named, and the others are still played', async () => {
  const rejecting: SystemUnderTest = {
    ...system,
    start: async (start) => {
      const running = await system.start(start);
      const send = running.fetch!.bind(running);
      running.fetch = async (url, init) =>
        init.method === 'PATCH' ? new Response('{}', { status: 405 }) : send(url, init);
      return running;
    },
  };
  const options = { level: 'kubernetes' } as const;
  const { signal } = new AbortController();
  const loaded = await loadSpecs([ROLLOUT, CRASH], {});
  const fixed = await playScenario(rejecting, { name: 'none', start: PLAIN_START, steps: [] }, options, signal);
  const run = (await withExercises({ system: rejecting, loaded, options }, fixed as Run, signal)) as Run;
  expect([...run.lacks!.values()]).toEqual([
    expect.stringMatching(/^a rollout of a Deployment, which .* PATCH .* 405/),
    undefined,
  ]);
  expect(run.played.firedFaults).toHaveLength(1);
});

test('fuzz ends with the operations that its runs did not have, or names the one that it cannot perform', async () => {
  const contracts = (await loadSpecs([ROLLOUT, CRASH], {})).specs.map(({ contract }) => contract);
  expect(await fuzz({ contracts, system, runs: 1 })).toMatchObject({ outcome: 'conforms', explored: { runs: 3 } });
  for (const limited of [{ system, faults: false }, { system: { name: 'real', start: system.start.bind(system) } }]) {
    const { outcome, notChecked } = await fuzz({ contracts, runs: 1, ...limited });
    expect(outcome).toBe('vacuous');
    expect(notChecked!.at(-1)!.needs).toEqual([expect.stringMatching(/^a crash in a Deployment, which/)]);
  }
});

test('a crash in the middle of a diagram is played too', async () => {
  const file = join(folder, 'later.mmd');
  const start = 'Kubelet->>Docker: start the container\n';
  writeFileSync(
    file,
    `sequenceDiagram\nScheduler->>ApiServer: bind the Pod\n${start}Docker-)Kubelet: the container crashes\n`,
  );
  expect(await cli('conformance', file, ...SIMULATION)).toEqual({
    code: 0,
    out: expect.stringContaining('3 of 3 arrows'),
  });
});

test('a pod is deleted by force only for a diagram that says so', async () => {
  const file = join(folder, 'forced.mmd');
  const operationsFor = async (label: string) => {
    writeFileSync(file, `sequenceDiagram\nkubectl->>API server: ${label}\nAPI server->>etcd: remove Pod\n`);
    const { specs } = await loadSpecs([file], { vocabulary: true });
    return exercisesFor(specs[0]!.contract).map(({ operation }) => operation);
  };
  expect(await operationsFor('delete Pod')).toEqual(['deleting a pod of a Deployment', 'deleting a bare pod']);
  expect(await operationsFor('delete Pod --force')).toEqual(['deleting a Deployment or its pod by force']);
  expect((await cli('conformance', file, ...SIMULATION)).code).toBe(0);
});

test('the lifecycle diagrams are checked only if their folder is named', async () => {
  const count = async (...paths: string[]) =>
    (await loadSpecs(paths, {})).diagrams.filter(({ file }) => file.includes('lifecycle')).length;
  expect([await count('specs'), await count('specs', 'specs/lifecycle/')]).toEqual([0, 5]);
});
