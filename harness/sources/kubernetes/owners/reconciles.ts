/** Follows an operator that tests call directly, as in Kubebuilder's scaffold. It then works on one object at a time. */
import type { Flow } from '../../../core/contract/index.ts';
import type { RootFinder } from './families.ts';
import { did, type ApiObject, type ObjectRequest } from './objects.ts';

/** Such an operator watches nothing, and reads the objects that the runs are about. */
export function isCalledByTests(requests: readonly ObjectRequest[], rootOf: RootFinder, { operator }: Flow): boolean {
  const own = requests.filter(({ caller }) => operator?.callers.includes(caller));
  return !own.some((one) => did(one, 'watch')) && own.some((one) => did(one, 'get') && rootOf(one) === one.object);
}

/**
 * Gives a request about an object without an owner, such as a Node, to the run that is being reconciled. A call of
 * `Reconcile` lasts from the read of a run's object until the test's next request.
 */
export function withReconciles(rootOf: RootFinder, requests: readonly ObjectRequest[], { operator }: Flow): RootFinder {
  const callers = operator?.isShared === false ? operator.callers : [];
  const reconciled = new Map<number, ApiObject | undefined>();
  let current: ApiObject | undefined;
  for (const request of requests.filter(({ isOfComponent }) => !isOfComponent)) {
    if (!callers.includes(request.caller)) current = undefined;
    else if (rootOf(request) === request.object) current = request.object;
    if (request.object.owner === undefined) reconciled.set(request.index, current);
  }
  return (request) => rootOf(request) ?? reconciled.get(request.index);
}
