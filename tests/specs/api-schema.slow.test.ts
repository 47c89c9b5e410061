import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import {
  API_GOALS,
  FIELDS,
  keysOf,
  NOT_VARIED,
  OPERATIONS,
  PLAIN_START,
  play,
  readScenario,
  validChoices,
  valueOf,
  type Scenario,
  type Step,
} from '../../harness/control-plane/scenario-runner/index.ts';
import { createTarget, fuzz } from '../../harness/control-plane/scenario-search/index.ts';
import { RESOURCES } from '../../reference-impl/api/index.ts';
import { COLLECTION, OBJECT, SUBRESOURCES } from '../../reference-impl/apiserver/handlers.ts';
import { system } from '../../reference-impl/simulation/index.ts';
import { loadAllContracts } from './testing/simulation.ts';

const read = (path: string) => readFileSync(join(import.meta.dirname, '../..', path), 'utf8');
const sourcesIn = (folder: string) =>
  readdirSync(join(import.meta.dirname, '../..', folder))
    .filter((name) => /(?<!\.test)\.ts$/.test(name))
    .map((name) => read(`${folder}/${name}`))
    .join('\n');
const captures = (text: string, pattern: RegExp) => [...text.matchAll(pattern)].map(([, name]) => name!);
const REQUESTS = sourcesIn('harness/control-plane/scenario-runner/requests');

test('each route of the reference has an operation, or a reason why it has none', () => {
  // Every request reads its object first, and `via` turns a PATCH into a PUT.
  const routes = (handlers: object, path: string) =>
    Object.keys(handlers).map((method) => `${method.toUpperCase().replace('PUT', 'PATCH')} ${path}`);
  const served = RESOURCES.filter(({ name }) => !(name in NOT_VARIED)).flatMap(({ name, subresources }) => [
    ...routes({ ...COLLECTION, ...OBJECT }, name),
    ...subresources.flatMap((one) => routes(SUBRESOURCES[one], `${name}/${one}`)),
  ]);
  const declared = Object.values(OPERATIONS).flatMap(({ route, resources }) =>
    resources.map((resource) => route.replace(/^\w+/, `$& ${resource}s`).replace(/s (\w+)$/, 's/$1')),
  );
  const missing = served.filter((route) => !declared.includes(route) && !(route in NOT_VARIED));
  // The rules of `api-rules` read these.
  expect(missing.filter((route) => !/^GET \w+\/(?:status|scale)$/.test(route))).toEqual([]);
  expect(declared.filter((route) => !served.includes(route))).toEqual([]);
});

const WRITTEN_BY_CLIENTS =
  /\binterface (?:ObjectMeta|OwnerReference|LabelSelector\w*|EnvironmentVariable|Container|ContainerPort|ResourceRequirements|Toleration|Taint|\w+Spec|DeploymentStrategy) \{([^]*?)\n\}/g;
const SET_BY_SERVER = /^(?:namespace|resourceVersion|generation|creationTimestamp|deletion\w+)$/;

test("each field of the reference's objects is varied, or has a reason why it is not", () => {
  const accepted = captures(
    captures(read('reference-impl/api/types.ts'), WRITTEN_BY_CLIENTS).join(),
    /readonly (\w+)\??:/g,
  );
  const values = Object.values(FIELDS).flatMap((field) => [
    ...validChoices(field).map((choice) => valueOf(field, choice)),
    field.invalid,
  ]);
  const varied = [
    'template',
    ...Object.values(FIELDS).flatMap(({ path }) => path),
    ...captures(JSON.stringify(values), /"(\w+)":/g),
  ];
  expect(accepted.length).toBeGreaterThan(60);
  expect(
    accepted.filter((name) => !varied.includes(name) && !SET_BY_SERVER.test(name) && !(name in NOT_VARIED)),
  ).toEqual([]);
});

