import { Readable } from 'node:stream';
import { describe, expect, test } from '@jest/globals';
import { check, checkStream, verdictOfResult } from '../../../harness/index.ts';
import { describeTranslation, translateControlPlane } from '../../../harness/sources/kubernetes/own-words/index.ts';
import { deploymentFlow, podFlow, replicaSetFlow, type Step } from './flows.ts';
import { STYLES, type Style } from './styles.ts';
import { CONTRACTS, contractsOf, outcomesOf, traceOf, UNBOUND, verdictsOf } from './verdicts.ts';
import { remarksOf } from '../../../harness/core/verdict/index.ts';

const FLOWS = [podFlow(2), replicaSetFlow(2), deploymentFlow(2)];
const ALL = [...replicaSetFlow(3), ...deploymentFlow(3), ...podFlow(3)];
const PASS = ['conforms', 'conforms', 'conforms'];
const plain: Style = STYLES["the arrows' text"];

type Bug = (steps: readonly Step[]) => readonly Step[];
const find = (steps: readonly Step[], what: string): Step =>
  steps.find(({ verb, type }) => `${verb} ${type}` === what)!;
const skip =
  (what: string): Bug =>
  (steps) =>
    steps.filter(({ id }) => id !== find(steps, what).id);
const fail =
  (what: string): Bug =>
  (steps) =>
    steps.map((step) => ({ ...step, isFailed: step === find(steps, what) }));
const delay =
  (what: string): Bug =>
  (steps) => [...steps.filter((step) => step !== find(steps, what)), find(steps, what)];
const repeat =
  (what: string): Bug =>
  (steps) => [
    ...steps,
    ...steps.filter(({ id }) => id === find(steps, what).id).map((step) => ({ ...step, id: step.id + 1e6 })),
  ];

/** With the index of the flow. */
const BUGS: readonly (readonly [string, number, Bug])[] = [
  ['the user is answered before the write is', 0, delay('write response')],
  ['a pod is bound twice', 0, repeat('bind request')],
  ['a failed write is ignored', 0, fail('write response')],
  ['the controller does not list', 1, skip('list request')],
  ['a deletion is not stored', 1, skip('erase request')],
  ['a refused binding is ignored', 1, fail('bind response')],
  ['the kubelet does not wait for Docker', 2, delay('run response')],
  ['one replica never reaches Docker', 2, skip('run request')],
];

describe.each(Object.entries<Style>(STYLES))('a control plane that records %s', (_, style) => {
  test('conforms, with a run for each pod and every message understood', () => {
    const events = ALL.map(style);
    expect(verdictsOf(events).map(({ outcome, instances }) => `${outcome} ${instances.length}`)).toEqual(
      Array(3).fill('conforms 3'),
    );
    expect(describeTranslation(traceOf(events))).toHaveLength(1);
  });

  test.each(BUGS)('violates if %s', (_bug, flow, plant) => {
    const trace = traceOf(plant(FLOWS[flow]!).map(style));
    expect(check(CONTRACTS[flow]!, trace, { complete: true }).outcome).toBe('violates');
  });
});

/** Adds messages after a step, as `from>to text`, about the same object. */
function withExtras(steps: readonly Step[], extras: Readonly<Record<string, readonly string[]>>): object[] {
  return steps.flatMap((step) => [
    plain(step),
    ...(extras[`${step.from} ${step.verb}`] ?? []).map((line) => {
      const [, from, to, message] = /(\S+)>(\S+) (.*)/.exec(line)!;
      return { ...plain(step), from, to, message };
    }),
  ]);
}

