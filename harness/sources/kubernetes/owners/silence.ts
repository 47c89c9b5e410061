/** Finds the changes that the operator never got to answer, such as the deletions with which tests clean up. */
import type { Flow } from '../../../core/contract/index.ts';
import type { Candidate } from './families.ts';
import { did, kindOf, lineageOf, type ApiObject, type ObjectRequest } from './objects.ts';
import type { Period } from './periods.ts';

/** What the operator's requests say about the times at which it ran. */
export interface Activity {
  /** It watches nothing, and begins with a read of the object: the tests call `Reconcile`, as in Kubebuilder's scaffold. */
  readonly isCalledByTests: boolean;
  /** Whether it has sent no request since this change. If tests call it, only those about this object count. */
  readonly isSilentAfter: (period: Period, root: ApiObject) => boolean;
}

/** `drawn` are the requests that match an arrow, and `roots` the objects of the runs. */
export function activityOf(
  requests: readonly ObjectRequest[],
  drawn: readonly Candidate[],
  roots: readonly ApiObject[],
  { operator, steps }: Flow,
): Activity {
  const isOwn = ({ caller }: ObjectRequest): boolean => operator?.callers.includes(caller) === true;
  const own = requests.filter(isOwn);
  const kinds = new Set(roots.map(kindOf));
  const isCalledByTests =
    !own.some((one) => did(one, 'watch')) && own.some((one) => did(one, 'get') && kinds.has(kindOf(one.object)));
  // Any other request of a caller that is also the test may be the test's.
  const drawnWrites = drawn.filter((one) => isOwn(one) && steps[one.message]?.isInput !== true && !did(one, 'get'));
  const latest = new Map<ApiObject | undefined, number>();
  for (const { object, index } of operator?.isShared === true ? drawnWrites : own)
    for (const key of [undefined, ...lineageOf(object)]) latest.set(key, index);
  return {
    isCalledByTests,
    isSilentAfter: ({ start }, root) =>
      own.length > 0 && (latest.get(isCalledByTests ? root : undefined) ?? -1) <= start,
  };
}
