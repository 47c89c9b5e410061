import { CHANNELS, COMPONENTS, REQUEST_FAILURES, type Fault } from './faults.ts';
import type { StartOptions } from './types.ts';

export type Kind = 'pod' | 'replicaset' | 'deployment';

export const TOLERATION_NAMES = ['key', 'value', 'other-key', 'other-value', 'other-effect'] as const;

/** How the node of a pod can end it, or lose it. See docs/kubernetes/scenarios.md. */
export const DISRUPTIONS = ['node-pressure', 'shutdown', 'rejection', 'lost-contact'] as const;
export type Disruption = (typeof DISRUPTIONS)[number];

/** What a `create` step may set besides the replica count. Kubernetes' defaults apply otherwise. */
export interface Settings {
  /** Whole processors that each pod requests. */
  readonly cpu?: number;
  readonly memoryGi?: number;
  /** How the pods' toleration relates to the taint of a `cordon` step. */
  readonly toleration?: (typeof TOLERATION_NAMES)[number];
  readonly graceSeconds?: number;
  /** The pods select the node with this name. */
  readonly nodeSelector?: string;
  /** Pods only. */
  readonly restartPolicy?: 'Always' | 'OnFailure' | 'Never';
  /** Pods only: the pod gets the labels of the ReplicaSet with this name, which may adopt it. */
  readonly app?: string;
  /** Deployments only, like the remaining settings. */
  readonly strategy?: 'RollingUpdate' | 'Recreate';
  /**
   * The deployment's first pod template has a node selector that matches no node, so its pods never become available.
   */
  readonly unschedulable?: true;
  readonly maxSurge?: number | string;
  readonly maxUnavailable?: number | string;
  readonly minReadySeconds?: number;
  readonly revisionHistoryLimit?: number;
}

export interface CreateStep extends Settings {
  readonly do: 'create';
  readonly kind: Kind;
  readonly name: string;
  readonly replicas?: number;
}