describe('messages that are not drawn', () => {
  const EXTRAS = {
    'kubelet get': ['api>etcd read', 'etcd>api value', 'api>Kubelet return pod object'],
    'kubelet run': [
      'Docker>Kubelet progress 50%',
      'Kubelet>api heartbeat',
      'api>etcd put lease',
      'etcd>api OK',
      'api>Kubelet OK',
    ],
    'docker run': ['Kubelet>Docker inspect', 'Docker>Kubelet OK', 'Kubelet>Kubelet start container timer'],
    'api notify': ['Scheduler>api list nodes', 'api>Scheduler node list', 'Scheduler>api frobnicate'],
    'api status': [
      'api>Scheduler Notify Pod change',
      'api>Kubelet Notify Pod change',
      'Kubelet>api ack',
      'User>api get pod',
      'api>User OK',
    ],
    'api list': [
      'ReplicaSetController>api update ReplicaSet status',
      'api>etcd write',
      'etcd>api OK',
      'api>ReplicaSetController OK',
    ],
  };

  test('change no verdict, and are listed if their words are unknown', () => {
    const events = withExtras(ALL, EXTRAS);
    expect(outcomesOf(events)).toEqual(PASS);
    expect(describeTranslation(traceOf(events))[1]).toContain('12 × Scheduler → api "frobnicate"');
  });

  test.each(BUGS)('do not hide that %s', (_, flow, plant) => {
    expect(outcomesOf(withExtras(plant(FLOWS[flow]!), EXTRAS))[flow]).toBe('violates');
  });

  test("may be the controllers' work for a Deployment", () => {
    const set = { ReplicaSet: 'web-app-5d9' };
    const stored = (from: string, message: string, subject: object) =>
      [
        [from, 'api', message],
        ['api', 'etcd', 'write'],
        ['etcd', 'api', 'OK'],
        ['api', from, 'OK'],
      ].map(([sender, to, text]) => ({ from: sender, to, message: text, ...subject }));
    const byControllers = [
      ...stored('deployment-controller', 'create', set),
      ...stored('rs-controller', 'create', { pod: 'web-app-x7k2p' }),
    ];
    const byServer = stored('api', '', { pod: 'web-app-bcdfg' }).slice(1, 3);
    const events = deploymentFlow(2)
      .map(plain)
      .toSpliced(4, 0, ...byControllers, ...byServer);
    expect(outcomesOf(events)).toEqual(['vacuous', 'vacuous', 'conforms']);
  });
});

const edited = (steps: readonly Step[], what: RegExp, fields: object): object[] =>
  steps.map((step) => ({ ...plain(step), ...(what.test(`${step.from} ${step.verb} ${step.type}`) && fields) }));

test('a reply or a notification that comes twice violates', () => {
  const steps = podFlow(1);
  for (const step of [find(steps, 'run response'), find(steps, 'notify event')])
    expect(outcomesOf(steps.toSpliced(steps.indexOf(step), 0, step).map(plain))[0]).toBe('violates');
});

test('no phase, status code or count is invented, and one that is recorded must be right', () => {
  expect(JSON.stringify(translateControlPlane(traceOf(ALL.map(plain))))).not.toMatch(/phase|"status":|replicas\./);
  expect(outcomesOf(edited(podFlow(1), /kubelet status/, { phase: 'Pending' }))[0]).toBe('violates');
  expect(outcomesOf(edited(replicaSetFlow(1), /api create/, { code: 200 }))[1]).toBe('violates');
});

test('a workload does not pass with another number of pods than it records', () => {
  const verdictFor = (replicas: number) => verdictsOf(edited(deploymentFlow(2), /user create/, { replicas }))[2];
  expect(verdictFor(2)?.outcome).toBe('conforms');
  expect(verdictFor(3)).toMatchObject({ outcome: 'inconclusive', reason: expect.stringContaining('asks for 3 pods') });
});

test('the number of pods counts as unchecked unless the last request records it', () => {
  const notesFor = (events: readonly object[]) =>
    verdictsOf(events).flatMap(({ notes }) =>
      notes
        .filter(({ text, kind }) => kind === 'unrecorded' && text.includes('number of pods'))
        .map(({ text }) => text),
    );
  expect(notesFor(deploymentFlow(2).map(plain))).toEqual([
    'the number of pods of deployment/web-app was not checked, because the last request of the user has no field "replicas"',
  ]);
  expect(notesFor(edited(replicaSetFlow(2), /user create/, { replicas: 2 }))).toHaveLength(1);
  expect(notesFor(edited(replicaSetFlow(2), /user scale/, { replicas: 1 }))).toEqual([]);
  expect(notesFor(podFlow(2).map(plain))).toEqual([]);
});

test('an attribute that the trace does not record is not taken for a typo', () => {
  const remarks = UNBOUND.flatMap((contract) =>
    remarksOf(check(contract, traceOf(ALL.map(plain)), { complete: true })),
  );
  expect(remarks.filter((remark) => remark.includes('k8s.'))).toEqual([]);
});

