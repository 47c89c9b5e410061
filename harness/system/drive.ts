import { setTimeout as sleep } from 'node:timers/promises';
import { COUNTER, desiredState, UPDATERS } from './desired-state.ts';
import type { BrokenInvariant } from './invariant-table.ts';
import { checkState } from './invariants.ts';
import { TIMEOUTS, within, type Timeouts } from './timeouts.ts';
import type { Kind, Scenario, Step } from './scenario.ts';
import type { RunningSystem } from './types.ts';
import { fieldAt, RejectedRequest, UserClient } from './user-client.ts';

export interface DriveOptions {
  /** The time limit of one `await` or `settle` step. Default: 20 s, or 10 virtual minutes in a simulation. */
  readonly awaitTimeoutMs?: number | undefined;
  readonly timeouts?: Pick<Timeouts, 'stepMs' | 'requestMs'>;
  readonly signal?: AbortSignal;
}

/** The result of the steps. `stuck`: the system did not reach an awaited state. `refused`: its API rejected a request. */
export type Driven =
  | { readonly kind: 'done' }
  | {
      readonly kind: 'stuck' | 'refused';
      readonly step: number;
      readonly message: string;
      readonly broken: readonly BrokenInvariant[];
    };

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
type WaitingStep = Extract<Step, { do: 'await' | 'settle' }>;

/** Runs the steps of a scenario as the participant User. */
export async function drive(system: RunningSystem, { steps }: Scenario, options: DriveOptions = {}): Promise<Driven> {
  const client = new UserClient(system, (options.timeouts ?? TIMEOUTS).requestMs, options.signal);
  const timeoutMs =
    options.awaitTimeoutMs ?? (system.simulation === undefined ? AWAIT_TIMEOUT_MS : VIRTUAL_AWAIT_TIMEOUT_MS);
  const driver = { ...options, system, client, timeoutMs };
  for (const [index, step] of steps.entries()) {
    const history = steps.slice(0, index + 1);
    try {
      if (step.do !== 'await' && step.do !== 'settle') {
        await perform(driver, step, history);
        continue;
      }
      const broken = await waitUntilValid(driver, () =>
        step.do === 'await' ? checkPodCount(client, step) : checkCluster(driver, history),
      );
      if (broken.length > 0)
        return { kind: 'stuck', step: index, message: broken.map(({ message }) => message).join('; '), broken };
    } catch (error) {
      if (!(error instanceof RejectedRequest)) throw error;
      return {
        kind: 'refused',
        step: index,
        message: error.message,
        broken: [{ invariant: 'accepts-requests', message: error.message }],
      };
    }
  }
  return { kind: 'done' };
}

async function perform(driver: Driver, step: Exclude<Step, WaitingStep>, history: readonly Step[]): Promise<unknown> {
  const { system, client, signal, timeouts = TIMEOUTS } = driver;
  switch (step.do) {
    case 'pause':
    case 'resume':
      return within(timeouts.stepMs, `${step.do}("${step.component}")`, () => system[step.do](step.component), signal);
    case 'create':
      return client.send('POST', client.path(step.kind), manifestOf(step, step.replicas ?? 1, client.images[0]));
    case 'scale':
      return client.send('PATCH', `${client.path(step.kind, step.name)}/scale`, { spec: { replicas: step.replicas } });
    case 'rollout': {
      const image =
        desiredState(history).find(({ kind, name }) => kind === step.kind && name === step.name)?.image ?? 1;
      return client.send('PATCH', client.path(step.kind, step.name), {
        spec: { template: { spec: podSpecOf(client.images[image]) } },
      });
    }
    case 'update':
      return raceUpdates(driver, client.path(step.kind, step.name));
    case 'evict':
      return evict(client, step);
    case 'delete':
      return client.send('DELETE', client.path(step.kind, step.name));
    case 'wait':
      return wait(driver, step.ms);
    case 'fault':
      return system.simulation?.inject(step);
  }
}

