// The scenarios that are listed: every window against every outside event, and every bound.
import { beforeAll, describe, expect, test } from '@jest/globals';
import { failedInvariant, quotedHits, scenarioLines } from '../../harness/control-plane/cli/scenario-view.ts';
import { readScenario, type Scenario, type Step } from '../../harness/control-plane/scenario-runner/index.ts';
import { createTarget, fuzz, runScenario } from '../../harness/control-plane/scenario-search/index.ts';
import { boundScenarios } from '../../harness/control-plane/scenario-search/bounds.ts';
import { onOneNode } from '../../harness/control-plane/scenario-search/openings.ts';
import type { Enumerated } from '../../harness/control-plane/scenario-search/target.ts';
import { system } from '../../reference-impl/simulation/index.ts';
import { failedProperties } from './testing/simulation.ts';

const target = createTarget({ contracts: [], system });
const has = ({ steps }: Scenario, fields: object): boolean =>
  steps.some((step) => Object.entries(fields).every(([key, value]) => Reflect.get(step, key) === value));

async function listed(options = {}): Promise<Enumerated<Scenario>[]> {
  const all: Enumerated<Scenario>[] = [];
  for await (const list of createTarget({ contracts: [], system, ...options }).enumerate!())
    all.push(...(list as Enumerated<Scenario>[]));
  return all;
}

describe('windows', () => {
  let all: Enumerated<Scenario>[];
  let firstRank: Enumerated<Scenario>[];
  const find = (window: string, ...fields: object[]): Scenario =>
    firstRank.find((one) => one.window?.endsWith(window) && fields.every((step) => has(one.scenario, step)))!.scenario;
  beforeAll(async () => {
    all = await listed();
    firstRank = all.filter(({ rank }) => rank === 0);
  }, 60_000);

  test('are valid scenarios, and the first rank fits in three fifths of the default runs', () => {
    const scenarios = all.map(({ scenario }) => scenario);
    expect(scenarios.map((one) => readScenario(JSON.stringify(one)))).toEqual(scenarios);
    expect(firstRank.length).toBeLessThanOrEqual(1_440);
  });

  test('include reads, writes, watches and calls to the runtime, also at a start and at a relist', () => {
    expect([...new Set(firstRank.map(({ window }) => window))]).toEqual(
      expect.arrayContaining([
        'Scheduler POST /api/v1/namespaces/default/pods/*/binding',
        'GarbageCollector GET /apis/apps/v1/namespaces/default/deployments/*',
        'Kubelet StopContainer',
        'Kubelet GET /api/v1/pods at the start of the kubelet',
        'Scheduler GET /api/v1/pods at a relist of the scheduler',
        'DeploymentController WATCH /apis/apps/v1/replicasets at the start of the deployment-controller',
      ]),
    );
  });

  test.each([{ do: 'delete' }, { fault: 'container-exit-now' }, { fault: 'node-failure-now' }])(
    'each meet %j in the first rank',
    (event) => {
      const windows = (list: Enumerated<Scenario>[]) => new Set(list.flatMap(({ window }) => window ?? []));
      expect(windows(firstRank.filter(({ scenario }) => has(scenario, event)))).toEqual(windows(all));
    },
  );

  test('hold their request or its reply while the outside event happens', async () => {
    const tainting = firstRank.filter(({ window, scenario }) => window !== undefined && has(scenario, { taint: true }));
    for (const { window, scenario } of tainting) {
      const { trace, hits } = await target.play(scenario);
      const events = trace.events.map(({ event }) => event);
      const request = hits![0]!.event;
      const taint = events.find(({ from, label }) => from === 'User' && label.startsWith('PATCH /api/v1/nodes'))!;
      const waitedMs = taint.time! - request.time!;
      expect([window, request.from, waitedMs > 0 && waitedMs < 1_000]).toEqual([window, window!.split(' ')[0], true]);
      if (has(scenario, { fails: true }))
        expect(events.find(({ replyTo, seq }) => replyTo === request.id && seq > taint.seq)?.status).toBe(500);
    }
  }, 120_000);

  test('each fail once with no outside event, in the first rank', () => {
    const failing = firstRank.filter(
      ({ scenario }) => has(scenario, { fails: true }) && scenario.steps.at(-2)!.do === 'wait',
    );
    expect(new Set(failing.map(({ window }) => window))).toEqual(new Set(all.flatMap(({ window }) => window ?? [])));
  });

  test.each([
    ['released-room-wakes-nobody', 'replicas-running', () => find('/binding', { fails: true }, { taint: true })],
    [
      'exit-during-container-list-lost',
      'containers-match',
      () => find('ListContainers at the start of the kubelet', { fault: 'container-exit-now' }),
    ],
  ])('include one in which %s breaks %s', async (mutant, invariant, scenario) => {
    expect(await failedProperties([], scenario(), [mutant])).toContain(invariant);
    expect(await failedProperties([], scenario(), [])).toEqual([]);
  });

  test('are counted in the result, as far as they were played', async () => {
    const { windows } = (await fuzz({ contracts: [], system, runs: 45, replicasMax: 3 })).explored;
    expect(windows!.total).toBe(new Set(all.flatMap(({ window }) => window ?? [])).size);
    expect(windows!.played).toBeGreaterThan(0);
    expect(windows!.scenarios.played).toBeLessThanOrEqual(11);
  }, 60_000);
});

