import { editDistance } from '../../core/base/diagnostics/index.ts';
import { CHANNELS, COMPONENTS, REQUEST_CHANNELS, REQUEST_FAILURES, type Fault } from './faults.ts';
import { fieldAt } from './field-at.ts';
import { findInvalid, oneOfRule as oneOf, optional, type FieldRule, type FieldRules } from './field-rules.ts';
import { hasRequests, requestRules, type RequestStep } from './requests/request-step.ts';
import type { StartOptions, SystemUnderTest } from './types.ts';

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
  | RequestStep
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

const STEPS_MAX = 1_000;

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
  const mixed = hasRequests(read) ? read.findIndex((step) => 'kind' in step || step.do.endsWith('cordon')) : -1;
  if (mixed >= 0) return `steps[${mixed}]: a scenario with request steps must make all its changes with them`;
  return { name, start, steps: read, ...(probesApi && { probesApi }) };
}

/** One warning for each key of a step that has no effect. `text` is a scenario that `readScenario` accepts. */
export function ignoredKeys(text: string): readonly string[] {
  const steps = fieldAt(JSON.parse(text), 'steps');
  return (Array.isArray(steps) ? steps : []).filter(isRecord).flatMap((step, index) => {
    const known = keysOf(step);
    return Object.keys(step)
      .filter((key) => !known.includes(key))
      .map((key) => `steps[${index}]: unknown key "${key}" has no effect; this step takes ${known.join(', ')}`);
  });
}

const formOf = ({ do: verb }: Record<string, unknown>): StepForm | undefined =>
  Object.entries(STEP_FORMS).find(([name]) => name === verb)?.[1];

function rulesOf(step: Record<string, unknown>): FieldRules {
  const { fields = {} } = formOf(step) ?? {};
  return typeof fields === 'function' ? fields(step) : fields;
}

function keysOf(step: Record<string, unknown>): readonly string[] {
  const { kinds, flags = [] } = formOf(step) ?? {};
  return ['do', ...(kinds ? ['kind', 'name'] : []), ...Object.keys(rulesOf(step)), ...flags];
}

/**
 * Describes an unknown key that changes what the step means: a misspelling of a key that the step lacks, or any key of a
 * request. Others, such as a comment, only get a warning, because scenarios that were saved with them must still run.
 */
function findWrongKey(step: Record<string, unknown>): string | undefined {
  const known = keysOf(step);
  const meantBy = (key: string): string | undefined =>
    known.find(
      (one) => !(one in step) && editDistance(one.toLowerCase(), key.toLowerCase()) <= Math.min(2, one.length / 5),
    );
  const unknown = Object.keys(step).filter((key) => !known.includes(key));
  const key = unknown.find((one) => step['do'] === 'request' || meantBy(one) !== undefined);
  if (key === undefined) return undefined;
  const meant = meantBy(key);
  return `unknown key "${key}"; ${meant === undefined ? `this step takes ${known.join(', ')}` : `did you mean "${meant}"?`}`;
}

function readStart(value: unknown): StartOptions | string {
  if (!isRecord(value)) return 'start: expected an object {nodes, dispatch, replyDelaysMs, watchDelaysMs, mutants}';
  const keys = Object.keys(START_FIELDS);
  const unknown = Object.keys(value).find((key) => !keys.includes(key));
  if (unknown !== undefined) return `start.${unknown}: not known; write one of ${keys.join(', ')}`;
  const start = readFields({ ...PLAIN_START, ...value }, START_FIELDS);
  return typeof start === 'string' ? `start.${start}` : (start as StartOptions);
}

function readStep(value: unknown): Step | string {
  if (!isRecord(value)) return 'a step is an object {do, …}';
  const [verb, form] = [String(value['do']), formOf(value)];
  if (form === undefined) return `do: expected one of ${Object.keys(STEP_FORMS).join(', ')}`;
  const { kinds, flags = [] } = form;
  const { kind, name } = value;
  const flag = flags.find((key) => typeof (value[key] ?? false) !== 'boolean');
  if (flag !== undefined) return `${flag}: expected true or false`;
  if (kinds?.some((one) => one === kind && isText(name)) === false)
    return `${verb} needs kind (${kinds.join(', ')}) and name`;
  if (verb === 'delete' && value['force'] === true && kind !== 'pod')
    return 'force: only a pod can be deleted by force';
  const read = findWrongKey(value) ?? readFields({ skip: 0, ...value }, rulesOf(value));
  if (typeof read === 'string') return read;
  const setFlags = Object.fromEntries(flags.filter((key) => value[key] === true).map((key) => [key, true]));
  // The form of this step has validated every field.
  return { do: verb, ...(kinds && { kind, name }), ...read, ...setFlags } as Step;
}

