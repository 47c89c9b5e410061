/** The events of each action, as the entries of a binding. docs/kubernetes/implementers.md defines those events. */
import type { MessageDetails } from '../../../core/contract/binding/binding.ts';
import type { Action } from '../../../core/contract/flow-types.ts';

/** In an entry, `OBJECTS` is the path of the resource, `RESOURCE` its plural, and `NAME` the object's name. */
export interface ActionRow {
  /** A `write` is a request that changes an object. An `event` has no reply. */
  readonly kind: 'write' | 'read' | 'standing' | 'store' | 'runtime' | 'event';
  readonly entry: MessageDetails;
}

/** The API server repeats a write after a conflict. */
const WRITE_RETRIES = 9;

const UPDATE: ActionRow = { kind: 'write', entry: { match: 'PATCH OBJECTS/NAME', or: 'PUT OBJECTS/NAME' } };

export const ACTIONS: Readonly<Record<Action, ActionRow>> = {
  create: { kind: 'write', entry: { match: 'POST OBJECTS' } },
  update: UPDATE,
  'set image': UPDATE,
  scale: {
    kind: 'write',
    entry: { match: 'PATCH OBJECTS/...', or: 'PUT OBJECTS/...', when: '!label.endsWith("/status")' },
  },
  delete: { kind: 'write', entry: { match: 'DELETE OBJECTS/NAME' } },
  evict: { kind: 'write', entry: { match: 'DELETE OBJECTS/NAME', or: 'POST OBJECTS/NAME/eviction' } },
  bind: {
    kind: 'write',
    entry: {
      match: 'POST OBJECTS/NAME/binding',
      // The ReplicaSet's diagram draws this form. The condition excludes a report that no node has room.
      or: 'PATCH OBJECTS/NAME/status',
      when: 'has(k8s.node.name) || !has(k8s.pod.phase) || label.endsWith("/binding")',
    },
  },
  'update status': { kind: 'write', entry: { match: 'PATCH OBJECTS/NAME/status', or: 'PUT OBJECTS/NAME/status' } },
  get: { kind: 'read', entry: { match: 'GET OBJECTS/NAME' } },
  list: { kind: 'standing', entry: { match: 'GET /.../RESOURCE' } },
  'open watch': { kind: 'standing', entry: { match: 'GET /.../RESOURCE?watch' } },
  watch: { kind: 'event', entry: { when: 'k8s.resource == "RESOURCE"' } },
  persist: {
    kind: 'store',
    entry: { match: 'PUT /registry/RESOURCE/*/NAME', or: 'PUT /registry/apps/RESOURCE/*/NAME', retry: WRITE_RETRIES },
  },
  remove: { kind: 'store', entry: { match: 'DELETE /registry/RESOURCE/*/NAME' } },
  load: { kind: 'standing', entry: { match: 'k8s.resource == "RESOURCE" && db.operation.name in ["GET", "RANGE"]' } },
  'report change': { kind: 'event', entry: { match: 'k8s.resource == "RESOURCE"' } },
  'pull image': { kind: 'runtime', entry: { match: 'PullImage' } },
  'create container': { kind: 'runtime', entry: { match: 'CreateContainer' } },
  'start container': { kind: 'runtime', entry: { match: 'StartContainer' } },
  'run container': { kind: 'runtime', entry: { fold: ['CreateContainer', 'StartContainer'], or: 'docker run' } },
  'stop container': { kind: 'runtime', entry: { match: 'StopContainer' } },
  'remove container': { kind: 'runtime', entry: { match: 'RemoveContainer' } },
  'container exits': { kind: 'event', entry: { match: 'ContainerDied' } },
  message: { kind: 'event', entry: { match: 'kind != "reply" && from != to' } },
};

/** The kind of a label's action, if it has one. */
export const kindOf = ({ action }: { readonly action?: Action | undefined }): ActionRow['kind'] | undefined =>
  action && ACTIONS[action].kind;

/** The action of a request, by its method and the part of its path after the resource. The first row that fits applies. */
export const REQUESTS: readonly (readonly [RegExp, Action])[] = [
  [/^WATCH |^GET .*\bwatch\b/, 'watch'],
  [/^POST .*\/bind(ings?)?$/, 'bind'],
  [/^POST .*\/eviction$/, 'evict'],
  [/^(PUT|PATCH) .*\/status$/, 'update status'],
  [/^(PUT|PATCH) .*\/scale$/, 'scale'],
  [/^POST \/?(\?|$)/, 'create'],
  [/^GET \/?(\?|$)/, 'list'],
  [/^GET \/[^/]+$/, 'get'],
  [/^(PUT|PATCH) (\/[^/]+)?$/, 'update'],
  [/^DELETE (\/[^/]+)?$/, 'delete'],
];
