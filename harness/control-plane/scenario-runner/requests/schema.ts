/**
 * The API that `request` steps use: its operations, their options, and the fields of its objects. Validation, generation
 * and the coverage report all read these tables, so a new row is varied at once.
 */
import type { InvariantName } from '../invariant-table.ts';

export const RESOURCES = ['pod', 'replicaset', 'deployment', 'node'] as const;
export type Resource = (typeof RESOURCES)[number];

/** The resources that can own an object, with their kinds. */
export const OWNER_KINDS = { replicaset: 'ReplicaSet', deployment: 'Deployment' } as const;

/** A value as a scenario spells it. `null` removes a field. */
export type Choice = string | number | boolean | null;

/** What a value may refer to. */
export interface Context {
  readonly name: string;
  readonly images: readonly [string, string];
  readonly nodeAt: (index: number) => string;
  /**
   * A reference to this workload, in the request's own namespace or in the other one. It has a UID that no object has if
   * the workload does not exist.
   */
  readonly referenceTo: (resource: keyof typeof OWNER_KINDS, name: string, namespace?: 'other') => object;
}

/** Fields of one topic affect each other, so a scenario varies them together. */
export const TOPICS = ['placement', 'containers', 'ownership', 'rollout'] as const;

export interface Field {
  readonly topic: (typeof TOPICS)[number];
  readonly resources: readonly Resource[];
  readonly path: readonly (string | number)[];
  /** The path is in a pod, or in the pod template of a workload. */
  readonly isOfPod?: true;
  /** The valid values: those that stand for themselves, or a name for each. */
  readonly range: readonly Choice[] | ((context: Context) => Readonly<Record<string, unknown>>);
  /** Values that the API must refuse, by name. */
  readonly invalid?: Readonly<Record<string, unknown>>;
  /** What the field means when it is absent. */
  readonly default?: unknown;
  /** It cannot be removed. */
  readonly isRequired?: true;
  /** On these resources, it cannot be changed after the creation. */
  readonly fixedOn?: readonly Resource[];
  /** Components write it too. */
  readonly isShared?: true;
  /** Changing it on a workload removes no pod. */
  readonly keepsPods?: true;
  /** The invariants that assume that no client changes it on a pod. */
  readonly suspends?: readonly InvariantName[];
}

const WORKLOADS = ['replicaset', 'deployment'] as const;
const OBJECTS = ['pod', ...WORKLOADS] as const;
const IN_POD = { resources: OBJECTS, isOfPod: true, fixedOn: ['pod'] } as const;
const inContainer = (key: string) =>
  ({ ...IN_POD, topic: 'containers', path: ['spec', 'containers', 0, key] }) as const;
const inPlacement = (key: string) => ({ ...IN_POD, topic: 'placement', path: ['spec', key] }) as const;
const ofRollout = (key: string) => ({ topic: 'rollout', resources: ['deployment'], path: ['spec', key] }) as const;
const ofNode = (...path: readonly string[]) => ({ topic: 'placement', resources: ['node'], path }) as const;
const podLabel = (key: string) =>
  ({
    topic: 'ownership',
    resources: ['pod'],
    path: ['metadata', 'labels', key],
    suspends: ['pod-moves-forward', 'replicas-bounded', 'scale-down-order', 'owned-objects-kept'],
  }) as const;

export const TIER = 'example.com/tier';
export const ZONE = 'example.com/zone';
const RETIRED = 'example.com/retired';
export const CHANGE_CAUSE = 'kubernetes.io/change-cause';
export const MISSING_UID = '00000000-0000-4000-8000-000000000000';

const rolling = (maxSurge: number | string, maxUnavailable: number | string): object => ({
  type: 'RollingUpdate',
  rollingUpdate: { maxSurge, maxUnavailable },
});
const taint = (effect: string, key = 'example.com/a'): object => ({ key, value: 'x', effect });
const sidecar = (name: string, image: string, more?: object): object => ({ name, image, ...more });
const selecting = (name: string, requirement: object): object => ({
  matchLabels: { app: name },
  matchExpressions: [requirement],
});