/** The fields that have a rule, in the order of the rules. A string describes the first invalid one. */
function readFields(value: Record<string, unknown>, rules: FieldRules): object | string {
  const invalid = findInvalid(value, rules);
  if (invalid !== undefined) return `${invalid.field}: expected ${invalid.expected}`;
  return Object.fromEntries(Object.keys(rules).flatMap((key) => (value[key] === undefined ? [] : [[key, value[key]]])));
}

const count = (min: number, max: number): FieldRule => [
  `an integer from ${min} to ${max}`,
  (value) => isCount(value, min, max),
];
const nameOf = (what: string): FieldRule => [`the name of ${what}`, (value) => isText(value)];
const listOf = (what: string, [, isValid]: FieldRule): FieldRule => [
  `a list of ${what}`,
  (value) => Array.isArray(value) && value.length <= 1_000 && value.every(isValid),
];
const MS: FieldRule = ['a number from 0 to 60000', (value) => isDelay(value)];
const DELAYS = listOf('milliseconds, each at most 60000', MS);
const INDEX = count(0, 100_000);
const PODS = count(0, 1_000);
const SHARE: FieldRule = [
  'an integer from 0 to 1000, or a percentage such as "25%"',
  (value) => isCount(value, 0, 1_000) || (typeof value === 'string' && /^(\d\d?|100)%$/.test(value)),
];
const LATENCIES: FieldRule = [
  `milliseconds (at most 60000) for any of ${CHANNELS.join(', ')}`,
  (value) => isRecord(value) && Object.entries(value).every(([key, ms]) => isChannel(key) && isDelay(ms)),
];

const START_FIELDS: Readonly<Record<keyof StartOptions, FieldRule>> = {
  nodes: count(1, 100),
  dispatch: oneOf(['free', 'respond-first']),
  replyDelaysMs: DELAYS,
  watchDelaysMs: DELAYS,
  mutants: listOf('names', nameOf('a planted bug')),
  latencyMs: optional(LATENCIES),
  choices: optional(listOf('integers from 0 to 100000', INDEX)),
};

/** The validation rule of each setting and, if it applies to only one kind of object, that kind. */
const SETTINGS: Readonly<Record<keyof Settings, readonly [FieldRule, Kind?]>> = {
  cpu: [count(1, 1_000)],
  memoryGi: [count(1, 1_000)],
  toleration: [oneOf(TOLERATION_NAMES)],
  nodeSelector: [nameOf('a node')],
  graceSeconds: [count(1, 3_600)],
  restartPolicy: [oneOf(['Always', 'OnFailure', 'Never']), 'pod'],
  app: [nameOf('a ReplicaSet'), 'pod'],
  strategy: [oneOf(['RollingUpdate', 'Recreate']), 'deployment'],
  unschedulable: [oneOf([true]), 'deployment'],
  maxSurge: [SHARE, 'deployment'],
  maxUnavailable: [SHARE, 'deployment'],
  minReadySeconds: [count(0, 60), 'deployment'],
  revisionHistoryLimit: [count(0, 100), 'deployment'],
};

/** The keys of a `create` step that have a default. */
export const SETTING_NAMES = Object.keys(SETTINGS);

function createFields({ kind }: Record<string, unknown>): FieldRules {
  const settings = Object.entries(SETTINGS).map(([key, [rule, only]]): [string, FieldRule] => {
    const misplaced: FieldRule = [`no value, because only a ${only} has this setting`, () => false];
    return [key, optional(only === undefined || only === kind ? rule : misplaced)];
  });
  return { replicas: optional(PODS), ...Object.fromEntries(settings) };
}

const COMPONENT = { component: oneOf(COMPONENTS) };
const REQUEST: FieldRule = [
  'a call such as "StartContainer", or a method and a path such as "PATCH /api/v1/nodes/*/status"',
  (value) => typeof value === 'string' && /^(?:[A-Za-z]+|[A-Z]+ \/[\w*./-]+)$/.test(value),
];
const AT_ONCE: FieldRules = { skip: ['0, because this fault occurs at its step', (value) => value === 0] };

