// The rules that the enumerated scenarios put to the test. Each rule has a run that must pass beside it.
import { describe, expect, test } from '@jest/globals';
import { scenarioLines } from '../../harness/control-plane/cli/scenario-view.ts';
import { checkHistory, PLAIN_START, type Step } from '../../harness/control-plane/scenario-runner/index.ts';
import type { Trace, TraceEvent } from '../../harness/index.ts';
import { simulate } from './testing/simulation.ts';

const SETTLE: Step = { do: 'settle' };
const FRONT = { kind: 'deployment', name: 'front' } as const;
const SHOP = { kind: 'replicaset', name: 'shop' } as const;
const ONE_NODE = { ...PLAIN_START, nodes: 1 };
const eventsOf = ({ events }: Trace): TraceEvent[] => events.map(({ event }) => event);

const edited = (trace: Trace, edit: (event: TraceEvent) => readonly TraceEvent[]): Trace => ({
  ...trace,
  events: trace.events.flatMap((sourced) => edit(sourced.event).map((event) => ({ ...sourced, event }))),
});

describe('scale-down-order', () => {
  const scale = (object: typeof FRONT | typeof SHOP, replicas: number): Step => ({ do: 'scale', ...object, replicas });
  const wait = (ms: number): Step => ({ do: 'wait', ms });
  const cordon = (verb: 'cordon' | 'uncordon', node: number): Step => ({ do: verb, node });

  /** The same run, except that the last scale-down deletes the oldest pod instead. */
  async function brokenWithOldest(steps: readonly Step[], start = ONE_NODE): Promise<string[]> {
    const trace = await simulate(steps, start);
    expect(checkHistory(steps, trace).broken).toEqual([]);
    const events = eventsOf(trace);
    const deletion = events.findLast(
      ({ from, label }) => from === 'ReplicaSetController' && label.startsWith('DELETE'),
    )!;
    const oldest = events.find(({ label }) => label.startsWith('PUT /registry/pods'))!;
    const write = events.find(({ parent, label }) => parent === deletion.id && /^(PUT|DELETE) /.test(label))!;
    const [victim, other] = [deletion, oldest].map(({ attributes }) => String(attributes!['k8s.pod.name']));
    const swapped = edited(trace, (event) => {
      if (event === deletion || event === write) return [{ ...event, label: event.label.replace(victim!, other!) }];
      return event.seq < write.seq || event.replyTo === write.id ? [event] : [];
    });
    return checkHistory(steps, swapped).broken.flatMap(({ invariant, message }) =>
      invariant === 'scale-down-order' ? message.replace(/^.* deleted pod \S+|pod \S+ |\.\d/g, '').trim() : [],
    );
  }

  const grown = (firstMs: number, secondMs: number): Step[] => [
    { do: 'create', ...SHOP, replicas: 1 },
    wait(firstMs),
    scale(SHOP, 2),
    wait(secondMs),
    scale(SHOP, 1),
    SETTLE,
  ];

  test('keeps the pod that has been ready for much longer, and either of two that are about as old', async () => {
    expect(await brokenWithOldest(grown(30_000, 5_500))).toEqual(['(ready for 35 s) and kept (ready for 5 s)']);
    expect(await brokenWithOldest(grown(10_000, 20_000))).toEqual([]);
  });

  test('keeps the older of two unscheduled pods', async () => {
    expect(await brokenWithOldest([cordon('cordon', 0), ...grown(30_000, 5_500)])).toEqual([
      '(aged 35 s) and kept (aged 5 s)',
    ]);
  });

  const crowded = (object: typeof FRONT | typeof SHOP): Step[] => [
    cordon('cordon', 1),
    { do: 'create', ...object, replicas: 1 },
    SETTLE,
    cordon('uncordon', 1),
    cordon('cordon', 0),
    scale(object, 3),
    wait(30_000),
    scale(object, 2),
    SETTLE,
  ];

  test("thins out the node with more of a Deployment's pods, but not for a ReplicaSet without an owner", async () => {
    expect(await brokenWithOldest(crowded(FRONT), PLAIN_START)).toEqual([
      "(on a node with 1 of the deployment's pods) and kept (on a node with 2 of the deployment's pods)",
    ]);
    expect(await brokenWithOldest(crowded(SHOP), PLAIN_START)).toEqual([]);
  });

  test('lets an old pod on a crowded node go before a new one elsewhere', async () => {
    const steps = [
      cordon('cordon', 1),
      { do: 'create', ...FRONT, replicas: 2 } as const,
      wait(30_000),
      cordon('uncordon', 1),
      cordon('cordon', 0),
    ];
    const events = eventsOf(await simulate([...steps, scale(FRONT, 3), wait(2_000), scale(FRONT, 2), SETTLE]));
    expect(
      events.filter(({ label }) => label === 'StopContainer').map((one) => one.attributes?.['k8s.node.name']),
    ).toEqual(['node-1']);
  });
});

describe('watch-once', () => {
  const steps: Step[] = [
    { do: 'fault', fault: 'break-watch', component: 'scheduler', skip: 1 },
    { do: 'create', kind: 'pod', name: 'bare' },
    SETTLE,
  ];
  const brokenIn = (trace: Trace) => checkHistory(steps, trace).broken;
  const delivered = (event: TraceEvent): TraceEvent => (event.kind === 'lost' ? { ...event, kind: 'async' } : event);

  test('a resumed watch may repeat an event that was lost, but none that arrived', async () => {
    const trace = await simulate(steps, ONE_NODE);
    expect(brokenIn(trace)).toEqual([]);
    expect(brokenIn(edited(trace, (event) => [delivered(event)]))).toMatchObject([
      {
        invariant: 'watch-once',
        message: expect.stringMatching(/^Scheduler received ".*bare" at version \d+ 2 times/),
      },
    ]);
  });

  test('a component that lists twice may have two watches', async () => {
    const isList = ({ from, label, attributes }: TraceEvent): boolean =>
      from === 'Scheduler' && label === 'GET /api/v1/pods' && attributes?.['url.query'] === undefined;
    const trace = await simulate(steps, ONE_NODE);
    expect(brokenIn(edited(trace, (event) => (isList(event) ? [event, event] : [delivered(event)])))).toEqual([]);
  });
});

test("a container's first crash restarts minReadySeconds", async () => {
  const events = eventsOf(
    await simulate(
      [
        { do: 'fault', fault: 'container-exit', ms: 25_000, skip: 0 },
        { do: 'create', ...FRONT, minReadySeconds: 30 },
        SETTLE,
      ],
      ONE_NODE,
    ),
  );
  const crash = events.find(({ label }) => label === 'ContainerDied')!;
  const available = events.find(({ attributes }) => attributes?.['k8s.replicas.available'] === 1)!;
  expect(available.time! - crash.time!).toBeGreaterThan(29_000);
});

test('a scenario is described without bare values and flags', () => {
  const request = { do: 'request', verb: 'delete', resource: 'pod', object: 'front', member: true, elsewhere: true };
  const linesOf = (step: object) => scenarioLines({ name: 'test', steps: [step] }).slice(1);
  expect(linesOf(request)).toEqual(['request delete pod of front in a second namespace']);
  expect(linesOf({ do: 'create', kind: 'pod', name: 'bare', toleration: 'key' })).toEqual([
    'create pod bare toleration="key"',
  ]);
});