/** A node has 64 processors and 256 GiB, so the amounts are around a half and a third of that. */
const FIELD_TABLE = {
  label: {
    topic: 'rollout',
    resources: WORKLOADS,
    path: ['metadata', 'labels', TIER],
    range: ['gold', ''],
    invalid: { malformed: 'not a label' },
    keepsPods: true,
  },
  annotation: {
    topic: 'containers',
    resources: RESOURCES,
    path: ['metadata', 'annotations', 'example.com/note'],
    range: ['one', 'two', ''],
    keepsPods: true,
  },
  changeCause: {
    ...ofRollout(''),
    path: ['metadata', 'annotations', CHANGE_CAUSE],
    range: ['one', 'two'],
    keepsPods: true,
  },
  finalizers: {
    topic: 'ownership',
    resources: OBJECTS,
    path: ['metadata', 'finalizers'],
    range: () => ({ first: ['example.com/a'], second: ['example.com/b'], both: ['example.com/a', 'example.com/b'] }),
    invalid: { malformed: ['not a name'] },
    keepsPods: true,
  },
  app: { ...podLabel('app'), range: ['shop', 'spare', 'bare'] },
  tier: { ...podLabel(TIER), range: ['gold', 'silver', ''], invalid: { malformed: '-' } },
  retired: { ...podLabel(RETIRED), range: ['yes', ''] },
  owners: {
    ...podLabel(''),
    path: ['metadata', 'ownerReferences'],
    range: ({ referenceTo }) => {
      const [shop, front] = [referenceTo('replicaset', 'shop'), referenceTo('deployment', 'front')];
      const earlier = { ...shop, uid: MISSING_UID.replace(/0$/, '1') };
      const unknown = referenceTo('replicaset', 'never-created');
      return {
        shop: [shop],
        both: [shop, front],
        earlier: [earlier],
        'missing-and-front': [unknown, front],
        'wrong-namespace': [referenceTo('replicaset', 'shop', 'other')],
        'wrong-name': [{ ...front, name: 'never-created' }],
        'wrong-kind': [{ ...shop, kind: OWNER_KINDS.deployment }],
      };
    },
    invalid: { incomplete: [{ apiVersion: 'apps/v1', kind: 'ReplicaSet', name: '', uid: MISSING_UID }] },
    isShared: true,
  },
  templateLabel: {
    topic: 'rollout',
    resources: WORKLOADS,
    isOfPod: true,
    path: ['metadata', 'labels', 'version'],
    range: ['one', 'two'],
  },
  templateAnnotation: {
    topic: 'rollout',
    resources: WORKLOADS,
    isOfPod: true,
    path: ['metadata', 'annotations', 'example.com/restarted'],
    range: ['one', 'two'],
  },
  image: {
    ...inContainer('image'),
    range: ({ images: [first, second] }) => ({ first, second }),
    invalid: { empty: '' },
    isRequired: true,
    fixedOn: [],
    suspends: ['containers-kept', 'image-matches'],
  },
  pullPolicy: { ...inContainer('imagePullPolicy'), range: ['Always', 'IfNotPresent'], isRequired: true },
  command: { ...inContainer('command'), range: () => ({ one: ['run'], two: ['sh', '-c'] }) },
  args: { ...inContainer('args'), range: () => ({ ordered: ['a', 'b'], reversed: ['b', 'a'] }) },
  workingDir: { ...inContainer('workingDir'), range: ['/', '/tmp'] },
  env: {
    ...inContainer('env'),
    range: () => ({
      one: [{ name: 'A', value: '1' }],
      other: [{ name: 'A', value: '2' }],
      several: [{ name: 'B' }, { name: 'A', value: '1' }, { name: 'C', value: '3' }],
    }),
  },
  ports: {
    ...inContainer('ports'),
    range: () => ({
      one: [{ name: 'web', containerPort: 80, protocol: 'TCP' }],
      two: [53, 80].map((containerPort) => ({ containerPort, protocol: 'UDP' })),
    }),
  },
  resources: {
    ...inContainer('resources'),
    topic: 'placement',
    range: () => ({
      zero: { requests: { cpu: '0' } },
      half: { requests: { cpu: '32' } },
      millis: { requests: { cpu: '21500m' } },
      whole: { requests: { cpu: '64', memory: '256Gi' } },
      'too-large': { requests: { cpu: '64001m' } },
      binary: { requests: { memory: '131073Mi' } },
      decimal: { requests: { memory: '137G' } },
      'only-limits': { limits: { cpu: '40' } },
      burstable: { requests: { cpu: '1' }, limits: { cpu: '64' } },
    }),
  },
  sidecar: {
    ...inContainer(''),
    path: ['spec', 'containers', 1],
    range: ({ images }) => ({
      plain: sidecar('side', images[1]),
      configured: sidecar('aux', images[0], { env: [{ name: 'A', value: 'aux' }] }),
      large: sidecar('large', images[0], { resources: { requests: { cpu: '33' } } }),
    }),
  },
  restartPolicy: {
    ...inContainer(''),
    resources: ['pod'],
    path: ['spec', 'restartPolicy'],
    range: ['Always', 'OnFailure', 'Never'],
    invalid: { unknown: 'Sometimes' },
    default: 'Always',
  },
  graceSeconds: {
    ...inContainer(''),
    path: ['spec', 'terminationGracePeriodSeconds'],
    range: [0, 1, 5, 30, 90],
    default: 30,
  },
  nodeName: {
    ...inPlacement('nodeName'),
    range: ({ nodeAt }) => ({ first: nodeAt(0), second: nodeAt(1) }),
    isShared: true,
  },
  nodeSelector: {
    ...inPlacement('nodeSelector'),
    range: ({ nodeAt }) => ({
      east: { [ZONE]: 'east' },
      empty: { [ZONE]: '' },
      'east-and-first': { [ZONE]: 'east', 'kubernetes.io/hostname': nodeAt(0) },
      second: { 'kubernetes.io/hostname': nodeAt(1) },
    }),
  },
  tolerations: {
    ...inPlacement('tolerations'),
    range: () => ({
      all: [{ operator: 'Exists' }],
      effect: [{ operator: 'Exists', effect: 'NoSchedule' }],
      key: [{ key: 'example.com/a', operator: 'Exists' }],
      value: [taint('NoSchedule')],
      'other-value': [{ key: 'example.com/a', operator: 'Equal', value: 'y' }],
      'no-value': [{ key: 'example.com/a' }],
      two: [taint('NoSchedule', 'example.com/b'), taint('NoSchedule')],
      'no-execute': [taint('NoExecute')],
    }),
    fixedOn: [],
  },
  schedulerName: {
    ...inPlacement('schedulerName'),
    range: ['default-scheduler', 'other'],
    default: 'default-scheduler',
  },
  replicas: {
    ...ofRollout('replicas'),
    resources: WORKLOADS,
    range: [0, 1, 2, 3, 5],
    invalid: { negative: -1 },
    default: 1,
  },
  selector: {
    ...ofRollout('selector'),
    topic: 'ownership',
    resources: WORKLOADS,
    range: ({ name }) => ({
      labels: { matchLabels: { app: name, [TIER]: 'gold' } },
      in: { matchExpressions: [{ key: 'app', operator: 'In', values: ['spare', name] }] },
      'not-in': selecting(name, { key: TIER, operator: 'NotIn', values: ['bronze', 'silver'] }),
      exists: selecting(name, { key: TIER, operator: 'Exists' }),
      'does-not-exist': selecting(name, { key: RETIRED, operator: 'DoesNotExist' }),
    }),
    invalid: { mismatched: { matchLabels: { app: 'nothing' } } },
    isRequired: true,
    fixedOn: WORKLOADS,
  },
  minReadySeconds: {
    ...ofRollout('minReadySeconds'),
    resources: WORKLOADS,
    range: [0, 2, 20],
    invalid: { negative: -1 },
    default: 0,
    keepsPods: true,
  },
  strategy: {
    ...ofRollout('strategy'),
    range: () => ({
      recreate: { type: 'Recreate' },
      surge: rolling(1, 0),
      unavailable: rolling(0, 1),
      'rounds-to-zero': rolling(0, '10%'),
      halves: rolling('50%', '50%'),
      'all-at-once': rolling('100%', '100%'),
      large: rolling(7, 7),
    }),
    invalid: { stuck: rolling(0, 0) },
    default: rolling('25%', '25%'),
    keepsPods: true,
  },
  historyLimit: { ...ofRollout('revisionHistoryLimit'), range: [0, 1, 2], default: 10, keepsPods: true },
  progressDeadline: { ...ofRollout('progressDeadlineSeconds'), range: [600, 3_600], default: 600, keepsPods: true },
  paused: { ...ofRollout('paused'), range: [true, false], default: false },
  unschedulable: { ...ofNode('spec', 'unschedulable'), range: [true, false], default: false },
  zone: { ...ofNode('metadata', 'labels', ZONE), range: ['east', 'west', ''] },
  taints: {
    ...ofNode('spec', 'taints'),
    range: () => ({
      'no-schedule': [taint('NoSchedule')],
      'no-execute': [taint('NoExecute')],
      preference: [taint('PreferNoSchedule')],
      two: [taint('NoSchedule'), taint('NoSchedule', 'example.com/b')],
      'two-effects': [taint('PreferNoSchedule'), taint('NoSchedule')],
    }),
  },
  cpu: { ...ofNode('status', 'allocatable', 'cpu'), range: ['30', '64', '128'], isRequired: true, isShared: true },
  podsMax: { ...ofNode('status', 'allocatable', 'pods'), range: ['0', '2', '110'], isRequired: true, isShared: true },
  ready: {
    ...ofNode('status', 'conditions'),
    path: ['status', 'conditions', 0, 'status'],
    range: ['True', 'False', 'Unknown'],
    isRequired: true,
    isShared: true,
  },
  phase: {
    topic: 'containers',
    resources: ['pod'],
    path: ['status', 'phase'],
    range: ['Failed', 'Succeeded', 'Unknown'],
    isRequired: true,
    isShared: true,
  },
  reportedReplicas: {
    topic: 'rollout',
    resources: WORKLOADS,
    path: ['status', 'replicas'],
    range: [20, 21],
    isRequired: true,
    isShared: true,
    keepsPods: true,
  },
} as const satisfies Record<string, Field>;