/** One step of a scenario. Plain data, so that a scenario can be saved and replayed. */
export type Step =
  | CreateStep
  | {
      readonly do: 'scale';
      readonly kind: 'replicaset' | 'deployment';
      readonly name: string;
      readonly replicas: number;
    }
  /** `force` deletes a pod without a grace period. */
  | { readonly do: 'delete'; readonly kind: Kind; readonly name: string; readonly force?: true }
  /** Switches the pod template to the other image or, with `restart`, to a template that it never had. */
  | {
      readonly do: 'rollout';
      readonly kind: 'deployment';
      readonly name: string;
      readonly restart?: true;
      readonly unschedulable?: true;
    }
  /** Deletes one pod of the workload, if it has any. */
  | { readonly do: 'evict'; readonly kind: 'replicaset' | 'deployment'; readonly name: string; readonly force?: true }
  /** Gives one pod of the workload the status that it has after this event on its node. */
  | {
      readonly do: 'disrupt';
      readonly kind: 'replicaset' | 'deployment';
      readonly name: string;
      readonly by: Disruption;
    }
  /** Changes the labels of one pod, so that its ReplicaSet no longer selects it. */
  | { readonly do: 'relabel'; readonly kind: 'replicaset'; readonly name: string }
  /** `node` counts from 0, and wraps around. With `taint`, a NoSchedule taint closes the node. */
  | { readonly do: 'cordon' | 'uncordon'; readonly node: number; readonly taint?: true }
  | { readonly do: 'pause-rollout' | 'resume-rollout'; readonly kind: 'deployment'; readonly name: string }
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
  /** After the trace has ended, check the API's replies to a fixed list of valid and invalid requests. */
  readonly probesApi?: true;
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
  const { name, steps, probesApi = false } = json;
  if (typeof probesApi !== 'boolean') return 'probesApi: expected true or false';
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
  return { name, start, steps: read, ...(probesApi && { probesApi }) };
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
  const { kind, name, replicas, component, pods, running, node, by } = value;
  const flag = ['force', 'restart', 'taint', 'unschedulable'].find((key) => typeof (value[key] ?? false) !== 'boolean');
  if (flag !== undefined) return `${flag}: expected true or false`;
  const force = value['force'] === true && ({ force: true } as const);
  switch (value['do']) {
    case 'pause':
    case 'resume':
      return isText(component) ? { do: value['do'], component } : 'component: a name is missing';
    case 'cordon':
    case 'uncordon':
      return isCount(node, 0, 100)
        ? { do: value['do'], node, ...(value['taint'] === true && { taint: true }) }
        : 'node: expected an integer from 0 to 100';
    case 'create':
      if (!isKind(kind) || !isText(name)) return 'create needs kind (pod, replicaset, deployment) and name';
      if (replicas !== undefined && !isCount(replicas, 0, 1_000)) return 'replicas: expected an integer from 0 to 1000';
      return withSettings({ do: 'create', kind, name, ...(replicas === undefined ? {} : { replicas }) }, value);
    case 'scale':
      if (!isKind(kind) || kind === 'pod' || !isText(name)) return 'scale needs kind (replicaset, deployment) and name';
      return isCount(replicas, 0, 1_000)
        ? { do: 'scale', kind, name, replicas }
        : 'replicas: expected an integer from 0 to 1000';
    case 'delete':
      if (force && kind !== 'pod') return 'force: only a pod can be deleted by force';
      return isKind(kind) && isText(name) ? { do: 'delete', kind, name, ...force } : 'delete needs kind and name';
    case 'await':
      if (!isKind(kind) || !isText(name)) return 'await needs kind and name';
      if (!isCount(pods, 0, 1_000) || !isCount(running, 0, 1_000)) return 'await needs pods and running, both integers';
      return { do: 'await', kind, name, pods, running };
    case 'rollout':
      return kind === 'deployment' && isText(name)
        ? {
            do: 'rollout',
            kind,
            name,
            ...(value['restart'] === true && { restart: true }),
            ...(value['unschedulable'] === true && { unschedulable: true }),
          }
        : 'rollout needs kind (deployment) and name';
    case 'pause-rollout':
    case 'resume-rollout':
      return kind === 'deployment' && isText(name)
        ? { do: value['do'], kind, name }
        : `${value['do']} needs kind (deployment) and name`;
    case 'evict':
      return isKind(kind) && kind !== 'pod' && isText(name)
        ? { do: 'evict', kind, name, ...force }
        : 'evict needs kind (replicaset, deployment) and name';
    case 'relabel':
      return kind === 'replicaset' && isText(name)
        ? { do: 'relabel', kind, name }
        : 'relabel needs kind (replicaset) and name';
    case 'disrupt':
      if (!isKind(kind) || kind === 'pod' || !isText(name))
        return 'disrupt needs kind (replicaset, deployment) and name';
      return isOneOf(by, DISRUPTIONS)
        ? { do: 'disrupt', kind, name, by }
        : `by: expected one of ${DISRUPTIONS.join(', ')}`;
    case 'update':
      return isKind(kind) && isText(name) ? { do: 'update', kind, name } : 'update needs kind and name';
    case 'wait':
      return isDelay(value['ms']) ? { do: 'wait', ms: value['ms'] } : 'ms: expected a number from 0 to 60000';
    case 'settle':
      return { do: 'settle' };
    case 'fault':
      return readFault(value);
    default:
      return 'do: expected one of create, scale, rollout, pause-rollout, resume-rollout, update, evict, disrupt, relabel, delete, cordon, uncordon, pause, resume, wait, await, settle, fault';
  }
}

/** A description of a field's valid values, and the test for them. */
type Rule = readonly [expected: string, isValid: (value: unknown) => boolean];

