/** Scenarios that are derived from the API's schema: one for each operation on an object in each state. */
import {
  FIELDS,
  fieldsOf,
  OPERATIONS,
  PAIRS,
  validChoices,
  WAITS,
  type FieldName,
  type Pair,
  type Resource,
  type Scenario,
  type Step,
  type Verb,
} from '../scenario-runner/index.ts';
import { anyStart, type ScenarioSpace } from './cluster-scenarios.ts';
import { changesNodeHealth, Draws, type Addressee } from './request-draws.ts';
import {
  OBSTACLES,
  PREPARATIONS,
  releasedDuringWrite,
  ROOTS,
  SETTLE,
  wait,
  waitingFor,
  waitingSteps,
  withOwners,
  type Preparation,
  type Scene,
} from './request-states.ts';
import { anyFault } from './themes.ts';

/** What one scenario is for. */
export interface Sweep extends Pair {
  /** The field that it varies most. */
  readonly focus?: FieldName;
  /** Default: the preparation of the state. */
  readonly prepare?: (scene: Scene) => Preparation;
}

const CREATED = OPERATIONS.create.resources;
const WAITING = { verb: 'watch', state: 'unscheduled' } as const;

/**
 * One for each pair, for each thing that a pod can wait for, for each kind of owner reference, and for each field, by the
 * name that serves as its theme.
 */
export const SWEEPS: ReadonlyMap<string, Sweep> = new Map<string, Sweep>([
  ...PAIRS.map((pair) => [`${pair.verb} ${pair.resource}: ${pair.state}`, pair] as const),
  ...Object.entries(OBSTACLES).flatMap(([name, obstacle]): [string, Sweep][] => [
    ...CREATED.map((resource): [string, Sweep] => [
      `${resource} waits for ${name}`,
      { ...WAITING, resource, prepare: (scene) => waitingFor(scene, obstacle) },
    ]),
    [
      `pod gets ${name} during a write`,
      { ...WAITING, resource: 'pod', prepare: (scene) => releasedDuringWrite(scene, obstacle) },
    ],
  ]),
  ...validChoices(FIELDS.owners).map((owners): [string, Sweep] => [
    `pod with the owners ${String(owners)}`,
    {
      verb: 'change',
      resource: 'pod',
      state: 'running',
      prepare: (scene) => withOwners({ ...scene, root: ROOTS.pod }, owners),
    },
  ]),
  ...CREATED.flatMap((resource) =>
    fieldsOf('change', resource).map(
      (focus) => [`${focus} of a ${resource}`, { verb: 'change', resource, state: 'running', focus }] as const,
    ),
  ),
]);

/** The requests that follow those for the pair. Changes have the most values to vary. */
const FURTHER_REQUESTS = 7;
const VERBS: readonly Verb[] = [
  ...Array.from({ length: 8 }, () => 'change' as const),
  ...(['create', 'delete', 'delete', 'scale', 'report', 'bind', 'list', 'watch'] as const),
];
const FAILURES_MAX = 2;

/**
 * Brings an object into the pair's state, and applies its operation. It then applies it again after some kind of waiting,
 * sends further requests, ends what the object waits for, and deletes it.
 */
