import { setTimeout as sleep } from 'node:timers/promises';
import { COUNTER, desiredState, UPDATERS } from './desired-state.ts';
import type { BrokenInvariant, NotChecked } from './invariant-table.ts';
import { checkState, hasEnded, isLive, nameOf, uncheckedInState, type Snapshot } from './invariants/index.ts';
import { isInvariantInLevel, isKindInLevel, type Level } from './levels.ts';
import { disruptionPatchOf, manifestOf, RELABELLED, TAINT, templatePatchOf } from './manifest.ts';
import { hasRequests } from './requests/request-step.ts';
import { RequestSession } from './requests/session.ts';
import { TIMEOUTS, within, type Timeouts } from './timeouts.ts';
import type { Kind, Scenario, Step } from './scenario.ts';
import type { RunningSystem } from './types.ts';
import { fieldAt } from './field-at.ts';
import { RejectedRequest, UserClient } from './user-client.ts';

export interface DriveOptions {
  /** The time limit of one `await` or `settle` step. Default: 20 s, or 10 virtual minutes in a simulation. */
  readonly awaitTimeoutMs?: number | undefined;
  readonly timeouts?: Pick<Timeouts, 'stepMs' | 'requestMs'>;
  readonly signal?: AbortSignal;
  /** No object is read, and no invariant is waited for, above this level. Default: `kubernetes`. */
  readonly level?: Level | undefined;
}

/**
 * The result of the steps. `stuck`: the system did not reach an awaited state. `refused`: its API rejected a request.
 * `invalid`: a step names an object that does not exist and that no step has created.
 */
export type Driven =
  | { readonly kind: 'done'; readonly notChecked: readonly NotChecked[]; readonly covered?: readonly string[] }
  | {
      readonly kind: 'stuck' | 'refused' | 'invalid';
      readonly step: number;
      readonly broken: readonly BrokenInvariant[];
      /** For how long the polls of a stuck step had found the same faults. Absent in a simulation. */
      readonly unchangedMs?: number;
    };

type Waited = Pick<Exclude<Driven, { kind: 'done' }>, 'broken' | 'unchangedMs'>;

const AWAIT_TIMEOUT_MS = 20_000;
const VIRTUAL_AWAIT_TIMEOUT_MS = 600_000;
const POLL_MIN_MS = 20;
const POLL_MAX_MS = 250;

interface Driver extends DriveOptions {
  readonly system: RunningSystem;
  readonly client: UserClient;
  readonly timeoutMs: number;
}

type Target = { readonly kind: Kind; readonly name: string };
type Forced = { readonly force?: true };
type WaitingStep = Extract<Step, { do: 'await' | 'settle' }>;

/** Runs the steps of a scenario as the participant User. */
export async function drive(system: RunningSystem, { steps }: Scenario, options: DriveOptions = {}): Promise<Driven> {
  const client = new UserClient(system, (options.timeouts ?? TIMEOUTS).requestMs, options.signal);
  const timeoutMs =
    options.awaitTimeoutMs ?? (system.simulation === undefined ? AWAIT_TIMEOUT_MS : VIRTUAL_AWAIT_TIMEOUT_MS);
  const driver = { ...options, system, client, timeoutMs };
  return hasRequests(steps) ? driveRequests(driver, steps) : driveOperations(driver, steps);
}

const refusal = (error: unknown, step: number): Driven => {
  if (!(error instanceof RejectedRequest)) throw error;
  return { kind: 'refused', step, broken: [{ invariant: 'accepts-requests', message: error.message }] };
};

async function driveRequests(driver: Driver, steps: readonly Step[]): Promise<Driven> {
  const session = new RequestSession(driver.system, driver.client, steps);
  const check = (): Promise<readonly BrokenInvariant[]> =>
    waitUntilValid(driver, () => session.check()).then(({ broken }) => broken);
  const take = async (step: Step, index: number): Promise<readonly BrokenInvariant[]> => {
    if (index === 0) await session.start();
    if (step.do === 'request') return session.send(step, index, driver.timeoutMs);
    if (step.do !== 'settle' && step.do !== 'await') return perform(driver, step, []).then(() => []);
    // A simulation goes on while it is read, so a heartbeat may have set something in motion.
    const broken = await check().then((first) => (first.length > 0 && driver.system.simulation ? check() : first));
    session.settle();
    return broken;
  };
  for (const [index, step] of steps.entries())
    try {
      const broken = await take(step, index);
      if (broken.length > 0) return { kind: 'stuck', step: index, broken };
    } catch (error) {
      return refusal(error, index);
    }
  return { kind: 'done', notChecked: [], covered: [...session.covered] };
}