export type FieldName = keyof typeof FIELD_TABLE;
export const FIELDS: Readonly<Record<FieldName, Field>> = FIELD_TABLE;

/** The options of operations, and their values. The first value is the default. */
export const OPTIONS = {
  /** The kind of patch, or a replacement of the whole object. */
  via: ['merge', 'strategic', 'json', 'put'],
  /** The version that the request requires the object to have. */
  version: ['any', 'current', 'old'],
  uid: ['any', 'current', 'other'],
  gracePeriod: ['default', 0, 1, 10, 120],
  /** Where a deletion has its grace period and its propagation policy. */
  optionsIn: ['body', 'query'],
  propagation: ['default', 'Background', 'Foreground'],
  node: [0, 1],
  labelSelector: [
    '',
    'app=shop',
    'app!=shop',
    'app in (bare,front)',
    `${TIER} notin (gold)`,
    TIER,
    `!${TIER}`,
    `${TIER}=`,
    `app,${TIER}==gold`,
    ZONE,
  ],
  /** Those that are not about the name apply to pods only. */
  fieldSelector: ['', 'metadata.name!=bare', 'spec.nodeName=', 'spec.nodeName!=', 'status.phase=Running'],
  scope: ['namespace', 'cluster'],
  limit: [0, 1, 2],
} as const satisfies Record<string, readonly Choice[]>;