const count = (min: number, max: number): Rule => [
  `an integer from ${min} to ${max}`,
  (value) => isCount(value, min, max),
];
const oneOf = (allowed: readonly unknown[]): Rule => [
  `one of ${allowed.join(', ')}`,
  (value) => allowed.includes(value),
];
const optional = ([expected, isValid]: Rule): Rule => [expected, (value) => value === undefined || isValid(value)];
const MS: Rule = ['a number from 0 to 60000', (value) => isDelay(value)];
const SHARE: Rule = [
  'an integer from 0 to 1000, or a percentage such as "25%"',
  (value) => isCount(value, 0, 1_000) || (typeof value === 'string' && /^(\d\d?|100)%$/.test(value)),
];

/** The validation rule of each setting and, if it applies to only one kind of object, that kind. */
const SETTINGS: Readonly<Record<keyof Settings, readonly [Rule, Kind?]>> = {
  cpu: [count(1, 1_000)],
  memoryGi: [count(1, 1_000)],
  toleration: [oneOf(TOLERATION_NAMES)],
  nodeSelector: [['the name of a node', (value) => isText(value)]],
  graceSeconds: [count(1, 3_600)],
  restartPolicy: [oneOf(['Always', 'OnFailure', 'Never']), 'pod'],
  app: [['the name of a ReplicaSet', (value) => isText(value)], 'pod'],
  strategy: [oneOf(['RollingUpdate', 'Recreate']), 'deployment'],
  unschedulable: [oneOf([true]), 'deployment'],
  maxSurge: [SHARE, 'deployment'],
  maxUnavailable: [SHARE, 'deployment'],
  minReadySeconds: [count(0, 60), 'deployment'],
  revisionHistoryLimit: [count(0, 100), 'deployment'],
};

function withSettings(step: CreateStep, value: Record<string, unknown>): Step | string {
  const given = Object.entries(SETTINGS).filter(([key]) => value[key] !== undefined);
  for (const [key, [[expected, isValid], kind = step.kind]] of given) {
    if (kind !== step.kind) return `${key}: only a ${kind} has this setting`;
    if (!isValid(value[key])) return `${key}: expected ${expected}`;
  }
  return { ...step, ...Object.fromEntries(given.map(([key]) => [key, value[key]])) };
}

const COMPONENT = { component: oneOf(COMPONENTS) };

const FAULT_FIELDS: Readonly<Record<Fault['fault'], Readonly<Record<string, Rule>>>> = {
  'break-watch': COMPONENT,
  'expire-watch': COMPONENT,
  'lose-reply': COMPONENT,
  restart: { ...COMPONENT, ms: optional(MS) },
  'fail-request': { ...COMPONENT, status: oneOf(REQUEST_FAILURES), times: optional(count(1, 20)) },
  'api-restart': { ms: MS },
  'node-failure': { ms: MS },
  'write-conflict': {},
  'runtime-error': {},
  'container-exit': { ms: MS, code: optional(count(0, 255)), times: optional(count(1, 5)) },
  delay: { channel: oneOf(CHANNELS), ms: MS },
};

function readFault(value: Record<string, unknown>): Step | string {
  const { fault, skip = 0 } = value;
  if (!isIndex(skip)) return 'skip: expected an integer from 0 to 100000';
  const rules = Object.entries(FAULT_FIELDS).find(([name]) => name === fault)?.[1];
  if (rules === undefined) return `fault: expected one of ${Object.keys(FAULT_FIELDS).join(', ')}`;
  for (const [key, [expected, isValid]] of Object.entries(rules))
    if (!isValid(value[key])) return `${key}: expected ${expected}`;
  const fields = Object.keys(rules).flatMap((key) => (value[key] === undefined ? [] : [[key, value[key]] as const]));
  // The rules of this kind of fault have validated every field.
  return { do: 'fault', fault, ...Object.fromEntries(fields), skip } as Step;
}

/** Whether the scenario has faults, latencies or delivery choices, or changes nodes. Only a simulation supports those. */
export function needsSimulation({ start: { latencyMs = {}, choices = [] }, steps }: Scenario): boolean {
  return (
    Object.keys(latencyMs).length + choices.length > 0 || steps.some((step) => step.do === 'fault' || 'node' in step)
  );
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