test('a missing write is not explained by the label of another one', () => {
  const { instances } = verdictsOf(skip('erase request')(replicaSetFlow(2)).map(plain))[1]!;
  const texts = instances.flatMap(({ violations }) => violations.map(({ text }) => text));
  expect(texts[0]).toMatch(/^"Delete Pod object.* never happened, though/);
});

test('unknown words in place of a drawn message are inconclusive', () => {
  const [verdict] = verdictsOf(edited(podFlow(1), /kubelet run/, { message: 'ignite' }));
  expect(verdict).toMatchObject({ outcome: 'inconclusive', reason: expect.stringContaining('"ignite"') });
});

test('they are also inconclusive in a trace that is translated already, as those of the grid are', () => {
  const outcomeOf = (events: readonly object[]) =>
    check(CONTRACTS[0]!, translateControlPlane(traceOf(events)), { complete: true }).outcome;
  const steps = podFlow(1);
  expect(outcomeOf(edited(steps, /kubelet run/, { message: 'ignite' }))).toBe('inconclusive');
  expect(outcomeOf(steps.slice(0, -3).map(plain))).toBe('violates');
});

test.each([
  ['no fault', 'conforms', 1, () => ALL.map(plain)],
  ['unknown words', 'inconclusive', 0, () => edited(podFlow(1), /kubelet run/, { message: 'ignite' })],
  ['a wrong count', 'inconclusive', 2, () => edited(deploymentFlow(2), /user create/, { replicas: 3 })],
])('the stored result of a trace with %s is "%s" too', async (_, outcome, at, events) => {
  const source = { name: 'trace', bytes: () => Readable.from([Buffer.from(JSON.stringify(events()))]) };
  const { results } = await checkStream(CONTRACTS, source, { complete: true });
  expect(verdictOfResult(CONTRACTS[at]!, results[at]!).outcome).toBe(outcome);
});

test.each([/response/, /write/, /run/])(
  '%s needs no name for one pod, and is inconclusive for several at once',
  (what) => {
    expect(outcomesOf(edited(podFlow(1), what, { Pod: null }))[0]).toBe('conforms');
    expect(outcomesOf(edited(podFlow(3), what, { Pod: null }))[0]).toBe('inconclusive');
  },
);

test('a pod gets its name from its write if the request has none', () => {
  expect(outcomesOf(edited(ALL, /controller create/, { Pod: null, owner: 'web' }))).toEqual(PASS);
  expect(outcomesOf(edited(ALL, /create request/, { Pod: null }))).toEqual(PASS);
});

test("a pod whose name is not its owner's belongs to the latest workload", () => {
  const renamed = (step: Step) => ({ ...plain(step), ...(step.subject.owner && { Pod: `p${step.subject.name}` }) });
  expect(outcomesOf(ALL.map(renamed))).toEqual(PASS);
});

test('a notification from etcd may pass through the API server', () => {
  const relayed = (step: Step): Step[] =>
    step.from === 'etcd' && step.verb === 'notify'
      ? [
          { ...step, to: 'api' },
          { ...step, from: 'api' },
        ]
      : [step];
  expect(outcomesOf(ALL.flatMap(relayed).map(plain))).toEqual(PASS);
});

test('checkStream reads bytes as check reads a trace', async () => {
  const bytes = () => Readable.from([Buffer.from(JSON.stringify(skip('run request')(ALL).map(plain)))]);
  const { verdicts } = await checkStream(CONTRACTS, { name: 'trace', bytes }, { complete: true });
  expect(verdicts.map(({ outcome }) => outcome)).toEqual(['conforms', 'conforms', 'violates']);
});

test.each([
  ['return container id bad0ba4f', 'conforms'],
  ['dead12 is running (revision: 404)', 'conforms'],
  ['bad0ba4f exited', 'violates'],
])('an ID has no words: the reply "%s" %s', (message, outcome) => {
  expect(outcomesOf(edited(podFlow(1), /docker run/, { message }))[0]).toBe(outcome);
});

test('a step with several messages is not said both to be missing and to have happened', () => {
  const file = 'tests/specs/copies/pod-scheduling/steps.md';
  const { instances } = check(
    contractsOf(file, 'specs/pod-scheduling/steps.bindings.yaml')[0]!,
    traceOf(ALL.map(plain)),
    {
      complete: true,
    },
  );
  expect(instances.flatMap(({ violations }) => violations.map(({ text }) => text))).toContainEqual(
    expect.stringContaining('happened only in part'),
  );
});
