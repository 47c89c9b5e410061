/** Builds the example events of the table. */
import type { TraceEvent } from '../../../core/trace/index.ts';

type Attributes = NonNullable<TraceEvent['attributes']>;

const DEPLOYMENT = { 'k8s.namespace.name': 'default', 'k8s.deployment.name': 'web' };
const REPLICA_SET = { ...DEPLOYMENT, 'k8s.replicaset.name': 'web' };
const POD = { ...REPLICA_SET, 'k8s.pod.name': 'web', 'k8s.resource': 'pods' };

const OBJECTS = {
  pods: { path: '/api/v1/namespaces/default/pods/web', attributes: POD },
  replicasets: { path: '/apis/apps/v1/namespaces/default/replicasets/web', attributes: REPLICA_SET },
  deployments: { path: '/apis/apps/v1/namespaces/default/deployments/web', attributes: DEPLOYMENT },
  nodes: { path: '/api/v1/nodes/web', attributes: { 'k8s.node.name': 'web' } },
} as const;

/** A request to the API server. */
export function request(
  from: string,
  method: string,
  resource: keyof typeof OBJECTS,
  more: Attributes = {},
): TraceEvent {
  const object = OBJECTS[resource];
  const path = [object.path, more['k8s.subresource']].filter(Boolean).join('/');
  const http = { 'http.request.method': method, 'url.path': path };
  const attributes = { ...object.attributes, ...http, 'k8s.resource': resource, ...more };
  return { seq: 1, from, to: 'ApiServer', kind: 'call', label: `${method} ${path}`, attributes };
}

/** A one-way message about a pod. */
export function aboutPod(from: string, to: string, label: string, more: Attributes = {}): TraceEvent {
  return { seq: 1, from, to, kind: 'async', label, attributes: { ...POD, ...more } };
}
