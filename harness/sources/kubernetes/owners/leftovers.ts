/** envtest has no garbage collector, so a child outlives its owner, and serves the next object of that name. */
import { append } from '../../../core/base/collections/index.ts';
import type { Families, RootFinder } from './families.ts';
import { did, type ApiObject } from './objects.ts';

/** Gives the requests about such a child to the latest owner. Only Kubernetes itself still cleans up after the earlier. */
export const withSuccessors =
  (rootOf: RootFinder): RootFinder =>
  (request) => {
    const root = rootOf(request);
    return root === undefined || request.isOfComponent ? root : (successorsOf(root, request.index).at(-1) ?? root);
  };

/**
 * By the object of a run: the messages whose child was created for an earlier object of its name, and still exists. If
 * a child is created again without a logged deletion, the log leaves out the garbage collector, and none is known to exist.
 */
export function leftoversOf(families: Families): ReadonlyMap<ApiObject, readonly number[]> {
  const creations = [...families].flatMap(([root, own]) =>
    own
      .filter((one) => one.object !== root && did(one, 'create') && !did(one, 'failed'))
      .map(({ object, message }) => ({
        root,
        object,
        message,
        deletion: object.changes.find((one) => did(one, 'delete')),
      })),
  );
  const leftovers = new Map<ApiObject, number[]>();
  if (creations.some(({ object, deletion }) => object.successor !== undefined && deletion === undefined))
    return leftovers;
  for (const { root, message, deletion } of creations)
    for (const next of successorsOf(root, deletion?.index)) append(leftovers, next, message);
  return leftovers;
}

/** The later objects of the same name, up to this event index. */
function successorsOf(object: ApiObject | undefined, index = Infinity): readonly ApiObject[] {
  const successors = [];
  for (let next = object?.successor; next !== undefined && next.since <= index; next = next.successor)
    successors.push(next);
  return successors;
}
