/** The requests that can perform a step. The diagrams draw few paths, so a server may have any of several. */
import { manifestOf, templatePatchOf, type CreateStep, type Kind, type Step } from '../../scenario-runner/index.ts';
import { collectionOf } from '../operations.ts';
import type { HttpRequest } from './http.ts';

/** A step that needs nothing but a request. */
export type ApiStep = Extract<Step, { do: 'create' | 'scale' | 'rollout' | 'delete' }> & {
  /** The steps before it. A rollout switches to the other image. */
  readonly history?: readonly Step[];
};

export interface Api {
  readonly server: string;
  readonly namespace: string;
  readonly images: readonly [string, string];
  /** The URL at which the server has accepted each kind. */
  readonly collections: ReadonlyMap<Kind, string>;
}

/** The requests to try for a step, starting with that of Kubernetes. */
export function requestsFor(step: ApiStep, api: Api): readonly HttpRequest[] {
  const { kind, name } = step;
  const collection = api.collections.get(kind) ?? api.server + collectionOf(kind, api.namespace);
  const url = `${collection}/${encodeURIComponent(name)}`;
  const created: CreateStep = { do: 'create', kind, name };
  switch (step.do) {
    case 'create':
      return creations(step, api);
    case 'scale':
      return scalings({ ...created, replicas: step.replicas }, url, api);
    case 'rollout':
      return patches(url, rolloutPatch(created, [...(step.history ?? []), step], api));
    case 'delete':
      return [{ method: 'DELETE', url, body: step.force && { gracePeriodSeconds: 0 } }];
  }
}

function rolloutPatch(created: CreateStep, steps: readonly Step[], { images }: Api): unknown {
  const rollouts = steps.filter((step) => step.do === 'rollout');
  const restarts = rollouts.filter(({ restart }) => restart).length;
  const image = images[(rollouts.length - restarts) % 2 === 0 ? 0 : 1];
  return templatePatchOf({ created, restarts, isUnschedulable: undefined }, image);
}

function creations(step: CreateStep, { server, namespace, images: [image] }: Api): readonly HttpRequest[] {
  const { kind, name, replicas } = step;
  const path = collectionOf(kind, namespace);
  const manifest = manifestOf(step, image);
  const flat = Object.assign({ name, replicas, image }, manifest);
  // A path without the namespace would put the object into another than the one that was asked for.
  const shorter = namespace === 'default' ? [path.replace('/namespaces/default', ''), `/${kind}s`] : [];
  return [
    { method: 'POST', url: server + path, body: manifest },
    ...[path, ...shorter].map((other) => ({ method: 'POST', url: server + other, body: flat })),
  ];
}

function scalings(scaled: CreateStep, url: string, { images: [image] }: Api): readonly HttpRequest[] {
  const { replicas } = scaled;
  const body = { spec: { replicas } };
  const flat = { ...body, replicas };
  // A server with paths of its own may ignore `spec`, and then take the count for 0.
  const patch = url.includes('/namespaces/') ? body : flat;
  return [
    ...patches(`${url}/scale`, patch),
    ...patches(url, patch),
    ...['PUT', 'PATCH', 'POST'].map((method) => ({ method, url: `${url}/scale`, body: flat })),
    { method: 'PATCH', url, body: flat },
    { method: 'PUT', url, body: Object.assign({ replicas }, manifestOf(scaled, image)) },
  ];
}

/** Most frameworks ignore the body of a merge patch, whereas Kubernetes refuses plain JSON with 415. */
const patches = (url: string, body: unknown): readonly HttpRequest[] => [
  { method: 'PATCH', url, body },
  { method: 'PATCH', url, body, headers: { 'content-type': 'application/merge-patch+json' } },
];