test('each query parameter that the reference reads is sent, or has a reason why it is not', () => {
  const names = captures(sourcesIn('reference-impl/apiserver'), /query\.(?:text|count|flag)\('(\w+)'\)/g);
  expect(names).toContain('labelSelector');
  expect(names.filter((name) => !new RegExp(`\\b${name}\\b`).test(REQUESTS))).toEqual([]);
});

test('the generated requests are valid steps, and have every value of every field', () => {
  const target = createTarget({ contracts: [], system });
  const scenarios = [0, 1].flatMap((round) =>
    target.sweeps!.map((theme, seed) => target.generate(round * 1_000 + seed, theme) as Scenario),
  );
  expect(scenarios.map((one) => readScenario(JSON.stringify(one)))).toEqual(JSON.parse(JSON.stringify(scenarios)));
  const given = new Set(
    scenarios.flatMap(({ steps }) =>
      steps.flatMap((step) => Object.entries(step).map(([key, value]) => `${key} = ${JSON.stringify(value)}`)),
    ),
  );
  const valid = keysOf(FIELDS).flatMap((name) =>
    validChoices(FIELDS[name]).map((one) => `${name} = ${JSON.stringify(one)}`),
  );
  expect(valid.filter((name) => !given.has(name))).toEqual([]);
});

const BARE = { do: 'request', resource: 'pod', object: 'bare' } as const;
const playSteps = (...steps: Step[]) => play(system, { name: 'test', start: PLAIN_START, steps });

test('coverage counts the state that an object really had', async () => {
  const played = await playSteps(
    { ...BARE, verb: 'create', resources: 'too-large' },
    { do: 'settle' },
    { ...BARE, verb: 'delete', gracePeriod: 10 },
    { ...BARE, verb: 'change', image: 'second' },
    { do: 'settle' },
  );
  const covered = played.kind === 'played' ? played.covered! : [];
  expect(played).toMatchObject({ broken: [] });
  expect(covered).toEqual(
    expect.arrayContaining([
      'delete pod: unscheduled',
      'delete pod after settling',
      'gracePeriod = 10',
      'change pod: absent',
    ]),
  );
  expect(covered).not.toContain('delete pod: running');
  expect(covered).not.toContain('image = "second"');
  expect(API_GOALS.map(({ name }) => name)).toEqual(expect.arrayContaining([...covered]));
});

const SETTLE: Step = { do: 'settle' };
const playWith = (mutant: string, steps: Step[]) =>
  play(system, { name: 'test', start: { ...PLAIN_START, mutants: [mutant] }, steps }, { awaitTimeoutMs: 1_000 });

test('scenarios of requests pass without an instance of a diagram, and say that no order was checked', async () => {
  const scenario = { name: 'test', steps: [{ ...BARE, verb: 'create' }, SETTLE] };
  const options = { contracts: loadAllContracts(), system, runs: 0 };
  const result = await fuzz({ ...options, examples: [scenario] });
  expect(result).toMatchObject({ outcome: 'conforms', notChecked: [{ name: 'the order of messages' }] });
  expect(result.explored.events).toBeGreaterThan(0);
  const empty = { name: 'test', steps: [SETTLE] };
  expect(await fuzz({ ...options, examples: [scenario, empty] })).toMatchObject({ outcome: 'vacuous' });
});

test.each(['wrong-namespace', 'wrong-name', 'wrong-kind'])(
  'a pod whose reference has a living UID and the %s is collected, and no other pod is',
  async (owners) => {
    const shop = { do: 'request', verb: 'create', resource: 'replicaset', object: 'shop' } as const;
    const steps: Step[] = [
      shop,
      { ...shop, elsewhere: true },
      { ...shop, resource: 'deployment', object: 'front' },
      SETTLE,
      { ...BARE, verb: 'create', owners },
      SETTLE,
      { ...BARE, verb: 'delete' },
    ];
    expect(await playSteps(...steps)).toMatchObject({
      broken: [],
      covered: expect.arrayContaining(['delete pod: absent']),
    });
    expect(await playWith('miss-late-dependents', steps)).toMatchObject({ broken: [{ invariant: 'no-orphans' }] });
    expect(await playWith('absent-owner-by-uid', steps)).toMatchObject({
      broken: expect.arrayContaining([expect.anything()]),
    });
  },
);

