// Each case takes a correct run of the simulation, and changes either its trace or what the steps asked for.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { beforeAll, describe, expect, test } from '@jest/globals';
import { fuzz } from '../../harness/control-plane/scenario-search/index.ts';
import { check, readTraceText, type Trace, type TraceEvent } from '../../harness/index.ts';
import {
  checkHistory,
  INVARIANT_TABLE,
  type RunningSystem,
  type Settings,
  type StartOptions,
  type Step,
} from '../../harness/control-plane/scenario-runner/index.ts';
import { system } from '../../reference-impl/simulation/index.ts';
import { loadAllContracts, simulate } from './testing/simulation.ts';

type Edit = (event: TraceEvent) => TraceEvent | undefined;

const SETTLE: Step = { do: 'settle' };
const [BARE, SHOP, FRONT] = [
  { kind: 'pod', name: 'bare' },
  { kind: 'replicaset', name: 'shop' },
  { kind: 'deployment', name: 'front' },
] as const;

const RUNS = {
  rollout: [{ do: 'create', ...FRONT, replicas: 4 }, SETTLE, { do: 'rollout', ...FRONT }, SETTLE],
  crashes: [
    { do: 'fault', fault: 'container-exit', ms: 100, times: 2, skip: 0 },
    { do: 'create', ...BARE },
    SETTLE,
    { do: 'delete', ...BARE },
    SETTLE,
    { do: 'create', ...BARE },
    SETTLE,
  ],
  outage: [
    { do: 'fault', fault: 'fail-request', component: 'scheduler', status: 429, times: 12, skip: 0 },
    { do: 'create', ...BARE },
    SETTLE,
  ],
  scaling: [{ do: 'create', ...SHOP, replicas: 3 }, SETTLE, { do: 'scale', ...SHOP, replicas: 2 }, SETTLE],
} satisfies Record<string, Step[]>;

const contracts = loadAllContracts();
const traces = new Map<string, Trace>();
beforeAll(async () => {
  for (const [name, steps] of Object.entries(RUNS)) traces.set(name, await simulate(steps));
}, 60_000);

const edited = (trace: Trace, edit: Edit): Trace => ({
  ...trace,
  events: trace.events.flatMap((sourced) => [edit(sourced.event) ?? []].flat().map((event) => ({ ...sourced, event }))),
});

/** Changes one attribute in the events that have it and whose label matches. */
const change =
  (label: RegExp, name: string, to: (value: unknown, event: TraceEvent) => unknown): Edit =>
  (event) =>
    label.test(event.label) && event.attributes?.[name] !== undefined
      ? { ...event, attributes: { ...event.attributes, [name]: to(event.attributes[name], event) as string } }
      : event;

const drop =
  (label: RegExp): Edit =>
  (event) =>
    label.test(event.label) ? undefined : event;

const withoutAttributes =
  (...names: string[]): Edit =>
  (event) => ({
    ...event,
    attributes: Object.fromEntries(Object.entries(event.attributes ?? {}).filter(([name]) => !names.includes(name))),
  });

const brokenBy = (run: keyof typeof RUNS, cause: Edit | Settings) => {
  const isEdit = typeof cause === 'function';
  const steps = RUNS[run].map((step: Step) => (step.do === 'create' && !isEdit ? { ...step, ...cause } : step));
  return checkHistory(steps, isEdit ? edited(traces.get(run)!, cause) : traces.get(run)!).broken;
};

test.each(['rollout', 'crashes', 'outage', 'scaling'] as const)(
  'the run "%s" keeps every invariant, and none is skipped',
  (run) => {
    expect(checkHistory(RUNS[run], traces.get(run)!)).toEqual({ broken: [], notChecked: [] });
  },
);