const wait = ({ system, signal }: Driver, ms: number): Promise<void> =>
  system.simulation?.advance(ms) ?? sleep(ms, undefined, { signal });

/** All clients start from the same version, so the server must make all but one of them read again. */
async function raceUpdates(driver: Driver, path: string): Promise<void> {
  const original = await driver.client.get(path);
  for (let updater = 0; updater < UPDATERS; updater++) await increment(driver, path, original);
}

async function increment(driver: Driver, path: string, object: unknown, backoffMs = 1): Promise<void> {
  const count = Number(fieldAt(object, 'metadata', 'annotations', COUNTER) ?? 0);
  const metadata = {
    resourceVersion: fieldAt(object, 'metadata', 'resourceVersion'),
    annotations: { [COUNTER]: String(count + 1) },
  };
  try {
    await driver.client.send('PATCH', path, { metadata });
  } catch (error) {
    if (!hasStatus(error, 409) || backoffMs > driver.timeoutMs) throw error;
    await wait(driver, backoffMs);
    await increment(driver, path, await driver.client.get(path), backoffMs * 2);
  }
}

async function evict(client: UserClient, target: Target): Promise<void> {
  const name = fieldAt(await podsOf(client, target), 0, 'metadata', 'name');
  try {
    if (typeof name === 'string') await client.send('DELETE', client.path('pod', name));
  } catch (error) {
    // Its controller may have deleted it first.
    if (!hasStatus(error, 404)) throw error;
  }
}

const hasStatus = (error: unknown, status: number): boolean =>
  error instanceof RejectedRequest && error.status === status;

/** Returns what is still wrong when the time is up. A simulation is checked once, when it has no work left. */
async function waitUntilValid(
  driver: Driver,
  check: () => Promise<readonly BrokenInvariant[]>,
): Promise<readonly BrokenInvariant[]> {
  const {
    system: { simulation },
    timeoutMs,
  } = driver;
  if (simulation !== undefined) {
    if (await within(Infinity, 'the simulation', () => simulation.runUntilIdle(timeoutMs), driver.signal))
      return check();
    return [
      {
        invariant: 'settles',
        message: `the system is still busy after ${timeoutMs / 1000} s of virtual time (see --wait-timeout)`,
      },
    ];
  }
  const deadline = performance.now() + timeoutMs;
  for (let pollMs = POLL_MIN_MS; ; pollMs = Math.min(POLL_MAX_MS, pollMs * 1.2)) {
    const broken = await check();
    if (broken.length === 0 || performance.now() >= deadline) return broken;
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

async function checkCluster({ system, client }: Driver, history: readonly Step[]): Promise<readonly BrokenInvariant[]> {
  const objects = {
    deployment: await client.list('deployment'),
    replicaset: await client.list('replicaset'),
    pod: await client.list('pod'),
  };
  return checkState(history, { objects, images: client.images, containers: await system.containers?.() });
}

function podsOf(client: UserClient, { kind, name }: Target): Promise<readonly unknown[]> {
  return client.list('pod', kind === 'pod' ? `?fieldSelector=metadata.name%3D${name}` : `?labelSelector=app%3D${name}`);
}

const podSpecOf = (image: string): object => ({ containers: [{ name: 'main', image }] });

function manifestOf({ kind, name }: Target, replicas: number, image: string): unknown {
  const labels = { app: name };
  const podSpec = podSpecOf(image);
  if (kind === 'pod') return { apiVersion: 'v1', kind: 'Pod', metadata: { name, labels }, spec: podSpec };
  return {
    apiVersion: 'apps/v1',
    kind: kind === 'replicaset' ? 'ReplicaSet' : 'Deployment',
    metadata: { name, labels },
    spec: { replicas, selector: { matchLabels: labels }, template: { metadata: { labels }, spec: podSpec } },
  };
}