export type OptionName = keyof typeof OPTIONS;

export interface Operation {
  readonly resources: readonly Resource[];
  /** Its method and subresource. With `via`, a PATCH may also be a PUT. */
  readonly route: string;
  readonly options: readonly OptionName[];
  readonly sets: (field: Field) => boolean;
}

const isStatus = ({ path }: Field): boolean => path[0] === 'status';
const NOTHING = (): boolean => false;
const SELECTION = ['labelSelector', 'fieldSelector', 'scope'] as const;

const OPERATION_TABLE = {
  create: { resources: OBJECTS, route: 'POST', options: [], sets: (field) => !isStatus(field) },
  change: { resources: RESOURCES, route: 'PATCH', options: ['via', 'version'], sets: (field) => !isStatus(field) },
  scale: {
    resources: WORKLOADS,
    route: 'PATCH scale',
    options: ['via', 'version'],
    sets: (field) => field === FIELD_TABLE.replicas,
  },
  report: { resources: RESOURCES, route: 'PATCH status', options: ['via', 'version'], sets: isStatus },
  bind: { resources: ['pod'], route: 'POST binding', options: ['node', 'uid'], sets: NOTHING },
  delete: {
    resources: OBJECTS,
    route: 'DELETE',
    options: ['gracePeriod', 'propagation', 'optionsIn', 'version', 'uid'],
    sets: NOTHING,
  },
  list: { resources: RESOURCES, route: 'GET', options: [...SELECTION, 'limit'], sets: NOTHING },
  watch: { resources: RESOURCES, route: 'GET', options: SELECTION, sets: NOTHING },
} as const satisfies Record<string, Operation>;