export function requestScenario(
  space: ScenarioSpace,
  { verb, resource, state, focus, prepare = PREPARATIONS[state] }: Sweep,
  seed: number,
): Scenario {
  const draws = new Draws(seed, space.replicasMax, focus);
  const start = draws.sample(anyStart({ ...space, nodesMax: Math.min(2, space.nodesMax) }));
  const nodes = Array.from({ length: start.nodes }, (_, object): Addressee => ({ resource: 'node', object }));
  const root = rootFor({ verb, resource, state }, draws);
  const scene: Scene = { draws, root, nodes };
  const addressee = addresseeIn(scene, resource);
  const neighbors = neighborsOf(scene);
  const { enter, resume = [], release = [] } = prepare(scene);
  const further = (): Step[] => furtherSteps(scene, [root, root, ...neighbors]);
  const steps = [
    ...neighbors.map((one) => draws.request('create', one, draws.valuesToCreate(one.resource))),
    ...(neighbors.length > 0 ? [SETTLE] : []),
    ...enter,
    draws.request(verb, addressee),
    ...resume,
    ...waitingSteps(draws.pick(WAITS), scene),
    draws.request(verb, addressee),
    SETTLE,
    ...(draws.chance(50) ? further() : []),
    ...release,
    SETTLE,
    ...Array.from({ length: FURTHER_REQUESTS }, further).flat(),
    draws.request('delete', root, {}),
    draws.request('watch', { resource: 'pod', object: 'bare' }),
    SETTLE,
  ];
  return { name: 'fuzzed', start, steps: space.hasFaults ? steps : steps.filter(isFaultless) };
}

const isFaultless = (step: Step): boolean =>
  step.do === 'request' ? !changesNodeHealth(step) : step.do === 'wait' || step.do === 'settle';

/** The object to create, so that an object of the pair's resource exists: itself, or its owner. */
function rootFor({ resource, state }: Pair, draws: Draws): Addressee {
  if (resource === 'node') return draws.pick(Object.values(ROOTS));
  const isOwned = state === 'owned' || (!['absent', 'finalizing', 'unobserved'].includes(state) && draws.chance(20));
  if (!isOwned || resource === 'deployment') return ROOTS[resource];
  return resource === 'pod' && draws.chance(60) ? ROOTS.replicaset : ROOTS.deployment;
}

function addresseeIn({ root }: Pick<Scene, 'root'>, resource: Resource): Addressee {
  if (resource === 'node') return { resource, object: 0 };
  return root.resource === resource ? root : { ...root, resource, member: true };
}

/** Objects of the other kinds, and one with the same name in another namespace. */
function neighborsOf({ draws, root }: Scene): readonly Addressee[] {
  const others = [ROOTS.deployment, ROOTS.replicaset, ROOTS.pod].filter((one) => one.resource !== root.resource);
  return [
    ...others.filter(() => draws.chance(draws.topic === 'ownership' ? 80 : 25)),
    ...(draws.chance(25) ? [{ ...root, elsewhere: true } as const] : []),
  ];
}

const PARTS: Readonly<Record<Resource, readonly Resource[]>> = {
  pod: ['pod'],
  replicaset: ['replicaset', 'replicaset', 'pod'],
  deployment: ['deployment', 'deployment', 'deployment', 'deployment', 'replicaset', 'pod'],
  node: [],
};

/** Any request for any of the objects, perhaps with a fault before it and a wait after it. */
function furtherSteps(scene: Scene, roots: readonly Addressee[]): Step[] {
  const { draws, nodes } = scene;
  const root = draws.pick(roots);
  const isForNode = draws.chance(draws.topic === 'placement' ? 35 : 3);
  const addressee = isForNode ? draws.pick(nodes) : addresseeIn({ root }, draws.pick(PARTS[root.resource]));
  const verb = draws.pick(VERBS.filter((one) => OPERATIONS[one].resources.includes(addressee.resource)));
  const fault = draws.sample(anyFault);
  const bounded =
    fault.fault === 'fail-request' ? { ...fault, times: Math.min(fault.times ?? 1, FAILURES_MAX) } : fault;
  const isReplaced = verb === 'delete' && addressee.member !== true && draws.chance(80);
  return [
    ...(draws.chance(25) ? [{ do: 'fault', ...bounded } as const] : []),
    draws.request(verb, addressee),
    ...(draws.chance(25) ? waitingSteps(draws.pick(WAITS.filter((one) => one !== 'an idle time')), scene) : [SETTLE]),
    ...(isReplaced ? [draws.request('create', addressee), draws.pick([SETTLE, wait(20)])] : []),
  ];
}
