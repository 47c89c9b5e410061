/** Long, cheap scenarios that take a number past each of its limits, and past each change in its number of digits. */
import type { TraceEvent } from '../../core/trace/index.ts';
import { COMPONENTS, desiredState, type CreateStep, type Scenario, type Step } from '../scenario-runner/index.ts';
import { now, onOneNode, SETTLE } from './openings.ts';
import type { Sample } from './types.ts';

/** A run, as the measure of a bound sees it. */
interface Measured {
  readonly steps: readonly Step[];
  readonly events: readonly TraceEvent[];
}

interface Bound {
  readonly name: string;
  /** The scenarios that settle below each limit, at it, and above it. */
  readonly scenarios: () => readonly Scenario[];
  /** The highest value in a run. */
  readonly valueIn: (run: Measured) => number;
}

const FRONT = { kind: 'deployment', name: 'front' } as const;
const SHOP = { kind: 'replicaset', name: 'shop' } as const;
const CREATE_FRONT: CreateStep = { do: 'create', ...FRONT, replicas: 1 };
const ROLLOUT: Step = { do: 'rollout', ...FRONT };
const NEW_REVISION: Step = { ...ROLLOUT, restart: true };
const MINUTE: Step = { do: 'wait', ms: 60_000 };

const repeated = <T>(count: number, item: T): readonly T[] => Array.from({ length: count }, () => item);
const scale = (workload: typeof FRONT | typeof SHOP, replicas: number): Step => ({
  do: 'scale',
  ...workload,
  replicas,
});
const around = (limit: number): readonly number[] => [limit - 1, limit, limit + 1];
const highest = (values: readonly number[]): number => values.reduce((max, value) => Math.max(max, value), 0);

/** A scenario that settles after each step. */
const oneByOne = (steps: readonly Step[]): Scenario => onOneNode(steps.flatMap((step) => [SETTLE, step]).slice(1));
const withNodes = (nodes: number, scenario: Scenario): Scenario => ({
  ...scenario,
  start: { ...scenario.start, nodes },
});

const highestAttribute =
  (name: string): Bound['valueIn'] =>
  ({ events }) =>
    highest(events.map(({ attributes }) => Number(attributes?.[name] ?? 0)));

const revisionsOf = ({ steps }: Measured): readonly { readonly count: number; readonly limit: number }[] =>
  desiredState(steps)
    .filter(({ kind }) => kind === 'deployment')
    .map(({ earlier, created }) => ({
      count: earlier.length + 1,
      limit: created.revisionHistoryLimit ?? HISTORY_LIMIT,
    }));

/** The defaults of Kubernetes. */
const HISTORY_LIMIT = 10;
const BURST = 500;
const DEPLOYMENT_RETRIES = 15;

/** Each change compares an object's version from before the wait with one from after it. */
const afterWaiting = (minutes: number): readonly Step[] => [
  CREATE_FRONT,
  SETTLE,
  ...repeated(minutes, MINUTE),
  ...[scale(FRONT, 2), ROLLOUT].flatMap((step) => [step, SETTLE]),
  ...COMPONENTS.map((component) => now({ fault: 'expire-watch-now', component })),
  scale(FRONT, 1),
];