export type Verb = keyof typeof OPERATION_TABLE;
export const OPERATIONS: Readonly<Record<Verb, Operation>> = OPERATION_TABLE;

/** What the API accepts and no request varies, with the reason. A test compares this with the reference's API. */
export const NOT_VARIED: Readonly<Record<string, string>> = {
  generateName: 'only controllers set it, because a later step could not name the object',
  initContainers: 'the reference does not run them',
  hostPort: 'the reference does not schedule by it',
  priority: 'it needs admission and preemption',
  tolerationSeconds: 'the reference evicts no pod from a tainted node',
  timeAdded: 'the reference evicts no pod from a tainted node',
  podCIDR: 'the reference does not use it',
  controller: 'only controllers set it in an owner reference',
  blockOwnerDeletion: 'only controllers set it in an owner reference',
  'propagationPolicy Orphan': 'the reference refuses it',
  sendInitialEvents: 'each watch resumes from a list',
  'POST nodes': 'the kubelets register them',
  'DELETE nodes': 'the reference has no controller for the pods of a deleted node',
  'GET pods/log': 'simulated containers write nothing',
  namespaces: 'a second one is created, but the simulation has no controller that empties a deleted one',
  events: 'no component of the simulation writes or reads them',
};

/** The keys of a table. */
export const keysOf = <Key extends string>(table: Readonly<Partial<Record<Key, unknown>>>): Key[] =>
  Object.keys(table) as Key[];

/** The fields that an operation can set on a resource. */
export const fieldsOf = (verb: Verb, resource: Resource): readonly FieldName[] =>
  keysOf(FIELDS).filter((name) => FIELDS[name].resources.includes(resource) && OPERATIONS[verb].sets(FIELDS[name]));

const ANY_CONTEXT: Context = { name: '', images: ['', ''], nodeAt: String, referenceTo: () => ({}) };

/** The values of a field that the API must accept. */
export const validChoices = ({ range }: Field): readonly Choice[] =>
  typeof range === 'function' ? Object.keys(range(ANY_CONTEXT)) : range;

/** All values that a step may give a field. */
export const choicesOf = (field: Field): readonly Choice[] => [
  ...validChoices(field),
  ...Object.keys(field.invalid ?? {}),
  ...(field.isRequired ? [] : [null]),
];

export const isInvalidChoice = ({ invalid = {} }: Field, choice: Choice): boolean =>
  Object.hasOwn(invalid, String(choice));

/** The JSON for a choice. Undefined removes the field. */
export function valueOf(field: Field, choice: Choice, context = ANY_CONTEXT): unknown {
  if (choice === null) return undefined;
  if (isInvalidChoice(field, choice)) return field.invalid?.[String(choice)];
  return typeof field.range === 'function' ? field.range(context)[String(choice)] : choice;
}

/** Where an object of this resource has the field. */
export const pathOf = ({ path, isOfPod }: Field, resource: Resource): Field['path'] =>
  isOfPod && resource !== 'pod' ? ['spec', 'template', ...path] : path;
