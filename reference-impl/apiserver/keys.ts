import { resourceNamed } from '../api/index.ts';
import type { Resource } from '../api/index.ts';

/** The prefix of all the API server's keys. */
export const ROOT = '/registry/';

/** The key of an object; without a name, the prefix of a collection. */
export function keyOf(resource: Resource, namespace?: string, name?: string): string {
  const collection = `${ROOT}${resource.name}/`;
  const scope = resource.namespaced && namespace !== undefined ? `${namespace}/` : '';
  return `${collection}${scope}${name ?? ''}`;
}

/** The same with the API group, as the ReplicaSet diagram draws it: `/registry/apps/replicasets/…`. */
export function groupedKeyOf(resource: Resource, namespace?: string, name?: string): string {
  const key = keyOf(resource, namespace, name);
  return resource.group === '' ? key : key.replace(ROOT, `${ROOT}${resource.group}/`);
}

export type KeyOf = typeof keyOf;

/** The resource that a key belongs to. */
export function resourceOfKey(key: string): Resource | undefined {
  return resourceNamed(
    key
      .slice(ROOT.length)
      .replace(/^apps\//, '')
      .split('/', 1)[0] ?? '',
  );
}