/** Describes a step on an object that no earlier step has created, unless the cluster has that object anyway. */
async function findUncreated(client: UserClient, step: Step, history: readonly Step[]): Promise<string | undefined> {
  if (!('kind' in step) || (step.do === 'await' && step.pods === 0)) return undefined;
  const created = history.filter((one) => one.do === 'create');
  if (created.some((one) => (one.kind === step.kind && one.name === step.name) || one.app === step.name))
    return undefined;
  if ((await client.exchange('GET', client.path(step.kind, step.name))).status !== 404) return undefined;
  const names = [...new Set(created.map(({ kind, name }) => `${kind} ${name}`))].join(', ') || 'nothing';
  return `${step.do} names the ${step.kind} ${step.name}, which was never created; the earlier steps create ${names}`;
}

async function driveOperations(driver: Driver, steps: readonly Step[]): Promise<Driven> {
  const { client, level } = driver;
  let settled: { readonly history: readonly Step[]; readonly snapshot: Snapshot } | undefined;
  for (const [index, step] of steps.entries()) {
    const history = steps.slice(0, index + 1);
    const message = await findUncreated(client, step, history);
    if (message !== undefined)
      return { kind: 'invalid', step: index, broken: [{ invariant: 'accepts-requests', message }] };
    try {
      if (step.do !== 'await' && step.do !== 'settle') {
        await perform(driver, step, history);
        continue;
      }
      const earlier = settled?.snapshot.objects.pod;
      const waited = await waitUntilValid(driver, async () => {
        if (step.do === 'await') return checkPodCount(client, step);
        const snapshot = await readCluster(driver, history, index === steps.length - 1);
        settled = { history, snapshot: { ...snapshot, earlierPods: earlier } };
        return checkState(history, settled.snapshot).filter(({ invariant }) => isInvariantInLevel(invariant, level));
      });
      if (waited.broken.length > 0) return { kind: 'stuck', step: index, ...waited };
    } catch (error) {
      return refusal(error, index);
    }
  }
  return { kind: 'done', notChecked: settled === undefined ? [] : uncheckedInState(settled.history, settled.snapshot) };
}

async function perform(driver: Driver, step: Exclude<Step, WaitingStep>, history: readonly Step[]): Promise<unknown> {
  const { system, client, signal, timeouts = TIMEOUTS } = driver;
  switch (step.do) {
    case 'pause':
    case 'resume':
      return within(timeouts.stepMs, `${step.do}("${step.component}")`, () => system[step.do](step.component), signal);
    case 'create':
      return client.send('POST', client.path(step.kind), manifestOf(step, client.images[0]));
    case 'scale':
      return client.send('PATCH', `${client.path(step.kind, step.name)}/scale`, { spec: { replicas: step.replicas } });
    case 'rollout': {
      const workload = desiredState(history).find(({ kind, name }) => kind === step.kind && name === step.name);
      const template = workload ?? {
        created: { ...step, do: 'create' },
        restarts: 0,
        image: 1,
        isUnschedulable: undefined,
      };
      return client.send(
        'PATCH',
        client.path(step.kind, step.name),
        templatePatchOf(template, client.images[template.image]),
      );
    }
    case 'cordon':
    case 'uncordon': {
      const nodes = await client.list('node');
      const name = String(fieldAt(nodes, step.node % nodes.length, 'metadata', 'name'));
      const closed = step.taint ? { taints: [TAINT] } : { unschedulable: true };
      const spec = step.do === 'cordon' ? closed : { unschedulable: false, taints: null };
      return client.send('PATCH', client.path('node', name), { spec });
    }
    case 'pause-rollout':
    case 'resume-rollout':
      // null removes the field, so that resuming a deployment that is not paused changes nothing.
      return client.send('PATCH', client.path(step.kind, step.name), {
        spec: { paused: step.do === 'pause-rollout' || null },
      });
    case 'update':
      return raceUpdates(driver, client.path(step.kind, step.name));
    case 'evict':
      return evict(client, step);
    case 'disrupt':
      return disrupt(driver, step);
    case 'relabel':
      return relabel(driver, step);
    case 'delete':
      return client.send('DELETE', client.path(step.kind, step.name), deleteOptions(step)).catch((error: unknown) => {
        // The pod may already be gone when a forced deletion follows a graceful one.
        if (step.force !== true || !hasStatus(error, 404)) throw error;
      });
    case 'wait':
      return wait(driver, step.ms);
    case 'fault':
      return (system.simulation ?? system).inject?.(step);
    case 'request':
      throw new Error('a scenario with request steps is driven by driveRequests');
  }
}