const BOUNDS: readonly Bound[] = [
  {
    name: 'revisions',
    // New templates, and then the two earlier ones in turn.
    scenarios: () => [NEW_REVISION, ROLLOUT].map((step) => oneByOne([CREATE_FRONT, ...repeated(12, step)])),
    valueIn: (run) => highest(revisionsOf(run).map(({ count }) => count)),
  },
  {
    name: 'revisions beyond the history limit',
    scenarios: () =>
      [0, 1, 2, 9].map((limit) =>
        oneByOne([{ ...CREATE_FRONT, revisionHistoryLimit: limit }, ...repeated(limit + 3, NEW_REVISION), ROLLOUT]),
      ),
    valueIn: (run) => highest(revisionsOf(run).map(({ count, limit }) => count - 1 - limit)),
  },
  {
    name: 'desired replicas',
    scenarios: () => [
      oneByOne([{ ...CREATE_FRONT, replicas: 9 }, ...[10, 11, 10, 9].map((count) => scale(FRONT, count))]),
      ...around(10).map((replicas) => oneByOne([{ ...CREATE_FRONT, replicas }, ROLLOUT, { do: 'delete', ...FRONT }])),
      oneByOne([
        { ...CREATE_FRONT, replicas: 99, unschedulable: true },
        ...[100, 101, 99].map((count) => scale(FRONT, count)),
      ]),
    ],
    valueIn: highestAttribute('k8s.replicas.desired'),
  },
  {
    name: 'pods in one change',
    // A slow start doubles its batch, so 7 and 15 pods fill their last one. The scheduler need not place the burst.
    scenarios: () => [
      ...[...around(7), ...around(15)].map((replicas) =>
        oneByOne([{ do: 'create', ...SHOP, replicas }, scale(SHOP, 0)]),
      ),
      onOneNode([
        { do: 'pause', component: 'scheduler' },
        { do: 'create', ...SHOP, replicas: BURST + 1 },
        { do: 'await', ...SHOP, pods: BURST + 1, running: 0 },
        scale(SHOP, 0),
        { do: 'await', ...SHOP, pods: 0, running: 0 },
        { do: 'resume', component: 'scheduler' },
      ]),
    ],
    valueIn: ({ steps }) => highest(steps.map((step, at) => changeOfReplicas(step, steps.slice(0, at)))),
  },
  {
    name: 'pods that waited for a node',
    // One change gives the scheduler this much work, and so does a restart of each component.
    scenarios: () =>
      [...around(10), 101].map((replicas) =>
        oneByOne([
          { do: 'cordon', node: 0 },
          { do: 'create', ...SHOP, replicas },
          { do: 'uncordon', node: 0 },
          ...COMPONENTS.map((component) => now({ fault: 'restart-now', component })),
          { do: 'delete', ...SHOP },
        ]),
      ),
    valueIn: ({ events }) =>
      new Set(events.filter(({ label }) => label === 'FailedScheduling').map((one) => one.attributes?.['k8s.pod.name']))
        .size,
  },
  {
    name: 'failed requests in a row',
    // The failures begin at the component's first, second or third request.
    scenarios: () =>
      COMPONENTS.flatMap((component) =>
        [4, 5, 6, ...around(10), ...around(DEPLOYMENT_RETRIES)].map((times) =>
          onOneNode([
            { do: 'fault', fault: 'fail-request', component, status: 500, times, skip: times % 3 },
            CREATE_FRONT,
          ]),
        ),
      ),
    valueIn: ({ events }) => longestFailure(events),
  },
  {
    name: 'restarts of a container',
    // The back-off reaches its limit of five minutes at the seventh.
    scenarios: () => [oneByOne([CREATE_FRONT, ...repeated(11, now({ fault: 'container-exit-now' }))])],
    valueIn: highestAttribute('k8s.pod.restarts'),
  },
  {
    name: 'generation',
    scenarios: () =>
      [FRONT, SHOP].map((workload) =>
        oneByOne([{ do: 'create', ...workload }, ...repeated(6, [scale(workload, 0), scale(workload, 1)]).flat()]),
      ),
    valueIn: highestAttribute('k8s.object.generation'),
  },
  {
    name: 'resource version',
    // The heartbeats of ten nodes make 60 versions a minute.
    scenarios: () => [2, 17].map((minutes) => withNodes(10, onOneNode(afterWaiting(minutes)))),
    valueIn: highestAttribute('k8s.object.resource_version'),
  },
];

/** The scenarios of every bound. */
export const boundScenarios = (): readonly Scenario[] => BOUNDS.flatMap(({ scenarios }) => scenarios());

/** The highest value of each bound in a run. */
export const boundSamples = (run: Measured): readonly Sample[] =>
  BOUNDS.map(({ name, valueIn }) => [name, valueIn(run)]);

function changeOfReplicas(step: Step, earlier: readonly Step[]): number {
  if (step.do === 'create') return step.replicas ?? 1;
  if (step.do !== 'scale') return 0;
  const before = desiredState(earlier).find(({ name }) => name === step.name);
  return Math.abs(step.replicas - (before?.replicas ?? 0));
}

/** The most replies of failure that one participant got with no other reply between them. */
function longestFailure(events: readonly TraceEvent[]): number {
  const rows = new Map<string, number>();
  let longest = 0;
  for (const { to, status = 0 } of events.filter(({ kind }) => kind === 'reply')) {
    const row = status >= 429 ? (rows.get(to) ?? 0) + 1 : 0;
    rows.set(to, row);
    longest = Math.max(longest, row);
  }
  return longest;
}