test.each<[string, string, keyof typeof RUNS, Edit | Settings]>([
  ['rollout-available', 'must keep 4 available', 'rollout', { maxUnavailable: 0 }],
  ['rollout-surge', 'may have 4 pods', 'rollout', { maxSurge: 0 }],
  ['rollout-available', 'must keep 3 available', 'rollout', { minReadySeconds: 10 }],
  ['generations-count', 'generation stayed 1', 'scaling', change(/^PUT/, 'k8s.object.generation', () => 1)],
  ['replicas-bounded', 'wants 2 pods, but creating', 'scaling', change(/^PUT/, 'k8s.replicas.desired', () => 2)],
  ['replicas-bounded', 'wants 3 pods, but deleting', 'scaling', change(/^PUT/, 'k8s.replicas.desired', () => 3)],
  ['node-fits', 'selects another node', 'scaling', { nodeSelector: 'node-1' }],
  [
    'pause-holds',
    'is paused, but replicaset',
    'rollout',
    change(
      /^PUT/,
      'k8s.deployment.paused',
      (_, { attributes }) => attributes?.['k8s.object.observed_generation'] !== undefined,
    ),
  ],
  ['retries-back-off', '10 times in', 'outage', (event) => ({ ...event, time: event.seq / 10 })],
  ['node-fits', 'has 64 processors', 'scaling', { cpu: 40 }],
  [
    'owned-objects-kept',
    'although replicaset shop exists',
    'scaling',
    (event) =>
      event.from === 'ReplicaSetController' && event.label.startsWith('DELETE')
        ? { ...event, from: 'GarbageCollector' }
        : event,
  ],
  [
    'containers-stopped',
    'gave the running container of pod bare 0 s',
    'crashes',
    drop(/^StopContainer|^ContainerDied/),
  ],
  ['containers-stopped', 'no StopContainer came first', 'scaling', drop(/^(Stop|Remove)Container|^ContainerDied/)],
  ['containers-stopped', 'its grace period is 5 s', 'crashes', { graceSeconds: 5 }],
  [
    'containers-kept',
    'which was not deleted',
    'crashes',
    (event) => (event.label === 'ContainerDied' ? { ...event, label: 'StopContainer' } : event),
  ],
  ['one-container', 'should run one container', 'crashes', drop(/^ContainerDied|^RemoveContainer/)],
  [
    'one-container',
    'was started on elsewhere',
    'scaling',
    change(/^StartContainer/, 'k8s.node.name', () => 'elsewhere'),
  ],
  ['restart-policy', 'restartPolicy Never', 'crashes', { restartPolicy: 'Never' }],
  ['restart-policy', 'without a back-off', 'crashes', (event) => ({ ...event, time: event.seq })],
  ['pod-status-true', 'with 0 restarts', 'crashes', change(/^PUT/, 'k8s.pod.restarts', () => 0)],
  ['pod-status-true', 'running before its container was started', 'scaling', drop(/^StartContainer/)],
  [
    'pod-status-true',
    'stayed ready',
    'crashes',
    (event) =>
      event.attributes?.['k8s.pod.ready'] === false && event.attributes['k8s.pod.phase'] === 'Running'
        ? undefined
        : event,
  ],
  ['pod-moves-forward', 'the address of pod bare', 'crashes', change(/^PUT/, 'k8s.pod.ip', (_, { seq }) => seq)],
  [
    'pod-moves-forward',
    'went from Running to Pending',
    'crashes',
    change(/^PUT/, 'k8s.pod.phase', (phase, { attributes }) =>
      attributes?.['k8s.pod.restarts'] === 1 ? 'Pending' : phase,
    ),
  ],
  ['same-object', 'for an earlier pod bare', 'crashes', change(/^PATCH/, 'k8s.pod.uid', () => 'earlier')],
])('%s reports "%s"', (invariant, message, run, cause) => {
  const broken = brokenBy(run, cause).find((one) => one.invariant === invariant);
  expect(broken?.message).toContain(message);
  expect(broken?.events?.length).toBeGreaterThan(0);
});

test('a rolling update breaks the rule for the Recreate strategy', () => {
  expect(brokenBy('rollout', { strategy: 'Recreate' }).map(({ invariant }) => invariant)).toContain(
    'recreate-exclusive',
  );
});

test('a scale-down must not delete a ready pod while another is not ready', () => {
  const { events } = traces.get('scaling')!;
  const podOf = ({ event }: (typeof events)[number]) => event.attributes?.['k8s.pod.name'];
  const victim = podOf(events.find(({ event }) => event.label === 'StopContainer')!);
  const kept = events.map(podOf).find((name) => name !== undefined && name !== victim);
  const neverReady = change(
    /^PUT/,
    'k8s.pod.ready',
    (ready, { attributes }) => attributes?.['k8s.pod.name'] !== kept && ready,
  );
  expect(brokenBy('scaling', neverReady)).toMatchObject([{ invariant: 'scale-down-order' }]);
});