test.each(['scheduler.request', 'scheduler.reply'] as const)(
  'a delay of a write on %s lets a request arrive while the write is in flight',
  async (channel) => {
    const cordon = { do: 'request', verb: 'change', resource: 'node', object: 0, unschedulable: true } as const;
    const stepsWith = (...faults: Step[]): Step[] => [
      cordon,
      { ...cordon, object: 1 },
      SETTLE,
      ...faults,
      { ...BARE, verb: 'create' },
      { do: 'wait', ms: 300 },
      { ...cordon, unschedulable: false },
      SETTLE,
    ];
    const delayed = stepsWith({ do: 'fault', fault: 'delay-write', channel, ms: 600, skip: 0 });
    const during = expect.arrayContaining(['change node during a write in flight']);
    expect(await playSteps(...delayed)).toMatchObject({ broken: [], covered: during });
    expect(await playSteps(...stepsWith())).not.toMatchObject({ covered: during });
    expect(await playWith('in-flight-pod-misses-change', stepsWith())).toMatchObject({ broken: [] });
    expect(await playWith('in-flight-pod-misses-change', delayed)).toMatchObject({
      broken: [{ invariant: 'replicas-running' }],
    });
  },
);

test('a deployment may go back to a ReplicaSet whose template a client restores', async () => {
  const front = { do: 'request', resource: 'deployment', object: 'front' } as const;
  const change = { ...front, verb: 'change', resource: 'replicaset', member: true } as const;
  const played = await playSteps(
    { ...front, verb: 'create', templateLabel: 'two' },
    { ...change, templateLabel: null },
    { do: 'settle' },
    { ...change, templateLabel: 'two' },
    { do: 'settle' },
  );
  expect(played).toMatchObject({ broken: [] });
});

test('a controller may overwrite a status that a repeated patch leaves out', async () => {
  const front = { do: 'request', resource: 'deployment', object: 'front' } as const;
  const report = {
    ...front,
    verb: 'report',
    resource: 'replicaset',
    member: true,
    reportedReplicas: 20,
    via: 'json',
  } as const;
  const latencyMs = {
    'controller-manager.reply': 5,
    'controller-manager.watch': 19,
    'kubelet.request': 9,
    'runtime.stop': 351,
  };
  const start = {
    ...PLAIN_START,
    nodes: 1,
    choices: [],
    replyDelaysMs: [16, 7, 2, 14],
    watchDelaysMs: [14, 15, 2],
    latencyMs,
  };
  const steps: Step[] = [
    { ...BARE, verb: 'create' },
    {
      ...front,
      verb: 'create',
      templateAnnotation: 'one',
      resources: 'millis',
      replicas: 5,
      minReadySeconds: 2,
      progressDeadline: 600,
    },
    { do: 'wait', ms: 1_000 },
    report,
    report,
    { ...BARE, verb: 'watch', scope: 'cluster' },
  ];
  expect(await play(system, { name: 'test', start, steps })).toMatchObject({ broken: [] });
});

test.each<[object[], string]>([
  [[{ ...BARE, verb: 'scale' }], 'steps[0]: resource: expected one of replicaset, deployment'],
  [[{ ...BARE, verb: 'create', image: 'third' }], 'steps[0]: image: expected one of first, second, empty'],
  [[{ ...BARE, verb: 'delete', image: 'first' }], 'steps[0]: unknown key "image"; this step takes do, verb, '],
  [
    [
      { ...BARE, verb: 'create' },
      { do: 'delete', kind: 'pod', name: 'bare' },
    ],
    'steps[1]: a scenario with request steps',
  ],
])('a wrong request is named: %j', (steps, message) => {
  expect(readScenario(JSON.stringify({ name: 'test', steps }))).toContain(message);
});