describe('bounds', () => {
  test.each([
    ['revisions', 13, { restart: true }],
    ['restarts of a container', 11, { fault: 'container-exit-now' }],
    ['failed requests in a row', 16, { component: 'scheduler', times: 16 }],
  ])('take %s to %i, and the reference passes', async (name, value, step) => {
    const run = await runScenario(
      target,
      [],
      boundScenarios().find((one) => has(one, step)),
    );
    expect([run.findings, run.samples.find(([own]) => own === name)]).toEqual([[], [name, value]]);
  });

  test('stay within the limits that the user sets', async () => {
    const scenarios = (await listed({ replicasMax: 10, nodesMax: 2 })).map(({ scenario }) => scenario);
    const replicas = scenarios.flatMap(({ steps }) => steps.map((step) => Number(Reflect.get(step, 'replicas') ?? 0)));
    expect([Math.max(...replicas), Math.max(...scenarios.map(({ start }) => start.nodes))]).toEqual([10, 1]);
  }, 60_000);
});

describe('a fault', () => {
  const CREATE: Step = { do: 'create', kind: 'pod', name: 'bare' };
  const FAIL: Step = { do: 'fault', fault: 'fail-request', component: 'scheduler', status: 500, skip: 1 };

  test('is named by the request that it has hit, or else by its position', async () => {
    const scenario = onOneNode([FAIL, CREATE, { ...FAIL, skip: 50 }]);
    const { trace, hits } = await target.play(scenario);
    const [, hit, , missed] = scenarioLines(scenario, quotedHits(hits!, trace));
    expect(hit).toMatch(/the scheduler sees "POST \S+\/pods\/bare\/binding" \(simulation:\d+\) fail before/);
    expect(missed).toMatch(/sees request 51 from here fail/);
  });

  test("adds its request to a failure's excerpt, unless that came after the failure", async () => {
    const { trace, hits } = await target.play(onOneNode([FAIL, CREATE]));
    const excerpt = (index: number) =>
      failedInvariant({ name: 'n', message: 'm', events: [trace.events.at(index)!.event] }, trace, hits).events!;
    expect(excerpt(-1).map(({ label }) => label.split('/').at(-1))).toEqual(['binding', expect.any(String)]);
    expect(excerpt(0)).toHaveLength(1);
  });

  test.each([
    [{ fault: 'hold', channel: 'store', request: 'StartContainer', ms: 1 }, /channel: expected one of/],
    [{ fault: 'hold', channel: 'kubelet.reply', request: 'get pods', ms: 1 }, /request: expected a call such as/],
    [{ fault: 'hold', channel: 'kubelet.reply', request: 'StartContainer', ms: 1, fails: true }, /cannot be lost/],
    [{ fault: 'hold', channel: 'kubelet.reply', request: 'WATCH /api/v1/pods', ms: 1, fails: true }, /cannot be lost/],
    [{ fault: 'restart-now', component: 'kubelet', skip: 2 }, /skip: expected 0, because/],
  ])('%j is refused', (fault, message) => {
    expect(readScenario(JSON.stringify({ name: 'n', steps: [{ do: 'fault', ...fault }] }))).toMatch(message);
  });
});