test('the API requests are enough for rollout availability', () => {
  const all = traces.get('rollout')!;
  // An audit log has the attributes of each write on its request.
  const writes = new Map(
    all.events
      .filter(({ event }) => /^(PUT|DELETE) \/registry/.test(event.label))
      .map(({ event }) => [event.parent, event.attributes]),
  );
  const requests = edited(all, (event) =>
    event.to === 'Etcd' || event.from === 'Etcd'
      ? undefined
      : { ...event, attributes: { ...event.attributes, ...writes.get(event.id) } },
  );
  const brokenWith = (maxUnavailable: number) =>
    checkHistory([{ do: 'create', ...FRONT, replicas: 4, maxUnavailable }], requests).broken;
  expect(brokenWith(1)).toEqual([]);
  expect(brokenWith(0)).toMatchObject([{ invariant: 'rollout-available' }]);
});

test('the conditions of the ReplicaSet diagram are evaluated', () => {
  const outcomeWith = (desired: number) =>
    check(
      contracts[1]!,
      edited(
        traces.get('scaling')!,
        change(/^(POST|DELETE)/, 'k8s.replicas.desired', () => desired),
      ),
    );
  expect(
    outcomeWith(0)
      .instances.flatMap(({ violations }) => violations.map(({ text }) => text))
      .join(),
  ).toContain('Desired replicas > current replicas');
  expect(
    outcomeWith(9)
      .instances.flatMap(({ violations }) => violations.map(({ text }) => text))
      .join(),
  ).toContain('Desired replicas < current replicas');
});

test('a ReplicaSet that adopts and deletes a stray pod conforms', () => {
  const text = gunzipSync(readFileSync(join(import.meta.dirname, 'testing/adopted-pod.ndjson.gz'))).toString();
  const trace = readTraceText(text, 'adopted-pod.ndjson').value;
  expect(contracts.map((contract) => check(contract, trace).outcome)).toEqual(contracts.map(() => 'conforms'));
});

describe('a system that records no replica counts and no start of a deletion', () => {
  const older = withoutAttributes(
    'k8s.replicas.desired',
    'k8s.replicas.current',
    'k8s.deletion.started',
    'k8s.pod.terminating',
  );
  const start = async (options: StartOptions): Promise<RunningSystem> => {
    const running = await system.start(options);
    return {
      ...running,
      readTrace: async (signal) => ({
        value: edited((await running.readTrace!(signal)).value, older),
        diagnostics: [],
      }),
    };
  };

  test('passes, and the checks that need them are listed as not checked', async () => {
    const empty = { name: 'empty', steps: [{ do: 'create', ...FRONT, replicas: 0 }, SETTLE] };
    const result = await fuzz({ contracts, system: { ...system, start }, examples: [empty], runs: 1, faults: false });
    expect(result.outcome).toBe('conforms');
    expect(result.invariants).not.toContain('rollout-available');
    expect(result.notChecked).toEqual(
      expect.arrayContaining([
        { name: 'rollout-available', needs: ['k8s.replicas.desired'] },
        { name: 'pod-deletion/diagram.mmd', needs: ['k8s.deletion.started'] },
        {
          name: expect.stringContaining('the condition "Desired replicas > current replicas"'),
          needs: ['k8s.replicas.desired', 'k8s.replicas.current'],
        },
      ]),
    );
  }, 60_000);
});

test('the manual lists every invariant, with what it needs', () => {
  const page = readFileSync(join(import.meta.dirname, '../../docs/kubernetes/fuzzing.md'), 'utf8');
  const rows = page.replaceAll('`', '').replace(/ +/g, ' ').split('\n');
  for (const [name, { requirement, needs }] of Object.entries(INVARIANT_TABLE))
    expect(rows).toContain(`| ${name} | ${requirement} | ${needs.join(', ')} |`.replace('|  |', '| |'));
});