const wait = ({ system, signal }: Driver, ms: number): Promise<void> =>
  system.simulation?.advance(ms) ?? sleep(ms, undefined, { signal });

/**
 * Races several updates. All clients start from the same version, so the server must reject all but one as conflicts.
 */
async function raceUpdates(driver: Driver, path: string): Promise<void> {
  const original = await driver.client.get(path);
  for (let updater = 0; updater < UPDATERS; updater++) await increment(driver, path, original);
}

async function increment(driver: Driver, path: string, object: unknown, backoffMs = 1): Promise<void> {
  const { client, system } = driver;
  const [old, resourceVersion] = [fieldAt(object, 'metadata'), versionOf(object)];
  const counter = { [COUNTER]: String(Number(fieldAt(old, 'annotations', COUNTER) ?? 0) + 1) };
  const annotations = { ...(fieldAt(old, 'annotations') as object | undefined), ...counter };
  // Only a simulation must support PUT.
  const [method, body] =
    backoffMs > 1 && system.simulation !== undefined
      ? ['PUT', { ...(object as object), metadata: { ...(old as object), annotations } }]
      : ['PATCH', { metadata: { resourceVersion, annotations: counter } }];
  try {
    await client.send(method, path, body);
  } catch (error) {
    if (!hasStatus(error, 409) || backoffMs > driver.timeoutMs) throw error;
    await wait(driver, backoffMs);
    const current = await client.get(path);
    if (resourceVersion !== undefined && versionOf(current) === resourceVersion)
      throw new RejectedRequest(
        client.describe(method, path),
        409,
        "a conflict, although it had the object's current version",
      );
    await increment(driver, path, current, backoffMs * 2);
  }
}

const versionOf = (object: unknown): unknown => fieldAt(object, 'metadata', 'resourceVersion');

async function evict(client: UserClient, target: Target & Forced): Promise<void> {
  const pod = (await podsOf(client, target)).find((one) => !hasEnded(one));
  const name = fieldAt(pod, 'metadata', 'name');
  try {
    if (typeof name === 'string') await client.send('DELETE', client.path('pod', name), deleteOptions(target));
  } catch (error) {
    // Ignore a 404, because the pod's controller may have deleted the pod first.
    if (!hasStatus(error, 404)) throw error;
  }
}

/**
 * Writes the status in place of the pod's node. A report of the kubelet that is in flight would overwrite it, so the pod
 * must be at rest. For a rejection, a simulation's kubelets wait until a new pod is bound.
 */
async function disrupt({ system, client, timeoutMs }: Driver, step: Extract<Step, { do: 'disrupt' }>): Promise<void> {
  const { simulation } = system;
  const isRejection = step.by === 'rejection';
  await simulation?.runUntilIdle(timeoutMs);
  if (isRejection && simulation !== undefined) {
    await system.pause('kubelet');
    await evict(client, step);
    await simulation.runUntilIdle(timeoutMs);
  }
  const phase = isRejection ? 'Pending' : 'Running';
  const pod = (await podsOf(client, step)).find((one) => isLive(one) && fieldAt(one, 'status', 'phase') === phase);
  if (pod !== undefined)
    await client.send('PATCH', `${client.path('pod', nameOf(pod))}/status`, disruptionPatchOf(step.by, pod));
  if (isRejection && simulation !== undefined) await system.resume('kubelet');
}

