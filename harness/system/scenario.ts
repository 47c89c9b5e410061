import { CHANNELS, COMPONENT_FAULTS, COMPONENTS, type Fault } from './faults.ts';
import type { StartOptions } from './types.ts';

export type Kind = 'pod' | 'replicaset' | 'deployment';

/** One step of a scenario. Plain data, so that a scenario can be saved and replayed. */
export type Step =
  | { readonly do: 'create'; readonly kind: Kind; readonly name: string; readonly replicas?: number }
  | {
      readonly do: 'scale';
      readonly kind: 'replicaset' | 'deployment';
      readonly name: string;
      readonly replicas: number;
    }
  | { readonly do: 'delete'; readonly kind: Kind; readonly name: string }
  /** Switches the pod template to the other image. */
  | { readonly do: 'rollout'; readonly kind: 'deployment'; readonly name: string }
  /** Deletes one pod of the workload, if it has any. */
  | { readonly do: 'evict'; readonly kind: 'replicaset' | 'deployment'; readonly name: string }
  /** Two clients read the same version of the object, and each increments a counter in it. */
  | { readonly do: 'update'; readonly kind: Kind; readonly name: string }
  | { readonly do: 'wait'; readonly ms: number }
  /** Waits until the cluster is in the state that the earlier steps ask for. */
  | { readonly do: 'settle' }
  | ({ readonly do: 'fault' } & Fault)
  | { readonly do: 'pause' | 'resume'; readonly component: string }
  /** Waits until the object has exactly `pods` pods, of which `running` are Running. */
  | {
      readonly do: 'await';
      readonly kind: Kind;
      readonly name: string;
      readonly pods: number;
      readonly running: number;
    };

/** How to start a control plane, and what to do to it. */
export interface Scenario {
  readonly name: string;
  readonly start: StartOptions;
  readonly steps: readonly Step[];
}

export const PLAIN_START: StartOptions = {
  nodes: 2,
  dispatch: 'respond-first',
  replyDelaysMs: [],
  watchDelaysMs: [],
  mutants: [],
};

const START_KEYS = [...Object.keys(PLAIN_START), 'latencyMs', 'choices'];

export const STEPS_MAX = 1_000;

/** Reads a scenario from untrusted JSON. Returns an error message with the path of the field if it is invalid. */
export function readScenario(text: string): Scenario | string {
  let json: unknown;
  try {
    json = JSON.parse(text);
  } catch (error) {
    return `not JSON: ${error instanceof Error ? error.message : String(error)}`;
  }
  if (!isRecord(json)) return 'a scenario is an object {name, start, steps}';
  const { name, steps } = json;
  if (typeof name !== 'string') return 'name: a string is missing';
  if (!Array.isArray(steps)) return 'steps: an array is missing';
  if (steps.length > STEPS_MAX) return `steps: more than ${STEPS_MAX}`;
  const start = readStart(json['start'] ?? {});
  if (typeof start === 'string') return start;
  const read: Step[] = [];
  for (const [index, value] of steps.entries()) {
    const step = readStep(value);
    if (typeof step === 'string') return `steps[${index}]: ${step}`;
    read.push(step);
  }
  return { name, start, steps: read };
}

function readStart(value: unknown): StartOptions | string {
  if (!isRecord(value)) return 'start: expected an object {nodes, dispatch, replyDelaysMs, watchDelaysMs, mutants}';
  const unknown = Object.keys(value).find((key) => !START_KEYS.includes(key));
  if (unknown !== undefined) return `start.${unknown}: not known; write one of ${START_KEYS.join(', ')}`;
  const merged = { ...PLAIN_START, ...value };
  const { nodes, dispatch, replyDelaysMs, watchDelaysMs, mutants } = merged as Record<string, unknown>;
  if (!isCount(nodes, 1, 100)) return 'start.nodes: expected an integer from 1 to 100';
  if (dispatch !== 'free' && dispatch !== 'respond-first') return 'start.dispatch: expected "free" or "respond-first"';
  if (!isList(replyDelaysMs, isDelay))
    return 'start.replyDelaysMs: expected a list of milliseconds, each at most 60000';
  if (!isList(watchDelaysMs, isDelay))
    return 'start.watchDelaysMs: expected a list of milliseconds, each at most 60000';
  if (!isList(mutants, isText)) return 'start.mutants: expected a list of names';
  const { latencyMs, choices } = value;
  if (latencyMs !== undefined && !isLatencies(latencyMs))
    return `start.latencyMs: expected milliseconds (at most 60000) for any of ${CHANNELS.join(', ')}`;
  if (choices !== undefined && !isList(choices, isIndex))
    return 'start.choices: expected a list of integers from 0 to 100000';
  return {
    nodes,
    dispatch,
    replyDelaysMs,
    watchDelaysMs,
    mutants,
    ...(latencyMs && { latencyMs }),
    ...(choices && { choices }),
  };
}

