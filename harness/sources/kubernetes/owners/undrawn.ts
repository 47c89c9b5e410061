/** Finds the writes of the drawn operator that are due to a run, and that no arrow draws. */
import { append } from '../../../core/base/collections/index.ts';
import type { DrawnOperator } from '../../../core/contract/index.ts';
import { BACKGROUND_RESOURCE } from '../audit/index.ts';
import type { RootFinder } from './families.ts';
import { did, lineageOf, type ApiObject, type ObjectRequest } from './objects.ts';
import type { Pass } from './periods.ts';

/** The runs of a log. */
export interface Passes {
  readonly passes: readonly Pass[];
  readonly rootOf: RootFinder;
  /** The indexes of the requests that an arrow may stand for. */
  readonly drawn: ReadonlySet<number>;
}

/**
 * By the object of a run. A write is due to the latest change from outside: that of its run's objects, or that of the
 * whole log if it shows no owner. After a change that is not drawn, the operator is in another flow. But the deletion
 * of a child is also due to the latest change of the whole log, since a wrong selector deletes those of other objects.
 */
export function undrawnWritesOf(
  requests: readonly ObjectRequest[],
  { passes, rootOf, drawn }: Passes,
  operator: DrawnOperator,
): ReadonlyMap<ApiObject | undefined, readonly ObjectRequest[]> {
  const starts = new Map<ApiObject | undefined, number[]>();
  for (const { root, periods } of passes) for (const { start } of periods.values()) append(starts, root, start);
  const changes = new Set(
    passes.flatMap(({ periods }) => [...periods.values()].flatMap((one) => [one.start, one.overlap])),
  );
  const causes = new Map<ApiObject | undefined, Cause>();
  const found = new Map<ApiObject | undefined, ObjectRequest[]>();
  for (const request of requests.filter(isWrite)) {
    const root = rootOf(request);
    const own = causes.get(root) ?? { root, index: -1 };
    const latest = did(request, 'delete') ? causes.get(undefined) : undefined;
    const cause = [own, latest ?? own].find((one) => starts.get(one.root)?.includes(one.index));
    if (cause !== undefined && !drawn.has(request.index) && isUndrawn(request, root, operator))
      append(found, cause.root, request);
    if (changes.has(request.index) || isFromOutside(request, operator))
      for (const key of [root, undefined]) causes.set(key, { root, index: request.index });
  }
  return found;
}

interface Cause {
  readonly root: ApiObject | undefined;
  readonly index: number;
}

/** An update that failed has no body, so it may have been any drawn one. */
function isWrite(request: ObjectRequest): boolean {
  if (BACKGROUND_RESOURCE.test(request.object.resource) || did(request, 'unchanged', 'needless')) return false;
  return did(request, 'create', 'delete') || (did(request, 'update', 'status') && !did(request, 'failed'));
}

/** A test writes a status in place of a kubelet, and the flow goes on. */
const isFromOutside = (request: ObjectRequest, { callers }: DrawnOperator): boolean =>
  !request.isOfComponent && !callers.includes(request.caller) && !did(request, 'status', 'failed');

function isUndrawn(request: ObjectRequest, root: ApiObject | undefined, { callers, allowed }: DrawnOperator): boolean {
  const isAllowed = allowed.some(
    ({ resource = request.object.resource, effect }) => resource === request.object.resource && did(request, effect),
  );
  return callers.includes(request.caller) && !isOfOtherFlow(request, root, callers) && !isAllowed;
}

/** A custom object that the operator did not create has a flow of its own, which may create and delete what it owns. */
function isOfOtherFlow(request: ObjectRequest, root: ApiObject | undefined, callers: readonly string[]): boolean {
  const { object } = request;
  const lineage = lineageOf(object);
  const isForeign = ({ group, changes }: ApiObject): boolean =>
    group !== '' && changes.every((one) => !did(one, 'create') || !callers.includes(one.caller));
  if (object === root) return did(request, 'create') || (did(request, 'delete') && object.owner !== undefined);
  if (did(request, 'delete') && object.owner === undefined) return false;
  return lineage.every((one) => one.resource !== root?.resource) && lineage.slice(-1).some(isForeign);
}