/** A controller with an old view may still delete the pod, so a simulation is at rest before and after. */
async function relabel({ system: { simulation }, client, timeoutMs }: Driver, target: Target): Promise<void> {
  await simulation?.runUntilIdle(timeoutMs);
  const pod = (await podsOf(client, target)).find(isLive);
  if (pod !== undefined)
    await client.send('PATCH', client.path('pod', nameOf(pod)), { metadata: { labels: { app: RELABELLED } } });
  await simulation?.runUntilIdle(timeoutMs);
}

const deleteOptions = ({ force }: Forced): object | undefined => force && { gracePeriodSeconds: 0 };

const hasStatus = (error: unknown, status: number): boolean =>
  error instanceof RejectedRequest && error.status === status;

/**
 * Waits for the check to pass, and returns the invariants that are still broken at the timeout. A simulation is checked
 * once, when it is idle.
 */
async function waitUntilValid(driver: Driver, check: () => Promise<readonly BrokenInvariant[]>): Promise<Waited> {
  const {
    system: { simulation },
    timeoutMs,
  } = driver;
  if (simulation !== undefined) {
    if (await within(Infinity, 'the simulation', () => simulation.runUntilIdle(timeoutMs), driver.signal))
      return { broken: await check() };
    const message = `the system is still busy after ${timeoutMs / 1000} s of virtual time (see --wait-timeout)`;
    return { broken: [{ invariant: 'settles', message }] };
  }
  const deadline = performance.now() + timeoutMs;
  let last = { found: '', since: performance.now() };
  for (let pollMs = POLL_MIN_MS; ; pollMs = Math.min(POLL_MAX_MS, pollMs * 1.2)) {
    const broken = await check();
    const [found, now] = [JSON.stringify(broken), performance.now()];
    if (found !== last.found) last = { found, since: now };
    if (broken.length === 0 || now >= deadline) return { broken, unchangedMs: now - last.since };
    await wait(driver, pollMs);
  }
}

async function checkPodCount(
  client: UserClient,
  step: Extract<Step, { do: 'await' }>,
): Promise<readonly BrokenInvariant[]> {
  const pods = await podsOf(client, step);
  const running = pods.filter((pod) => fieldAt(pod, 'status', 'phase') === 'Running').length;
  if (pods.length === step.pods && running === step.running) return [];
  const message = `${step.kind} ${step.name}: expected ${step.pods} pods, ${step.running} Running; found ${pods.length} pods, ${running} Running`;
  return [{ invariant: 'replicas-running', message }];
}

async function readCluster(
  { system, client, level }: Driver,
  history: readonly Step[],
  isLast: boolean,
): Promise<Snapshot> {
  const list = async (kind: Kind): Promise<readonly unknown[]> => (isKindInLevel(kind, level) ? client.list(kind) : []);
  const objects = {
    deployment: await list('deployment'),
    replicaset: await list('replicaset'),
    pod: await list('pod'),
  };
  // List nodes only if the scenario needs them, because some APIs do not serve nodes.
  const { followsKubernetes } = system;
  const needsNodes = history.some((step) =>
    ['cpu', 'memoryGi', 'nodeSelector', 'unschedulable', 'node'].some((key) => key in step),
  );
  const ifAllowed = (error: unknown): undefined => {
    if (needsNodes || !hasStatus(error, 403)) throw error;
  };
  const nodes = needsNodes || (isLast && followsKubernetes) ? await client.list('node').catch(ifAllowed) : [];
  const isShared = system.shared !== undefined;
  return {
    objects,
    nodes,
    images: client.images,
    followsKubernetes,
    isShared,
    containers: await system.containers?.(),
  };
}

function podsOf(client: UserClient, { kind, name }: Target): Promise<readonly unknown[]> {
  return client.list('pod', kind === 'pod' ? `?fieldSelector=metadata.name%3D${name}` : `?labelSelector=app%3D${name}`);
}