function readStep(value: unknown): Step | string {
  if (!isRecord(value)) return 'a step is an object {do, …}';
  const { kind, name, replicas, component, pods, running } = value;
  switch (value['do']) {
    case 'pause':
    case 'resume':
      return isText(component) ? { do: value['do'], component } : 'component: a name is missing';
    case 'create':
      if (!isKind(kind) || !isText(name)) return 'create needs kind (pod, replicaset, deployment) and name';
      if (replicas !== undefined && !isCount(replicas, 0, 1_000)) return 'replicas: expected an integer from 0 to 1000';
      return { do: 'create', kind, name, ...(replicas === undefined ? {} : { replicas }) };
    case 'scale':
      if (!isKind(kind) || kind === 'pod' || !isText(name)) return 'scale needs kind (replicaset, deployment) and name';
      return isCount(replicas, 0, 1_000)
        ? { do: 'scale', kind, name, replicas }
        : 'replicas: expected an integer from 0 to 1000';
    case 'delete':
      return isKind(kind) && isText(name) ? { do: 'delete', kind, name } : 'delete needs kind and name';
    case 'await':
      if (!isKind(kind) || !isText(name)) return 'await needs kind and name';
      if (!isCount(pods, 0, 1_000) || !isCount(running, 0, 1_000)) return 'await needs pods and running, both integers';
      return { do: 'await', kind, name, pods, running };
    case 'rollout':
      return kind === 'deployment' && isText(name)
        ? { do: 'rollout', kind, name }
        : 'rollout needs kind (deployment) and name';
    case 'evict':
      return isKind(kind) && kind !== 'pod' && isText(name)
        ? { do: 'evict', kind, name }
        : 'evict needs kind (replicaset, deployment) and name';
    case 'update':
      return isKind(kind) && isText(name) ? { do: 'update', kind, name } : 'update needs kind and name';
    case 'wait':
      return isDelay(value['ms']) ? { do: 'wait', ms: value['ms'] } : 'ms: expected a number from 0 to 60000';
    case 'settle':
      return { do: 'settle' };
    case 'fault':
      return readFault(value);
    default:
      return 'do: expected one of create, scale, rollout, update, evict, delete, pause, resume, wait, await, settle, fault';
  }
}

function readFault({ fault, component, channel, ms, skip = 0 }: Record<string, unknown>): Step | string {
  if (!isIndex(skip)) return 'skip: expected an integer from 0 to 100000';
  if (fault === 'container-exit')
    return isDelay(ms) ? { do: 'fault', fault, ms, skip } : 'ms: expected a number from 0 to 60000';
  if (fault === 'write-conflict') return { do: 'fault', fault, skip };
  if (isOneOf(fault, COMPONENT_FAULTS))
    return isOneOf(component, COMPONENTS)
      ? { do: 'fault', fault, component, skip }
      : `component: expected one of ${COMPONENTS.join(', ')}`;
  if (fault !== 'delay')
    return `fault: expected one of ${[...COMPONENT_FAULTS, 'write-conflict', 'container-exit', 'delay'].join(', ')}`;
  if (!isOneOf(channel, CHANNELS)) return `channel: expected one of ${CHANNELS.join(', ')}`;
  return isDelay(ms) ? { do: 'fault', fault, channel, ms, skip } : 'ms: expected a number from 0 to 60000';
}

/** Whether the scenario has faults, latencies or delivery choices, which only a simulation supports. */
export function needsSimulation({ start: { latencyMs = {}, choices = [] }, steps }: Scenario): boolean {
  return Object.keys(latencyMs).length + choices.length > 0 || steps.some((step) => step.do === 'fault');
}

/** Kubernetes names: lowercase letters, digits and `-`, which are all safe in a URL path. */
const NAME = /^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$/;

const isRecord = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
const isText = (value: unknown): value is string => typeof value === 'string' && NAME.test(value);
const isKind = (value: unknown): value is Kind => value === 'pod' || value === 'replicaset' || value === 'deployment';
const isCount = (value: unknown, min: number, max: number): value is number =>
  typeof value === 'number' && Number.isInteger(value) && value >= min && value <= max;
const isDelay = (value: unknown): value is number => typeof value === 'number' && value >= 0 && value <= 60_000;
const isList = <T>(value: unknown, item: (entry: unknown) => entry is T): value is readonly T[] =>
  Array.isArray(value) && value.length <= 1_000 && value.every(item);
const isIndex = (value: unknown): value is number => isCount(value, 0, 100_000);
const isOneOf = <T>(value: unknown, allowed: readonly T[]): value is T => allowed.some((one) => one === value);
const isLatencies = (value: unknown): value is NonNullable<StartOptions['latencyMs']> =>
  isRecord(value) && Object.entries(value).every(([channel, ms]) => isOneOf(channel, CHANNELS) && isDelay(ms));
