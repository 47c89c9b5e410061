/** Confirms the models of the settled state and of the API on real Kubernetes, where no field may be missing. */
import { createTarget } from '../../../../harness/control-plane/scenario-search/index.ts';
import { loadTarget } from '../../../../harness/control-plane/kubernetes/index.ts';
import {
  DISRUPTIONS,
  drive,
  PLAIN_START,
  probeApi,
  fieldAt,
  hasRequests,
  type RunningSystem,
  type Scenario,
  type Step,
} from '../../../../harness/control-plane/scenario-runner/index.ts';
import { ZONE } from '../../../../harness/control-plane/scenario-runner/requests/schema.ts';
import { UserClient } from '../../../../harness/control-plane/scenario-runner/user-client.ts';
import { system as simulation } from '../../../../reference-impl/simulation/index.ts';

const ROUNDS = 2;
/** Of the scenarios for each operation and state, one in this many is played. */
const SWEEP_STRIDE = 7;
const WAIT_MS = 90_000;
const REQUESTS_WAIT_MS = 20_000;
const NODES = [0, 1, 2];

/** Generated scenarios close at most two nodes, and this cluster has three. */
const ALL_NODES_CLOSED: readonly Step[] = [
  ...NODES.map((node): Step => ({ do: 'cordon', node, taint: true })),
  { do: 'wait', ms: 1_000 },
  ...(['key', 'value', 'other-key', 'other-value', 'other-effect'] as const).map((toleration): Step => ({
    do: 'create',
    kind: 'deployment',
    name: toleration,
    toleration,
  })),
  { do: 'settle' },
  ...NODES.map((node): Step => ({ do: 'uncordon', node })),
  { do: 'settle' },
];

const FRONT = { kind: 'deployment', name: 'front' } as const;
/** Seven pods of half a node, so that one is always pending. Kubernetes can stall a Recreate rollout with such pods. */
const EACH_DISRUPTION: readonly Step[] = [
  { do: 'create', ...FRONT, replicas: 7, cpu: 32, maxUnavailable: 3, revisionHistoryLimit: 1 },
  ...DISRUPTIONS.flatMap((by): Step[] => [{ do: 'settle' }, { do: 'disrupt', ...FRONT, by }]),
  ...[1, 2, 3].flatMap((): Step[] => [{ do: 'settle' }, { do: 'rollout', ...FRONT, restart: true }]),
  { do: 'settle' },
];

const SHOP = { kind: 'replicaset', name: 'shop' } as const;
const RELABEL_AND_PAUSE: readonly Step[] = (
  [
    { do: 'create', ...SHOP, replicas: 2 },
    { do: 'relabel', ...SHOP },
    { do: 'delete', ...SHOP },
    { do: 'create', ...FRONT },
    { do: 'rollout', ...FRONT, unschedulable: true },
    { do: 'pause-rollout', ...FRONT },
  ] as const
).flatMap((step): Step[] => [step, { do: 'settle' }]);

/** Plays scenarios of every theme, without their faults, and probes the API. `words` select scenarios by name. Returns the exit code. */
export async function confirmModel(kubeconfig: string, words: readonly string[], signal: AbortSignal): Promise<number> {
  const { createTargetSystem, readKubeconfig } = await loadTarget();
  const cluster = createTargetSystem({
    connection: readKubeconfig(kubeconfig),
    images: ['pause', 'pause:2'],
    readTrace: () => Promise.reject(new Error('the models need no trace')),
  });
  let failures = 0;
  for (const scenario of scenarios()) {
    if (words.length > 0 && !words.some((word) => scenario.name.includes(word))) continue;
    const running = await cluster.start(PLAIN_START);
    try {
      const driven = await drive(running, scenario, {
        awaitTimeoutMs: hasRequests(scenario.steps) ? REQUESTS_WAIT_MS : WAIT_MS,
        signal,
      });
      const probed = scenario.probesApi ? await probeApi(running, { signal }) : { broken: [] };
      if (probed.needs !== undefined) throw new Error(`the API rules need ${probed.needs}`);
      const broken = [...(driven.kind === 'done' ? [] : driven.broken), ...probed.broken];
      console.log(`${broken.length === 0 ? '✓' : '✗'} ${scenario.name}`);
      for (const { invariant, message } of broken)
        console.log(
          `  ${invariant}: ${message}\n  ${JSON.stringify(scenario.steps.slice(0, driven.kind === 'done' ? undefined : driven.step + 1))}`,
        );
      failures += broken.length;
    } finally {
      if (hasRequests(scenario.steps)) await undoRequests(running);
      await running.stop();
    }
  }
  return failures === 0 ? 0 : 1;
}

function* scenarios(): Generator<Scenario> {
  yield { name: 'API rules', start: PLAIN_START, steps: [], probesApi: true };
  yield { name: 'all nodes closed', start: PLAIN_START, steps: ALL_NODES_CLOSED };
  yield { name: 'each disruption', start: PLAIN_START, steps: EACH_DISRUPTION };
  yield { name: 'relabel and pause', start: PLAIN_START, steps: RELABEL_AND_PAUSE };
  const target = createTarget({ contracts: [], system: simulation, faults: false, replicasMax: 4 });
  for (let seed = 1; seed <= ROUNDS; seed++)
    for (const theme of target.themes ?? [])
      // The cluster target generates only scenarios.
      yield { ...(target.generate(seed, theme) as Scenario), name: `${theme} ${seed}` };
  for (const [index, theme] of (target.sweeps ?? []).entries()) {
    if (index % SWEEP_STRIDE !== 0) continue;
    const { start, steps } = target.generate(index, theme) as Scenario;
    yield { name: `requests ${index}, ${theme}`, start, steps: steps.flatMap(inRealTime) };
  }
}

/** Shortens the waits, and leaves out the second namespace, which nothing would delete. */
function inRealTime(step: Step): Step[] {
  if (step.do === 'wait') return [{ ...step, ms: Math.min(step.ms, 300) }];
  if (step.do !== 'request') return [step];
  return step.elsewhere ? [] : [step.minReadySeconds === 20 ? { ...step, minReadySeconds: 2 } : step];
}

/** Opens the nodes for the next scenario, and removes the finalizers that would keep the namespace. */
async function undoRequests(running: RunningSystem): Promise<void> {
  const client = new UserClient(running, WAIT_MS);
  for (const resource of ['node', 'deployment', 'replicaset', 'pod'] as const)
    for (const object of await client.list(resource)) {
      const patch =
        resource === 'node'
          ? { metadata: { labels: { [ZONE]: null } }, spec: { unschedulable: null, taints: null } }
          : { metadata: { finalizers: null } };
      const path = client.path(resource, String(fieldAt(object, 'metadata', 'name')));
      await client.exchange('PATCH', path, JSON.stringify(patch));
    }
}
