import { at, listAt, numberAt, own, textAt } from './json.ts';
import { formatLabelSelector } from './selectors.ts';
import type { Json, JsonObject } from './types.ts';
import { isLabelSelector, textsOf } from './validation.ts';

/** One column of `kubectl get`. */
export interface Column {
  readonly name: string;
  /** Undefined or empty is printed as `<none>`. `now` is in milliseconds since the epoch. */
  readonly cell: (object: JsonObject, now: number) => string | undefined;
  /** Shown only with `-o wide`. */
  readonly isWide?: true;
}

const text = (name: string, ...path: readonly string[]): Column => ({
  name,
  cell: (object) => textAt(object, ...path),
});
const count = (name: string, ...path: readonly string[]): Column => ({
  name,
  cell: (object) => String(numberAt(object, ...path) ?? 0),
});
const age = (name: string, ...path: readonly string[]): Column => ({
  name,
  cell: (object, now) => formatAge(now - Date.parse(textAt(object, ...path) ?? '')),
});
const wide = (column: Column): Column => ({ ...column, isWide: true });

const NAME = text('Name', 'metadata', 'name');
const AGE = age('Age', 'metadata', 'creationTimestamp');
const TEMPLATE: readonly Column[] = [
  wide({ name: 'Containers', cell: (object) => containerFields(object, 'name') }),
  wide({ name: 'Images', cell: (object) => containerFields(object, 'image') }),
  wide({ name: 'Selector', cell: selectorOf }),
];

const COLUMNS: Readonly<Record<string, readonly Column[]>> = {
  pods: [
    NAME,
    { name: 'Ready', cell: readyContainers },
    { name: 'Status', cell: podStatus },
    { name: 'Restarts', cell: restarts },
    AGE,
    wide(text('IP', 'status', 'podIP')),
    wide(text('Node', 'spec', 'nodeName')),
  ],
  nodes: [
    NAME,
    { name: 'Status', cell: nodeStatus },
    { name: 'Roles', cell: nodeRoles },
    AGE,
    text('Version', 'status', 'nodeInfo', 'kubeletVersion'),
    wide({ name: 'Internal-IP', cell: (node) => textAt(statusEntry(node, 'addresses', 'InternalIP'), 'address') }),
  ],
  namespaces: [NAME, text('Status', 'status', 'phase'), AGE],
  events: [
    age('Last Seen', 'lastTimestamp'),
    text('Type', 'type'),
    text('Reason', 'reason'),
    { name: 'Object', cell: involvedObject },
    wide(text('Source', 'source', 'component')),
    text('Message', 'message'),
    wide(count('Count', 'count')),
    wide(NAME),
  ],
  replicasets: [
    NAME,
    count('Desired', 'spec', 'replicas'),
    count('Current', 'status', 'replicas'),
    count('Ready', 'status', 'readyReplicas'),
    AGE,
    ...TEMPLATE,
  ],
  deployments: [
    NAME,
    { name: 'Ready', cell: readyReplicas },
    count('Up-to-date', 'status', 'updatedReplicas'),
    count('Available', 'status', 'availableReplicas'),
    AGE,
    ...TEMPLATE,
  ],
};

/** The columns of a resource, by its plural name. */
export function columnsOf(resource: string): readonly Column[] {
  return COLUMNS[resource] ?? [NAME, AGE];
}

function formatAge(ms: number): string {
  if (Number.isNaN(ms)) return '<unknown>';
  const seconds = Math.max(0, Math.floor(ms / 1000));
  if (seconds < 120) return `${seconds}s`;
  if (seconds < 3 * 3600) return `${Math.floor(seconds / 60)}m`;
  return seconds < 2 * 86_400 ? `${Math.floor(seconds / 3600)}h` : `${Math.floor(seconds / 86_400)}d`;
}

function readyContainers(pod: JsonObject): string {
  const ready = listAt(pod, 'status', 'containerStatuses').filter((status) => own(status, 'ready') === true);
  return `${ready.length}/${listAt(pod, 'spec', 'containers').length}`;
}

function podStatus(pod: JsonObject): string | undefined {
  if (textAt(pod, 'metadata', 'deletionTimestamp') !== undefined) return 'Terminating';
  const phase = textAt(pod, 'status', 'phase');
  const reason = listAt(pod, 'status', 'containerStatuses')
    .map((status) => textAt(status, 'state', 'waiting', 'reason') ?? textAt(status, 'state', 'terminated', 'reason'))
    .find((one) => one !== undefined && (one !== 'Completed' || phase === 'Succeeded'));
  return reason ?? textAt(pod, 'status', 'reason') ?? phase;
}

function restarts(pod: JsonObject): string {
  const counts = listAt(pod, 'status', 'containerStatuses').map((status) => numberAt(status, 'restartCount') ?? 0);
  return String(counts.reduce((sum, one) => sum + one, 0));
}

function nodeStatus(node: JsonObject): string {
  const readiness = textAt(statusEntry(node, 'conditions', 'Ready'), 'status') === 'True' ? 'Ready' : 'NotReady';
  return at(node, 'spec', 'unschedulable') === true ? `${readiness},SchedulingDisabled` : readiness;
}

function nodeRoles(node: JsonObject): string {
  const labels = Object.keys(textsOf(at(node, 'metadata', 'labels')));
  return labels.flatMap((label) => /^node-role\.kubernetes\.io\/(.+)/.exec(label)?.[1] ?? []).join();
}

function readyReplicas(deployment: JsonObject): string {
  return `${numberAt(deployment, 'status', 'readyReplicas') ?? 0}/${numberAt(deployment, 'spec', 'replicas') ?? 0}`;
}

function involvedObject(event: JsonObject): string {
  return [textAt(event, 'involvedObject', 'kind')?.toLowerCase(), textAt(event, 'involvedObject', 'name')].join('/');
}

function containerFields(workload: JsonObject, field: string): string {
  return listAt(workload, 'spec', 'template', 'spec', 'containers')
    .map((container) => textAt(container, field))
    .join();
}

function selectorOf(workload: JsonObject): string | undefined {
  const selector = at(workload, 'spec', 'selector');
  return isLabelSelector(selector) ? formatLabelSelector(selector) : undefined;
}

function statusEntry(object: JsonObject, list: string, type: string): Json | undefined {
  return listAt(object, 'status', list).find((entry) => own(entry, 'type') === type);
}