const FAULT_FIELDS: Readonly<Record<Fault['fault'], FieldRules>> = {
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
  'delay-write': { channel: oneOf(REQUEST_CHANNELS), ms: MS },
  slow: { channel: oneOf(CHANNELS), ms: MS, forMs: count(0, 600_000) },
  hold: { channel: oneOf(REQUEST_CHANNELS), request: REQUEST, ms: MS, fails: optional(oneOf([true])) },
  'restart-now': { ...COMPONENT, ...AT_ONCE },
  'expire-watch-now': { ...COMPONENT, ...AT_ONCE },
  'node-failure-now': { ms: MS, ...AT_ONCE },
  'container-exit-now': { code: optional(count(0, 255)), ...AT_ONCE },
};

const NEVER_LOST: FieldRules = {
  fails: optional(['no value, because the reply of a watch or of the runtime cannot be lost', () => false]),
};

function faultFields(step: Record<string, unknown>): FieldRules {
  const own = Object.entries(FAULT_FIELDS).find(([name]) => name === step['fault'])?.[1];
  const rules = { fault: oneOf(Object.keys(FAULT_FIELDS)), ...own, skip: own?.['skip'] ?? INDEX };
  return holdsReplyOfWatchOrRuntime(step) ? { ...rules, ...NEVER_LOST } : rules;
}

const holdsReplyOfWatchOrRuntime = ({ fault, channel, request }: Record<string, unknown>): boolean =>
  fault === 'hold' && String(channel).endsWith('.reply') && /^(?:WATCH |[A-Za-z]+$)/.test(String(request));

interface StepForm {
  /** The step names an object of one of these kinds. */
  readonly kinds?: readonly Kind[];
  readonly fields?: FieldRules | ((step: Record<string, unknown>) => FieldRules);
  /** Kept only if they are true. */
  readonly flags?: readonly string[];
}

const WORKLOADS = ['replicaset', 'deployment'] as const;
const KINDS = ['pod', ...WORKLOADS] as const;

const STEP_FORMS: Readonly<Record<Step['do'], StepForm>> = {
  create: { kinds: KINDS, fields: createFields },
  scale: { kinds: WORKLOADS, fields: { replicas: PODS } },
  rollout: { kinds: ['deployment'], flags: ['restart', 'unschedulable'] },
  'pause-rollout': { kinds: ['deployment'] },
  'resume-rollout': { kinds: ['deployment'] },
  update: { kinds: KINDS },
  evict: { kinds: WORKLOADS, flags: ['force'] },
  disrupt: { kinds: WORKLOADS, fields: { by: oneOf(DISRUPTIONS) } },
  relabel: { kinds: ['replicaset'] },
  delete: { kinds: KINDS, flags: ['force'] },
  cordon: { fields: { node: count(0, 100) }, flags: ['taint'] },
  uncordon: { fields: { node: count(0, 100) }, flags: ['taint'] },
  pause: { fields: { component: nameOf('a component') } },
  resume: { fields: { component: nameOf('a component') } },
  wait: { fields: { ms: MS } },
  await: { kinds: KINDS, fields: { pods: PODS, running: PODS } },
  settle: {},
  fault: { fields: faultFields },
  request: { fields: (step) => requestRules(step, nameOf('an object')), flags: ['member', 'elsewhere'] },
};

/** Whether the system supports every part of the scenario. */
export function canPlay(system: SystemUnderTest, scenario: Scenario): boolean {
  const steps = scenario.steps.filter((step) => step.do !== 'fault' || system.canInject?.(step) !== true);
  return system.simulated === true || !needsSimulation({ ...scenario, steps });
}

/** Whether the scenario has faults, latencies or delivery choices, changes nodes or has `request` steps. */
function needsSimulation({ start: { latencyMs = {}, choices = [] }, steps }: Scenario): boolean {
  return (
    Object.keys(latencyMs).length + choices.length > 0 ||
    hasRequests(steps) ||
    steps.some((step) => step.do === 'fault' || 'node' in step)
  );
}

/** Kubernetes names: lowercase letters, digits and `-`, which are all safe in a URL path. */
const NAME = /^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$/;

const isRecord = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
const isText = (value: unknown): value is string => typeof value === 'string' && NAME.test(value);
const isChannel = (name: string): boolean => CHANNELS.some((channel) => channel === name);
const isCount = (value: unknown, min: number, max: number): value is number =>
  typeof value === 'number' && Number.isInteger(value) && value >= min && value <= max;
const isDelay = (value: unknown): value is number => typeof value === 'number' && value >= 0 && value <= 60_000;
